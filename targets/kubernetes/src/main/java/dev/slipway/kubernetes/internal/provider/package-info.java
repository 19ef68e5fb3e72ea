/** The provider of the target for tests. */
@NullMarked
package dev.slipway.kubernetes.internal.provider;

import org.jspecify.annotations.NullMarked;
