/** The early response to a consumer's idle fetch request, behind which another request waits. */
@NullMarked
package dev.slipway.node.internal.fetch;

import org.jspecify.annotations.NullMarked;
