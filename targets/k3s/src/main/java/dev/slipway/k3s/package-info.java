/**
 * A target that runs Kubernetes in a Docker container, for tests.
 *
 * <pre>{@code
 * try (K3sTarget k3s = K3sTarget.create()) {
 *   KubernetesDeployment kafka = k3s.deploy(cluster().zookeeper(3).kafka(3).build());
 * }
 * }</pre>
 */
@NullMarked
package dev.slipway.k3s;

import org.jspecify.annotations.NullMarked;
