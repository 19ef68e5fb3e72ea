package dev.slipway.kubernetes.internal.step.await;

import dev.slipway.core.internal.protocol.ServerStatus;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ServerPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.NotReadyException.NodeFailure;
import dev.slipway.kubernetes.advice.Diagnosis.Loss;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.pods.LogErrorDiagnosis;
import dev.slipway.kubernetes.internal.call.pods.MissingStorageClass;
import dev.slipway.kubernetes.internal.call.pods.PodFailure;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.pods.PodLog;
import dev.slipway.kubernetes.internal.call.pods.PodWatch;
import dev.slipway.kubernetes.internal.call.pods.WaitingBroker;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out why a node doesn't serve. The sources are the status of its pod, warnings about its
 * objects, the log of its server, and the quorum status of a running ZooKeeper server.
 */
public final class NodeDiagnosis {
  private static final int FIRST_BYTES = 1024 * 1024;

  /**
   * The period of the log that contains a vote. A server without a leader logs its vote at least
   * once a minute.
   */
  private static final Duration OF_ONE_VOTE = Duration.ofSeconds(90);

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);

  private final KubernetesClient client;
  private final ClusterPlan plan;
  private final KubernetesAccess access;
  private final PodWatch watch;
  private final Map<String, List<String>> ends = new HashMap<>();

  public NodeDiagnosis(
      KubernetesClient client, ClusterPlan plan, KubernetesAccess access, PodWatch watch) {
    this.client = client;
    this.plan = plan;
    this.access = access;
    this.watch = watch;
  }

  NodeFailure of(String node) {
    Optional<Pod> pod = Optional.ofNullable(watch.pods().get(node));
    String namespace = workload(node).identity().namespace();
    List<String> log = pod.isPresent() ? log(node) : List.of();
    if (LogErrorDiagnosis.in(log).isEmpty()) {
      // The container may have restarted since, so the error can be in the former log.
      log = ends.getOrDefault(node, log);
    }
    return PodFailure.of(
        node,
        pod,
        log,
        "kubectl logs -n " + namespace + " " + node,
        pod.filter(PodHealth::runs).flatMap(running -> quorum(node)),
        warnings(node));
  }

  /**
   * Returns the warnings about the pod and its volume, or about the StatefulSet if there is no pod.
   * The newest comes first.
   */
  List<Event> warnings(String node) {
    Optional<Pod> pod = Optional.ofNullable(watch.pods().get(node));
    String set = workload(node).name();
    // Events of earlier StatefulSets of this name stay for an hour. The other pods name the present
    // one.
    Set<String> owners =
        pod.isPresent()
            ? Set.of()
            : watch.pods().values().stream()
                .flatMap(other -> other.getMetadata().getOwnerReferences().stream())
                .filter(owner -> set.equals(owner.getName()))
                .map(OwnerReference::getUid)
                .collect(Collectors.toSet());
    return watch.warnings().stream()
        .filter(event -> event.getInvolvedObject() != null)
        .filter(event ->
            switch (String.valueOf(event.getInvolvedObject().getKind())) {
              case "Pod" ->
                  pod.isPresent()
                      && pod.get()
                          .getMetadata()
                          .getUid()
                          .equals(event.getInvolvedObject().getUid());
              case "PersistentVolumeClaim" ->
                  PodNames.isClaimOf(event.getInvolvedObject().getName(), node);
              case "StatefulSet" ->
                  pod.isEmpty()
                      && set.equals(event.getInvolvedObject().getName())
                      && (owners.isEmpty() || owners.contains(event.getInvolvedObject().getUid()));
              default -> false;
            })
        .sorted(Comparator.comparing(NodeDiagnosis::time).reversed())
        .toList();
  }

  private static Instant time(Event event) {
    if (event.getLastTimestamp() != null) {
      return Instant.parse(event.getLastTimestamp());
    }
    return event.getEventTime() == null
        ? Instant.EPOCH
        : Instant.parse(event.getEventTime().getTime());
  }

  /**
   * Returns why the claim of a pod that isn't scheduled gets no volume, if its class is missing.
   */
  Optional<String> missingStorageClass() {
    Map<String, Pod> pods = watch.pods();
    return PodNames.nodes(plan).stream()
        .flatMap(node -> Stream.ofNullable(pods.get(node)))
        .filter(pod -> pod.getSpec().getNodeName() == null)
        .findFirst()
        .flatMap(pod -> MissingStorageClass.of(pod, client));
  }

  /** Returns the brokers whose logs show that they wait with an empty or an outdated volume. */
  public EmptyBrokers emptyBrokers() {
    Map<String, Pod> pods = watch.pods();
    Map<Integer, WaitingBroker> waiting = new TreeMap<>();
    for (BrokerPlan broker : plan.brokers()) {
      Optional.ofNullable(pods.get(broker.name()))
          .filter(pod -> PodHealth.runs(pod) && !PodHealth.isReady(pod))
          .flatMap(pod -> WaitingBroker.in(log(broker.name())))
          .ifPresent(wait -> waiting.put(broker.id(), wait));
    }
    return new EmptyBrokers(access, waiting, watch::isReady);
  }

  /** Returns the lost data that prevents ZooKeeper or the KRaft controllers from serving. */
  Optional<Loss> lostQuorum() {
    return EmptyServers.of(
            plan,
            node ->
                !watch.isReady(node)
                    && Optional.ofNullable(watch.pods().get(node))
                        .filter(PodHealth::runs)
                        .isPresent(),
            node ->
                PodLog.latest(
                    client,
                    workload(node).identity().namespace(),
                    node,
                    workload(node).role(),
                    OF_ONE_VOTE))
        .or(() ->
            EmptyControllers.of(
                plan,
                node -> !watch.isReady(node) && watch.pods().containsKey(node),
                node ->
                    PodLog.head(
                        client,
                        workload(node).identity().namespace(),
                        node,
                        workload(node).role(),
                        FIRST_BYTES)));
  }

  /**
   * Returns the error with which the server ended. The log is kept, since the next start begins a
   * new one.
   */
  Optional<LogErrorDiagnosis> readExitError(String node) {
    List<String> log = log(node);
    ends.put(node, log);
    return LogErrorDiagnosis.in(log);
  }

  /** Returns the error in the log of a running node, if its meaning is known. */
  Optional<String> line(String node) {
    return LogErrorDiagnosis.in(log(node))
        .filter(line -> !line.meaning().isEmpty())
        .map(LogErrorDiagnosis::toString);
  }

  private WorkloadPlan workload(String node) {
    return plan.workloadOf(node);
  }

  private Optional<ServerPlan> server(String node) {
    return plan.servers().stream().filter(server -> server.name().equals(node)).findFirst();
  }

  private Optional<String> quorum(String node) {
    Optional<ServerPlan> server = server(node);
    if (server.isEmpty()) {
      return Optional.empty();
    }
    try {
      ServerStatus status = access.nodes().status(server.get().id(), RESPONSE_TIMEOUT);
      return status.serves()
          ? Optional.empty()
          : Optional.of("the server has no quorum, and responds '" + status.answer().strip() + "'");
    } catch (IOException e) {
      return Optional.of("the server does not respond: " + e);
    }
  }

  private List<String> log(String node) {
    WorkloadPlan workload = workload(node);
    return PodLog.tail(
        client, workload.identity().namespace(), node, workload.role(), PodFailure.LINES_READ);
  }
}
