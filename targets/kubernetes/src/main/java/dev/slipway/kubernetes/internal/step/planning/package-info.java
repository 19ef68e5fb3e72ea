/** Plans the stages of a deployment and renders the objects of each. */
@NullMarked
package dev.slipway.kubernetes.internal.step.planning;

import org.jspecify.annotations.NullMarked;
