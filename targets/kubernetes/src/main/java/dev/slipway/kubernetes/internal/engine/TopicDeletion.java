package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.session.ClusterCall;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.call.write.Request;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The request to delete topics with their records, on any target. */
record TopicDeletion(Set<String> topics) implements ClusterCall.Arguments {

  /**
   * Returns the update that removes the topics from a specification, or throws if one must stay.
   */
  UpdateRequest of(ClusterSpec current) {
    requirePossible(current);
    return UpdateRequest.of(current, this::without, Set.of());
  }

  void requirePossible(ClusterSpec current) {
    String headline = ClusterRef.of(current).prefix() + "topics can't be deleted";
    Findings.requireNone(
        FailureCode.INVALID_SPECIFICATION,
        headline,
        topics.stream()
            .filter(topic -> !topic.matches("(?!\\.{1,2}$)[\\w.-]{1,249}"))
            .map(topic -> "'" + PrintableText.of(topic) + "' is not the name of a topic")
            .toList(),
        "pass each whole name, without spaces or wildcards");
    Findings.requireNone(
        FailureCode.DATA_AT_RISK,
        headline,
        topics.stream()
            .filter(topic -> topic.startsWith("__"))
            .map(topic -> topic + " is an internal topic")
            .toList(),
        "leave these topics out");
    Findings.requireNone(
        FailureCode.UNSUPPORTED_CHANGE,
        headline,
        Stream.ofNullable(current.kafka().settings().get("delete.topic.enable"))
            .filter(value -> value.strip().equalsIgnoreCase("false"))
            .map(value -> "the brokers have delete.topic.enable=false")
            .toList(),
        "first deploy the brokers with delete.topic.enable=true");
  }

  private ClusterSpec without(ClusterSpec spec) {
    ClusterSpec next = spec;
    for (String topic : topics) {
      next = next.withoutTopic(topic);
    }
    return next;
  }

  /** Returns a request that may delete these topics in Kafka, and nothing else. */
  Request limit(Request request) {
    return request
        .limitedTo(
            new UpdateScope(
                Optional.of(topics),
                Optional.of(new UpdateScope.Users(Set.of(), Set.of())),
                Optional.of(Set.of())))
        .accepting(effect -> effect instanceof Effect.Value value && value.deletesTopic());
  }

  @Override
  public boolean sharesFailureOf(ClusterCall.Arguments earlier) {
    return equals(earlier);
  }

  @Override
  public boolean getsResultOf(ClusterCall.Arguments earlier) {
    return equals(earlier);
  }
}
