/** The files and keys by which a run finds the warm server, and its cluster in it. */
@NullMarked
package dev.slipway.embedded.internal.warm;

import org.jspecify.annotations.NullMarked;
