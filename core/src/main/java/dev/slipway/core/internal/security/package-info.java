/** The credentials of secured clusters, which targets issue, store and renew. */
@NullMarked
package dev.slipway.core.internal.security;

import org.jspecify.annotations.NullMarked;
