/** Renders a plan as Kubernetes objects. */
@NullMarked
package dev.slipway.kubernetes.render;

import org.jspecify.annotations.NullMarked;
