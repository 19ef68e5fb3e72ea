/** Checks that the parts of {@code .ci/run} select every test. */
@NullMarked
package dev.slipway.it.parts;

import org.jspecify.annotations.NullMarked;
