/** The web page of a running cluster. */
@NullMarked
package dev.slipway.page;

import org.jspecify.annotations.NullMarked;
