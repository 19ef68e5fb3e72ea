package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses resources with which the operator would delete users or settings that Kafka has. */
record ExistingEntities(ResourceDifference difference) {
  private String context() {
    return difference.observed().names().context();
  }

  /** Checks whether a cluster with data gets its user operator, and has to keep other users. */
  boolean startsUserOperator() {
    return difference.keepsOtherUsers()
        && difference
            .observed()
            .kafka()
            .filter(kafka ->
                kafka.text("/status/clusterId").isPresent()
                    && kafka.json().at("/spec/entityOperator/userOperator").isMissingNode())
            .isPresent();
  }

  /**
   * Refuses to start the user operator while Kafka has users without a {@code KafkaUser}, which it
   * would delete.
   */
  void requireNoOtherUsers(ClusterSpec inKafka) {
    Optional<SecuritySpec> security = inKafka.security();
    if (security.isEmpty()) {
      return;
    }
    Set<String> others = new TreeSet<>();
    for (UserSpec user : security.get().users()) {
      if (!user.authentication().equals(Optional.of(Authentication.NONE))) {
        others.add(user.name());
      }
    }
    for (QuotaSpec quota : security.get().quotas()) {
      quota.user().filter(user -> !user.equals(QuotaSpec.DEFAULT)).ifPresent(others::add);
    }
    Stream.concat(
            difference.rendered(Kind.USER).stream(), difference.observed().of(Kind.USER).stream())
        .map(Resource::name)
        .forEach(others::remove);
    if (!others.isEmpty()) {
      throw new ApplyException(
          FailureCode.DATA_AT_RISK,
          context()
              + "the operator would delete the passwords and quotas of the users "
              + ShortList.of(List.copyOf(others), 20)
              + ", since the specification lacks them; nothing was changed\n  fix: add these users to secured(...), or allow their deletion with deleteOtherUsers(true)");
    }
  }

  /** Checks whether a topic that may exist gets its first {@code KafkaTopic}. */
  boolean mayAdoptTopics() {
    Observed observed = difference.observed();
    return !addedTopics().isEmpty() && !(observed.isNew() && observed.claims().isEmpty());
  }

  /** Checks whether such a topic gets a retention or a cleanup policy, while brokers have run. */
  boolean mayAdoptRetentions() {
    return difference.observed().hasStarted()
        && addedTopics().values().stream()
            .anyMatch(topic -> Retentions.OF_TOPICS.stream().anyMatch(topic.config()::containsKey));
  }

  /** Returns the topics in Kafka that get their first {@code KafkaTopic}. */
  List<TopicSpec> adopted(ClusterSpec inKafka) {
    Set<String> added = addedTopics().keySet();
    return inKafka.kafka().topics().stream().filter(topic -> added.contains(topic.name())).toList();
  }

  private Map<String, Resource> addedTopics() {
    return difference.rendered(Kind.TOPIC).stream()
        .filter(topic ->
            difference
                .existing(topic)
                .filter(live -> live.annotation(Topics.RELEASED).isEmpty())
                .isEmpty())
        .collect(Collectors.toMap(Resource::topicName, topic -> topic));
  }

  /** Refuses such a resource if it lacks a setting that the topic has. */
  void requireSettings(ClusterSpec inKafka) {
    Map<String, Resource> added = addedTopics();
    List<String> lost = new ArrayList<>();
    for (TopicSpec topic : inKafka.kafka().topics()) {
      Resource resource = added.get(topic.name());
      for (Map.Entry<String, String> setting : topic.settings().entrySet()) {
        if (resource != null && !resource.json().at("/spec/config").has(setting.getKey())) {
          lost.add(
              setting.getKey()
                  + "="
                  + PrintableText.of(setting.getValue())
                  + " of "
                  + topic.name());
        }
      }
    }
    if (!lost.isEmpty()) {
      throw new ApplyException(
          FailureCode.DATA_AT_RISK,
          context()
              + "the operator would remove settings of existing topics: "
              + ShortList.of(lost, 20)
              + "; no topic was changed\n  fix: add these settings to the topics of the specification");
    }
  }
}
