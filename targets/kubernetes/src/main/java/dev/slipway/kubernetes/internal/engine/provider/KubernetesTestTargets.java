package dev.slipway.kubernetes.internal.engine.provider;

import dev.slipway.core.internal.loading.ContextLoader;
import dev.slipway.core.target.Target;
import dev.slipway.core.target.TestRun;
import dev.slipway.core.target.TestTarget;
import dev.slipway.core.target.TestTargetProvider;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.internal.engine.testrun.NamespacedTestTarget;
import dev.slipway.kubernetes.internal.render.library.Fabric8Versions;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.util.ServiceLoader;

/**
 * Launches the clusters of tests in the Kubernetes cluster of the kubeconfig. The name of this
 * target is {@code kubernetes}, and {@link ServiceLoader} creates it.
 *
 * <p>Each cluster gets its own namespace {@code slipway-test-…}, whatever namespaces its
 * specification names. The namespace is removed with the cluster. After a crash of the JVM, the
 * next test run on the same machine removes it, unless the machine was rebooted; any run removes it
 * six hours after the last heartbeat, which a run sends once a minute. A reused cluster is in a
 * namespace {@code slipway-reused-…}, which is removed after six hours without use.
 *
 * <p>Cost: the account needs {@code create}, {@code get}, {@code list}, {@code patch} and {@code
 * delete} of namespaces, and the Role of {@code docs/rbac.md} in all of them.
 */
public final class KubernetesTestTargets implements TestTargetProvider {
  /** Creates an instance for {@link ServiceLoader}. */
  public KubernetesTestTargets() {}

  @Override
  public String name() {
    return "kubernetes";
  }

  @Override
  public TestTarget open(TestRun run) {
    Fabric8Versions.require();
    KubernetesClient client =
        ContextLoader.seeing(KubernetesClient.class, () -> new KubernetesClientBuilder().build());
    return on(client, KubernetesTarget.of(client), run);
  }

  /**
   * Creates a test target for another Kubernetes cluster than that of the kubeconfig.
   *
   * @param client the client for its API server; closed with the target
   * @param target the target that launches the clusters there
   */
  public static TestTarget on(
      KubernetesClient client, Target<KubernetesDeployment> target, TestRun run) {
    return NamespacedTestTarget.open(client, target, run);
  }
}
