package dev.slipway.strimzi;

import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;

/** The kinds of objects that Slipway applies for a cluster under Strimzi. */
enum Kind {
  KAFKA("Kafka", "kafkas"),
  POOL("KafkaNodePool", "kafkanodepools"),
  TOPIC("KafkaTopic", "kafkatopics"),
  USER("KafkaUser", "kafkausers"),
  CONFIG_MAP("ConfigMap", "configmaps"),
  SECRET("Secret", "secrets");

  private final String word;
  private final String plural;

  Kind(String word, String plural) {
    this.word = word;
    this.plural = plural;
  }

  /** Returns the value of the field {@code kind}. */
  String word() {
    return word;
  }

  private boolean isCustom() {
    return this != CONFIG_MAP && this != SECRET;
  }

  String apiVersion(StrimziApi api) {
    return isCustom() ? StrimziApi.GROUP + "/" + api.version() : "v1";
  }

  ResourceDefinitionContext definition(StrimziApi api) {
    return new ResourceDefinitionContext.Builder()
        .withGroup(isCustom() ? StrimziApi.GROUP : "")
        .withVersion(isCustom() ? api.version() : "v1")
        .withKind(word)
        .withPlural(plural)
        .withNamespaced(true)
        .build();
  }
}
