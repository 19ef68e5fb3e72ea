/** Comparisons of JSON documents. */
@NullMarked
package dev.slipway.kubernetes.internal.json;

import org.jspecify.annotations.NullMarked;
