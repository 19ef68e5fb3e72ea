/** Example programs. {@code examples/README.md} has their commands. */
@NullMarked
package dev.slipway.examples;

import org.jspecify.annotations.NullMarked;
