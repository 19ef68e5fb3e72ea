package dev.slipway.strimzi.internal.rendering;

import static dev.slipway.strimzi.internal.resource.Json.object;
import static dev.slipway.strimzi.internal.resource.Json.when;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.model.NodeRequirement;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.PlacementSpec;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.template.PodTemplates;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.spi.VariableExpansion;
import dev.slipway.strimzi.internal.resource.Names;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Renders what a node pool and {@code spec.zookeeper} have in common. */
public record NodeRenderer(ClusterPlan plan, WorkloadPlan workload) {
  /**
   * The annotation of the {@code Kafka} resource and of claims with what can't change for their
   * data.
   */
  public static final String TOPOLOGY = "slipway.dev/topology";

  /** The annotation of claims with the number of brokers, which may all have partitions. */
  public static final String BROKERS = "slipway.dev/brokers";

  /** The annotation of claims that says whether the operator has managed the users. */
  public static final String SECURED = "slipway.dev/secured";

  private static final String MOUNT = "mount-";

  /** Describes the quorum and the first id of the brokers. Strimzi can change neither. */
  public static String topology(ClusterPlan plan) {
    String quorum =
        plan.voters().isEmpty()
            ? "zookeeper"
            : (plan.controllers().isEmpty() ? "combined" : "dedicated")
                + " controllers "
                + plan.voters().stream().map(VoterPlan::id).toList();
    return quorum + ", brokers from " + plan.brokers().get(0).id();
  }

  ObjectNode render() {
    NodeSpec nodes = workload.asked();
    ResourcesSpec resources = nodes.resources();
    Optional<String> heap =
        resources
            .heap()
            .map(
                size ->
                    size.bytes() % (1 << 20) == 0
                        ? (size.bytes() >> 20) + "m"
                        : Long.toString(size.bytes()));
    return object(
        "replicas", workload.replicas(),
        "storage", storage(),
        "resources",
            object(
                "requests",
                object(
                    "memory",
                    resources.memoryRequest().or(resources::memory),
                    "cpu",
                    resources.cpu()),
                "limits",
                object("memory", resources.memory(), "cpu", resources.cpuLimit())),
        "jvmOptions", object("-Xms", heap, "-Xmx", heap),
        "template",
            object(
                "pod",
                pod(nodes),
                workload.role() == NodeRole.ZOOKEEPER ? "zookeeperContainer" : "kafkaContainer",
                container(nodes.pod()),
                "persistentVolumeClaim",
                when(
                    nodes.storage() instanceof StorageSpec.Persistent,
                    object("metadata", object("annotations", claimAnnotations())))));
  }

  /** Renders what a later deployment has to know about kept volumes. */
  private ObjectNode claimAnnotations() {
    boolean isBroker = workload.role() == NodeRole.BROKER;
    ObjectNode annotations =
        object(
            TOPOLOGY,
            topology(plan),
            Labels.CLUSTER_ID,
            plan.clusterId(),
            BROKERS,
            when(isBroker, Integer.toString(workload.replicas())),
            SECURED,
            when(isBroker, Boolean.toString(plan.spec().security().isPresent())));
    workload.asked().pod().claimAnnotations().forEach(annotations::put);
    return annotations;
  }

  private static ObjectNode container(PodSpec pod) {
    Stream<ObjectNode> texts =
        pod.environment().entrySet().stream()
            .map(
                variable ->
                    object(
                        "name",
                        variable.getKey(),
                        "value",
                        VariableExpansion.escape(variable.getValue())));
    Stream<EnvVar> references = pod.variables().stream().map(PodTemplates::variable);
    return object(
        "env",
        Stream.concat(texts, references).toList(),
        "volumeMounts",
        IntStream.range(0, pod.mounts().size())
            .mapToObj(
                i ->
                    object(
                        "name",
                        MOUNT + i,
                        "mountPath",
                        pod.mounts().get(i).path(),
                        "readOnly",
                        true))
            .toList());
  }

  private ObjectNode securityContext(NodeSpec nodes) {
    Optional<Object> user = when(nodes.layout().userId().isPresent(), workload.uid());
    Optional<Object> group =
        nodes.pod().groupId().stream().boxed().map(Object.class::cast).findAny().or(() -> user);
    return object("runAsUser", user, "runAsGroup", group, "fsGroup", group);
  }

  /** Renders the storage. That of a pool is a list, since only a list can get further volumes. */
  private ObjectNode storage() {
    if (!(workload.asked().storage() instanceof StorageSpec.Persistent volume)) {
      return object("type", "ephemeral");
    }
    ObjectNode claim =
        object(
            "type",
            "persistent-claim",
            "size",
            volume.size(),
            "class",
            volume.storageClass(),
            "deleteClaim",
            false);
    return workload.role() == NodeRole.ZOOKEEPER
        ? claim
        : object("type", "jbod", "volumes", List.of(claim.put("id", 0)));
  }

  private ObjectNode pod(NodeSpec nodes) {
    Map<String, String> annotations = new TreeMap<>(plan.spec().annotations());
    annotations.putAll(nodes.pod().annotations());
    PlacementSpec placement = nodes.placement();
    PodTemplates template =
        new PodTemplates(placement, Names.of(plan.spec()).selector(workload.role()));
    return object(
        "metadata",
        object("labels", nodes.pod().labels(), "annotations", annotations),
        "imagePullSecrets",
        pullSecrets(nodes),
        "securityContext",
        securityContext(nodes),
        "priorityClassName",
        nodes.pod().priorityClass(),
        "terminationGracePeriodSeconds",
        nodes.pod().gracePeriod().map(time -> (int) Math.min(Integer.MAX_VALUE, time.toSeconds())),
        "volumes",
        IntStream.range(0, nodes.pod().mounts().size())
            .mapToObj(i -> PodTemplates.volume(MOUNT + i, nodes.pod().mounts().get(i)))
            .toList(),
        "affinity",
        template.affinity(conditions(placement), List.of()),
        "tolerations",
        template.tolerations(),
        "topologySpreadConstraints",
        template.spread(true));
  }

  static List<ObjectNode> pullSecrets(NodeSpec nodes) {
    return nodes.pod().imagePullSecrets().stream().map(name -> object("name", name)).toList();
  }

  /** Returns the conditions for nodes, with the node selector, for which Strimzi has no field. */
  private static List<NodeRequirement> conditions(PlacementSpec placement) {
    return Stream.concat(
            new TreeMap<>(placement.nodeSelector())
                .entrySet().stream()
                    .map(label -> NodeRequirement.in(label.getKey(), label.getValue())),
            placement.nodeAffinity().stream())
        .toList();
  }
}
