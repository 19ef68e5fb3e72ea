/**
 * Launches clusters on Kubernetes: renders objects, applies them server-side, waits until the
 * servers accept requests, and verifies, attaches to and deletes clusters.
 *
 * <pre>{@code
 * try (KubernetesClient client = new KubernetesClientBuilder().build()) {
 *   KubernetesDeployment kafka = KubernetesTarget.of(client).deploy(spec);
 *   kafka.verify().orThrow();
 * }
 * }</pre>
 *
 * <p>The caller owns the client: it is never closed here. The permissions that an account needs are
 * in {@code docs/rbac.md}.
 */
@NullMarked
package dev.slipway.kubernetes;

import org.jspecify.annotations.NullMarked;
