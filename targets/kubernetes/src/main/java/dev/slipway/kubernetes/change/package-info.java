/** The steps and the progress of a change of a cluster. */
@NullMarked
package dev.slipway.kubernetes.change;

import org.jspecify.annotations.NullMarked;
