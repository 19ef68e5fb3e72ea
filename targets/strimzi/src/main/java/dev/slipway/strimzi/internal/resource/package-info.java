/** The kinds, names and JSON of Strimzi's resources. */
@NullMarked
package dev.slipway.strimzi.internal.resource;

import org.jspecify.annotations.NullMarked;
