package dev.slipway.junit5;

import dev.slipway.core.configuration.ConfigurationProperty;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.target.Target;
import dev.slipway.testkit.internal.ClusterServers;
import dev.slipway.testkit.internal.KeyValues;
import dev.slipway.testkit.service.ClusterService;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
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
 * @param networkFaults whether tests can cut and delay the connections of clients
 * @param services the servers beside the cluster
 * @param isOfAnnotation whether errors have to name attributes of {@link SlipwayCluster}
 * @param reused whether the next run can use the cluster again
 */
record ClusterRequest(
    ClusterSpec spec,
    Optional<Target<?>> target,
    boolean oneProcessPerNode,
    Sharing sharing,
    boolean keepOnFailure,
    boolean reused,
    boolean page,
    boolean networkFaults,
    boolean isOfAnnotation,
    List<ClusterService<?>> services) {
  ClusterRequest {
    if (reused && (networkFaults || !services.isEmpty())) {
      throw new ExtensionConfigurationException(
          "cluster '"
              + spec.name()
              + "': reused, with network faults or services (expected: not reused)");
    }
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
    return !networkFaults
        && services.isEmpty()
        && mayBeReused(target, oneProcessPerNode, sharing, keepOnFailure);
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
    return new ClusterRequest(
        spec,
        Optional.empty(),
        false,
        Sharing.SESSION,
        false,
        false,
        false,
        false,
        false,
        List.of());
  }

  static ClusterRequest of(SlipwayCluster annotation) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name(annotation.name())
            .quorum(
                annotation.zookeeper() == 0
                        || (annotation.zookeeper() == 1
                            && KafkaSpec.isSinceFour(annotation.kafkaVersion()))
                    ? new CombinedKraft()
                    : ZooKeeperSpec.builder().servers(annotation.zookeeper()).build())
            .kafka(
                kafka -> {
                  kafka.brokers(annotation.brokers()).version(annotation.kafkaVersion());
                  KeyValues.of(annotation.brokerSettings()).forEach(kafka::setting);
                  for (String topic : annotation.topics()) {
                    kafka.topic(topic, shape -> shape.partitions(annotation.partitions()));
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
        annotation.page(),
        annotation.networkFaults(),
        true,
        ClusterServers.named(annotation.services()));
  }

  ClusterRequest on(Target<?> other) {
    return changed(draft -> draft.target = Optional.of(other));
  }

  ClusterRequest inProcesses() {
    return changed(draft -> draft.oneProcessPerNode = true);
  }

  ClusterRequest shared(Sharing other) {
    return changed(draft -> draft.sharing = other);
  }

  ClusterRequest kept() {
    return changed(draft -> draft.keepOnFailure = true);
  }

  ClusterRequest withReuse() {
    return changed(draft -> draft.reused = true);
  }

  ClusterRequest withNetworkFaults() {
    return changed(draft -> draft.networkFaults = true);
  }

  ClusterRequest with(List<ClusterService<?>> more) {
    return changed(
        draft -> draft.services = Stream.concat(services.stream(), more.stream()).toList());
  }

  ClusterRequest withPage() {
    return changed(draft -> draft.page = true);
  }

  /**
   * Checks whether the cluster has a web page, by the test class or by the configuration of the
   * run.
   */
  boolean hasPage(ExtensionContext context) {
    return page || RunConfiguration.of(context).value(ConfigurationProperty.PAGE);
  }

  private ClusterRequest changed(Consumer<Draft> change) {
    Draft draft = new Draft(this);
    change.accept(draft);
    return new ClusterRequest(
        spec,
        draft.target,
        draft.oneProcessPerNode,
        draft.sharing,
        draft.keepOnFailure,
        draft.reused,
        draft.page,
        draft.networkFaults,
        isOfAnnotation,
        draft.services);
  }

  /** A mutable copy of the options. */
  private static final class Draft {
    Optional<Target<?>> target;
    boolean oneProcessPerNode;
    Sharing sharing;
    boolean keepOnFailure;
    boolean reused;
    boolean page;
    boolean networkFaults;
    List<ClusterService<?>> services;

    Draft(ClusterRequest request) {
      this.target = request.target;
      this.oneProcessPerNode = request.oneProcessPerNode;
      this.sharing = request.sharing;
      this.keepOnFailure = request.keepOnFailure;
      this.reused = request.reused;
      this.page = request.page;
      this.networkFaults = request.networkFaults;
      this.services = request.services;
    }
  }
}
