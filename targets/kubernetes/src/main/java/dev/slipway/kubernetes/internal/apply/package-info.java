/** Applies objects to the cluster, and expands volumes. */
@NullMarked
package dev.slipway.kubernetes.internal.apply;

import org.jspecify.annotations.NullMarked;
