package dev.slipway.page.internal;

import dev.slipway.core.internal.page.PageSource;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.internal.text.BrokerSubject;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.core.target.ClusterStatus;
import dev.slipway.core.target.ClusterStatus.NodeStatus;
import dev.slipway.core.target.Deployment;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the nodes, their logs, the steps and the last verification from the deployment. */
final class StatusView {
  private static final int MAX_LOG_LINES = 200;

  private final Deployment deployment;

  /** The plan when the page was opened. Asking the deployment again costs a request. */
  private final ClusterPlan opened;

  private final PageSource source;
  private final NodeActions actions;
  private volatile @Nullable ClusterStatus last;
  private volatile Optional<VerificationReport> ownVerification = Optional.empty();
  private @Nullable SeenVerification seen;

  StatusView(Deployment deployment, PageSource source, NodeActions actions) {
    this.deployment = deployment;
    this.opened = deployment.plan();
    this.source = source;
    this.actions = actions;
  }

  Map<String, Object> read() {
    ClusterStatus status = source.get();
    last = status;
    ClusterPlan plan = status.plan();
    Map<String, Object> view =
        new HashMap<>(
            Map.of(
                "name",
                plan.name(),
                "kraft",
                !plan.voters().isEmpty(),
                "summary",
                "Kafka "
                    + plan.spec().kafka().version()
                    + " · "
                    + plan.target()
                    + Migrations.phaseOf(plan.spec())
                        .map(phase -> " · migration phase " + phase)
                        .orElse(""),
                "nodes",
                status.nodes().stream().map(this::node).toList(),
                "completed",
                status.completedSteps(),
                "remaining",
                status.remainingSteps()));
    status
        .verification()
        .or(() -> ownVerification)
        .ifPresent(report -> view.put("verification", verification(report, status)));
    view.put("writable", actions.isEnabled());
    view.put("voters", plan.voters().stream().map(VoterPlan::id).toList());
    if (status.remainingSteps().isEmpty()) {
      source.unfinishedChange().ifPresent(reason -> view.put("unfinished", masked(reason)));
    }
    return view;
  }

  private Map<String, Object> node(NodeStatus status) {
    ClusterNode node = status.node();
    return Map.of(
        "name",
        node.name(),
        "id",
        node.id(),
        "role",
        node.role().word(),
        "state",
        status.state().name().toLowerCase(Locale.ROOT),
        "problem",
        masked(status.problem()),
        "fault",
        fault(node),
        "actions",
        List.copyOf(actions.ofProcess(status).keySet()),
        "networkActions",
        List.copyOf(actions.ofNetwork(node).keySet()));
  }

  private String fault(ClusterNode node) {
    return node.role() == NodeRole.BROKER ? source.networkFault(node.id()).orElse("") : "";
  }

  /**
   * Describes a verification, with the time at which it was first seen, and whether the cluster has
   * changed since. One that the page hasn't run may also be older than a fault that was there when
   * it was first seen.
   */
  private synchronized Map<String, Object> verification(
      VerificationReport report, ClusterStatus status) {
    Conditions now =
        new Conditions(
            status.nodes().stream().map(NodeStatus::state).toList(),
            status.nodes().stream().map(node -> fault(node.node())).toList(),
            !status.remainingSteps().isEmpty());
    if (seen == null || !seen.report().equals(report)) {
      seen = new SeenVerification(report, System.currentTimeMillis(), now, false);
    }
    if (!seen.conditions().equals(now)) {
      seen = new SeenVerification(report, seen.time(), now, true);
    }
    SeenVerification known = seen;

    Map<String, Boolean> listeners = new TreeMap<>();
    report.results().stream()
        .filter(result -> result.probe().equals("round trip"))
        .forEach(result ->
            listeners.merge(
                BrokerSubject.parse(result.subject())
                    .map(BrokerSubject::listener)
                    .orElse(result.subject()),
                result.passed(),
                Boolean::logicalAnd));
    return Map.of(
        "passed",
        report.passed(),
        "text",
        masked(report.toString()),
        "listeners",
        listeners,
        "time",
        known.time(),
        "outdated",
        known.isOutdated(),
        "doubtful",
        report.passed() && !now.areNormal() && !ownVerification.equals(Optional.of(report)));
  }

  /** Returns the last lines of a node's log, and the location of the whole log if it is known. */
  Map<String, Object> log(String name) {
    ClusterPlan plan = status().plan();
    ClusterNode node = find(name).node();
    return Map.of(
        "text",
        masked(String.join("\n", source.logLines(plan, node, MAX_LOG_LINES))),
        "location",
        source.logLocation(plan, node).orElse(""));
  }

  /** Masks the values of secret settings and variables, which plug-ins may log. */
  String masked(String text) {
    return Stream.concat(Stream.of(opened), Stream.ofNullable(last).map(ClusterStatus::plan))
        .flatMap(plan -> plan.workloads().stream())
        .map(WorkloadPlan::spec)
        .flatMap(nodes ->
            Stream.concat(
                nodes.settings().entrySet().stream(),
                nodes.pod().environment().entrySet().stream()))
        .filter(setting -> Secrets.isSecret(setting.getKey()) && !setting.getValue().isBlank())
        .map(Map.Entry::getValue)
        .sorted(Comparator.comparingInt(String::length).reversed())
        .reduce(text, (rest, secret) -> rest.replace(secret, Secrets.MASK));
  }

  void verify() {
    ownVerification = Optional.of(deployment.verify());
  }

  /** Returns the brokers and listeners of the last status, on which the page's clients depend. */
  Endpoints endpoints() {
    ClusterPlan plan = status().plan();
    return new Endpoints(plan.brokerIds(), plan.listeners());
  }

  private ClusterStatus status() {
    return Objects.requireNonNullElseGet(last, source);
  }

  NodeStatus find(String node) {
    return status().nodes().stream()
        .filter(status -> status.node().name().equals(node))
        .findFirst()
        .orElseThrow(() -> new NoSuchElementException("no such node"));
  }

  record Endpoints(List<Integer> brokers, List<ListenerPlan> listeners) {}

  /** The states and network faults of the nodes, and whether a change is running. */
  private record Conditions(
      List<ClusterNode.State> states, List<String> faults, boolean isChanging) {
    boolean areNormal() {
      return !isChanging
          && states.stream().allMatch(ClusterNode.State.RUNNING::equals)
          && faults.stream().allMatch(String::isEmpty);
    }
  }

  private record SeenVerification(
      VerificationReport report, long time, Conditions conditions, boolean isOutdated) {}
}
