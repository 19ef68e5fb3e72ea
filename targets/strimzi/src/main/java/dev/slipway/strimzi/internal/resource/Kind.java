package dev.slipway.strimzi.internal.resource;

import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;

/** The kinds of objects that Slipway applies for a cluster under Strimzi. */
public enum Kind {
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
  public String word() {
    return word;
  }

  private boolean isCustom() {
    return this != CONFIG_MAP && this != SECRET;
  }

  public String apiVersion(ApiVersion api) {
    return isCustom() ? ApiVersion.GROUP + "/" + api.version() : "v1";
  }

  public ResourceDefinitionContext definition(ApiVersion api) {
    return new ResourceDefinitionContext.Builder()
        .withGroup(isCustom() ? ApiVersion.GROUP : "")
        .withVersion(isCustom() ? api.version() : "v1")
        .withKind(word)
        .withPlural(plural)
        .withNamespaced(true)
        .build();
  }
}
