/**
 * The probes of a verification. Start at {@link dev.slipway.verify.internal.probe.ClusterVerifier}.
 */
@NullMarked
package dev.slipway.verify.internal.probe;

import org.jspecify.annotations.NullMarked;
