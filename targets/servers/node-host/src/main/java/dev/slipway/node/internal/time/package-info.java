/** Waits for conditions in a child JVM, which has no classes of the module core. */
@NullMarked
package dev.slipway.node.internal.time;

import org.jspecify.annotations.NullMarked;
