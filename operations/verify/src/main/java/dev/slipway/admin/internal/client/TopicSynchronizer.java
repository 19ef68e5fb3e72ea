package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.admin.IncompleteOperationException;
import dev.slipway.core.internal.change.TopicRequests;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.internal.replica.ReplicaSpread;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.problem.RequestRefusedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;

/** Sends the requests that change topics. It makes all possible changes before it throws. */
final class TopicSynchronizer {
  private final KafkaReplicaAdmin replicas;
  private final List<String> problems = new ArrayList<>();
  private KafkaRequests kafka;
  private boolean wasRefused;

  TopicSynchronizer(KafkaRequests kafka, KafkaReplicaAdmin replicas) {
    this.kafka = kafka;
    this.replicas = replicas;
  }

  /** Compares topics with their plans, and makes the changes. No setting is deleted. */
  void ensure(List<TopicPlan> topics) {
    // If they can't be read, the requests to create the topics show which exist.
    send(
        requests(
            topics,
            Response.of(() -> new TopicStates(kafka).of(topics)).orElse(unknown -> Map.of())));
  }

  private static TopicRequests requests(List<TopicPlan> topics, Map<String, TopicState> existing) {
    return TopicRequests.of(TopicState.deltas(topics, existing, Map.of()), topics);
  }

  void send(TopicRequests requests) {
    List<TopicPlan> existing = new ArrayList<>();
    attempt("new topics", () -> existing.addAll(create(requests.created())));
    attempt("existing topics", () -> change(requests));
    if (!existing.isEmpty()) {
      List<String> names = existing.stream().map(TopicPlan::name).toList();
      attempt(
          "[" + ShortList.of(names, 5) + "]",
          () -> {
            // A broker can receive a new topic later than the controller.
            kafka
                .retry(RetriableException.class, () -> new TopicReader(kafka).describe(names))
                .get();
            change(requests(existing, new TopicStates(kafka).of(existing)));
          });
    }
    if (!problems.isEmpty()) {
      String message = "topics are not as planned: [" + ShortList.of(problems, 10) + "]";
      throw wasRefused
          ? new RequestRefusedException(message)
          : new IncompleteOperationException(message);
    }
  }

  private void attempt(String subject, Runnable work) {
    try {
      work.run();
    } catch (RequestRefusedException | BrokersUnavailableException e) {
      add(subject, e);
    } catch (IncompleteOperationException | IllegalArgumentException e) {
      problems.add("replicas: " + e.getMessage());
    }
  }

  private void add(String subject, Throwable error) {
    problems.add(subject + ": " + KafkaErrors.seen(error));
    wasRefused |= KafkaErrors.isRefusal(error);
  }

  /** Creates topics, and returns those that Kafka has already. */
  private List<TopicPlan> create(List<TopicPlan> topics) {
    Map<String, Throwable> errors =
        new TopicWriter(kafka).create(topics.stream().map(TopicSynchronizer::newTopic).toList());
    errors.forEach((topic, error) -> {
      if (!(error instanceof TopicExistsException)) {
        add(topic, error);
      }
    });
    return topics.stream()
        .filter(topic -> errors.get(topic.name()) instanceof TopicExistsException)
        .toList();
  }

  private void change(TopicRequests requests) {
    place(requests.moreReplicas());
    Map<String, Integer> fewer = new TreeMap<>(requests.fewerReplicas());
    new TopicWriter(kafka)
        .configure(requests.settings())
        .forEach((topic, response) ->
            response
                .error()
                .ifPresent(error -> {
                  add(topic, error);
                  // The topic may still have its higher minimum.
                  fewer.remove(topic);
                }));
    place(fewer);
    grow(requests.partitions());
  }

  private void place(Map<String, Integer> copies) {
    if (!copies.isEmpty()) {
      replicas.placeTopics(
          copies.keySet(),
          ReplicaSpread.copied(replicas.partitions(), replicas.racks(), copies),
          kafka.deadline().left());
      // Moves may have used up the time limit, which their progress renews.
      kafka = kafka.eachWithinDefault();
    }
  }

  private void grow(Map<String, Integer> counts) {
    if (counts.isEmpty()) {
      return;
    }
    Map<TopicPartition, List<Integer>> moves = new TopicStates(kafka).moves();
    Map<String, NewPartitions> requests = new TreeMap<>();
    for (TopicDescription topic : new TopicReader(kafka).describe(counts.keySet())) {
      int planned = Objects.requireNonNull(counts.get(topic.name()));
      int present = topic.partitions().size();
      if (planned > present) {
        requests.put(topic.name(), newPartitions(topic, planned, moves));
      } else if (planned < present) {
        problems.add(
            "%s: %d partitions (expected: at least the present %d, since Kafka can't remove partitions)"
                .formatted(topic.name(), planned, present));
        wasRefused = true;
      }
    }
    new TopicWriter(kafka).extend(requests);
  }

  /**
   * Returns the request for more partitions. During a move, Kafka would count the former replicas
   * and the new ones together. So the new partitions then get the brokers of the existing ones.
   */
  private static NewPartitions newPartitions(
      TopicDescription topic, int total, Map<TopicPartition, List<Integer>> moves) {
    Map<TopicPartition, TopicPartitionInfo> existing = TopicReader.partitions(List.of(topic));
    if (existing.keySet().stream().noneMatch(moves::containsKey)) {
      return NewPartitions.increaseTo(total);
    }
    int present = existing.size();
    List<List<Integer>> assignments = new ArrayList<>();
    for (int number = present; number < total; number++) {
      List<Integer> brokers =
          new ArrayList<>(
              moves.getOrDefault(
                  new TopicPartition(topic.name(), number % present),
                  TopicReader.ids(topic.partitions().get(number % present).replicas())));
      Collections.rotate(brokers, number / present);
      assignments.add(brokers);
    }
    return NewPartitions.increaseTo(total, assignments);
  }

  static NewTopic newTopic(TopicPlan topic) {
    return new NewTopic(topic.name(), topic.partitions(), (short) topic.replicas())
        .configs(topic.settings());
  }
}
