/** Waits until pods are ready, and finds out why they aren't. */
@NullMarked
package dev.slipway.kubernetes.internal.step.await;

import org.jspecify.annotations.NullMarked;
