package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.advice.Options;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.PortSpec;
import dev.slipway.core.model.PortSpec.Use;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.internal.input.KubernetesPorts;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.input.ResourceNames;
import dev.slipway.core.problem.ProblemCode;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that the layouts of the nodes fit together, and are those of the existing nodes. */
final class LayoutChecks {
  /** The largest id of a controller. The id of its folder has five digits for it. */
  private static final int MAX_VOTER = 99_999;

  private static final String INSTANCE = "app.kubernetes.io/instance";

  /** The listeners that a migration to KRaft or to TLS adds, when the layout can't change. */
  private static final List<String> RESERVED_LISTENERS =
      List.of("CONTROLLER", "MIGRATION", SecurityPlan.MIGRATION_CONTROLLER);

  private final PlanningContext inputs;
  private final ProblemList problems;

  private LayoutChecks(PlanningContext inputs, ProblemList problems) {
    this.inputs = inputs;
    this.problems = problems;
  }

  static void run(PlanningContext inputs, List<ListenerPlan> listeners, ProblemList problems) {
    LayoutChecks checks = new LayoutChecks(inputs, problems);
    inputs.nodes().forEach(checks::checkIds);
    if (inputs.facts() instanceof KubernetesFacts facts) {
      inputs.nodes().forEach((role, nodes) -> checks.checkPorts(role, nodes, listeners));
      inputs
          .nodes()
          .forEach((role, nodes) -> checks.checkListeners(role, nodes.layout(), listeners));
      inputs.nodes().forEach(checks::checkLabels);
      checks.checkNames();
      facts
          .deployed()
          .ifPresent(deployed ->
              inputs.nodes().keySet().forEach(role -> checks.checkUnchanged(role, deployed)));
    }
  }

  private NodeLayout layout(NodeRole role) {
    return inputs.names().layout(role);
  }

  private void reject(
      NodeRole role, String attribute, Object value, String expectation, String fix) {
    problems.error(
        ProblemCode.LAYOUT_INVALID,
        role.program() + ".layout." + attribute,
        value,
        expectation,
        fix);
  }

  private void checkIds(NodeRole role, NodeSpec nodes) {
    if (nodes.layout().firstId().isEmpty()) {
      return;
    }
    long first = layout(role).firstId();
    long last = first + nodes.count() - 1;
    int min = role == NodeRole.ZOOKEEPER ? 1 : 0;
    int max =
        role == NodeRole.ZOOKEEPER
            ? ZooKeeperSpec.MOST_SERVERS
            : inputs.controllers() > 0 && role == inputs.layoutOfVoters().role()
                ? MAX_VOTER
                : Integer.MAX_VALUE - 1;
    if (first < min || last > max) {
      reject(
          role,
          "firstId",
          first,
          "ids from " + min + " to " + max + " for " + Quantities.count(nodes.count(), "node"),
          "choose another first id");
    }
    if (role != NodeRole.ZOOKEEPER && inputs.kraft().isPresent()) {
      NodeRole other = role == NodeRole.BROKER ? NodeRole.CONTROLLER : NodeRole.BROKER;
      long firstOther = layout(other).firstId();
      long lastOther =
          firstOther + (other == NodeRole.BROKER ? inputs.brokers() : inputs.controllers()) - 1;
      if (first <= lastOther && firstOther <= last) {
        reject(
            role,
            "firstId",
            first,
            "other ids than those of the " + other.word() + "s, " + firstOther + " to " + lastOther,
            "choose another first id");
      }
    }
  }

  /** Returns the uses of the ports of a pod that no layout sets, by number. */
  private Map<Integer, String> otherPorts(NodeRole role, List<ListenerPlan> listeners) {
    Map<Integer, String> numbers = new HashMap<>();
    inputs
        .rules()
        .ifPresent(rules ->
            rules.reservedPorts().forEach(port -> numbers.put(port, "a port of the mesh")));
    // Monitoring and security can be added later, when the layout can't change.
    if (role == NodeRole.ZOOKEEPER) {
      numbers.put(KubernetesPorts.ZOOKEEPER_METRICS, "the port for metrics");
    } else {
      numbers.put(KubernetesPorts.KAFKA_METRICS, "the port for metrics");
      Stream.of(KubernetesPorts.MIGRATION, SecurityPlan.MIGRATION_CONTROLLER_PORT)
          .forEach(port -> numbers.put(port, "a port for the change to TLS"));
    }
    if (role == NodeRole.BROKER) {
      listeners.forEach(
          listener -> numbers.put(listener.port(), "the listener " + listener.name()));
    }
    return numbers;
  }

  private void checkPorts(NodeRole role, NodeSpec nodes, List<ListenerPlan> listeners) {
    Set<Use> possible = EnumSet.copyOf(layout(role).ports().keySet());
    Map<Integer, String> numbers = otherPorts(role, listeners);
    Set<String> names = new HashSet<>(Set.of(MonitoringPlan.PORT));
    if (role == NodeRole.BROKER) {
      if (!(inputs.spec().quorum() instanceof CombinedKraft)) {
        possible.remove(Use.CONTROLLER);
      }

      inputs.spec().listeners().forEach(listener -> names.add("tcp-" + listener.name()));
    }
    Set<Use> specified = EnumSet.noneOf(Use.class);
    for (PortSpec port : nodes.layout().ports()) {
      if (!possible.contains(port.use()) || !specified.add(port.use())) {
        reject(
            role, "ports", port.use(), "each of " + possible + " at most once", "remove the port");
      } else if (port.number().isPresent()
          && role == NodeRole.BROKER
          && port.use() != Use.CONTROLLER) {
        reject(
            role,
            "ports[" + port.use() + "].number",
            port.number().getAsInt(),
            "A layout can't set the number of this port.",
            "set the number with " + Option.CLIENT_PORT + " or " + Option.INTERNAL_PORT);
      }
    }
    for (Use use : specified.isEmpty() ? Set.<Use>of() : possible) {
      PortSpec port = Objects.requireNonNull(layout(role).ports().get(use));
      if (!names.add(port.name())) {
        reject(
            role,
            "ports[" + use + "].name",
            port.name(),
            "a name that no other port has",
            "rename the port");
      }
      port.number()
          .ifPresent(number -> {
            String other = numbers.putIfAbsent(number, "the port " + use);
            if (other != null || !PortChecks.UNPRIVILEGED.contains(number)) {
              reject(
                  role,
                  "ports[" + use + "].number",
                  number,
                  other == null
                      ? PortChecks.UNPRIVILEGED.toString()
                      : "another number than " + other,
                  "choose another port");
            }
          });
    }
  }

  private void checkListeners(NodeRole role, LayoutSpec layout, List<ListenerPlan> listeners) {
    layout
        .clientListener()
        .ifPresent(name -> checkListener(role, "clientListener", name, listeners));
    layout
        .internalListener()
        .ifPresent(name -> checkListener(role, "internalListener", name, listeners));
  }

  private void checkListener(
      NodeRole role, String attribute, String name, List<ListenerPlan> listeners) {
    if (role != NodeRole.BROKER) {
      reject(role, attribute, name, "Only brokers have this listener.", "remove the option");
    } else if (!name.matches("[A-Z0-9_-]+") || RESERVED_LISTENERS.contains(name)) {
      reject(
          role,
          attribute,
          name,
          "capital letters, digits, underscores and hyphens, and none of " + RESERVED_LISTENERS,
          "choose another name");
    } else if (listeners.stream().filter(one -> one.kafkaName().equals(name)).count() > 1) {
      reject(
          role,
          attribute,
          name,
          "a name that no other listener has",
          "rename the new listener, as in " + Option.EXPOSE.with("partners", Options.ANY));
    }
  }

  private void checkLabels(NodeRole role, NodeSpec nodes) {
    Map<String, String> labels = nodes.layout().selectorLabels();
    if (labels.isEmpty()) {
      return;
    }
    if (!labels.containsKey(INSTANCE) || !labels.containsKey(NodeLayout.COMPONENT)) {
      reject(
          role,
          "selectorLabels",
          labels.keySet(),
          "The selector needs the labels "
              + INSTANCE
              + " and "
              + NodeLayout.COMPONENT
              + ". Without both, it would select other pods too.",
          "add both labels");
    }
    labels.keySet().stream()
        .filter(key ->
            key.startsWith("slipway.dev/")
                || Set.of("app.kubernetes.io/managed-by", "app.kubernetes.io/version")
                    .contains(key))
        .forEach(key ->
            reject(
                role,
                "selectorLabels",
                key,
                "The label "
                    + PrintableText.of(key)
                    + " can't be in a selector, since Slipway sets its value.",
                "remove the label"));
    Stream<String> others =
        Stream.concat(
            Stream.of(NodeRole.values())
                .filter(other -> other != role)
                .map(other -> layout(other).component())
                // Brokers that are controllers may be named after either role.
                .filter(word ->
                    !(inputs.spec().quorum() instanceof CombinedKraft
                        && word.equals(NodeRole.CONTROLLER.word()))),
            Stream.concat(
                Stream.of("cluster"),
                Stream.of(CompanionPlan.Role.values()).map(CompanionPlan.Role::word)));
    if (others.anyMatch(layout(role).component()::equals)) {
      reject(
          role,
          "selectorLabels[" + NodeLayout.COMPONENT + "]",
          layout(role).component(),
          "a value that no other part of the cluster has",
          "choose another value");
    }
  }

  private void checkNames() {
    Map<String, String> owners = new HashMap<>();
    inputs
        .nodes()
        .forEach((role, nodes) -> {
          NodeLayout layout = layout(role);
          checkUnique(role, "statefulSet", "StatefulSet", layout.statefulSet(), owners);
          checkUnique(role, "headlessService", "Service", layout.headlessService(), owners);
          if (role != NodeRole.CONTROLLER) {
            checkUnique(role, "clientService", "Service", layout.clientService(), owners);
          } else {
            nodes
                .layout()
                .clientService()
                .ifPresent(name ->
                    reject(
                        role,
                        "clientService",
                        name,
                        "Controllers have no Service for clients.",
                        "remove the option"));
          }
          nodes.layout().statefulSet().ifPresent(name -> checkLength(role, name));
        });
  }

  private void checkUnique(
      NodeRole role, String attribute, String kind, String name, Map<String, String> owners) {
    String other =
        owners.putIfAbsent(
            kind + " " + inputs.names().namespace(role) + "/" + name,
            role.program() + ".layout." + attribute);
    if (other != null) {
      reject(
          role,
          attribute,
          name,
          "another name than " + other,
          "give each " + kind + " a name of its own");
    }
  }

  private void checkLength(NodeRole role, String statefulSet) {
    int services =
        role == NodeRole.BROKER
            ? inputs.spec().listeners().stream()
                .filter(ListenerSpec::hasExposure)
                .mapToInt(listener ->
                    Math.max(
                        inputs.names().loadBalancer(inputs.brokers() - 1, listener.name()).length(),
                        NameChecks.service(inputs, inputs.brokers() - 1, listener).length()))
                .max()
                .orElse(0)
            : 0;
    int max =
        Math.min(
            ResourceNames.STATEFUL_SET_LENGTH,
            statefulSet.length() + ResourceNames.LABEL_LENGTH - services);
    if (statefulSet.length() > max) {
      reject(
          role,
          "statefulSet",
          statefulSet,
          "at most " + max + " characters, since longer names are derived from it",
          "shorten the name");
    }
  }

  private void checkUnchanged(NodeRole role, ClusterSpec deployed) {
    NodeLayout.nodes(deployed, role)
        .filter(before -> !NodeLayout.of(deployed, role).equals(layout(role)))
        .ifPresent(before ->
            problems.error(
                ProblemCode.LAYOUT_CHANGED,
                role.program() + ".layout",
                NodeLayout.nodes(inputs.spec(), role).orElseThrow().layout(),
                "The layout of existing nodes can't change, since their data and addresses"
                    + " depend on it. The deployed layout is "
                    + (before.layout().equals(LayoutSpec.builder().build())
                        ? "the default"
                        : before.layout())
                    + ".",
                "keep the deployed layout, or back up the cluster and restore it under"
                    + " another name"));
  }
}
