package dev.slipway.verify.internal.probe;

import dev.slipway.admin.internal.client.FaultTolerance;
import dev.slipway.admin.internal.client.ProbeTopic;
import dev.slipway.admin.internal.request.ClientLibrary;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.access.PortAccess;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.MetricsTarget;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.probe.Verifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/**
 * Compares a running cluster with its plan. First all read-only probes run in parallel, so that one
 * that times out does not delay the others. Then records are written and read through all listeners
 * in parallel.
 */
public final class ClusterVerifier implements Verifier {
  private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(30);

  /** Creates a verifier; called by {@link java.util.ServiceLoader}. */
  public ClusterVerifier() {}

  @Override
  @CheckReturnValue
  public VerificationReport verify(ClusterPlan plan, Access access, Duration timeout) {
    return verify(plan, access, Deadline.exact(timeout));
  }

  @Override
  @CheckReturnValue
  public VerificationReport verify(ClusterPlan plan, Access access) {
    return verify(plan, access, Deadline.adaptive(DEFAULT_LIMIT));
  }

  private static VerificationReport verify(ClusterPlan plan, Access access, Deadline deadline) {
    ClientLibrary.require();
    List<Door> all = access.doors();
    List<String> notes = notes(plan, all);
    List<ProbeResult> results = new ArrayList<>(nothingToCheck(plan, all));
    List<ProbeResult> unreachable = NodePortProbe.run(plan, all, deadline);
    results.addAll(unreachable);
    List<Door> doors =
        all.stream()
            .filter(door ->
                unreachable.stream().noneMatch(one -> one.subject().equals(door.listener())))
            .toList();
    List<Door> permitted = selectPermitted(plan, doors, notes);
    // Read-only probes can retry for half of the time. The other half is for writing and reading
    // records.
    Deadline settled = deadline.half();
    Leaders leaders = new Leaders();
    Queue<String> seen = new ConcurrentLinkedQueue<>();
    try (Admins admins = new Admins(deadline);
        ProbeRunner tasks = new ProbeRunner(deadline)) {
      beginQuorumProbes(plan, access, tasks, settled);
      if (plan.mesh().isPresent()) {
        tasks.begin(
            PlaintextProbe.NAME, plan.name(), () -> new PlaintextProbe(plan, access).run(deadline));
      }
      // Without a traffic graph, the policies are ignored or are those of an operator.
      if (plan.spec().networkPolicies().isPresent() && !plan.traffic().isEmpty()) {
        tasks.begin(
            NetworkPolicyProbe.NAME,
            plan.name(),
            () -> NetworkPolicyProbe.run(plan.name(), access, deadline));
      }
      beginExposedPortProbes(plan, access, tasks, settled);
      plan.monitoring()
          .ifPresent(measured -> beginMetricsProbes(measured, access, tasks, settled, deadline));
      for (Door door : doors) {
        tasks.begin(
            "registration",
            door.listener(),
            () ->
                new BrokerProbes(BrokerAddresses.of(plan, door), admins.of(door))
                    .registration(settled));
      }
      check(plan, permitted, admins, tasks, settled, leaders, seen);
      if (plan.voters().isEmpty() && !doors.isEmpty()) {
        // With KRaft the brokers name an arbitrary broker as the controller. There, the quorum
        // probe reports the leader.
        Door first = doors.get(0);
        tasks.begin(
            "controller",
            "kafka",
            () ->
                List.of(
                    new BrokerProbes(BrokerAddresses.of(plan, first), admins.of(first))
                        .controller(settled)));
      }
      for (ListenerPlan exposed : plan.listeners()) {
        if (exposed.allotment().isPresent()) {
          permitted.stream()
              .filter(door -> door.listener().equals(exposed.kafkaName()))
              .forEach(door -> {
                beginIdentityProbes(BrokerAddresses.of(plan, door), tasks, settled);
                for (Endpoint address : exposed.bootstrapAddresses()) {
                  tasks.begin(
                      BootstrapProbe.NAME,
                      door.listener(),
                      () -> new BootstrapProbe(door, address).run(settled));
                }
                exposed
                    .awaitedBootstrapService()
                    .ifPresent(service ->
                        tasks.begin(
                            BootstrapProbe.NAME,
                            door.listener(),
                            () -> List.of(BootstrapProbe.unassigned(door, service))));
              });
        }
      }
      if (plan.spec().kafka().rackLabel().isPresent() && !permitted.isEmpty()) {
        tasks.begin(
            RackProbe.NAME, "kafka", () -> new RackProbe(admins.of(permitted.get(0))).run());
      }
      if (plan.usesKraft(NodeRole.BROKER) && !permitted.isEmpty()) {
        tasks.begin(
            TopicSettingsProbe.NAME,
            "kafka",
            () -> new TopicSettingsProbe(plan, access, permitted.get(0), seen).run(settled));
      }
      SecurityPlan.of(plan)
          .ifPresent(security -> new SecurityProbes(security, access, seen).begin(tasks, settled));
      for (Door door : permitted) {
        tasks.begin(
            RoundTrip.NAME,
            door.listener(),
            () ->
                new RoundTrip(
                        BrokerAddresses.of(plan, door),
                        new ProbeClientFactory(door, deadline),
                        leaders.await())
                    .run(deadline));
      }
      results.addAll(tasks.results());
    }
    notes.addAll(seen);
    if (!deadline.extension().isEmpty() && !results.stream().allMatch(ProbeResult::passed)) {
      notes.add("the time limit was " + deadline.limit().toSeconds() + " s" + deadline.extension());
    }
    List<BrokerAddresses> listeners =
        doors.stream().map(door -> BrokerAddresses.of(plan, door)).toList();
    Set<String> external =
        plan.listeners().stream()
            .filter(ListenerPlan::opensOutside)
            .map(ListenerPlan::kafkaName)
            .collect(Collectors.toSet());
    Optional<String> first = permitted.stream().map(Door::listener).findFirst();
    return new VerificationReport(
        plan.name(),
        new Causes(results, listeners, first, external).reconciled(),
        notes,
        deadline.elapsed());
  }

  /** Returns the notes of the plan, and what can't be verified from this machine. */
  private static List<String> notes(ClusterPlan plan, List<Door> doors) {
    List<String> notes = new ArrayList<>(plan.notes());
    for (ListenerPlan listener : plan.listeners()) {
      if (doors.stream().noneMatch(door -> door.listener().equals(listener.kafkaName()))) {
        notes.add("listener " + listener.kafkaName() + " can't be reached from here");
      }
    }
    for (EntrancePlan exposedPort : plan.entrances()) {
      if (isForInsidersAlone(exposedPort)) {
        notes.add(
            exposedPort.name()
                + " of "
                + exposedPort.of()
                + " is for clients inside the cluster only");
      }
    }
    return notes;
  }

  /**
   * Returns the listeners at which Slipway may write records, and adds a note for each other one.
   */
  private static List<Door> selectPermitted(
      ClusterPlan plan, List<Door> doors, List<String> notes) {
    List<Door> permitted = new ArrayList<>(doors);
    for (ListenerPlan listener : plan.listeners()) {
      if (!PortAccess.admitsAdmin(plan, listener)) {
        permitted.removeIf(door -> door.listener().equals(listener.kafkaName()));
        notes.add(
            "no record is written through "
                + listener.kafkaName()
                + (SecurityPlan.of(plan).isPresent()
                    ? ", since Slipway can't authenticate on this listener"
                    : ", since Slipway is not a super user on this listener"));
      }
    }
    return permitted;
  }

  private static boolean isForInsidersAlone(EntrancePlan exposedPort) {
    return exposedPort.needs().insideOnly() && !exposedPort.needs().forwarded();
  }

  private static void beginQuorumProbes(
      ClusterPlan plan, Access access, ProbeRunner tasks, Deadline settled) {
    plan.quorum()
        .find(QuorumPlan.Existing.class)
        .ifPresent(existing ->
            tasks.begin(
                ExistingQuorumProbe.NAME,
                "zookeeper",
                () -> new ExistingQuorumProbe(existing.servers(), access).run(settled)));
    if (!plan.servers().isEmpty()) {
      tasks.begin(
          "quorum", "zookeeper", () -> new QuorumProbes(plan.servers(), access).run(settled));
    }
    if (!plan.voters().isEmpty()) {
      tasks.begin("quorum", "kafka", () -> new ControllerProbe(plan, access).run(settled));
    }
  }

  private static void beginExposedPortProbes(
      ClusterPlan plan, Access access, ProbeRunner tasks, Deadline settled) {
    for (EntrancePlan exposedPort : plan.entrances()) {
      if (!isForInsidersAlone(exposedPort)) {
        tasks.begin(
            ExposedPortProbe.NAME,
            exposedPort.of() + " " + exposedPort.name(),
            () -> new ExposedPortProbe(exposedPort, access).run(settled));
      }
    }
  }

  /**
   * Starts the probes for metrics. The Prometheus probe has the whole time, since Prometheus
   * scrapes its targets only at intervals.
   */
  private static void beginMetricsProbes(
      MonitoringPlan plan, Access access, ProbeRunner tasks, Deadline settled, Deadline deadline) {
    MetricsProbe probe = new MetricsProbe(access);
    for (MetricsTarget target : plan.targets()) {
      tasks.begin(MetricsProbe.NAME, target.name(), () -> probe.served(target, settled));
    }
    plan.companion(CompanionPlan.Role.PROMETHEUS)
        .ifPresent(prometheus ->
            tasks.begin(
                MetricsProbe.NAME,
                prometheus.name(),
                () -> probe.collected(plan, prometheus, deadline)));
  }

  /**
   * Returns inconclusive results for missing listeners and for brokers without a reachable address,
   * since those can't be checked.
   */
  private static List<ProbeResult> nothingToCheck(ClusterPlan plan, List<Door> doors) {
    if (doors.isEmpty()) {
      return List.of(
          ProbeResult.inconclusive(
              "registration",
              "kafka",
              Duration.ZERO,
              "no listener to check",
              Quantities.count(plan.brokers().size(), "broker"),
              "no listener can be reached from here"));
    }
    return doors.stream()
        .filter(door -> door.brokers().size() < plan.brokers().size())
        .map(door ->
            ProbeResult.inconclusive(
                "registration",
                door.listener(),
                Duration.ZERO,
                "addresses of " + Quantities.count(door.brokers().size(), "broker"),
                "addresses of " + Quantities.count(plan.brokers().size(), "broker"),
                "the other brokers can't be reached from here"))
        .toList();
  }

  private static void beginIdentityProbes(
      BrokerAddresses brokers, ProbeRunner tasks, Deadline settled) {
    for (int broker : brokers.ids()) {
      BrokerIdentityProbe probe = new BrokerIdentityProbe(brokers, broker);
      tasks.begin(BrokerIdentityProbe.NAME, probe.subject(), () -> probe.run(settled));
    }
  }

  private static void check(
      ClusterPlan plan,
      List<Door> doors,
      Admins admins,
      ProbeRunner tasks,
      Deadline settled,
      Leaders leaders,
      Queue<String> notes) {
    if (doors.isEmpty()) {
      return;
    }
    Door first = doors.get(0);
    tasks.begin(
        "replication",
        "kafka",
        () -> {
          ProbeResult result =
              new BrokerProbes(BrokerAddresses.of(plan, first), admins.of(first))
                  .replication(settled);
          if (result.passed() && first.brokers().size() > 1) {
            new FaultTolerance(admins.of(first)).note().ifPresent(notes::add);
          }
          return List.of(result);
        });
    tasks.begin(
        BrokerSettingsProbe.NAME,
        "kafka",
        () -> new BrokerSettingsProbe(plan, first, admins.of(first), notes).run(settled));
    tasks.begin(
        Causes.PROBE_TOPIC,
        first.listener(),
        () -> leaders.find(BrokerAddresses.of(plan, first), admins, settled));
  }

  /** The admin clients, one for each listener. */
  private static final class Admins implements AutoCloseable {
    private final Map<Door, KafkaRequests> open = new ConcurrentHashMap<>();
    private final Deadline deadline;

    Admins(Deadline deadline) {
      this.deadline = deadline;
    }

    KafkaRequests of(Door door) {
      return open.computeIfAbsent(door, unopened -> new ProbeClientFactory(door, deadline).admin());
    }

    /** Closes all clients without waiting for pending requests. */
    @Override
    public void close() {
      open.values().forEach(KafkaRequests::close);
    }
  }

  /** The leaders of the probe topic's partitions, available as soon as they are known. */
  private static final class Leaders {
    private final CompletableFuture<Map<Integer, Integer>> ids = new CompletableFuture<>();

    /** Waits for the leaders. The result is empty if they could not be found. */
    Map<Integer, Integer> await() {
      return ids.join();
    }

    List<ProbeResult> find(BrokerAddresses brokers, Admins admins, Deadline deadline) {
      try {
        ids.complete(
            new ProbeTopic(admins.of(brokers.door()).within(deadline), brokers.ids()).ensure());
      } finally {
        ids.complete(Map.of());
      }
      return List.of();
    }
  }
}
