package dev.slipway.strimzi.internal.deploying;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.internal.text.Finding;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.strimzi.internal.rendering.NodeRenderer;
import dev.slipway.strimzi.internal.rendering.StrimziPlanner;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Refuses changes that the operator would ignore or get stuck in, and objects of others. */
final class ChangeChecks {

  private final ResourceDifference difference;
  private final Observed observed;
  private final String cluster;
  private final List<Finding> reasons = new ArrayList<>();
  private final List<FailureCode> codes = new ArrayList<>();

  ChangeChecks(ResourceDifference difference) {
    this.difference = difference;
    this.observed = difference.observed();
    this.cluster = difference.plan().name();
  }

  /**
   * Runs all checks.
   *
   * @throws ApplyException with all reasons
   */
  void run(OtherObjects others) {
    checkOtherTarget(others);
    for (Resource resource : difference.rendered()) {
      difference.existing(resource).ifPresent(live -> compare(live, resource));
    }
    checkForeignResources();
    checkUserSecrets(others.userSecrets());
    checkKeptVolumes();
    observed.kafka().ifPresent(this::checkDowngrade);
    growing(difference).forEach((workload, claim) -> checkExpansion(workload, claim, others));
    Findings.requireNone(code(codes), "Cluster '" + cluster + "' can't be deployed", reasons);
  }

  /** Returns the code of the first refusal, unless any refusal concerns data at risk. */
  static FailureCode code(List<FailureCode> ofRefusals) {
    return ofRefusals.contains(FailureCode.DATA_AT_RISK)
        ? FailureCode.DATA_AT_RISK
        : ofRefusals.stream().findFirst().orElse(FailureCode.UNSUPPORTED_CHANGE);
  }

  private void refuse(FailureCode kind, String what, String expectation, String fix) {
    codes.add(kind);
    reasons.add(Finding.of(what, "", expectation, fix));
  }

  private void refuseBecause(FailureCode kind, String what, String sentences, String fix) {
    codes.add(kind);
    reasons.add(Finding.of(what, sentences, fix));
  }

  private void checkOtherTarget(OtherObjects others) {
    if (others.hasOtherTarget()) {
      refuseBecause(
          FailureCode.NOT_OWNED,
          "name",
          "A cluster of KubernetesTarget, or its volumes, have this name. Strimzi can't start on that data.",
          "choose another name, and copy the records with backup() and restore()");
    }
  }

  private void compare(Resource live, Resource wanted) {
    if (!live.isManagedFor(cluster)) {
      refuseBecause(
          FailureCode.NOT_OWNED,
          live.toString(),
          "The resource exists, but Slipway didn't create it for this cluster.",
          "choose another name or namespace; StrimziTarget.read(...) reads a cluster that Slipway didn't deploy");
    } else if (live.text("/metadata/deletionTimestamp").isPresent()) {
      refuseBecause(
          FailureCode.CONCURRENT_CHANGE,
          live.toString(),
          "The resource is being deleted.",
          "wait until the resource is gone, and deploy again; if the deletion is stuck, check its finalizers");
    } else if (live.kind() == Kind.KAFKA) {
      if (live.annotation(Resource.PAUSE).equals(Optional.of("true"))
          && live.annotation(Resource.OWN_PAUSE).isEmpty()) {
        refuseBecause(
            FailureCode.CONCURRENT_CHANGE,
            live.toString(),
            "The resource is paused, so the operator would ignore the change.",
            "the operator then reverts manual changes, such as a longer retention. If you accept that, remove the annotation "
                + Resource.PAUSE);
      }
      if (!observed.isNew()) {
        live.annotation(NodeRenderer.TOPOLOGY)
            .ifPresent(nodes -> checkTopology(nodes, "the cluster has"));
      }
      checkStorage(
          "zookeeper",
          live.json().at("/spec/zookeeper/storage"),
          wanted.json().at("/spec/zookeeper/storage"));
    } else if (live.kind() == Kind.POOL) {
      checkStorage(
          live.toString(), live.json().at("/spec/storage"), wanted.json().at("/spec/storage"));
    } else if (live.kind() == Kind.TOPIC && live.isObserved() && live.is("Ready")) {
      checkTopic(live, wanted);
    }
  }

  private void checkTopology(String before, String of) {
    String wanted = NodeRenderer.topology(difference.plan());
    if (!before.equals(wanted)) {
      refuse(
          FailureCode.UNSUPPORTED_CHANGE,
          "nodes: " + wanted,
          before + ", as " + of + "; Strimzi can't change controllers or ids",
          "keep the controllers and node ids, or restore a new backup into a second cluster; only a cluster with kraft(n) or zookeeper(n) can change its number of brokers");
    }
  }

  private void checkStorage(String owner, JsonNode live, JsonNode wanted) {
    if (live.isMissingNode() || wanted.isMissingNode()) {
      return;
    }
    if (live.path("volumes").size() > 1 || live.at("/volumes/0/id").asInt() != 0) {
      refuseBecause(
          FailureCode.DATA_AT_RISK,
          "storage of " + owner,
          "The pool has the volumes "
              + String.join(", ", live.path("volumes").findValuesAsText("id"))
              + ". A deployment would keep only volume 0, and remove the other volumes with their partitions.",
          "move all partitions to volume 0, wait until the other volumes are empty, and then remove those volumes from the pool");
      return;
    }
    JsonNode before = live.has("volumes") ? live.at("/volumes/0") : live;
    JsonNode after = wanted.has("volumes") ? wanted.at("/volumes/0") : wanted;
    if (!before.path("type").equals(after.path("type"))
        || !before.path("class").equals(after.path("class"))
        || bytes(after) < bytes(before)) {
      refuse(
          FailureCode.UNSUPPORTED_CHANGE,
          "storage of " + owner + ": " + after,
          before + ", or a larger size; the operator ignores other changes",
          "keep the storage, or restore a new backup into a second cluster");
    }
  }

  private static long bytes(JsonNode volume) {
    return volume.has("size") ? DataSize.of(volume.path("size").asText()).bytes() : 0;
  }

  private void checkTopic(Resource live, Resource wanted) {
    int partitions = live.json().at("/spec/partitions").asInt();
    if (wanted.json().at("/spec/partitions").asInt() < partitions) {
      refuse(
          FailureCode.UNSUPPORTED_CHANGE,
          "partitions of topic " + live.topicName() + ": " + wanted.json().at("/spec/partitions"),
          "at least " + partitions + ", since Kafka can't remove partitions",
          "keep the number of partitions");
    }
    String before = live.text("/spec/replicas").orElse("");
    String after = wanted.text("/spec/replicas").orElse(before);
    if (!before.isEmpty() && !after.equals(before)) {
      refuse(
          FailureCode.UNSUPPORTED_CHANGE,
          "replicas of topic " + live.topicName() + ": " + after,
          before + ", since Strimzi changes replicas only with Cruise Control",
          "keep the number of replicas, or leave it out of the specification");
    }
  }

  /**
   * Finds resources of this cluster that others have created, and that conflict with the rendered
   * ones.
   */
  private void checkForeignResources() {
    Set<String> topics =
        difference.plan().topics().stream().map(TopicPlan::name).collect(Collectors.toSet());
    List<Resource> conflicting = new ArrayList<>(observed.of(Kind.POOL));
    observed.of(Kind.TOPIC).stream()
        .filter(topic -> topics.contains(topic.topicName()))
        .forEach(conflicting::add);
    conflicting.removeIf(resource -> resource.isManagedFor(cluster));
    for (Resource resource : conflicting) {
      refuseBecause(
          FailureCode.NOT_OWNED,
          resource.toString(),
          "The resource belongs to this cluster and conflicts with the specification, but Slipway didn't create it.",
          resource.kind() == Kind.TOPIC
              ? "leave the topic " + resource.topicName() + " out of the specification"
              : "choose another name for the cluster");
    }
  }

  private void checkUserSecrets(List<Resource> secrets) {
    for (Resource secret : secrets) {
      if (!secret.label("strimzi.io/kind").equals(Optional.of(Kind.USER.word()))) {
        refuseBecause(
            FailureCode.NOT_OWNED,
            secret.toString(),
            "The Secret exists, and the operator would overwrite it with the credentials of the user of the same name.",
            "rename the user or the Secret");
      }
    }
  }

  private void checkKeptVolumes() {
    if (!observed.isNew() || observed.claims().isEmpty()) {
      return;
    }
    observed
        .ofClaims(NodeRenderer.TOPOLOGY)
        .forEach(topology -> checkTopology(topology, "the kept volumes have"));
    List<PersistentVolumeClaim> others = new ArrayList<>(observed.claims());
    others.removeAll(observed.claimsOf(difference.plan()));
    if (!others.isEmpty()) {
      refuseBecause(
          FailureCode.DATA_AT_RISK,
          "kept claims "
              + ShortList.of(
                  others.stream().map(claim -> claim.getMetadata().getName()).toList(), 3),
          "No node would use these PersistentVolumeClaims of an earlier cluster, so the nodes would start empty.",
          "choose another name for the cluster; to get the old records, start the earlier cluster with its original Strimzi resources, and copy the records with MirrorMaker 2");
      return;
    }
    List<String> missing =
        difference.plan().workloads().stream()
            .filter(nodes -> nodes.spec().storage() instanceof StorageSpec.Persistent)
            .filter(nodes -> observed.firstClaim(nodes).isEmpty())
            .map(nodes -> nodes.role().word())
            .toList();
    if (!missing.isEmpty()) {
      refuseBecause(
          FailureCode.DATA_AT_RISK,
          "kept claims",
          "An earlier cluster has left PersistentVolumeClaims, but none for the first "
              + String.join(" and the first ", missing)
              + ". The cluster needs both its metadata and its records.",
          "bind the missing claims to their former volumes, and not to older snapshots, which lose later topics and records; or, if you can afford to lose all records of the earlier cluster, delete the kept claims");
      return;
    }
    for (WorkloadPlan workload : difference.plan().workloads()) {
      observed.firstClaim(workload).ifPresent(claim -> checkKeptVolume(workload, claim));
    }
    List<String> ids = observed.ofClaims(InternalLabels.CLUSTER_ID);
    if (StrimziPlanner.usesKraft(difference.plan().spec())
        && (ids.size() > 1 || observed.clusterId().isEmpty())) {
      refuseBecause(
          FailureCode.DATA_AT_RISK,
          "kept claims "
              + ShortList.of(
                  observed.claims().stream().map(claim -> claim.getMetadata().getName()).toList(),
                  3),
          "The claims have "
              + (ids.isEmpty() ? "no cluster id" : "the cluster ids " + String.join(", ", ids))
              + ", but the nodes need exactly one id to start.",
          "set the claims' annotation "
              + InternalLabels.CLUSTER_ID
              + " to the cluster.id in their file meta.properties; or, if you can afford to lose all their records, delete the claims");
    }
  }

  private void checkKeptVolume(WorkloadPlan workload, PersistentVolumeClaim claim) {
    if (!(workload.spec().storage() instanceof StorageSpec.Persistent volume)
        || volume.size().bytes() < bytes(claim)) {
      refuse(
          FailureCode.DATA_AT_RISK,
          workload.role().program() + ".storage: " + workload.spec().storage(),
          "volumes of at least "
              + new DataSize(bytes(claim))
              + ", the size of the volumes that an earlier cluster has left",
          "specify persistent storage of that size; or, if you can afford to lose all records of the earlier cluster, delete its claims");
    }
    Map<String, String> recorded = claim.getMetadata().getAnnotations();
    String brokers = recorded.getOrDefault(NodeRenderer.BROKERS, "");
    if (brokers.matches("\\d{1,9}") && Integer.parseInt(brokers) > workload.replicas()) {
      refuse(
          FailureCode.DATA_AT_RISK,
          "kafka.brokers: " + workload.replicas(),
          "at least " + brokers + ", since the kept volumes of that many brokers have partitions",
          "deploy " + brokers + " brokers first, and then fewer");
    }
    if ("false".equals(recorded.get(NodeRenderer.SECURED)) && difference.keepsOtherUsers()) {
      refuseBecause(
          FailureCode.DATA_AT_RISK,
          "security",
          "The kept volumes are from a cluster without secured(...). The operator would delete SCRAM users that the specification lacks, and Slipway can list them only in a running cluster.",
          "deploy without secured(...) first; or, to delete the passwords and quotas of such users, set deleteOtherUsers(true)");
    }
  }

  private static long bytes(PersistentVolumeClaim claim) {
    return Optional.ofNullable(claim.getSpec().getResources().getRequests().get("storage"))
        .map(size -> size.getNumericalAmount().longValue())
        .orElse(1L);
  }

  /** Returns the first claim of each kind of nodes whose volumes are to grow. */
  static Map<WorkloadPlan, PersistentVolumeClaim> growing(ResourceDifference difference) {
    Map<WorkloadPlan, PersistentVolumeClaim> growing = new LinkedHashMap<>();
    for (WorkloadPlan workload : difference.plan().workloads()) {
      difference
          .observed()
          .firstClaim(workload)
          .filter(claim ->
              workload.spec().storage() instanceof StorageSpec.Persistent volume
                  && volume.size().bytes() > bytes(claim))
          .ifPresent(claim -> growing.put(workload, claim));
    }
    return growing;
  }

  /**
   * Refuses larger volumes if their class can't expand them. The operator would only warn, and then
   * refuse the old size.
   */
  private void checkExpansion(
      WorkloadPlan workload, PersistentVolumeClaim claim, OtherObjects others) {
    if (others.fixedClaims().contains(claim)) {
      refuse(
          FailureCode.UNSUPPORTED_CHANGE,
          workload.role().program() + ".storage: " + workload.spec().storage(),
          new DataSize(bytes(claim))
              + ", since the StorageClass of the claim "
              + claim.getMetadata().getName()
              + " lacks allowVolumeExpansion",
          "keep the size, or set allowVolumeExpansion in the StorageClass");
    }
  }

  /**
   * Refuses a version that can't read the metadata. A paused operator forgets the version with
   * which it would check this.
   */
  private void checkDowngrade(Resource kafka) {
    String wanted = difference.plan().spec().kafka().version();
    String metadata = kafka.text("/status/kafkaMetadataVersion").orElse("");
    Optional<BrokerProtocol> next = BrokerProtocol.of(wanted);
    Optional<BrokerProtocol> stored = BrokerProtocol.of(metadata);
    if (next.isPresent() && stored.isPresent() && next.get().compareTo(stored.get()) < 0) {
      refuse(
          FailureCode.UNSUPPORTED_CHANGE,
          "kafka.version: " + wanted,
          "a version that can read metadata of " + metadata,
          "keep the version, or restore a new backup into a second cluster");
    }
  }
}
