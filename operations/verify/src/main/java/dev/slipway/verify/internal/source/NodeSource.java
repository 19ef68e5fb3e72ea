package dev.slipway.verify.internal.source;

import static dev.slipway.verify.internal.source.Literals.entries;
import static dev.slipway.verify.internal.source.Literals.literal;

import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.NodeRequirement;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.PlacementSpec;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.model.PortSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.model.SaslUser;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.Toleration;
import dev.slipway.core.model.VariableSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes the options of nodes that can be read from a running cluster as calls of their builder.
 *
 * @param types the names of the types of the model that the source must import
 */
record NodeSource(Set<String> types) {
  List<String> of(NodeSpec nodes) {
    List<String> calls = new ArrayList<>();
    if (nodes.storage() instanceof StorageSpec.Persistent volume) {
      calls.add(
          "storage("
              + type("StorageSpec")
              + ".persistent("
              + literal(volume.size().toString())
              + volume.storageClass().map(name -> ", " + literal(name)).orElse("")
              + "))");
    }
    nested(calls, "resources", resources(nodes.resources()));
    nested(calls, "placement", placement(nodes.placement()));
    nested(calls, "pod", pod(nodes.pod()));
    List<String> layout = layout(nodes.layout());
    if (layout.size() == 1 && nodes.layout().firstId().isPresent()) {
      calls.addAll(layout);
    } else {
      nested(calls, "layout", layout);
    }
    calls.addAll(entries("setting", nodes.settings()));
    return calls;
  }

  String of(SaslSpec sasl) {
    List<String> options = new ArrayList<>(List.of("source(" + literal(sasl.source()) + ")"));
    sasl.mechanisms()
        .forEach(
            mechanism -> options.add("mechanism(" + type("SaslMechanism") + "." + mechanism + ")"));
    sasl.listeners().forEach(name -> options.add("listener(" + literal(name) + ")"));
    sasl.users().forEach(user -> options.add(user("user", user)));
    sasl.interBrokerUser().ifPresent(user -> options.add(user("interBrokerUser", user)));
    if (sasl.interBrokerMechanism() != SaslMechanism.PLAIN) {
      options.add(
          "interBrokerMechanism("
              + type("SaslMechanism")
              + "."
              + sasl.interBrokerMechanism()
              + ")");
    }
    sasl.controllerUser().ifPresent(user -> options.add(user("controllerUser", user)));
    return lambda("sasl", options);
  }

  private String user(String method, SaslUser user) {
    return "%s(%s.of(%s, %s%s))"
        .formatted(
            method,
            type("SaslUser"),
            literal(user.name()),
            literal(user.key()),
            user.index().isPresent() ? ", " + user.index().getAsInt() : "");
  }

  private static List<String> resources(ResourcesSpec resources) {
    List<String> options = new ArrayList<>();
    text(options, "heap", resources.heap());
    text(options, "memory", resources.memory());
    text(options, "memoryRequest", resources.memoryRequest());
    text(options, "cpu", resources.cpu());
    text(options, "cpuLimit", resources.cpuLimit());
    return options;
  }

  private List<String> placement(PlacementSpec placement) {
    List<String> options = new ArrayList<>(entries("nodeSelector", placement.nodeSelector()));
    if (placement.antiAffinity() != AntiAffinity.PREFERRED) {
      options.add("antiAffinity(" + type("AntiAffinity") + "." + placement.antiAffinity() + ")");
    }
    for (NodeRequirement requirement : placement.nodeAffinity()) {
      options.add(
          "nodeAffinity(new %s(%s, NodeRequirement.Operator.%s, java.util.List.of(%s)))"
              .formatted(
                  type("NodeRequirement"),
                  literal(requirement.key()),
                  requirement.operator(),
                  requirement.values().stream()
                      .map(Literals::literal)
                      .collect(Collectors.joining(", "))));
    }
    placement
        .spread()
        .ifPresent(
            spread ->
                options.add(
                    "spread(new %s(%s, %s))"
                        .formatted(
                            type("SpreadSpec"),
                            literal(spread.topologyKey()),
                            spread.minDomains())));
    for (Toleration toleration : placement.tolerations()) {
      options.add(
          "toleration(new %s(%s, %s, %s))"
              .formatted(
                  type("Toleration"),
                  literal(toleration.key()),
                  optional(toleration.value()),
                  optional(toleration.effect())));
    }
    return options;
  }

  private List<String> pod(PodSpec pod) {
    List<String> options = new ArrayList<>(entries("label", pod.labels()));
    options.addAll(entries("annotation", pod.annotations()));
    options.addAll(entries("environment", pod.environment()));
    options.addAll(entries("claimAnnotation", pod.claimAnnotations()));
    pod.imagePullSecrets().forEach(name -> options.add("imagePullSecret(" + literal(name) + ")"));
    for (VariableSpec variable : pod.variables()) {
      options.add(
          "variable(%s.%s(%s, %s, %s))"
              .formatted(
                  type("VariableSpec"),
                  variable.kind() == VariableSpec.Kind.SECRET ? "fromSecret" : "fromConfigMap",
                  literal(variable.name()),
                  literal(variable.source()),
                  literal(variable.key())));
    }
    pod.gracePeriod()
        .ifPresent(
            time ->
                options.add("gracePeriod(java.time.Duration.ofSeconds(" + time.toSeconds() + "))"));
    text(options, "priorityClass", pod.priorityClass());
    pod.groupId().ifPresent(id -> options.add("groupId(" + id + ")"));
    flag(options, "withoutIds", pod.withoutIds());
    return options;
  }

  private List<String> layout(LayoutSpec layout) {
    List<String> options = new ArrayList<>();
    layout.firstId().ifPresent(id -> options.add("firstId(" + id + ")"));
    text(options, "statefulSet", layout.statefulSet());
    text(options, "headlessService", layout.headlessService());
    text(options, "clientService", layout.clientService());
    text(options, "dataFolder", layout.dataFolder());
    layout.userId().ifPresent(id -> options.add("userId(" + id + ")"));
    for (PortSpec port : layout.ports()) {
      options.add(
          "port(%s.Use.%s, %s%s)"
              .formatted(
                  type("PortSpec"),
                  port.use(),
                  literal(port.name()),
                  port.number().isPresent() ? ", " + port.number().getAsInt() : ""));
    }
    options.addAll(entries("selectorLabel", layout.selectorLabels()));
    flag(options, "shortLoadBalancerNames", layout.shortLoadBalancerNames());
    flag(options, "adopted", layout.adopted());
    return options;
  }

  private String type(String name) {
    types.add(name);
    return name;
  }

  private static String optional(Optional<String> text) {
    return "java.util.Optional."
        + text.map(value -> "of(" + literal(value) + ")").orElse("empty()");
  }

  private static void text(List<String> options, String method, Optional<?> value) {
    value.ifPresent(present -> options.add(method + "(" + literal(present.toString()) + ")"));
  }

  private static void flag(List<String> options, String method, boolean isSet) {
    if (isSet) {
      options.add(method + "(true)");
    }
  }

  private static void nested(List<String> calls, String method, List<String> options) {
    if (!options.isEmpty()) {
      calls.add(lambda(method, options));
    }
  }

  private static String lambda(String method, List<String> options) {
    return method
        + "("
        + method
        + " -> "
        + method
        + options.stream().map(option -> "\n    ." + option).collect(Collectors.joining())
        + ")";
  }
}
