/**
 * Restarts pods whose configuration has changed, as far as the quorum and the replicas allow it.
 */
@NullMarked
package dev.slipway.kubernetes.internal.step.restart;

import org.jspecify.annotations.NullMarked;
