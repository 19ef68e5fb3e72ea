/**
 * The web page of a running cluster.
 *
 * <p>The latest records take at most 16 MiB, and come from up to 1,000 partitions. An opened record
 * stays open while new records arrive. With more partitions, the page follows those that have grown
 * last.
 *
 * <p>The latest records are ordered by their timestamps. If a record arrives while the page is
 * open, and its timestamp is from before the opening or from the future, its arrival counts
 * instead.
 *
 * <p>A record count is marked as an upper bound for transactions only while the broker keeps the
 * producer's state, by default for a day. A partition whose leader doesn't respond contributes its
 * last known count, and the count of its topic is marked. A section is marked if its last read has
 * failed, or if a read takes more than 5 seconds.
 *
 * <p>The lag of a group covers all partitions of the topics in which the group has a commit or an
 * assigned partition. A partition without a commit counts from its first record, whatever the
 * group's {@code auto.offset.reset} is.
 *
 * <p>The page lists up to 200 topics and 100 groups, and the latest 100 committed records. Counts,
 * lag and the latest records cover only the first 2,000 topics. A count is computed from offsets,
 * so it is an upper bound for a topic with compaction or transaction markers. In the view of one
 * topic, the first page follows new records, and older pages show the time of their read.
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
package dev.slipway.page.internal;

import org.jspecify.annotations.NullMarked;
