/** The registry by which a JVM finds a cluster that an earlier JVM has launched. */
@NullMarked
package dev.slipway.embedded.internal.reuse;

import org.jspecify.annotations.NullMarked;
