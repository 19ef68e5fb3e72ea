package dev.slipway.kubernetes.internal.call.write;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests that change Kubernetes, each after its {@linkplain WriteAdmission admission}.
 * A dry run changes nothing, and needs none.
 *
 * <p>A request that {@linkplain EndedPods ends a pod} is refused if a {@linkplain TerminatingClaim
 * claim of that pod is being deleted}, unless the call has accepted the deletion of that claim.
 */
public final class KubernetesWriter {

  /** The field manager with which Slipway applies objects. */
  public static final String FIELD_MANAGER = "slipway";

  /** The field manager of the fields that no manifest has, so that a deployment keeps them. */
  public static final String UNRENDERED_FIELD_MANAGER = FIELD_MANAGER + "-notes";

  private final KubernetesClient client;
  private final WriteAdmission admission;
  private final @Nullable ResourceDefinitionContext definition;
  private final boolean isDryRun;

  public KubernetesWriter(KubernetesClient client, WriteAdmission admission) {
    this(client, admission, null, false);
  }

  private KubernetesWriter(
      KubernetesClient client,
      WriteAdmission admission,
      @Nullable ResourceDefinitionContext definition,
      boolean isDryRun) {
    this.client = client;
    this.admission = admission;
    this.definition = definition;
    this.isDryRun = isDryRun;
  }

  /** Returns the client, for reading. */
  public KubernetesClient client() {
    return client;
  }

  public WriteAdmission admission() {
    return admission;
  }

  /** Returns a writer for generic resources of one kind, which needs no discovery request. */
  public KubernetesWriter of(ResourceDefinitionContext kind) {
    return new KubernetesWriter(client, admission, kind, isDryRun);
  }

  /** Returns a writer whose requests the API server only validates. */
  public KubernetesWriter dryRun() {
    return new KubernetesWriter(client, admission, definition, true);
  }

  /**
   * Refuses a call that is going to end these pods, if one of them would lose its volume. Call it
   * before the first change. Each request that ends a pod is checked again.
   */
  public void requireKeptVolumes(List<EndedPods> ended) {
    ClaimProtection protection = new ClaimProtection(client, admission);
    TerminatingClaim.requireNone(
        admission.cluster(),
        ended.stream().flatMap(pods -> protection.lostWith(pods).stream()).distinct().toList());
  }

  public <T extends HasMetadata> T create(T object) {
    return admittedAsWhole(object, List.of()).dryRun(isDryRun).create();
  }

  /** Replaces an object as a whole. */
  public <T extends HasMetadata> T update(T object) {
    return admittedAsWhole(object, expansion(object)).dryRun(isDryRun).update();
  }

  /**
   * Applies an object on the server side.
   *
   * @param force whether fields of other field managers are overwritten
   */
  public <T extends HasMetadata> T apply(T object, boolean force) {
    var fields =
        admittedAsWhole(object, expansion(object)).dryRun(isDryRun).fieldManager(FIELD_MANAGER);
    return (force ? fields.forceConflicts() : fields).serverSideApply();
  }

  /** Applies an object like {@link #apply}. The API server refuses unknown fields. */
  public <T extends HasMetadata> T applyStrictly(T object, boolean force) {
    return admittedAsWhole(object, expansion(object))
        .patch(
            context(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager(FIELD_MANAGER)
                .withFieldValidation("Strict")
                .withForce(force)
                .build());
  }

  /** Sends a JSON merge patch, in which null removes a field. */
  public <T extends HasMetadata> T merge(T object, Map<String, ?> patch) {
    return merge(object, patch, context(PatchType.JSON_MERGE));
  }

  /** Sends a JSON merge patch for fields that no manifest has. */
  public <T extends HasMetadata> T mergeUnrendered(T object, Map<String, ?> patch) {
    return merge(
        object, patch, context(PatchType.JSON_MERGE).withFieldManager(UNRENDERED_FIELD_MANAGER));
  }

  /** Sends such a patch for fields that only record the progress of a call. */
  public ConfigMap mergeProgress(ConfigMap state, Map<String, ?> patch) {
    String json = client.getKubernetesSerialization().asJson(patch);
    Resource<ConfigMap> resource = resource(state);
    admission.admitUnlogged(state, List.of());
    return resource.patch(
        context(PatchType.JSON_MERGE).withFieldManager(UNRENDERED_FIELD_MANAGER).build(), json);
  }

  private <T extends HasMetadata> T merge(
      T object, Map<String, ?> patch, PatchContext.Builder context) {
    String json = client.getKubernetesSerialization().asJson(patch);
    EndedPods.byPatchOf(object, patch).ifPresent(this::protectVolumes);
    return admitted(object, patch.containsKey("spec") ? expansion(object) : List.of())
        .patch(context.build(), json);
  }

  /** Sends a JSON merge patch for the fields of the status. */
  public HasMetadata mergeStatus(HasMetadata object, Map<String, ?> status) {
    String json = client.getKubernetesSerialization().asJson(Map.of("status", status));
    return admitted(object, List.of())
        .subresource("status")
        .patch(context(PatchType.JSON_MERGE).build(), json);
  }

  /** Deletes an object, and returns whether it existed. */
  public boolean delete(HasMetadata object) {
    return !admittedForDeletion(object).dryRun(isDryRun).delete().isEmpty();
  }

  /** Sends the patch that stops a container for good. It counts as the deletion of its pod. */
  public void stopContainer(Pod pod, Function<Instant, Map<String, ?>> patch) {
    KubernetesSerialization json = client.getKubernetesSerialization();
    Instant own = Instant.now();
    // A dry run shows the time of the API server, from which the caller's clock may differ.
    Instant now =
        admittedForDeletion(pod)
            .patch(
                context(PatchType.STRATEGIC_MERGE).withDryRun(List.of("All")).build(),
                json.asJson(patch.apply(own)))
            .getMetadata()
            .getManagedFields()
            .stream()
            .flatMap(entry -> Stream.ofNullable(entry.getTime()))
            .map(Instant::parse)
            .max(Instant::compareTo)
            .orElse(own);
    admittedForDeletion(pod)
        .patch(context(PatchType.STRATEGIC_MERGE).build(), json.asJson(patch.apply(now)));
  }

  /**
   * Deletes a claim that was never bound. The API server refuses that with a conflict if the claim
   * has changed since it was read.
   */
  public void deleteUnbound(PersistentVolumeClaim claim) {
    Resource<PersistentVolumeClaim> resource = resource(claim);
    admission.admitDeletionOfUnbound(claim);
    resource.lockResourceVersion(claim.getMetadata().getResourceVersion()).delete();
  }

  /**
   * Gives the volume of a claim the reclaim policy {@code Delete}. It counts as the deletion of the
   * claim, since a volume is in no namespace.
   */
  public void deleteWithClaim(PersistentVolume volume, PersistentVolumeClaim claim) {
    Resource<PersistentVolume> resource = resource(volume);
    admission.admitChange(claim, List.of(new Effect.Deletion(claim)));
    // The API server refuses the patch if the volume has another claim meanwhile.
    List<Map<String, String>> patch =
        List.of(
            Map.of(
                "op", "test", "path", "/spec/claimRef/uid", "value", claim.getMetadata().getUid()),
            Map.of("op", "add", "path", "/spec/persistentVolumeReclaimPolicy", "value", "Delete"));
    resource.patch(
        context(PatchType.JSON).build(), client.getKubernetesSerialization().asJson(patch));
  }

  /** Deletes an object with a grace period. */
  public void delete(HasMetadata object, long graceSeconds) {
    Optional<EndedPods> ended =
        EndedPods.byDeletionOf(object).map(pods -> graceSeconds == 0 ? pods.forced() : pods);
    admittedForDeletion(object, ended).dryRun(isDryRun).withGracePeriod(graceSeconds).delete();
  }

  /** Deletes an object with a policy for the objects that it owns. */
  public void delete(HasMetadata object, DeletionPropagation propagation) {
    // Only a StatefulSet is ever deleted without its pods.
    boolean keepsPods = object instanceof StatefulSet && propagation == DeletionPropagation.ORPHAN;
    admittedForDeletion(object, keepsPods ? Optional.empty() : EndedPods.byDeletionOf(object))
        .dryRun(isDryRun)
        .withPropagationPolicy(propagation)
        .delete();
  }

  /** Creates an Event. It needs no Lease, since it only reports a change. */
  public void createEvent(Event event) {
    admission.requireInScope(event);
    resource(event).dryRun(isDryRun).create();
  }

  /** Creates the pod of a probe. It needs no Lease, since a verification changes no node. */
  public Pod createProbe(Pod pod) {
    admission.requireInScope(pod);
    return resource(pod).dryRun(isDryRun).create();
  }

  /** Deletes a pod that {@link #createProbe} has returned. */
  public void deleteProbe(Pod pod) {
    admission.requireInScope(pod);
    resource(pod).dryRun(isDryRun).withGracePeriod(0).delete();
  }

  /** Returns the resource first, since that may take a request after which the Lease is older. */
  private <T extends HasMetadata> Resource<T> admitted(T object, List<Effect> effects) {
    Resource<T> resource = resource(object);
    if (isDryRun) {
      return resource;
    }
    if (object instanceof Namespace) {
      admission.admitNamespace(object);
    } else {
      admission.admitChange(object, effects);
    }
    return resource;
  }

  private <T extends HasMetadata> Resource<T> admittedAsWhole(T object, List<Effect> effects) {
    EndedPods.byWriteOf(object).ifPresent(this::protectVolumes);
    return admitted(object, effects);
  }

  private Resource<HasMetadata> admittedForDeletion(HasMetadata object) {
    return admittedForDeletion(object, EndedPods.byDeletionOf(object));
  }

  private Resource<HasMetadata> admittedForDeletion(HasMetadata object, Optional<EndedPods> ended) {
    Resource<HasMetadata> resource = resource(object);
    ended.ifPresent(this::protectVolumes);
    if (!isDryRun) {
      admission.admitDeletion(object);
    }
    return resource;
  }

  /** Reads the claims before the admission, since the Lease is older after each request. */
  private void protectVolumes(EndedPods ended) {
    if (!isDryRun) {
      TerminatingClaim.requireNone(
          admission.cluster(),
          new ClaimProtection(client, admission).lostWith(ended),
          "completed steps remain");
    }
  }

  private static List<Effect> expansion(HasMetadata object) {
    return object instanceof PersistentVolumeClaim
        ? List.of(new Effect.Expansion(object))
        : List.of();
  }

  private PatchContext.Builder context(PatchType type) {
    return new PatchContext.Builder()
        .withPatchType(type)
        .withDryRun(isDryRun ? List.of("All") : List.of());
  }

  @SuppressWarnings("unchecked") // A writer with a definition gets only generic resources.
  private <T extends HasMetadata> Resource<T> resource(T object) {
    return definition == null
        ? client.resource(object)
        : (Resource<T>)
            client
                .genericKubernetesResources(definition)
                .inNamespace(object.getMetadata().getNamespace())
                .resource((GenericKubernetesResource) object);
  }
}
