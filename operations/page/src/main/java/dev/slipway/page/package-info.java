/**
 * The web page of a running cluster.
 *
 * <p>The latest records take at most 16 MiB, and come from up to 1,000 partitions. An opened record
 * stays open while new records arrive.
 *
 * <p>A record count is marked as an upper bound for transactions only while the broker keeps the
 * producer's state, by default for a day. A partition without a leader contributes its last known
 * count.
 *
 * <p>The listeners and the verification use the plan of the deployment that opened the page.
 *
 * <p>The page lists up to 200 topics and 100 groups, and the latest 100 committed records. Counts,
 * lag and the latest records cover only the first 2,000 topics. A count is computed from offsets,
 * so it is an upper bound for a topic with compaction or transaction markers. In the view of one
 * topic, "Latest" reloads the records.
 *
 * <p>A click or the Enter key opens a record. JSON is indented, with its numbers and duplicate keys
 * unchanged. Other UTF-8 is shown as text. Other values of 2, 4 or 8 bytes are shown as their
 * possible numbers, such as {@code 42 (0x0000002a)}, and all remaining values as hexadecimal.
 *
 * <p>The search covers the displayed text of the whole key, headers and value. It ignores case and
 * JSON's white space, so {@code "count": 2} finds {@code "count":2}.
 *
 * <p>A record count includes aborted records. {@code ≤} marks an upper bound, and {@code ?} an
 * unknown count.
 */
@NullMarked
package dev.slipway.page;

import org.jspecify.annotations.NullMarked;
