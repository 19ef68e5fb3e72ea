package dev.slipway.admin.internal.request;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.RequestRefusedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Creates, extends, configures and deletes topics, in as many requests as Kafka needs. */
public record TopicWriter(KafkaRequests kafka) {
  /**
   * Creates a topic, and returns the number of its partitions when all of them accept records.
   *
   * @throws RequestRefusedException if the topic exists, or Kafka refuses it
   */
  public int create(NewTopic topic) {
    Throwable error = create(List.of(topic)).get(topic.name());
    if (error != null) {
      throw KafkaErrors.failure("topic " + topic.name() + " can't be created", error);
    }
    return partitions(topic);
  }

  /**
   * Creates topics, and waits until their partitions accept records.
   *
   * @return the errors by topic, which include {@link TopicExistsException}
   */
  public Map<String, Throwable> create(Collection<NewTopic> topics) {
    Map<String, KafkaFuture<Uuid>> ids = new HashMap<>();
    Map<String, Throwable> errors = request(topics, ids);
    ids.keySet().removeAll(errors.keySet());
    for (String topic : awaitEndOfFormerTopics(ids)) {
      errors.put(topic, new TimeoutException("a broker still lists a deleted topic of this name"));
    }
    List<TopicPartition> created = new ArrayList<>();
    for (NewTopic topic : topics) {
      if (!errors.containsKey(topic.name())) {
        created.addAll(TopicReader.partitions(topic.name(), partitions(topic)));
      }
    }
    awaitNewLeaders(created)
        .ifPresent(error -> created.forEach(partition -> errors.put(partition.topic(), error)));
    return errors;
  }

  /**
   * Waits while the responding broker lists a deleted topic under the name of a new one. Its
   * leaders would respond too, and accept records that are then lost. Kafka's client can't ask each
   * broker.
   *
   * @return the names that are still listed so at the time limit
   */
  private List<String> awaitEndOfFormerTopics(Map<String, KafkaFuture<Uuid>> responses) {
    Map<String, Uuid> ids = new HashMap<>();
    // Kafka names no id to a client that may not read the topic's settings.
    responses.forEach((topic, id) ->
        kafka
            .response(id)
            .value()
            .filter(known -> !known.equals(Uuid.ZERO_UUID))
            .ifPresent(known -> ids.put(topic, known)));
    if (ids.isEmpty()) {
      return List.of();
    }
    // Without a response, the wait for the leaders reports the failure.
    return kafka
        .deadline()
        .pollRequest(
            () ->
                new TopicReader(kafka)
                    .responses(ids.keySet()).values().stream()
                        .flatMap(response -> response.value().stream())
                        .filter(topic -> isFormer(topic, ids))
                        .map(TopicDescription::name)
                        .toList(),
            List::isEmpty);
  }

  private static boolean isFormer(TopicDescription topic, Map<String, Uuid> ids) {
    return ids.containsKey(topic.name())
        && !Set.of(Uuid.ZERO_UUID, ids.get(topic.name())).contains(topic.topicId());
  }

  /** Waits for leaders, and returns a failure. A client that may not read the topics can't wait. */
  private Optional<Throwable> awaitNewLeaders(List<TopicPartition> partitions) {
    return Response.of(
            () -> {
              awaitLeaders(partitions);
              return partitions;
            })
        .error()
        .filter(error -> !(error instanceof AuthorizationException));
  }

  /**
   * Creates topics without waiting for their leaders, and returns the errors. A slow or replaced
   * controller can report a timeout although it goes on, so requests are repeated while there is
   * time.
   */
  public Map<String, Throwable> request(Collection<NewTopic> topics) {
    return request(topics, new HashMap<>());
  }

  private Map<String, Throwable> request(
      Collection<NewTopic> topics, Map<String, KafkaFuture<Uuid>> ids) {
    Map<String, Throwable> errors = new TreeMap<>();

    List<NewTopic> missing = new ArrayList<>(topics);
    kafka
        .deadline()
        .pollRequest(
            () -> {
              kafka.forEachResponse(
                  Batches.of(missing, TopicWriter::records),
                  NewTopic::name,
                  batch -> {
                    CreateTopicsResult result = kafka.admin().createTopics(batch);
                    batch.forEach(topic -> ids.put(topic.name(), result.topicId(topic.name())));
                    return result.values();
                  },
                  (topic, response) -> note(topic, response, errors));
              missing.removeIf(topic -> !isTransient(errors.get(topic.name())));
              return missing;
            },
            List::isEmpty);
    return errors;
  }

  private static int records(NewTopic topic) {
    return 1
        + Math.max(1, topic.numPartitions())
        + (topic.configs() == null ? 0 : topic.configs().size());
  }

  private static void note(String topic, Response<Void> response, Map<String, Throwable> errors) {
    Throwable error = response.error().orElse(null);
    if (error == null) {
      errors.remove(topic);
    } else if (!(error instanceof TimeoutException) || !errors.containsKey(topic)) {
      // The end of the time limit says less than the last error of Kafka.
      errors.put(topic, error);
    }
  }

  private static boolean isTransient(@Nullable Throwable error) {
    // With ZooKeeper, the deletion of a topic ends after its response.
    return error instanceof RetriableException
        || (error instanceof TopicExistsException
            && String.valueOf(error.getMessage()).contains("marked for deletion"));
  }

  private int partitions(NewTopic topic) {
    if (topic.numPartitions() > 0) {
      return topic.numPartitions();
    }
    if (topic.replicasAssignments() != null) {
      return topic.replicasAssignments().size();
    }
    return new TopicReader(kafka).describe(topic.name()).partitions().size();
  }

  /** Raises the numbers of partitions, and waits until all partitions accept records. */
  public void grow(Map<String, Integer> counts) {
    extend(requests(counts));
  }

  private static Map<String, NewPartitions> requests(Map<String, Integer> counts) {
    Map<String, NewPartitions> requests = new TreeMap<>();
    counts.forEach((topic, count) -> requests.put(topic, NewPartitions.increaseTo(count)));
    return requests;
  }

  /** Adds partitions, and waits until all partitions accept records. */
  public void extend(Map<String, NewPartitions> requests) {
    send(requests);
    List<TopicPartition> partitions = new ArrayList<>();
    requests.forEach(
        (topic, request) -> partitions.addAll(TopicReader.partitions(topic, request.totalCount())));
    awaitNewLeaders(partitions)
        .ifPresent(error -> {
          throw KafkaErrors.failure("the leaders of new partitions don't respond", error);
        });
  }

  /** Raises the numbers of partitions without waiting for their leaders. */
  public void add(Map<String, Integer> counts) {
    send(requests(counts));
  }

  private void send(Map<String, NewPartitions> requests) {
    for (List<Map.Entry<String, NewPartitions>> batch :
        Batches.of(requests.entrySet(), topic -> topic.getValue().totalCount())) {
      Map<String, NewPartitions> request = new HashMap<>();
      batch.forEach(topic -> request.put(topic.getKey(), topic.getValue()));
      Map<String, Response<Void>> responses =
          kafka.responses(kafka.admin().createPartitions(request).values());
      for (Map.Entry<String, NewPartitions> topic : batch) {
        Response<Void> response = Objects.requireNonNull(responses.get(topic.getKey()));
        // The client repeats a request after a timeout, and Kafka then refuses what it has done.
        if (!response.is(InvalidPartitionsException.class)
            || new TopicReader(kafka).describe(topic.getKey()).partitions().size()
                != topic.getValue().totalCount()) {
          response.get("partitions can't be added to " + topic.getKey());
        }
      }
    }
  }

  /** Lets the controller validate a number of partitions. Nothing is changed. */
  public Response<Void> validatePartitions(String topic, int count) {
    return kafka.response(
        kafka
            .admin()
            .createPartitions(
                Map.of(topic, NewPartitions.increaseTo(count)),
                new CreatePartitionsOptions()
                    .validateOnly(true)
                    .timeoutMs(kafka.deadline().leftMillis()))
            .all());
  }

  /** Changes settings of topics, and returns the responses. An empty value deletes a setting. */
  public Map<String, Response<Void>> configure(
      Map<String, Map<String, Optional<String>>> settings) {
    Map<ConfigResource, Map<String, Optional<String>>> changes = new HashMap<>();
    settings.forEach((topic, own) -> changes.put(TopicReader.resource(topic), own));
    Map<String, Response<Void>> responses = new LinkedHashMap<>();
    kafka.configure(changes).forEach((topic, response) -> responses.put(topic.name(), response));
    return responses;
  }

  /** Changes settings of one topic, either all or none. */
  public Response<Void> configure(String topic, Map<String, Optional<String>> settings) {
    return kafka.configure(TopicReader.resource(topic), settings);
  }

  /** Lets Kafka validate settings of a topic. Nothing is changed. */
  public Response<Void> validateSettings(String topic, Map<String, Optional<String>> settings) {
    return kafka.response(
        kafka
            .admin()
            .incrementalAlterConfigs(
                Map.of(TopicReader.resource(topic), KafkaRequests.operations(settings)),
                new AlterConfigsOptions().validateOnly(true))
            .all());
  }

  /** Lets Kafka validate changes of many topics, and passes each response to an action. */
  public void validate(
      List<NewTopic> created,
      Map<String, Integer> partitions,
      Map<String, Map<String, Optional<String>>> settings,
      BiConsumer<String, Response<Void>> action) {
    kafka.forEachResponse(
        Batches.of(created, TopicWriter::records),
        NewTopic::name,
        batch ->
            kafka
                .admin()
                .createTopics(batch, new CreateTopicsOptions().validateOnly(true))
                .values(),
        action);
    kafka.forEachResponse(
        Batches.of(partitions.entrySet(), Map.Entry::getValue),
        Map.Entry::getKey,
        batch ->
            kafka
                .admin()
                .createPartitions(
                    batch.stream()
                        .collect(
                            Collectors.toMap(
                                Map.Entry::getKey,
                                topic -> NewPartitions.increaseTo(topic.getValue()))),
                    new CreatePartitionsOptions().validateOnly(true))
                .values(),
        action);
    kafka.forEachResponse(
        Batches.of(settings.entrySet(), topic -> topic.getValue().size()),
        topic -> TopicReader.resource(topic.getKey()),
        batch ->
            kafka
                .admin()
                .incrementalAlterConfigs(
                    batch.stream()
                        .collect(
                            Collectors.toMap(
                                topic -> TopicReader.resource(topic.getKey()),
                                topic -> KafkaRequests.operations(topic.getValue()))),
                    new AlterConfigsOptions().validateOnly(true))
                .values(),
        (topic, response) -> action.accept(topic.name(), response));
  }

  /** Returns the settings that a new topic would get. Nothing is changed. */
  public Config defaults() {
    NewTopic unused = new NewTopic(UUID.randomUUID().toString(), 1, (short) 1);
    return kafka.await(
        kafka
            .admin()
            .createTopics(List.of(unused), new CreateTopicsOptions().validateOnly(true))
            .config(unused.name()));
  }

  /**
   * Waits until the leaders of partitions respond. A new leader without the current metadata
   * refuses the first records. If it then accepts later records of the same producer, it refuses
   * the first ones for ever (KAFKA-14359).
   *
   * <p>The request is the one for active producers, since the client repeats it while a broker does
   * not have the topic yet. A request for offsets fails in that case (KAFKA-15425).
   */
  public void awaitLeaders(Collection<TopicPartition> partitions) {
    for (List<TopicPartition> batch : Batches.of(partitions)) {
      Deadline deadline = kafka.deadline();
      DescribeProducersOptions options =
          new DescribeProducersOptions().timeoutMs(Deadline.toMillis(deadline.maxLeft()));
      Response.await(kafka.admin().describeProducers(batch, options).all(), deadline)
          .get("the leaders of partitions don't respond");
    }
  }

  /** Deletes those of the topics that exist. Brokers may still list them afterwards. */
  public void delete(Collection<String> topics) {
    for (List<String> batch : Batches.of(topics)) {
      kafka
          .responses(requestDeletion(batch))
          .forEach((topic, response) -> {
            if (!response.is(UnknownTopicOrPartitionException.class)) {
              response.get("topic " + topic + " can't be deleted");
            }
          });
    }
  }

  /** Sends the request that deletes topics, and doesn't wait. */
  public Map<String, KafkaFuture<Void>> requestDeletion(List<String> topics) {
    return kafka.admin().deleteTopics(topics).topicNameValues();
  }
}
