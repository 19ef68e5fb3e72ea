package dev.slipway.strimzi.internal.deploying;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.write.EndedPods;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.render.library.JsonTrees;
import dev.slipway.strimzi.internal.resource.ApiVersion;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.strimzi.internal.resource.Resource;
import io.fabric8.kubernetes.api.model.APIGroup;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads and changes the resources of one namespace. */
public record ResourceClient(KubernetesWriter writer, ApiVersion api, Names names) {
  static final long PAGE = 500;

  static final String INSTALL =
      "install Strimzi so that it watches this namespace, for example with 'helm install strimzi strimzi-kafka-operator"
          + " --repo https://strimzi.io/charts --set watchAnyNamespace=true', or use KubernetesTarget, which needs no operator";

  /**
   * Creates a client for the newest version of the resources that the API server has.
   *
   * @throws ApplyException if it has none
   */
  public static ResourceClient of(KubernetesWriter writer, Names names) {
    KubernetesClient client = writer.client();
    APIGroup group =
        request("discover " + ApiVersion.GROUP, () -> client.getApiGroup(ApiVersion.GROUP));
    for (ApiVersion api : ApiVersion.values()) {
      if (group != null
          && group.getVersions().stream()
              .anyMatch(served -> api.version().equals(served.getVersion()))) {
        return new ResourceClient(writer, api, names);
      }
    }
    throw new ApplyException(
        FailureCode.TARGET_UNAVAILABLE,
        names.context()
            + "the Kubernetes cluster at "
            + client.getMasterUrl()
            + " has no Strimzi operator, since it lacks the API "
            + ApiVersion.GROUP
            + " in version v1 or v1beta2; nothing was changed\n  fix: "
            + INSTALL);
  }

  /** Returns the client, for reading. */
  public KubernetesClient client() {
    return writer.client();
  }

  /** Sends a request, and translates a refusal by the API server. */
  static <T> T request(String what, Supplier<T> request) {
    try {
      return request.get();
    } catch (KubernetesClientException e) {
      throw new ApplyException(
          ApiServerError.code(e), "Slipway could not " + what + ": " + ApiServerError.reason(e), e);
    }
  }

  NonNamespaceOperation<
          GenericKubernetesResource,
          GenericKubernetesResourceList,
          io.fabric8.kubernetes.client.dsl.Resource<GenericKubernetesResource>>
      objects(Kind kind) {
    return client().genericKubernetesResources(kind.definition(api)).inNamespace(names.namespace());
  }

  Resource resource(Kind kind, GenericKubernetesResource object) {
    ObjectNode json = (ObjectNode) JsonTrees.of(object, client().getKubernetesSerialization());
    return Resource.ofLive(kind, json, KubernetesWriter.FIELD_MANAGER);
  }

  public Optional<Resource> get(Kind kind, String name) {
    return request(
            "get " + kind.word() + " " + name,
            () -> Optional.ofNullable(objects(kind).withName(name).get()))
        .map(object -> resource(kind, object));
  }

  /** Returns all objects of a kind, also those of other clusters. */
  public List<Resource> list(Kind kind) {
    List<Resource> all = new ArrayList<>();
    ListOptionsBuilder options = new ListOptionsBuilder().withLimit(PAGE);
    do {
      GenericKubernetesResourceList page =
          request("list " + kind.word(), () -> objects(kind).list(options.build()));
      page.getItems().forEach(object -> all.add(resource(kind, object)));
      options.withContinue(page.getMetadata().getContinue());
    } while (options.hasContinue() && !options.getContinue().isEmpty());
    return all;
  }

  List<Pod> pods() {
    return request(
        "list pods",
        () ->
            client()
                .pods()
                .inNamespace(names.namespace())
                .withLabels(names.selector())
                .list()
                .getItems());
  }

  List<PersistentVolumeClaim> claims(Map<String, String> labels) {
    return request(
        "list claims",
        () ->
            client()
                .persistentVolumeClaims()
                .inNamespace(names.namespace())
                .withLabels(labels)
                .list()
                .getItems());
  }

  /** Applies an object on the server side. Unknown fields are refused. */
  Resource apply(Resource resource, boolean force, boolean isDryRun) {
    KubernetesWriter ofKind = writer(resource);
    return resource(
        resource.kind(),
        request(
            "apply " + resource,
            () -> (isDryRun ? ofKind.dryRun() : ofKind).applyStrictly(object(resource), force)));
  }

  /**
   * Refuses the change or deletion of {@code Kafka} resources or pools if one of their pods has a
   * claim that is being deleted. The operator may restart each of them.
   */
  void requireKeptVolumes(List<Resource> resources) {
    request(
        "list claims",
        () -> {
          writer.requireKeptVolumes(
              resources.stream()
                  .flatMap(resource -> EndedPods.byDeletionOf(object(resource)).stream())
                  .toList());
          return resources;
        });
  }

  private KubernetesWriter writer(Resource resource) {
    return writer.of(resource.kind().definition(api));
  }

  private GenericKubernetesResource object(Resource resource) {
    GenericKubernetesResource object =
        JsonTrees.toResource(resource.json(), client().getKubernetesSerialization());
    object.getMetadata().setNamespace(names.namespace());
    return object;
  }

  private void mergeMetadata(Resource resource, Map<String, ?> metadata) {
    request(
        "patch " + resource,
        () -> writer(resource).merge(object(resource), Map.of("metadata", metadata)));
  }

  /** Sets or removes all retentions and cleanup policies of a resource, whoever owns them. */
  void replaceRetentions(Resource resource, Map<String, String> settings) {
    boolean isKafka = resource.kind() == Kind.KAFKA;
    Map<String, @Nullable String> values = new HashMap<>();
    (isKafka ? Retentions.OF_BROKERS : Retentions.OF_TOPICS)
        .forEach(name -> values.put(name, settings.get(name)));
    Map<String, ?> config = Map.of("config", values);
    Map<String, ?> patch = Map.of("spec", isKafka ? Map.of("kafka", config) : config);
    request("patch " + resource, () -> writer(resource).merge(object(resource), patch));
  }

  /** Pauses or resumes the reconciliation of a cluster, without changing its other fields. */
  void setPaused(Resource kafka, boolean isPaused) {
    Map<String, @Nullable String> annotations = new HashMap<>();
    annotations.put(Resource.PAUSE, isPaused ? "true" : null);
    annotations.put(Resource.OWN_PAUSE, isPaused ? "true" : null);
    mergeMetadata(kafka, Map.of("annotations", annotations));
  }

  /** Sets the id with which the operator formats and starts the nodes. */
  void setClusterId(Resource pool, String id) {
    request(
        "patch the status of " + pool,
        () -> writer(pool).mergeStatus(object(pool), Map.of("clusterId", id)));
  }

  /** Removes the finalizer of the topic operator, and returns the resource. */
  Resource removeFinalizer(Resource topic) {
    List<String> finalizers =
        topic.json().at("/metadata/finalizers").valueStream().map(JsonNode::asText).toList();
    if (!finalizers.isEmpty()) {
      mergeMetadata(
          topic,
          Map.of(
              "finalizers",
              finalizers.stream()
                  .filter(name -> !name.equals("strimzi.io/topic-operator"))
                  .toList()));
    }
    return topic;
  }

  /** Deletes an object, and returns whether it existed. */
  boolean delete(Resource resource) {
    return request("delete " + resource, () -> writer(resource).delete(object(resource)));
  }
}
