package dev.slipway.admin.internal.request;

import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.internal.write.KafkaAdmission;
import dev.slipway.core.problem.RequestRefusedException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * An admin client with a time limit. It waits for responses, divides and repeats requests, and
 * fails with {@link RequestRefusedException} or {@link BrokersUnavailableException}. {@link
 * TopicReader} and {@link TopicWriter} have the requests for topics.
 */
public final class KafkaRequests implements AutoCloseable {
  /** The time limit for a response, which is also the default of Kafka's clients. */
  private static final WaitLimit RESPONSE = WaitLimit.adaptive(Duration.ofSeconds(30));

  private final Admin admin;
  private final Supplier<Deadline> limit;
  private final WaitLimit maxWait;
  private final Supplier<Optional<String>> forwardingError;

  private KafkaRequests(
      Admin admin,
      Supplier<Deadline> limit,
      WaitLimit maxWait,
      Supplier<Optional<String>> forwardingError) {
    this.maxWait = maxWait;
    this.admin = admin;
    this.limit = limit;
    this.forwardingError = forwardingError;
  }

  /** Opens an admin client. Each response has 30 seconds. */
  public static KafkaRequests open(Map<String, ?> settings) {
    return of(ClientLibrary.create(() -> Admin.create(new HashMap<String, Object>(settings))));
  }

  /** Uses an open admin client. Each response has 30 seconds. */
  public static KafkaRequests of(Admin admin) {
    return new KafkaRequests(
        admin, RESPONSE::start, WaitLimit.exact(ChronoUnit.FOREVER.getDuration()), Optional::empty);
  }

  /** Returns the same client, whose waits all end at one deadline. */
  public KafkaRequests within(Deadline deadline) {
    return new KafkaRequests(admin, () -> deadline, maxWait, forwardingError);
  }

  /** Returns the same client with another time limit for each wait. */
  public KafkaRequests eachWithin(WaitLimit timeout) {
    WaitLimit shorter = timeout.duration().compareTo(maxWait.duration()) < 0 ? timeout : maxWait;
    return new KafkaRequests(admin, shorter::start, maxWait, forwardingError);
  }

  /** Returns the same client with the usual time limit for each wait. */
  public KafkaRequests eachWithinDefault() {
    return eachWithin(RESPONSE);
  }

  /** Returns the same client, in which {@link #eachWithin} sets no longer limit than this one. */
  public KafkaRequests limitedTo(WaitLimit max) {
    return new KafkaRequests(admin, limit, max, forwardingError).eachWithinDefault();
  }

  /** Returns the same client, whose timeouts name the last error of its forwarded ports. */
  public KafkaRequests withForwardingError(Supplier<Optional<String>> error) {
    return new KafkaRequests(admin, limit, maxWait, error);
  }

  /** Returns the same client, which submits each changing request before it sends it. */
  public KafkaRequests subjectTo(KafkaAdmission admission) {
    return new KafkaRequests(AdmittedAdmin.of(this, admission), limit, maxWait, forwardingError);
  }

  public Admin admin() {
    return admin;
  }

  /** Returns the deadline of a wait that begins now. */
  public Deadline deadline() {
    return limit.get();
  }

  /** Waits for a response, which may be a failure. */
  public <T> Response<T> response(Future<T> future) {
    return Response.await(future, deadline()).withLastError(forwardingError);
  }

  /** Waits for the responses to the parts of one request, in the order of the keys. */
  <K, T> Map<K, Response<T>> responses(Map<K, KafkaFuture<T>> futures) {
    Deadline deadline = deadline();
    Map<K, Response<T>> responses = new LinkedHashMap<>();
    futures.forEach((key, future) ->
        responses.put(key, Response.await(future, deadline).withLastError(forwardingError)));
    return responses;
  }

  /**
   * Sends batches one after the other, and passes the response for each item to an action. After a
   * batch without any response, the remaining items get its failure without being sent.
   */
  <I, K, T> void forEachResponse(
      List<List<I>> batches,
      Function<I, K> key,
      Function<List<I>, Map<K, KafkaFuture<T>>> request,
      BiConsumer<K, Response<T>> action) {
    Response<T> silence = null;
    for (List<I> batch : batches) {
      if (silence != null) {
        for (I item : batch) {
          action.accept(key.apply(item), silence);
        }
        continue;
      }
      Map<K, Response<T>> responses = responses(request.apply(batch));
      responses.forEach(action);
      if (responses.values().stream().allMatch(Response::isMissing)
          || Thread.currentThread().isInterrupted()) {
        silence = responses.values().stream().filter(Response::isMissing).findFirst().orElse(null);
      }
    }
  }

  /** Waits for a result, and throws a failure. */
  public <T> T await(Future<T> future) {
    return response(future).get();
  }

  /** Waits for a result, and throws a failure whose message begins with a text. */
  public <T> T await(String what, Future<T> future) {
    return response(future).get(what);
  }

  /** Repeats requests while they fail with an error of this type, and there is time. */
  public <T> Response<T> retry(Class<? extends Throwable> transientError, Supplier<T> requests) {
    return deadline()
        .pollRequest(() -> Response.of(requests), response -> !response.is(transientError));
  }

  /** Sends items in as many requests as Kafka needs, one after the other. */
  public <T> void inBatches(
      Collection<T> items, ToIntFunction<T> records, Function<List<T>, KafkaFuture<?>> request) {
    Batches.of(items, records).forEach(batch -> await(request.apply(batch)));
  }

  /** Returns the registered brokers. */
  public Collection<Node> brokers() {
    return await(admin.describeCluster().nodes());
  }

  /** Returns the broker that clients know as the controller; empty if there is none. */
  public Optional<Integer> controller() {
    return Optional.ofNullable(await(admin.describeCluster().controller()))
        .filter(node -> !node.isEmpty())
        .map(Node::id);
  }

  /**
   * Returns the reason if fewer brokers are registered, there is no controller, or none responds.
   */
  public Optional<String> whyNotComplete(int brokers) {
    DescribeClusterResult cluster = admin.describeCluster();
    try {
      int registered = await(cluster.nodes()).size();
      if (registered < brokers) {
        return Optional.of(registered + " of " + brokers + " brokers are registered");
      }
      Node controller = await(cluster.controller());
      return controller == null || controller.isEmpty()
          ? Optional.of("no broker is the controller")
          : Optional.empty();
    } catch (RequestRefusedException | BrokersUnavailableException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** Returns the size of each replica on these brokers, or of the largest one on several. */
  public Map<TopicPartition, Long> replicaSizes(Collection<Integer> brokers) {
    Map<TopicPartition, Long> sizes = new HashMap<>();
    for (Map<String, LogDirDescription> folders :
        await(admin.describeLogDirs(brokers).allDescriptions()).values()) {
      for (LogDirDescription folder : folders.values()) {
        folder
            .replicaInfos()
            .forEach((key, replica) -> sizes.merge(key, replica.size(), Math::max));
      }
    }
    return sizes;
  }

  /** Returns the data folders of each of these brokers, with the sizes of their replicas. */
  public Map<Integer, Response<Map<String, LogDirDescription>>> dataFolders(
      Collection<Integer> brokers) {
    return responses(admin.describeLogDirs(brokers).descriptions());
  }

  /** Changes settings of several resources. An empty value deletes a setting. */
  public Map<ConfigResource, Response<Void>> configure(
      Map<ConfigResource, Map<String, Optional<String>>> settings) {
    Map<ConfigResource, Response<Void>> responses = new LinkedHashMap<>();
    forEachResponse(
        Batches.of(settings.entrySet(), resource -> resource.getValue().size()),
        Map.Entry::getKey,
        batch ->
            admin
                .incrementalAlterConfigs(
                    batch.stream()
                        .collect(
                            Collectors.toMap(
                                Map.Entry::getKey, resource -> operations(resource.getValue()))))
                .values(),
        responses::put);
    return responses;
  }

  /** Changes settings of one resource, either all or none. */
  public Response<Void> configure(ConfigResource resource, Map<String, Optional<String>> settings) {
    return response(admin.incrementalAlterConfigs(Map.of(resource, operations(settings))).all());
  }

  static Collection<AlterConfigOp> operations(Map<String, Optional<String>> settings) {
    List<AlterConfigOp> operations = new ArrayList<>();
    settings.forEach((name, value) ->
        operations.add(
            new AlterConfigOp(
                new ConfigEntry(name, value.orElse("")),
                value.isPresent() ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE)));
    return operations;
  }

  /** Closes the client without waiting for its remaining requests. */
  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
