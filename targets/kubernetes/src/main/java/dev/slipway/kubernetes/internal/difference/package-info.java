/** Compares the desired state of a cluster with the existing one. */
@NullMarked
package dev.slipway.kubernetes.internal.difference;

import org.jspecify.annotations.NullMarked;
