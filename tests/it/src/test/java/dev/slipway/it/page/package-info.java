/** Tests of the web page of clusters. */
@NullMarked
package dev.slipway.it.page;

import org.jspecify.annotations.NullMarked;
