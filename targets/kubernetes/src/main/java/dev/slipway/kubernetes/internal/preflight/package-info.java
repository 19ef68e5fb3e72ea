/** Checks before a deployment whether its changes are possible. */
@NullMarked
package dev.slipway.kubernetes.internal.preflight;

import org.jspecify.annotations.NullMarked;
