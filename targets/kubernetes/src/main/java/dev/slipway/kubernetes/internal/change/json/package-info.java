/** Comparisons of JSON documents. */
@NullMarked
package dev.slipway.kubernetes.internal.change.json;

import org.jspecify.annotations.NullMarked;
