/** Tests that compare the public API of the published modules with its stored texts. */
@NullMarked
package dev.slipway.it.api;

import org.jspecify.annotations.NullMarked;
