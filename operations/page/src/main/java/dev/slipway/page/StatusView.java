package dev.slipway.page;

import dev.slipway.core.internal.text.BrokerSubject;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.Secrets;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.core.target.ClusterStatus;
import dev.slipway.core.target.ClusterStatus.NodeStatus;
import dev.slipway.core.target.Deployment;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads nodes, listeners, logs, steps and the last verification from the deployment, and runs the
 * actions on its nodes.
 */
final class StatusView {
  private final Deployment deployment;

  /** The plan when the page was opened. Asking the deployment again costs a request. */
  private final ClusterPlan opened;

  private final Supplier<ClusterStatus> source;
  private volatile @Nullable ClusterStatus last;
  private volatile Optional<VerificationReport> ownVerification = Optional.empty();
  private volatile boolean faults;
  private @Nullable SeenVerification seen;

  StatusView(Deployment deployment, Supplier<ClusterStatus> source) {
    this.deployment = deployment;
    this.opened = deployment.plan();
    this.source = source;
  }

  void enableFaults() {
    faults = true;
  }

  boolean allowsChanges() {
    return faults;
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
                    + MigrationSpec.phaseOf(plan.spec())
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
    view.put("writable", faults);
    view.put("voters", plan.voters().stream().map(VoterPlan::id).toList());
    view.put(
        "outdated",
        plan.brokers().size() != opened.brokers().size()
            || !plan.listeners().equals(opened.listeners()));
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
        "actions",
        List.copyOf(actions(status).keySet()));
  }

  /**
   * Describes a verification, with the time at which it was first seen, and whether a node has
   * changed since.
   */
  private synchronized Map<String, Object> verification(
      VerificationReport report, ClusterStatus status) {
    List<ClusterNode.State> states = status.nodes().stream().map(NodeStatus::state).toList();
    if (seen == null || !seen.report().equals(report)) {
      seen = new SeenVerification(report, System.currentTimeMillis(), states, false);
    }
    if (!seen.states().equals(states)) {
      seen = new SeenVerification(report, seen.time(), states, true);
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
        known.isOutdated());
  }

  List<Map<String, String>> listeners() {
    return deployment.plan().listeners().stream()
        .map(listener ->
            Map.of(
                "name",
                listener.kafkaName(),
                "protocol",
                listener.security().protocol(),
                "route",
                listener.port() == 0 || listener.opensOutside()
                    ? "from here"
                    : "through a forwarded port",
                "addresses",
                deployment.bootstrapServers(listener.name()),
                "settings",
                new TreeMap<>(settings(listener.name()))
                    .entrySet().stream()
                        .map(setting -> property(setting.getKey(), setting.getValue().toString()))
                        .collect(Collectors.joining("\n"))))
        .toList();
  }

  /** Returns the settings for a listener, without credentials if a user has its name. */
  private Map<String, Object> settings(String listener) {
    try {
      return deployment.clientSettings(listener);
    } catch (IllegalArgumentException ambiguous) {
      return Map.of(
          "bootstrap.servers",
          deployment.bootstrapServers(listener),
          "security.protocol",
          deployment.plan().listener(listener).security().protocol());
    }
  }

  /** Returns a line of a properties file. The certificates of CAs are public. */
  private static String property(String name, String value) {
    return name
        + "="
        + (name.equals("ssl.truststore.certificates") ? value : Secrets.masked(name, value))
            .replace("\\", "\\\\")
            .replace("\n", "\\n");
  }

  String log(String node) {
    return masked(String.join("\n", find(node).node().lastLogLines()));
  }

  /** Masks the values of secret settings and variables, which plug-ins may log. */
  String masked(String text) {
    return Stream.concat(Stream.of(opened), Stream.ofNullable(last).map(ClusterStatus::plan))
        .flatMap(plan -> plan.workloads().stream())
        .map(WorkloadPlan::asked)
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

  void act(String action, String node) {
    Optional.ofNullable(actions(find(node)).get(action))
        .orElseThrow(() -> new NoSuchElementException("no such action for " + node))
        .run();
  }

  private Map<String, Runnable> actions(NodeStatus status) {
    ClusterNode node = status.node();
    Map<String, Runnable> actions = new LinkedHashMap<>();
    if (faults) {
      actions.put("stop", node::stop);
      if (status.canBeKilled()) {
        actions.put("kill", node::kill);
      }
      if (status.canBePaused()) {
        actions.put("pause", node::pause);
      }
      actions.put("start", status.state() == ClusterNode.State.PAUSED ? node::resume : node::start);
    }
    return actions;
  }

  private ClusterStatus status() {
    return Objects.requireNonNullElseGet(last, source);
  }

  private NodeStatus find(String node) {
    return status().nodes().stream()
        .filter(status -> status.node().name().equals(node))
        .findFirst()
        .orElseThrow(() -> new NoSuchElementException("no such node"));
  }

  private record SeenVerification(
      VerificationReport report, long time, List<ClusterNode.State> states, boolean isOutdated) {}
}
