/** Finds out which exposures work in a Kubernetes cluster. */
@NullMarked
package dev.slipway.kubernetes.internal.engine.advice;

import org.jspecify.annotations.NullMarked;
