/**
 * Keeps the pods that earlier builds of Slipway have started from restarting, while their
 * specification is unchanged.
 */
@NullMarked
package dev.slipway.kubernetes.internal.compatibility;

import org.jspecify.annotations.NullMarked;
