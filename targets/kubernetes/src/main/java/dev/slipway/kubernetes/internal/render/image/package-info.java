/** Commands, scripts, probes and files that run the servers of the official images. */
@NullMarked
package dev.slipway.kubernetes.internal.render.image;

import org.jspecify.annotations.NullMarked;
