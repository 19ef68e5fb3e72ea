/**
 * Backs up a Kafka cluster to files, restores it and compares the records. The entry points are
 * {@code deployment.backup()} and {@code deployment.restore()}; {@link
 * dev.slipway.backup.BackupCheck} tests a backup.
 *
 * <p>A backup consists of a <em>snapshot</em> of the cluster with the end offsets of its
 * partitions, and <em>parts</em>, which are files with the records up to these offsets. A new part
 * begins at a certain size and not with each partition, so that a thousand small partitions result
 * in few files and a large one in many.
 *
 * <p>A backup buffers 8 MiB for each broker. After an interruption, a backup continues after its
 * last complete file, and a restore continues with the next record of each partition.
 *
 * <p>Until a restore is finished, a topic {@code __slipway-restore-…} names its backup. During the
 * restore, all restored topics accept records of any size and age, keep their timestamps, and
 * delete no records. They get their final settings when each broker has the restored settings of
 * the brokers. ACLs come last, and denials before the permissions that they limit. A restore fails
 * if another restore runs in the cluster.
 *
 * <p>A cluster that has an authorizer but no {@code super.users} gets the backup's ACLs only if one
 * of them allows {@code CLUSTER_ACTION} or {@code ALL} on the cluster. A secured cluster gets no
 * ACLs or quotas of users from a backup that doesn't record the specified users.
 *
 * <p>In a secured cluster, a user that was specified at the time of the backup gets nothing from
 * the backup. So a restore doesn't bring back permissions that were removed from the specification.
 * {@code User:*} gets only the ACLs that deny access. A restore checks the backup's files before it
 * writes anything.
 */
@NullMarked
package dev.slipway.backup;

import org.jspecify.annotations.NullMarked;
