/** The labels and annotations that are no part of the API. */
@NullMarked
package dev.slipway.kubernetes.internal.label;

import org.jspecify.annotations.NullMarked;
