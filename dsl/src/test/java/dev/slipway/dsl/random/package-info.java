/**
 * Tests of random calls of the fluent API, which have to lead either to a plan or to a list of
 * problems.
 */
@NullMarked
package dev.slipway.dsl.random;

import org.jspecify.annotations.NullMarked;
