package dev.slipway.strimzi.internal;

import dev.slipway.core.internal.loading.ContextLoader;
import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.target.Target;
import dev.slipway.core.target.TestRun;
import dev.slipway.core.target.TestTarget;
import dev.slipway.core.target.TestTargetProvider;
import dev.slipway.kubernetes.internal.engine.testrun.NamespacedTestTarget;
import dev.slipway.kubernetes.internal.render.library.Fabric8Versions;
import dev.slipway.strimzi.StrimziDeployment;
import dev.slipway.strimzi.StrimziTarget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

/**
 * Launches the clusters of tests under the Strimzi operator of the kubeconfig's cluster, each in
 * its own namespace.
 */
public final class StrimziTestTargets implements TestTargetProvider {
  /** Creates an instance for {@link java.util.ServiceLoader}. */
  public StrimziTestTargets() {}

  @Override
  public String name() {
    return "strimzi";
  }

  @Override
  public TestTarget open(TestRun run) {
    Fabric8Versions.require();
    KubernetesClient client =
        ContextLoader.seeing(KubernetesClient.class, () -> new KubernetesClientBuilder().build());
    return NamespacedTestTarget.open(client, new ForTests(StrimziTarget.of(client)), run);
  }

  /**
   * A target that replaces one ZooKeeper server, the default of tests, by a controller if the
   * operator has no ZooKeeper.
   */
  private record ForTests(StrimziTarget target) implements Target<StrimziDeployment> {
    @Override
    public String name() {
      return target.name();
    }

    @Override
    public StrimziDeployment deploy(ClusterSpec spec) {
      try {
        return target.deploy(spec);
      } catch (InvalidPlanException e) {
        if (!spec.quorum()
                .equals(ZooKeeperSpec.builder().servers(1).storage(StorageSpec.ephemeral()).build())
            || e.problems().stream().noneMatch(problem -> problem.place().equals("quorum"))) {
          throw e;
        }
        Loggers.of(ForTests.class)
            .info(
                "Cluster '{}' gets a controller, since this release of Strimzi has no ZooKeeper",
                spec.name());
        return target.deploy(
            spec.toBuilder()
                .kraft(kraft -> kraft.controllers(1).storage(StorageSpec.ephemeral()))
                .build());
      }
    }
  }
}
