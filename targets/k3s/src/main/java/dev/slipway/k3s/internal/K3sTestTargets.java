package dev.slipway.k3s.internal;

import dev.slipway.core.internal.configuration.ConfigurationProperty;
import dev.slipway.core.internal.configuration.RunSettings;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.TestRun;
import dev.slipway.core.target.TestTarget;
import dev.slipway.core.target.TestTargetProvider;
import dev.slipway.k3s.K3sTarget;
import dev.slipway.kubernetes.internal.engine.provider.KubernetesTestTargets;
import java.util.ServiceLoader;

/**
 * The provider of the test target {@code k3s}, loaded by {@link ServiceLoader}. One container
 * serves the whole test run, with one namespace for each cluster. The setting {@code
 * slipway.k3s.image} selects another image than {@value K3sTarget#DEFAULT_IMAGE}.
 */
public final class K3sTestTargets implements TestTargetProvider {
  /** Creates a provider; called by {@link ServiceLoader}. */
  public K3sTestTargets() {}

  @Override
  public String name() {
    return "k3s";
  }

  @Override
  public TestTarget open(TestRun run) {
    K3sTarget k3s =
        K3sTarget.create(
            RunSettings.ofTestRun(run::setting).value(ConfigurationProperty.K3S_IMAGE));
    try {
      return new InContainer(k3s, KubernetesTestTargets.on(k3s.client(), k3s, run));
    } catch (RuntimeException e) {
      k3s.close();
      throw e;
    }
  }

  private record InContainer(K3sTarget k3s, TestTarget clusters) implements TestTarget {
    @Override
    public Deployment deploy(Request request) {
      return clusters.deploy(request);
    }

    @Override
    public void close() {
      clusters.close();
      k3s.close();
    }
  }
}
