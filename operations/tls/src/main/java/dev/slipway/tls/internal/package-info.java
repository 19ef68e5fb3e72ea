/** The certificate authority, with keys and certificates in the PEM format. */
@NullMarked
package dev.slipway.tls.internal;

import org.jspecify.annotations.NullMarked;
