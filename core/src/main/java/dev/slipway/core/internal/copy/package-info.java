/** Copies of specifications that their builders can't make. */
@NullMarked
package dev.slipway.core.internal.copy;

import org.jspecify.annotations.NullMarked;
