/** Batches and errors of the requests that probes and administration send. */
@NullMarked
package dev.slipway.verify.internal.request;

import org.jspecify.annotations.NullMarked;
