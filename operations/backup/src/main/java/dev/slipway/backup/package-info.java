/**
 * Backs up a Kafka cluster to files, restores it and compares the records. The entry points are
 * {@code deployment.backup()} and {@code deployment.restore()}; {@link
 * dev.slipway.backup.BackupCheck} tests a backup.
 *
 * <p>A backup consists of a <em>snapshot</em> of the cluster with the end offsets of its
 * partitions, and <em>parts</em>, which are files with the records up to these offsets. A new part
 * begins at a certain size and not with each partition, so that a thousand small partitions result
 * in few files and a large one in many.
 */
@NullMarked
package dev.slipway.backup;

import org.jspecify.annotations.NullMarked;
