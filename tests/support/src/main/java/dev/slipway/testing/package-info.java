/** Classes that the tests of several modules share. They use no other module of Slipway. */
@NullMarked
package dev.slipway.testing;

import org.jspecify.annotations.NullMarked;
