/** The requirements of the listeners of a specification. */
@NullMarked
package dev.slipway.core.internal.listener;

import org.jspecify.annotations.NullMarked;
