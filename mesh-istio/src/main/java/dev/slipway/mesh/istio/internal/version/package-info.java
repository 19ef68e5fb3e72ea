/** The versions of Istio. */
@NullMarked
package dev.slipway.mesh.istio.internal.version;

import org.jspecify.annotations.NullMarked;
