package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.internal.image.KafkaImage;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/**
 * A change of brokers to a later version of Kafka.
 *
 * @param from the oldest version that a broker runs
 * @param to the version that all brokers will run
 */
public record KafkaUpgrade(String from, String to) {

  /**
   * Returns the upgrade; empty if no broker is known to run an older version than the next one. It
   * is also empty within Kafka 3, for which no stored setting is known to fail.
   */
  public static Optional<KafkaUpgrade> of(Collection<String> running, String next) {
    return Version.of(next)
        .filter(later -> later.compareTo(Version.of("4.0.0").orElseThrow()) >= 0)
        .flatMap(later ->
            running.stream()
                .filter(one -> Version.of(one).filter(v -> v.compareTo(later) < 0).isPresent())
                .min(Comparator.comparing(one -> Version.of(one).orElseThrow())))
        .map(oldest -> new KafkaUpgrade(oldest, next));
  }

  /** Returns the version in the tag of the brokers' image, or else the specified one. */
  public static String versionOf(ClusterPlan plan) {
    return KafkaImage.fullVersion(plan.workload(NodeRole.BROKER).orElseThrow().image())
        .orElse(plan.spec().kafka().version());
  }

  /**
   * Returns the version in the tag of a broker's image, or else the one with which its pod was
   * created. The stored specification has the new version as soon as an upgrade has begun.
   *
   * @param container the name of the container with Kafka, which a sidecar may precede
   */
  static Optional<String> versionOf(Pod broker, String container) {
    return broker.getSpec().getContainers().stream()
        .filter(one -> one.getName().equals(container))
        .map(Container::getImage)
        .findFirst()
        .flatMap(KafkaImage::fullVersion)
        .or(() -> Optional.ofNullable(broker.getMetadata().getLabels().get(InternalLabels.VERSION)))
        .filter(version -> Version.of(version).isPresent());
  }
}
