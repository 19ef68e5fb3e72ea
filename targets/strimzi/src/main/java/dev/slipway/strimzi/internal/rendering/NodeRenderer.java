package dev.slipway.strimzi.internal.rendering;

import static dev.slipway.strimzi.internal.resource.Json.object;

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
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.render.template.PodTemplates;
import dev.slipway.kubernetes.spi.VariableExpansion;
import dev.slipway.strimzi.internal.resource.Json;
import dev.slipway.strimzi.internal.resource.Names;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;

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

  Json render() {
    NodeSpec nodes = workload.spec();
    ResourcesSpec resources = nodes.resources();
    Json requests =
        object("memory", resources.memoryRequest().or(resources::memory))
            .put("cpu", resources.cpu());
    Json limits = object("memory", resources.memory()).put("cpu", resources.cpuLimit());
    Optional<String> heap = resources.heap().map(size -> jvmSize(size.bytes()));
    String container =
        workload.role() == NodeRole.ZOOKEEPER ? "zookeeperContainer" : "kafkaContainer";
    Json claim = object("metadata", object("annotations", claimAnnotations()));
    Json template =
        object("pod", pod(nodes))
            .put(container, container(nodes.pod()))
            .putIf(
                nodes.storage() instanceof StorageSpec.Persistent, "persistentVolumeClaim", claim);
    return object("replicas", workload.replicas())
        .put("storage", storage())
        .put("resources", object("requests", requests).put("limits", limits))
        .put("jvmOptions", object("-Xms", heap).put("-Xmx", heap))
        .put("template", template);
  }

  private static String jvmSize(long bytes) {
    return bytes % (1 << 20) == 0 ? (bytes >> 20) + "m" : Long.toString(bytes);
  }

  /** Renders what a later deployment has to know about kept volumes. */
  private Json claimAnnotations() {
    boolean isBroker = workload.role() == NodeRole.BROKER;
    Json annotations =
        object(TOPOLOGY, topology(plan))
            .put(InternalLabels.CLUSTER_ID, plan.clusterId())
            .putIf(isBroker, BROKERS, Integer.toString(workload.replicas()))
            .putIf(isBroker, SECURED, Boolean.toString(plan.spec().security().isPresent()));
    workload.spec().pod().claimAnnotations().forEach(annotations::put);
    return annotations;
  }

  private static Json container(PodSpec pod) {
    List<Object> variables = new ArrayList<>();
    for (Map.Entry<String, String> variable : pod.environment().entrySet()) {
      String value = VariableExpansion.escape(variable.getValue());
      variables.add(object("name", variable.getKey()).put("value", value));
    }
    pod.variables().forEach(variable -> variables.add(PodTemplates.variable(variable)));
    List<Json> mounts = new ArrayList<>();
    for (int i = 0; i < pod.mounts().size(); i++) {
      String path = pod.mounts().get(i).path();
      mounts.add(object("name", MOUNT + i).put("mountPath", path).put("readOnly", true));
    }
    return object("env", variables).put("volumeMounts", mounts);
  }

  private static Json securityContext(NodeSpec nodes) {
    OptionalInt user = nodes.layout().userId();
    OptionalInt group = nodes.pod().groupId().isPresent() ? nodes.pod().groupId() : user;
    return object("runAsUser", user).put("runAsGroup", group).put("fsGroup", group);
  }

  /** Renders the storage. That of a pool is a list, since only a list can get further volumes. */
  private Json storage() {
    if (!(workload.spec().storage() instanceof StorageSpec.Persistent volume)) {
      return object("type", "ephemeral");
    }
    Json claim =
        object("type", "persistent-claim")
            .put("size", volume.size())
            .put("class", volume.storageClass())
            .put("deleteClaim", false);
    return workload.role() == NodeRole.ZOOKEEPER
        ? claim
        : object("type", "jbod").put("volumes", List.of(claim.put("id", 0)));
  }

  private Json pod(NodeSpec nodes) {
    Map<String, String> annotations = new TreeMap<>(plan.spec().annotations());
    annotations.putAll(nodes.pod().annotations());
    PlacementSpec placement = nodes.placement();
    PodTemplates template =
        new PodTemplates(placement, Names.of(plan.spec()).selector(workload.role()));
    Optional<Long> gracePeriod =
        nodes.pod().gracePeriod().map(time -> Math.min(Integer.MAX_VALUE, time.toSeconds()));
    List<Volume> volumes =
        IntStream.range(0, nodes.pod().mounts().size())
            .mapToObj(i -> PodTemplates.volume(MOUNT + i, nodes.pod().mounts().get(i)))
            .toList();
    return object(
            "metadata", object("labels", nodes.pod().labels()).put("annotations", annotations))
        .put("imagePullSecrets", pullSecrets(nodes))
        .put("securityContext", securityContext(nodes))
        .put("priorityClassName", nodes.pod().priorityClass())
        .put("terminationGracePeriodSeconds", gracePeriod)
        .put("volumes", volumes)
        .put("affinity", template.affinity(conditions(placement), List.of()))
        .put("tolerations", template.tolerations())
        .put("topologySpreadConstraints", template.spread(true));
  }

  static List<Json> pullSecrets(NodeSpec nodes) {
    return nodes.pod().imagePullSecrets().stream().map(name -> object("name", name)).toList();
  }

  /** Returns the conditions for nodes, with the node selector, for which Strimzi has no field. */
  private static List<NodeRequirement> conditions(PlacementSpec placement) {
    List<NodeRequirement> conditions = new ArrayList<>();
    new TreeMap<>(placement.nodeSelector())
        .forEach((key, value) -> conditions.add(NodeRequirement.in(key, value)));
    conditions.addAll(placement.nodeAffinity());
    return conditions;
  }
}
