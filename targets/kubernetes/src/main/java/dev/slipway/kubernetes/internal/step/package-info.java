/** The steps of a deployment. Each lists its changes and carries them out. */
@NullMarked
package dev.slipway.kubernetes.internal.step;

import org.jspecify.annotations.NullMarked;
