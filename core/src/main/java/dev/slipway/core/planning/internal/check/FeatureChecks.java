package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.Feature;
import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.PlacementSpec;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.VersionedSpec;
import dev.slipway.core.planning.internal.input.ListenerProtocols;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the target supports all specified features. Others are refused, never ignored
 * silently.
 */
public final class FeatureChecks {
  private FeatureChecks() {}

  static void run(PlanningContext inputs, ProblemList problems) {
    for (RequestedFeature requested : requested(inputs)) {
      if (!inputs.facts().honoured().contains(requested.feature)
          && !inputs.facts().ignored().contains(requested.feature)) {
        problems.error(
            ProblemCode.TARGET_CANNOT,
            requested.place,
            requested.value,
            "The target "
                + inputs.facts().target()
                + " doesn't support "
                + describe(requested.feature)
                + ".",
            inputs.facts() instanceof LoopbackFacts
                ? embeddedFix(requested.feature)
                : "remove the option, or choose another target");
      }
    }
  }

  /** Returns the name of a feature for messages. */
  public static String describe(Feature feature) {
    return switch (feature) {
      case MESH -> "a mesh";
      case NAMESPACES -> "namespaces";
      case CLIENTS -> "client identities";
      case PORTS -> "listener ports, since each node needs its own";
      case IMAGES -> "container images";
      case HEAP -> "heap sizes";
      case RESOURCES -> "memory and CPU resources";
      case VOLUMES -> "volumes";
      case PLACEMENT -> "placement on Kubernetes nodes";
      case METADATA -> "labels, annotations, environment variables and pull secrets";
      case MONITORING -> "metrics, since nodes may share a JVM";
      case SECURITY -> "TLS and permissions of users";
      case EXISTING_ZOOKEEPER -> "an existing ZooKeeper";
      case LAYOUT -> "names, folders, users, ports and labels of pods";
      case SASL -> "passwords from a Secret";
      case NETWORK_POLICIES -> "NetworkPolicies";
    };
  }

  private static String embeddedFix(Feature feature) {
    String ignoring =
        switch (feature) {
          // Without it, the cluster would have no quorum.
          case EXISTING_ZOOKEEPER -> "";
          case SASL ->
              "use "
                  + Option.PASSWORD
                  + " in place of the Secret, call ignoring(Feature.SASL) of the target, ";
          case MESH -> "call ignoringMesh() of the target, ";
          default -> "call ignoring(Feature." + feature + ") of the target, ";
        };
    return "remove the option, "
        + ignoring
        + "deploy Twin.of(spec).spec(), or choose another target";
  }

  /** Returns notes about specified features that are ignored, and about skipped patches. */
  public static List<String> notes(PlanningContext inputs) {
    List<String> notes = new ArrayList<>();
    requested(inputs).stream()
        .filter(requested -> inputs.facts().ignored().contains(requested.feature))
        .map(requested -> "ignored as configured: " + requested.place + " = " + requested.value)
        .forEach(notes::add);
    if (!inputs.spec().patches().isEmpty() && !(inputs.facts() instanceof KubernetesFacts)) {
      notes.add("patches are skipped, since the target has no Kubernetes objects");
    }
    return notes;
  }

  private static List<RequestedFeature> requested(PlanningContext inputs) {
    List<RequestedFeature> requested = new ArrayList<>();
    ClusterSpec spec = inputs.spec();
    add(requested, Feature.MESH, "mesh", spec.mesh());
    add(
        requested,
        Feature.NAMESPACES,
        "namespaces",
        spec.namespaces(),
        NamespacesSpec.single(spec.name()));
    if (!new ListenerProtocols(inputs).acceptTokens()) {
      add(requested, Feature.CLIENTS, "clients", spec.clients(), List.of());
    }
    addPorts(requested, spec);
    add(requested, Feature.METADATA, "labels", spec.labels(), Map.of());
    add(requested, Feature.METADATA, "annotations", spec.annotations(), Map.of());
    add(requested, Feature.SECURITY, "security", spec.security());
    add(requested, Feature.MONITORING, "kafka.jmx", spec.kafka().jmx());
    add(requested, Feature.MONITORING, "monitoring", spec.monitoring());
    spec.kafka()
        .sasl()
        .filter(sasl -> sasl.passwords().isEmpty())
        .ifPresent(sasl -> requested.add(new RequestedFeature(Feature.SASL, "kafka.sasl", sasl)));
    add(requested, Feature.NETWORK_POLICIES, "networkPolicies", spec.networkPolicies());
    inputs
        .nodes()
        .forEach((role, nodes) ->
            addNodeFeatures(
                requested, role.program(), nodes, inputs.facts() instanceof LoopbackFacts));
    if (spec.quorum() instanceof ExistingZooKeeper existing) {
      requested.add(
          new RequestedFeature(
              Feature.EXISTING_ZOOKEEPER, "zookeeper.connect", existing.connect()));
    }
    return requested;
  }

  private static void addPorts(List<RequestedFeature> requested, ClusterSpec spec) {
    add(
        requested,
        Feature.PORTS,
        "kafka.clientPort",
        spec.kafka().clientPort(),
        KafkaSpec.DEFAULT_CLIENT_PORT);
    add(
        requested,
        Feature.PORTS,
        "kafka.internalPort",
        spec.kafka().internalPort(),
        KafkaSpec.DEFAULT_INTERNAL_PORT);
    for (ListenerSpec listener : spec.listeners()) {
      listener
          .port()
          .ifPresent(port ->
              requested.add(
                  new RequestedFeature(
                      Feature.PORTS, "listeners[" + listener.name() + "].port", port)));
    }
  }

  private static void addNodeFeatures(
      List<RequestedFeature> requested, String place, NodeSpec node, boolean isEmbedded) {
    if (node instanceof VersionedSpec own) {
      add(requested, Feature.IMAGES, place + ".image", own.image());
    }
    ResourcesSpec resources = node.resources();
    add(requested, Feature.HEAP, place + ".resources.heap", resources.heap());
    add(requested, Feature.RESOURCES, place + ".resources.memory", resources.memory());
    add(requested, Feature.RESOURCES, place + ".resources.cpu", resources.cpu());
    add(
        requested,
        Feature.RESOURCES,
        place + ".resources.memoryRequest",
        resources.memoryRequest());
    add(requested, Feature.RESOURCES, place + ".resources.cpuLimit", resources.cpuLimit());
    if (node.storage() instanceof StorageSpec.Persistent) {
      requested.add(new RequestedFeature(Feature.VOLUMES, place + ".storage", node.storage()));
    }
    add(
        requested,
        Feature.PLACEMENT,
        place + ".placement",
        node.placement(),
        PlacementSpec.unspecified());
    PodSpec.Builder supported = PodSpec.builder();
    if (isEmbedded) {
      node.pod().logLevels().forEach(supported::logLevel);
    }
    add(requested, Feature.METADATA, place + ".pod", node.pod(), supported.build());
    LayoutSpec.Builder onlyIds = LayoutSpec.builder();
    node.layout().firstId().ifPresent(onlyIds::firstId);
    add(requested, Feature.LAYOUT, place + ".layout", node.layout(), onlyIds.build());
  }

  private static void add(
      List<RequestedFeature> requested,
      Feature feature,
      String place,
      Object value,
      Object unspecified) {
    if (!value.equals(unspecified)) {
      requested.add(new RequestedFeature(feature, place, value));
    }
  }

  private static void add(
      List<RequestedFeature> requested, Feature feature, String place, Optional<?> value) {
    if (value.isPresent()) {
      requested.add(new RequestedFeature(feature, place, value.get()));
    }
  }

  private record RequestedFeature(Feature feature, String place, Object value) {}
}
