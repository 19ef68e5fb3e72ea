package dev.slipway.kubernetes;

import dev.slipway.core.facts.ListenerNeeds;
import dev.slipway.core.loading.ContextLoader;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.Target;
import dev.slipway.core.target.TestRun;
import dev.slipway.core.target.TestTarget;
import dev.slipway.core.target.TestTargetProvider;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.util.ServiceLoader;
import org.apiguardian.api.API;

/**
 * Launches the clusters of tests in the Kubernetes cluster of the kubeconfig. The name of this
 * target is {@code kubernetes}, and {@link ServiceLoader} creates it.
 *
 * <p>Each cluster gets its own namespace {@code slipway-test-…}, whatever namespaces its
 * specification names. The namespace is removed with the cluster. After a crash of the JVM, the
 * next test run on the same machine removes it, unless the machine was rebooted; any run removes it
 * after six hours. A reused cluster is in a namespace {@code slipway-reused-…}, which is removed
 * after six hours without use.
 *
 * <p>Cost: the account needs {@code create}, {@code get}, {@code list}, {@code patch} and {@code
 * delete} of namespaces, and the Role of {@code docs/kubernetes.md} in all of them.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public final class KubernetesTestTargets implements TestTargetProvider {
  /** Creates an instance for {@link ServiceLoader}. */
  public KubernetesTestTargets() {}

  @Override
  public String name() {
    return "kubernetes";
  }

  @Override
  public TestTarget open(TestRun run) {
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
    TestNamespaces namespaces = new TestNamespaces(client, run);
    namespaces.sweep();
    return new OnCluster(client, target, namespaces);
  }

  private record OnCluster(
      KubernetesClient client, Target<KubernetesDeployment> target, TestNamespaces namespaces)
      implements TestTarget {
    @Override
    public Deployment deploy(Request request) {
      if (request.reused() && ListenerNeeds.of(request.spec()).namedPorts().isEmpty()) {
        return taken(namespaces.reused(request.spec()));
      }
      ClusterSpec spec = namespaces.moved(request.spec());
      try {
        return target.deploy(spec);
      } catch (RuntimeException e) {
        namespaces.remove(spec);
        throw e;
      }
    }

    private Deployment taken(ClusterSpec reused) {
      // Refreshes the time of last use first, so that no other test run removes the namespace
      // meanwhile.
      namespaces.used(reused);
      KubernetesDeployment taken = target.deploy(reused);
      try {
        namespaces.used(reused);
        return taken;
      } catch (RuntimeException e) {
        taken.close();
        throw e;
      }
    }

    @Override
    public void close() {
      client.close();
    }
  }
}
