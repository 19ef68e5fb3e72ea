package dev.slipway.verify.internal.admin;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.verify.internal.request.Batches;
import dev.slipway.verify.internal.request.KafkaErrors;
import dev.slipway.verify.internal.request.LeaderRequests;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;

/**
 * Creates topics that do not exist yet, and waits until they accept records. A slow or replaced
 * controller can report an error although it has created the topic, so requests are repeated while
 * there is time.
 */
final class TopicCreation {
  private final Admin admin;
  private final List<TopicPlan> topics;
  private final Deadline deadline;
  private final Set<String> missing;
  private final Set<String> there = new LinkedHashSet<>();
  private final Map<String, String> refusals = new LinkedHashMap<>();

  private boolean wasRefused;

  TopicCreation(Admin admin, List<TopicPlan> topics, Deadline deadline) {
    this.admin = admin;
    this.topics = topics;
    this.deadline = deadline;
    this.missing = topics.stream().map(TopicPlan::name).collect(Collectors.toSet());
  }

  void run() {
    skipExisting();
    if (deadline.check(this::requestMissing, none -> none)) {
      awaitLeaders();
    }
  }

  /** Requests the missing topics, and returns whether none is missing any more. */
  private boolean requestMissing() {
    for (List<TopicPlan> batch :
        Batches.of(
            topics.stream().filter(topic -> missing.contains(topic.name())).toList(),
            topic -> 1 + topic.partitions() + topic.settings().size())) {
      request(batch).forEach(this::complete);
    }
    return missing.isEmpty();
  }

  private void awaitLeaders() {
    List<TopicPlan> created =
        topics.stream()
            .filter(topic -> !there.contains(topic.name()))
            .filter(topic -> !refusals.containsKey(topic.name()))
            .toList();
    try {
      for (List<TopicPlan> batch : Batches.of(created, TopicPlan::partitions)) {
        deadline.await(
            LeaderRequests.send(
                admin,
                batch.stream()
                    .flatMap(topic -> LeaderRequests.partitions(topic.name(), topic.partitions())),
                deadline.left()));
      }
    } catch (ExecutionException e) {
      refusals.put("leaders of new topics", KafkaErrors.seen(e));
    } catch (TimeoutException e) {
      refusals.put("leaders of new topics", "no response in time");
    }
  }

  /** Returns the topics that already existed. */
  List<String> there() {
    return List.copyOf(there);
  }

  /** Returns the errors for missing topics. The result is empty if all topics exist. */
  List<String> refusals() {
    return refusals.entrySet().stream()
        .map(refusal -> refusal.getKey() + ": " + refusal.getValue())
        .toList();
  }

  private Map<String, KafkaFuture<Void>> request(List<TopicPlan> batch) {
    return admin
        .createTopics(
            batch.stream()
                .map(
                    topic ->
                        new NewTopic(topic.name(), topic.partitions(), (short) topic.replicas())
                            .configs(topic.settings()))
                .toList())
        .values();
  }

  private void complete(String topic, KafkaFuture<Void> answer) {
    try {
      deadline.await(answer);
      found(topic);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof TopicExistsException) {
        there.add(topic);
        found(topic);
        return;
      }
      refusals.put(topic, KafkaErrors.seen(e));
      wasRefused |= KafkaErrors.isRefusal(e);
      if (!(e.getCause() instanceof RetriableException)) {
        missing.remove(topic);
      }
    } catch (TimeoutException e) {
      refusals.putIfAbsent(topic, "no response in time");
    }
  }

  private void skipExisting() {
    try {
      for (String topic : deadline.await(admin.listTopics().names())) {
        if (missing.remove(topic)) {
          there.add(topic);
        }
      }
    } catch (ExecutionException | TimeoutException unknown) {
      // The requests to create them show which topics exist.
      return;
    }
  }

  private void found(String topic) {
    missing.remove(topic);
    refusals.remove(topic);
  }

  /** Checks whether an error is a refusal, which waiting doesn't end. */
  boolean wasRefused() {
    return wasRefused;
  }
}
