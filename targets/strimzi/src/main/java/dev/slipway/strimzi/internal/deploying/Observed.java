package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.strimzi.internal.resource.Resource;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The resources that a namespace has before a deployment.
 *
 * @param resources the cluster's {@code Kafka} resource and ConfigMap, and all pools, topics and
 *     users
 * @param claims the claims that the operator has created for the cluster
 */
record Observed(Names names, List<Resource> resources, List<PersistentVolumeClaim> claims) {
  static Observed read(ResourceClient client) {
    Names names = client.names();
    List<Resource> resources = new ArrayList<>();
    client.get(Kind.KAFKA, names.cluster()).ifPresent(resources::add);
    client.get(Kind.CONFIG_MAP, names.metricsRules()).ifPresent(resources::add);
    Stream.of(Kind.POOL, Kind.TOPIC, Kind.USER).map(client::list).forEach(resources::addAll);
    return new Observed(names, resources, client.claims(names.selector()));
  }

  /** Returns a copy with the present resources of a kind. */
  Observed withCurrent(Kind kind, ResourceClient client) {
    List<Resource> all = new ArrayList<>(resources);
    all.removeIf(resource -> resource.kind() == kind);
    all.addAll(client.list(kind));
    return new Observed(names, all, claims);
  }

  /** Returns the cluster's resources of a kind, whoever has created them. */
  List<Resource> of(Kind kind) {
    return resources.stream()
        .filter(resource -> resource.kind() == kind && resource.belongsTo(names.cluster()))
        .toList();
  }

  Optional<Resource> kafka() {
    return of(Kind.KAFKA).stream().findAny();
  }

  /** Returns all resources by their kinds and names. */
  Map<String, Resource> byName() {
    return resources.stream().collect(Collectors.toMap(Resource::toString, resource -> resource));
  }

  /** Checks whether the operator has nothing to reconcile yet. */
  boolean isNew() {
    return kafka().isEmpty() || of(Kind.POOL).isEmpty();
  }

  /** Checks whether the operator has created the nodes, which may have records. */
  boolean hasStarted() {
    return !isNew() && kafka().flatMap(kafka -> kafka.text("/status/clusterId")).isPresent();
  }

  Optional<String> kafkaVersion() {
    return kafka().flatMap(kafka -> kafka.text("/status/kafkaVersion"));
  }

  /** Returns the id of the running cluster, or else of the data that a deleted one has left. */
  Optional<String> clusterId() {
    return Stream.concat(kafka().stream(), of(Kind.POOL).stream())
        .flatMap(resource -> resource.text("/status/clusterId").stream())
        .findFirst()
        .or(() -> ofClaims(InternalLabels.CLUSTER_ID).stream().findFirst());
  }

  /** Returns the different values that the claims have for an annotation. */
  List<String> ofClaims(String annotation) {
    return claims.stream()
        .flatMap(claim -> Stream.ofNullable(claim.getMetadata().getAnnotations().get(annotation)))
        .distinct()
        .toList();
  }

  /** Returns the claim of the first node of a kind. Those of later ones may be of removed nodes. */
  Optional<PersistentVolumeClaim> firstClaim(WorkloadPlan workload) {
    String name = names.claim(workload.role(), workload.nodes().get(0).id());
    return claims.stream().filter(claim -> claim.getMetadata().getName().equals(name)).findAny();
  }

  /** Returns the claims whose names a plan gives to its nodes, also to removed ones. */
  List<PersistentVolumeClaim> claimsOf(ClusterPlan plan) {
    return claims.stream()
        .filter(claim ->
            plan.workloads().stream()
                .anyMatch(nodes -> names.isClaim(claim.getMetadata().getName(), nodes.role())))
        .toList();
  }

  /** Returns the ids of the brokers that the operator runs. */
  List<Integer> brokerIds() {
    return of(Kind.POOL).stream()
        .filter(pool -> pool.name().equals(names.pool(NodeRole.BROKER)))
        .flatMap(pool -> pool.nodeIds().stream())
        .toList();
  }
}
