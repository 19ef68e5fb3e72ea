/** The provider of the target for tests. */
@NullMarked
package dev.slipway.k3s.internal;

import org.jspecify.annotations.NullMarked;
