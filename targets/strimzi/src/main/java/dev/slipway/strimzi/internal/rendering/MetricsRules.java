package dev.slipway.strimzi.internal.rendering;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.MissingProviderException;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.Map;
import java.util.stream.Stream;

/** The rules of the JMX exporter, by their keys in the ConfigMap that the operator reads. */
final class MetricsRules {
  static final String KAFKA = "kafka.yml";
  static final String ZOOKEEPER = "zookeeper.yml";

  /** A metric that leaders, followers and single servers have. */
  static final String OF_EVERY_SERVER = "zookeeper_nodecount";

  private static final String OF_SERVERS =
      """
      lowercaseOutputName: true
      rules:
      - pattern: 'org.apache.ZooKeeperService<name0=.*><>(\\w+)'
        name: zookeeper_$1
        type: GAUGE
      """;

  private MetricsRules() {}

  /**
   * Returns the rules of a cluster. Those for Kafka are the same on all targets.
   *
   * @throws MissingProviderException if {@code slipway-monitoring} is not on the class path
   */
  static Map<String, String> of(ClusterPlan plan, ProviderSource providers) {
    String ofKafka =
        providers
            .monitoring()
            .contribute(
                plan.spec().monitoring().orElseThrow(),
                new RenderContext(plan, ServerVersion.OLDEST))
            .objects()
            .stream()
            .filter(ConfigMap.class::isInstance)
            .flatMap(object -> Stream.ofNullable(((ConfigMap) object).getData().get("rules.yml")))
            // These lines serve Slipway's own deployments and its version of the exporter.
            .map(rules -> rules.replaceAll("(?m)^.* # not under Strimzi # needs no restart\n", ""))
            .map(rules -> rules.replace(" # needs no restart\n", "\n"))
            .findFirst()
            .orElseThrow(() ->
                new MissingProviderException(
                    "the rules of the JMX exporter", "dev.slipway:slipway-monitoring"));
    return plan.servers().isEmpty()
        ? Map.of(KAFKA, ofKafka)
        : Map.of(KAFKA, ofKafka, ZOOKEEPER, OF_SERVERS);
  }
}
