/** The Secrets of secured clusters, and the sources of their certificates. */
@NullMarked
package dev.slipway.kubernetes.internal.call.credential;

import org.jspecify.annotations.NullMarked;
