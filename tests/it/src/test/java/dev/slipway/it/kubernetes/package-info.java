/**
 * Tests of the manifests for Kubernetes, with golden files and rules for all of them, and tests on
 * the {@link dev.slipway.testing.TestCluster}.
 */
@NullMarked
package dev.slipway.it.kubernetes;

import org.jspecify.annotations.NullMarked;
