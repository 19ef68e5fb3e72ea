package dev.slipway.strimzi.internal.deploying;

import static dev.slipway.strimzi.internal.resource.Json.object;

import dev.slipway.core.plan.NodeRole;
import dev.slipway.strimzi.internal.resource.Json;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.strimzi.internal.resource.Resource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Writes what the operator writes, step by step as a test tells it, into an API server without
 * kubelets.
 */
record ReplayedOperator(ResourceClient resources) {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private KubernetesClient client() {
    return resources.client();
  }

  private Names names() {
    return resources.names();
  }

  Resource get(Kind kind, String name) {
    return resources.get(kind, name).orElseThrow();
  }

  Resource kafka() {
    return get(Kind.KAFKA, names().cluster());
  }

  /** Waits until a resource exists and meets a condition. */
  Resource await(Kind kind, String name, Predicate<Resource> condition) {
    return resources.resource(
        kind,
        resources
            .objects(kind)
            .withName(name)
            .waitUntilCondition(
                object -> object != null && condition.test(resources.resource(kind, object)),
                LIMIT.toSeconds(),
                TimeUnit.SECONDS));
  }

  void status(Resource resource, Json status) {
    resources
        .objects(resource.kind())
        .withName(resource.name())
        .subresource("status")
        .patch(PatchContext.of(PatchType.JSON_MERGE), object("status", status).toString());
  }

  static Json condition(String type, String status, String reason, String message) {
    return object("type", type).put("status", status).put("reason", reason).put("message", message);
  }

  static Json ready() {
    return object("type", "Ready").put("status", "True");
  }

  /** Writes conditions for the present generation. */
  void conditions(Resource resource, Json... conditions) {
    status(
        resource,
        object("observedGeneration", resource.generation()).put("conditions", List.of(conditions)));
  }

  /** Reports each generation of the resources of a kind as ready, until the result is closed. */
  SharedIndexInformer<GenericKubernetesResource> reconcile(Kind kind) {
    return resources
        .objects(kind)
        .inform(
            new ResourceEventHandler<>() {
              @Override
              public void onAdd(GenericKubernetesResource object) {
                Resource resource = resources.resource(kind, object);
                if (!resource.isObserved()) {
                  conditions(resource, ready());
                }
              }

              @Override
              public void onUpdate(
                  GenericKubernetesResource before, GenericKubernetesResource now) {
                onAdd(now);
              }

              @Override
              public void onDelete(GenericKubernetesResource object, boolean isStateUnknown) {
                // A deleted resource has no status.
              }
            });
  }

  /** Confirms the next pause of the cluster. */
  void confirmPause() {
    status(
        await(Kind.KAFKA, names().cluster(), kafka -> kafka.annotation(Resource.PAUSE).isPresent()),
        object(
            "conditions", List.of(object("type", "ReconciliationPaused").put("status", "True"))));
  }

  /** Waits for a {@code Kafka} resource that isn't paused and has a later generation. */
  Resource awaitChange(long generation) {
    return await(
        Kind.KAFKA,
        names().cluster(),
        kafka -> kafka.annotation(Resource.PAUSE).isEmpty() && kafka.generation() > generation);
  }

  /** Writes the status of the only pool, which the operator does before it changes pods. */
  Resource observePool() {
    Resource pool = get(Kind.POOL, names().pool(NodeRole.BROKER));
    status(
        pool,
        object("observedGeneration", pool.generation())
            .put(
                "nodeIds",
                IntStream.range(0, pool.json().at("/spec/replicas").asInt()).boxed().toList()));
    return pool;
  }

  /** Creates a cluster with one node, and its claim. */
  void create() {
    confirmPause();
    Resource kafka = awaitChange(0);
    Resource pool = observePool();
    Map<String, String> annotations = new TreeMap<>();
    Json.leaves(pool.json().at("/spec/template/persistentVolumeClaim/metadata/annotations"))
        .forEach((path, value) -> annotations.put(path.name(0), value));
    if (!annotations.isEmpty() && resources.claims(names().selector()).isEmpty()) {
      client()
          .resource(
              new PersistentVolumeClaimBuilder()
                  .withNewMetadata()
                  .withName("data-0-" + pod())
                  .withNamespace(names().namespace())
                  .withLabels(names().selector())
                  .withAnnotations(annotations)
                  .endMetadata()
                  .withNewSpec()
                  .withAccessModes("ReadWriteOnce")
                  .withNewResources()
                  .addToRequests(
                      "storage",
                      new Quantity(pool.text("/spec/storage/volumes/0/size").orElseThrow()))
                  .endResources()
                  .endSpec()
                  .build())
          .create();
    }
    replacePod("Ready", "True", "", "");
    status(kafka, object("clusterId", pool.text("/status/clusterId")).put("kafkaVersion", "4.3.0"));
    conditions(kafka, ready());
  }

  String pod() {
    return names().pod(NodeRole.BROKER, 0);
  }

  void deletePod() {
    client().pods().inNamespace(names().namespace()).withName(pod()).withGracePeriod(0).delete();
  }

  /** Replaces the pod of the only node by one with a condition. */
  void replacePod(String type, String status, String reason, String message) {
    deletePod();
    Pod pod =
        client()
            .resource(
                new PodBuilder()
                    .withNewMetadata()
                    .withName(pod())
                    .withNamespace(names().namespace())
                    .withLabels(names().selector())
                    .addToLabels(names().selector(NodeRole.BROKER))
                    .endMetadata()
                    .withNewSpec()
                    .addNewContainer()
                    .withName("kafka")
                    .withImage("kafka")
                    .endContainer()
                    .endSpec()
                    .build())
            .create();
    client()
        .resource(
            new PodBuilder(pod)
                .editStatus()
                .addNewCondition()
                .withType(type)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .endCondition()
                .endStatus()
                .build())
        .updateStatus();
  }
}
