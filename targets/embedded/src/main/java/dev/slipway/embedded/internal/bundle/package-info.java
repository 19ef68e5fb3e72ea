/** The server jars, which are unpacked once per machine and verified by checksums. */
@NullMarked
package dev.slipway.embedded.internal.bundle;

import org.jspecify.annotations.NullMarked;
