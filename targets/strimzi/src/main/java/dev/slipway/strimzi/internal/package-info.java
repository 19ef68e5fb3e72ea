/** The provider of the target for tests. */
@NullMarked
package dev.slipway.strimzi.internal;

import org.jspecify.annotations.NullMarked;
