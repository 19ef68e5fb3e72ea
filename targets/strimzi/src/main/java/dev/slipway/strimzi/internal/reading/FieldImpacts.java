package dev.slipway.strimzi.internal.reading;

import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.kubernetes.internal.render.template.ResourceField;
import dev.slipway.verify.internal.existing.SettingImpacts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rates the loss of a field of Strimzi's resources by its kind of resource and its path. */
final class FieldImpacts {
  private static final Pattern SETTING =
      Pattern.compile("spec\\.(?:kafka\\.|zookeeper\\.)?config\\.(.+)");

  /**
   * The impacts of the fields of {@code Kafka} and {@code KafkaNodePool}. The first match applies.
   */
  private static final List<Map.Entry<Pattern, Impact>> OF_NODES =
      List.of(
          rule("topicOperator\\.watchedNamespace", Impact.DATA),
          rule("userOperator\\.watchedNamespace", Impact.ACCESS),
          rule(
              "^spec\\.(entityOperator|topicOperator|kafkaExporter|cruiseControl|jmxTrans)"
                  + "|\\.(logging|metricsConfig|deleteClaim|sizeLimit|gcLoggingEnabled|-Xms)\\b",
              Impact.OTHER),
          rule("^kind$|\\.(storage|tieredStorage|persistentVolumeClaim)\\b", Impact.DATA),
          rule(
              "\\.(listeners|authorization|clusterCa|clientsCa|jmxOptions|namespace)\\b"
                  + "|\\.template\\.\\w*(Service|Route|Ingress|serviceAccount|clusterCaCert)\\b",
              Impact.ACCESS),
          rule(
              "\\.(replicas|roles|resources|jvmOptions|rack|quotas|image|version|metadataVersion"
                  + "|nodeIds|maintenanceTimeWindows|podDisruptionBudget|kafkaContainer"
                  + "|zookeeperContainer|(liveness|readiness)Probe)\\b"
                  + "|\\.template\\.pod\\.(?!metadata)",
              Impact.AVAILABILITY));

  private FieldImpacts() {}

  private static Map.Entry<Pattern, Impact> rule(String path, Impact impact) {
    return Map.entry(Pattern.compile(path), impact);
  }

  /** Returns the worst impact of the values in an omitted field. */
  static Impact of(ResourceField.Omission omission) {
    if (!omission.hasEffect()) {
      return Impact.OTHER;
    }
    return omission
        .field()
        .leaves()
        .map(leaf -> of(omission.kind(), leaf.path()))
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  private static Impact of(String kind, String path) {
    Matcher setting = SETTING.matcher(path);
    return switch (kind) {
      case "Kafka", "KafkaNodePool" ->
          setting.matches() ? SettingImpacts.of(setting.group(1)) : ofNodes(path);
      case "KafkaTopic" -> setting.matches() ? SettingImpacts.of(setting.group(1)) : ofTopic(path);
      case "KafkaUser" -> path.startsWith("spec.quotas") ? Impact.AVAILABILITY : Impact.ACCESS;
      case "KafkaBridge", "KafkaAccess" -> Impact.ACCESS;
      case "KafkaRebalance" -> Impact.OTHER;
      // Connectors and mirrors copy records. The content of files and other kinds is unknown.
      default -> Impact.DATA;
    };
  }

  private static Impact ofTopic(String path) {
    return path.startsWith("metadata.annotations") ? Impact.OTHER : Impact.DATA;
  }

  private static Impact ofNodes(String path) {
    return OF_NODES.stream()
        .filter(rule -> rule.getKey().matcher(path).find())
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(Impact.OTHER);
  }
}
