/** Adds, moves and removes replicas of partitions, with a limited rate. */
@NullMarked
package dev.slipway.kubernetes.internal.replica;

import org.jspecify.annotations.NullMarked;
