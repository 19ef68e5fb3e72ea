/** Issues the certificates of secured clusters with Bouncy Castle. */
@NullMarked
package dev.slipway.tls.internal;

import org.jspecify.annotations.NullMarked;
