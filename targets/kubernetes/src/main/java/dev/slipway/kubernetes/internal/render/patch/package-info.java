/** Applies a JSON Patch to a rendered object, and checks the result. */
@NullMarked
package dev.slipway.kubernetes.internal.render.patch;

import org.jspecify.annotations.NullMarked;
