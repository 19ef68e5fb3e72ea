/**
 * Renders a plan as Kubernetes objects. This is a pure function, with one class for each kind of
 * object or concern.
 */
@NullMarked
package dev.slipway.kubernetes.internal.render;

import org.jspecify.annotations.NullMarked;
