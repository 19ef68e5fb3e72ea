package dev.slipway.junit5;

import dev.slipway.core.configuration.ConfigurationProperty;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.target.Target;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The cluster and its options that a test class requests.
 *
 * @param spec the specification of the cluster
 * @param target the target, or empty for the target that the run has selected
 * @param oneProcessPerNode whether tests can kill and pause single nodes
 * @param sharing which tests share the cluster
 * @param keepOnFailure whether the cluster's files stay if a test fails
 * @param page whether the cluster has a web page
 * @param reused whether the next run can use the cluster again
 */
record ClusterRequest(
    ClusterSpec spec,
    Optional<Target<?>> target,
    boolean oneProcessPerNode,
    Sharing sharing,
    boolean keepOnFailure,
    boolean reused,
    boolean page) {
  ClusterRequest {
    if (reused && !mayBeReused(target, oneProcessPerNode, sharing, keepOnFailure)) {
      throw new ExtensionConfigurationException(
          "cluster '%s': reused, on %s, %s, shared by %s, %s on failure (expected: on the run's target, no process for each node, shared by SESSION, not kept on failure)"
              .formatted(
                  spec.name(),
                  target.map(Target::name).orElse("the run's target"),
                  oneProcessPerNode ? "a process for each node" : "no process for each node",
                  sharing,
                  keepOnFailure ? "kept" : "not kept"));
    }
  }

  private static boolean mayBeReused(
      Optional<Target<?>> target,
      boolean oneProcessPerNode,
      Sharing sharing,
      boolean keepOnFailure) {
    return target.isEmpty() && !oneProcessPerNode && sharing == Sharing.SESSION && !keepOnFailure;
  }

  /**
   * Checks whether the options allow reuse by the next run. The configuration of the run decides
   * whether it happens.
   */
  boolean mayBeReused() {
    return mayBeReused(target, oneProcessPerNode, sharing, keepOnFailure);
  }

  /**
   * Checks whether the cluster's files stay if a test fails, by the test class or by the
   * configuration of the run.
   */
  boolean isKeptOnFailure(ExtensionContext context) {
    return keepOnFailure
        || RunConfiguration.of(context).value(ConfigurationProperty.KEEP_ON_FAILURE);
  }

  static ClusterRequest of(ClusterSpec spec) {
    return new ClusterRequest(spec, Optional.empty(), false, Sharing.SESSION, false, false, false);
  }

  static ClusterRequest of(SlipwayCluster annotation) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name(annotation.name())
            .quorum(
                annotation.zookeeper() == 0
                    ? new CombinedKraft()
                    : ZooKeeperSpec.builder().servers(annotation.zookeeper()).build())
            .kafka(
                kafka -> {
                  kafka.brokers(annotation.brokers()).version(annotation.kafkaVersion());
                  KeyValues.of(annotation.brokerSettings()).forEach(kafka::setting);
                  for (String topic : annotation.topics()) {
                    kafka.topic(topic);
                  }
                })
            .build();
    return new ClusterRequest(
        spec,
        Optional.empty(),
        annotation.oneProcessPerNode(),
        annotation.sharing(),
        annotation.keepOnFailure(),
        annotation.reused(),
        annotation.page());
  }

  ClusterRequest on(Target<?> other) {
    return new ClusterRequest(
        spec, Optional.of(other), oneProcessPerNode, sharing, keepOnFailure, reused, page);
  }

  ClusterRequest inProcesses() {
    return new ClusterRequest(spec, target, true, sharing, keepOnFailure, reused, page);
  }

  ClusterRequest shared(Sharing other) {
    return new ClusterRequest(spec, target, oneProcessPerNode, other, keepOnFailure, reused, page);
  }

  ClusterRequest kept() {
    return new ClusterRequest(spec, target, oneProcessPerNode, sharing, true, reused, page);
  }

  ClusterRequest withReuse() {
    return new ClusterRequest(spec, target, oneProcessPerNode, sharing, keepOnFailure, true, page);
  }

  ClusterRequest withPage() {
    return new ClusterRequest(
        spec, target, oneProcessPerNode, sharing, keepOnFailure, reused, true);
  }

  /**
   * Checks whether the cluster has a web page, by the test class or by the configuration of the
   * run.
   */
  boolean hasPage(ExtensionContext context) {
    return page || RunConfiguration.of(context).value(ConfigurationProperty.PAGE);
  }
}
