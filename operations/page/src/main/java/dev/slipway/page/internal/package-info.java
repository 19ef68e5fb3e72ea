/** The server of the page, and the views that it sends to the browser. */
@NullMarked
package dev.slipway.page.internal;

import org.jspecify.annotations.NullMarked;
