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
 */
@NullMarked
package dev.slipway.page;

import org.jspecify.annotations.NullMarked;
