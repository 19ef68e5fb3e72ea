package dev.slipway.spring;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.junit5.DerivedClusterExtension;
import dev.slipway.testkit.service.ClusterService;
import java.util.List;

/** Injects clients of the cluster of {@link SlipwayKafka} into tests. */
final class SpringClusterExtension extends DerivedClusterExtension {
  @Override
  protected ClusterSpec spec(Class<?> testClass) {
    return cluster(testClass).spec();
  }

  @Override
  protected List<ClusterService<?>> services(Class<?> testClass) {
    return cluster(testClass).services();
  }

  private static ApplicationCluster cluster(Class<?> testClass) {
    return ApplicationCluster.ofTest(testClass)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    testClass.getName()
                        + ": no @SlipwayKafka for its application context (expected: on this class, since it inherits no configuration)"));
  }
}
