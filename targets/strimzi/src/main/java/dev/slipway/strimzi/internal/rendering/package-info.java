/** Plans a cluster as the operator runs it, and renders its resources. */
@NullMarked
package dev.slipway.strimzi.internal.rendering;

import org.jspecify.annotations.NullMarked;
