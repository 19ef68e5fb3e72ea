/** Applies objects to the cluster, expands volumes, and finds the claims to replace. */
@NullMarked
package dev.slipway.kubernetes.internal.step.apply;

import org.jspecify.annotations.NullMarked;
