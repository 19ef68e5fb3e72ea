package dev.slipway.kubernetes;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerPlan.Audience;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.ManagedClusterStatus.Failure;
import dev.slipway.kubernetes.ManagedClusterStatus.Node;
import dev.slipway.kubernetes.ManagedClusterStatus.Phase;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.HolderSteps;
import dev.slipway.kubernetes.internal.call.credential.BootstrapServers;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.ClusterClaims;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.HeldUpgrade;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.LastFailure;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.state.UnfinishedChanges;
import dev.slipway.kubernetes.internal.call.write.TerminatingClaim;
import dev.slipway.kubernetes.internal.render.SecretSource;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** Reads the status of a cluster from the API server alone. */
record ManagedStatusReader(TargetContext target) {
  private static final Logger LOG = Loggers.of(ManagedStatusReader.class);

  ManagedClusterStatus read() {
    ClusterRef cluster = target.cluster();
    Optional<ClusterState> state = cluster.state(target.client());
    boolean hasPending = state.filter(read -> !read.read(StateField.PENDING).isEmpty()).isPresent();
    // An update that has stored nothing yet may be refused, or may have nothing to do.
    Optional<HolderSteps> lease =
        Call.stepsOfHolder(target)
            .filter(holder -> hasPending || !holder.remaining().equals(Call.UPDATE_STEPS));
    boolean isChanging = lease.filter(HolderSteps::isAlive).isPresent();
    if (!isChanging && isUnfinished(state)) {
      // A change may have ended between the two requests, and another one may have begun.
      Optional<ClusterState> before = state;
      state = cluster.state(target.client());
      isChanging =
          isUnfinished(state)
              && !state.map(ClusterState::version).equals(before.map(ClusterState::version));
    }
    if (state.isEmpty() && !isChanging) {
      throw cluster.notFound();
    }
    Optional<Running> running = state.map(this::running);
    List<Node> nodes = running.map(this::nodes).orElse(List.of());
    Phase phase = phase(isChanging, isUnfinished(state), nodes);
    Optional<LastFailure> recorded =
        state.flatMap(read ->
            read.read(StateField.FAILURE)
                .filter(last -> phase != Phase.FAILED || read.isCurrent(last)));
    String hold = HeldUpgrade.line(target, state);
    List<String> steps =
        phase == Phase.READY || phase == Phase.DEGRADED
            ? List.of()
            : lease
                .map(HolderSteps::remaining)
                .or(() -> recorded.map(LastFailure::steps))
                .orElse(List.of());
    return new ManagedClusterStatus(
        cluster.name(),
        cluster.namespace(),
        phase,
        nodes,
        steps.stream().findFirst(),
        steps.stream().skip(1).toList(),
        phase == Phase.FAILED && recorded.isEmpty()
            ? state.map(this::unrecorded)
            : recorded.map(last ->
                new Failure(
                    last.knownCode(),
                    last.message() + hold,
                    last.isRetryable(),
                    Instant.ofEpochMilli(last.epochMillis()))),
        StateValues.of(state).read(StateField.HELD),
        running.map(found -> found.plan().spec().kafka().version()).orElse(""),
        running.map(this::addresses).orElse(Map.of()),
        running.map(ManagedStatusReader::keptVolumes).orElse(List.of()),
        state.map(UnfinishedChanges::of).orElse(List.of()));
  }

  /** The objects from which a status is read. */
  private record Running(
      ClusterState state,
      ClusterPlan plan,
      boolean hasStoredPlan,
      Map<String, Pod> pods,
      List<PersistentVolumeClaim> claims) {}

  private static boolean isUnfinished(Optional<ClusterState> state) {
    return state.filter(ClusterState::isUnfinished).isPresent();
  }

  private static Phase phase(boolean isChanging, boolean isUnfinished, List<Node> nodes) {
    if (isChanging) {
      return Phase.IN_PROGRESS;
    }
    if (isUnfinished) {
      return Phase.FAILED;
    }
    return nodes.stream().allMatch(Node::ready) ? Phase.READY : Phase.DEGRADED;
  }

  private Failure unrecorded(ClusterState state) {
    return new Failure(
        FailureCode.INTERRUPTED,
        target.cluster().prefix()
            + "the last change is unfinished."
            + " The process that made the change was interrupted or killed, or lost its connection."
            + "\n  fix: repeat the interrupted call, such as the deployment"
            + HeldUpgrade.line(target, Optional.of(state)),
        true,
        state.object().getMetadata().getManagedFields().stream()
            .flatMap(fields -> Stream.ofNullable(fields.getTime()))
            .map(Instant::parse)
            .max(Instant::compareTo)
            .orElseGet(() -> Instant.parse(state.object().getMetadata().getCreationTimestamp())));
  }

  private Running running(ClusterState state) {
    ClusterSpec spec =
        state
            .spec(target.providers().json(), SecretSource.none())
            .orElseThrow(target.cluster()::notFound);
    Optional<ClusterPlan> stored =
        state.storedPlan(spec, target.providers().json(), SecretSource.none());
    // The names of the nodes depend on no fact.
    ClusterPlan plan =
        stored.orElseGet(() -> Planner.adopt(spec, KubernetesFacts.builder().build()));
    return new Running(state, plan, stored.isPresent(), pods(plan), claims(plan));
  }

  /** Returns the addresses of a stored plan. One that is planned again has only assumed ones. */
  private Map<String, String> addresses(Running running) {
    ClusterPlan plan = running.plan();
    Map<String, String> addresses = new LinkedHashMap<>();
    if (!running.hasStoredPlan()) {
      return addresses;
    }
    BootstrapServers servers = new BootstrapServers(plan, () -> running.pods().values());
    Stream.concat(
            plan.listeners().stream().filter(ListenerPlan::opensOutside),
            plan.listeners().stream().filter(listener -> listener.audience() == Audience.CLIENTS))
        .forEach(listener ->
            servers.of(listener).ifPresent(found -> addresses.put(listener.name(), found)));
    return addresses;
  }

  private static List<String> keptVolumes(Running running) {
    ClusterPlan plan = running.plan();
    Set<String> used =
        plan.workloads().stream()
            .flatMap(workload -> workload.nodes().stream())
            .map(NodePlan::name)
            .collect(Collectors.toCollection(TreeSet::new));
    return running.claims().stream()
        .filter(claim -> !claim.isMarkedForDeletion())
        .filter(claim -> ClusterClaims.isOfNodes(plan.spec(), claim))
        .filter(claim -> !Ownership.isMonitoring(claim))
        .map(claim -> claim.getMetadata().getName())
        .filter(name -> used.stream().noneMatch(node -> name.endsWith("-" + node)))
        .sorted()
        .toList();
  }

  private List<Node> nodes(Running running) {
    ClusterState state = running.state();
    ClusterPlan plan = running.plan();
    Map<String, Pod> pods = running.pods();
    List<TerminatingClaim> terminating = TerminatingClaim.of(running.claims(), pods.values());
    List<Node> nodes = new ArrayList<>();
    for (WorkloadPlan workload : plan.workloads()) {
      for (NodePlan node : workload.nodes()) {
        Pod pod = pods.get(node.name());
        String reason =
            pod == null
                ? "its pod does not exist"
                : Stream.concat(
                        PodHealth.of(pod).map(PodHealth::reason).stream(),
                        terminating.stream()
                            .filter(claim -> claim.podName().equals(node.name()))
                            .map(claim ->
                                claim.reason(state.read(StateField.GIVEN_UP_CLAIM))
                                    + HeldUpgrade.line(target, Optional.of(state))))
                    .collect(Collectors.joining("; "));
        nodes.add(new Node(node.name(), workload.role(), reason.isEmpty(), reason));
      }
    }
    return nodes;
  }

  /** Returns the claims that the account may list. An account that only monitors may list none. */
  private List<PersistentVolumeClaim> claims(ClusterPlan plan) {
    List<PersistentVolumeClaim> claims = new ArrayList<>();
    for (String namespace : PodNames.namespaces(plan)) {
      try {
        claims.addAll(
            target
                .client()
                .persistentVolumeClaims()
                .inNamespace(namespace)
                .withLabels(Ownership.selector(plan.name()))
                .list()
                .getItems());
      } catch (KubernetesClientException e) {
        FactsReader.requireForbidden(e);
        LOG.warn(
            "{}the status doesn't show whether claims are being deleted, since the account may not list persistentvolumeclaims in namespace {}. Add that permission to its Role.",
            target.cluster().prefix(),
            namespace);
      }
    }
    return claims;
  }

  Map<String, Pod> pods(ClusterPlan plan) {
    Map<String, Pod> pods = new HashMap<>();
    for (String namespace : new TreeSet<>(PodNames.namespaces(plan))) {
      target
          .client()
          .pods()
          .inNamespace(namespace)
          .withLabels(Ownership.selector(plan.name()))
          .list()
          .getItems()
          .forEach(pod -> pods.put(pod.getMetadata().getName(), pod));
    }
    return pods;
  }
}
