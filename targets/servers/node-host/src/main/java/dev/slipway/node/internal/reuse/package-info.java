/**
 * The server by which a child JVM continues without the JVM that launched it, and serves others.
 */
@NullMarked
package dev.slipway.node.internal.reuse;

import org.jspecify.annotations.NullMarked;
