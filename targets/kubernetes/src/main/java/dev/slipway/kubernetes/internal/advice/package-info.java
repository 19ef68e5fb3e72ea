/** Finds out which exposures work in a Kubernetes cluster. */
@NullMarked
package dev.slipway.kubernetes.internal.advice;

import org.jspecify.annotations.NullMarked;
