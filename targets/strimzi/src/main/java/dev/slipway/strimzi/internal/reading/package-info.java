/** Reads Strimzi's resources into a specification. */
@NullMarked
package dev.slipway.strimzi.internal.reading;

import org.jspecify.annotations.NullMarked;
