package dev.slipway.verify.internal.admin;

import static dev.slipway.verify.internal.admin.KafkaAdmin.answer;

import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.problem.RequestRefusedException;
import dev.slipway.core.replica.ReplicaAdmin;
import dev.slipway.core.replica.ReplicaSpread;
import dev.slipway.verify.internal.request.Batches;
import dev.slipway.verify.internal.request.KafkaErrors;
import dev.slipway.verify.internal.request.LeaderRequests;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.RetriableException;

/**
 * Changes existing topics to match the plan: adds partitions, changes the number of replicas and
 * updates settings. Replicas are removed only if the plan has fewer; nothing else is removed.
 */
final class TopicChanges {
  private final Admin admin;
  private final ReplicaAdmin replicas;
  private final Map<String, TopicPlan> planned;
  private final Deadline deadline;
  private final List<String> refusals = new ArrayList<>();
  private boolean wasRefused;

  TopicChanges(Admin admin, ReplicaAdmin replicas, List<TopicPlan> topics, Deadline deadline) {
    this.admin = admin;
    this.replicas = replicas;
    this.planned = topics.stream().collect(Collectors.toMap(TopicPlan::name, topic -> topic));
    this.deadline = deadline;
  }

  /**
   * Changes the topics, and returns the errors by topic. The result is empty if all topics match
   * the plan.
   */
  List<String> run(List<String> there) {
    if (there.isEmpty()) {
      return List.of();
    }
    try {
      Collection<TopicDescription> now = describe(there).values();
      refuseFewer(now);
      wasRefused = !refusals.isEmpty();
      // The replicas come first, because new partitions get as many replicas as the existing ones.
      copy(now);
      grow(now);
      change(there);
    } catch (ExecutionException | TimeoutException e) {
      refusals.add("[" + ShortList.of(there, 5) + "]: " + KafkaErrors.seen(e));
      wasRefused |= KafkaErrors.isRefusal(e);
    } catch (IllegalStateException | IllegalArgumentException e) {
      refusals.add("replicas: " + e.getMessage());
      wasRefused |= e instanceof RequestRefusedException;
    }
    return refusals;
  }

  /**
   * Describes topics, and retries because a broker can receive a new topic later than the
   * controller.
   */
  private Map<String, TopicDescription> describe(Collection<String> topics)
      throws ExecutionException, TimeoutException {
    return deadline.retryRequest(
        () -> TopicReader.describe(admin, topics), RetriableException.class::isInstance);
  }

  private void refuseFewer(Collection<TopicDescription> there) {
    for (TopicDescription topic : there) {
      int wanted = planned(topic.name()).partitions();
      if (wanted < topic.partitions().size()) {
        refusals.add(
            topic.name()
                + ": "
                + wanted
                + " partitions (expected: at least the present "
                + topic.partitions().size()
                + ", since Kafka can't remove partitions)");
      }
    }
  }

  private void copy(Collection<TopicDescription> there) {
    Map<String, Integer> copies =
        there.stream()
            .filter(topic -> hasOtherCopies(topic, planned(topic.name())))
            .collect(
                Collectors.toMap(
                    TopicDescription::name, topic -> planned(topic.name()).replicas()));
    if (!copies.isEmpty()) {
      replicas.place(
          ReplicaSpread.copied(replicas.partitions(), replicas.racks(), copies),
          deadline.left(),
          left -> {});
    }
  }

  private static boolean hasOtherCopies(TopicDescription there, TopicPlan planned) {
    return there.partitions().stream()
        .mapToInt(partition -> partition.replicas().size())
        .anyMatch(
            copies ->
                copies < planned.replicas()
                    || (copies > planned.replicas() && planned.replicasAsked()));
  }

  private void grow(Collection<TopicDescription> there)
      throws ExecutionException, TimeoutException {
    Map<String, NewPartitions> more =
        there.stream()
            .filter(topic -> planned(topic.name()).partitions() > topic.partitions().size())
            .collect(
                Collectors.toMap(
                    TopicDescription::name,
                    topic -> NewPartitions.increaseTo(planned(topic.name()).partitions())));
    for (List<Map.Entry<String, NewPartitions>> batch :
        Batches.of(more.entrySet(), topic -> topic.getValue().totalCount())) {
      for (Map.Entry<String, KafkaFuture<Void>> topic :
          admin.createPartitions(toMap(batch)).values().entrySet()) {
        grown(topic.getKey(), topic.getValue());
      }
      answer(
          LeaderRequests.send(
              admin,
              batch.stream()
                  .flatMap(
                      topic ->
                          LeaderRequests.partitions(topic.getKey(), topic.getValue().totalCount())),
              deadline.left()));
    }
  }

  /**
   * Waits until partitions are added. The client repeats a request after a timeout, and Kafka then
   * refuses the change because it is already done.
   */
  private void grown(String topic, KafkaFuture<Void> more)
      throws ExecutionException, TimeoutException {
    try {
      answer(more);
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof InvalidPartitionsException)
          || answer(admin.describeTopics(List.of(topic)).allTopicNames()).values().stream()
              .anyMatch(now -> now.partitions().size() != planned(topic).partitions())) {
        throw e;
      }
    }
  }

  private void change(List<String> there) throws ExecutionException, TimeoutException {
    Map<ConfigResource, Collection<AlterConfigOp>> changes = differingSettings(there);
    for (var batch : Batches.of(changes.entrySet(), topic -> topic.getValue().size())) {
      answer(admin.incrementalAlterConfigs(toMap(batch)).all());
    }
  }

  private static <K, V> Map<K, V> toMap(List<Map.Entry<K, V>> entries) {
    return entries.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private Map<ConfigResource, Collection<AlterConfigOp>> differingSettings(Collection<String> there)
      throws ExecutionException, TimeoutException {
    Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
    TopicReader.settings(
        admin,
        there.stream().filter(topic -> !planned(topic).settings().isEmpty()).toList(),
        (topic, config) -> {
          List<AlterConfigOp> differing = differing(planned(topic.name()), config);
          if (!differing.isEmpty()) {
            changes.put(topic, differing);
          }
        });
    return changes;
  }

  private static List<AlterConfigOp> differing(TopicPlan planned, Config there) {
    return planned.settings().entrySet().stream()
        .filter(
            setting -> {
              ConfigEntry now = there.get(setting.getKey());
              return now == null || !setting.getValue().equals(now.value());
            })
        .map(
            setting ->
                new AlterConfigOp(
                    new ConfigEntry(setting.getKey(), setting.getValue()),
                    AlterConfigOp.OpType.SET))
        .toList();
  }

  private TopicPlan planned(String topic) {
    return Objects.requireNonNull(planned.get(topic));
  }

  /** Checks whether an error is a refusal, which waiting doesn't end. */
  boolean wasRefused() {
    return wasRefused;
  }
}
