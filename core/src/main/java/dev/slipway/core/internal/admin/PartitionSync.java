package dev.slipway.core.internal.admin;

import dev.slipway.core.internal.replica.PartitionReplicas;
import java.util.Set;

/**
 * The replicas of a partition, and those of them that are in sync.
 *
 * @param minimum the effective {@code min.insync.replicas} of its topic
 */
public record PartitionSync(PartitionReplicas partition, Set<Integer> inSync, int minimum) {}
