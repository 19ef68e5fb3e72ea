/**
 * Rendering of monitoring for Kubernetes; not part of the API. The package is loaded only if {@code
 * slipway-kubernetes} is on the class path.
 */
@NullMarked
package dev.slipway.monitoring.internal;

import org.jspecify.annotations.NullMarked;
