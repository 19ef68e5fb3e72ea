/** The Secrets of secured clusters, and the sources of their certificates. */
@NullMarked
package dev.slipway.kubernetes.internal.credential;

import org.jspecify.annotations.NullMarked;
