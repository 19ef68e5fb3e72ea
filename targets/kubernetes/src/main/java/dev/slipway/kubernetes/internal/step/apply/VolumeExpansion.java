package dev.slipway.kubernetes.internal.step.apply;

import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.observe.ClusterIds;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The enlargement of volumes. The existing claims are patched, and the StatefulSet gets other
 * {@link ClaimTemplates}. If its templates already have the planned size, smaller claims stay as
 * they are, since they were kept from a former cluster.
 *
 * @param claims the existing claims that have to be enlarged, with their new size
 * @param sets the existing StatefulSets whose claim templates have another size, class or
 *     annotation, or lack the cluster id
 * @param growing the claims whose volumes don't have the requested size yet
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/storage/persistent-volumes/#expanding-persistent-volumes-claims">Kubernetes:
 *     expanding claims</a>
 */
public record VolumeExpansion(
    List<PersistentVolumeClaim> claims,
    List<GrowingSet> sets,
    List<PersistentVolumeClaim> growing) {
  private static final String STORAGE = "storage";

  public static VolumeExpansion of(
      Stream<StatefulSet> wanted, ExistingObjects observed, VolumeMoves moves) {
    List<PersistentVolumeClaim> claims = new ArrayList<>();
    List<GrowingSet> sets = new ArrayList<>();
    List<PersistentVolumeClaim> growing = new ArrayList<>();
    wanted.forEach(set -> {
      Optional<GrowingSet> grows =
          observed
              .like(set)
              .map(StatefulSet.class::cast)
              .map(there -> new GrowingSet(there, templates(set.getSpec())))
              .filter(there ->
                  there.hasOtherSize()
                      || there.hasOtherClass()
                      || there.lacksClusterId()
                      || there.hasOtherAnnotations());
      grows.ifPresent(sets::add);
      for (PersistentVolumeClaim template : templates(set.getSpec())) {
        observed
            .all(PersistentVolumeClaim.class)
            .filter(claim -> ordinal(set, template, claim).isPresent() && !moves.leaveSizeOf(claim))
            .forEach(claim -> {
              int ordinal = ordinal(set, template, claim).getAsInt();
              PersistentVolumeClaim requested = claim;
              if (grows.filter(GrowingSet::hasOtherSize).isPresent()
                  && (isLarger(template, claim)
                      || (isLarger(claim, template) && exceedsVolumes(set, template, observed)))) {
                requested = enlarged(claim, template);
                claims.add(requested);
              }
              // Only volumes of planned pods are awaited.
              if (ordinal < set.getSpec().getReplicas() && isBound(claim) && !hasGrown(requested)) {
                growing.add(requested);
              }
            });
      }
    });
    return new VolumeExpansion(claims, sets, growing);
  }

  /** Returns the claim templates of a StatefulSet. */
  public static List<PersistentVolumeClaim> templates(StatefulSetSpec set) {
    return Objects.requireNonNullElse(set.getVolumeClaimTemplates(), List.of());
  }

  /**
   * Returns the ordinal of the pod to which a claim belongs; empty if it belongs to another
   * StatefulSet.
   */
  static OptionalInt ordinal(
      StatefulSet set, PersistentVolumeClaim template, PersistentVolumeClaim claim) {
    String prefix = template.getMetadata().getName() + "-" + set.getMetadata().getName() + "-";
    String name = claim.getMetadata().getName();
    return set.getMetadata().getNamespace().equals(claim.getMetadata().getNamespace())
            && name.startsWith(prefix)
            && name.substring(prefix.length()).matches("\\d{1,5}")
        ? OptionalInt.of(Integer.parseInt(name.substring(prefix.length())))
        : OptionalInt.empty();
  }

  /** Returns the existing claims that the planned pods of a StatefulSet have from a template. */
  public static List<PersistentVolumeClaim> claimsOfPods(
      StatefulSet set, PersistentVolumeClaim template, ExistingObjects observed) {
    int pods = set.getSpec().getReplicas();
    return observed
        .all(PersistentVolumeClaim.class)
        .filter(claim -> ordinal(set, template, claim).orElse(pods) < pods)
        .toList();
  }

  /** Checks whether two claims name the same StorageClass, or both name none. */
  public static boolean haveSameClass(PersistentVolumeClaim one, PersistentVolumeClaim other) {
    return Objects.equals(
        one.getSpec().getStorageClassName(), other.getSpec().getStorageClassName());
  }

  /** Checks whether the first claim requests more storage than the second. */
  public static boolean isLarger(PersistentVolumeClaim one, PersistentVolumeClaim other) {
    return bytes(requested(one)).compareTo(bytes(requested(other))) > 0;
  }

  private static @Nullable Quantity requested(PersistentVolumeClaim claim) {
    return claim.getSpec().getResources().getRequests().get(STORAGE);
  }

  private static BigDecimal bytes(@Nullable Quantity size) {
    return size == null ? BigDecimal.ZERO : size.getNumericalAmount();
  }

  private static boolean isBound(PersistentVolumeClaim claim) {
    return claim.getStatus() != null && claim.getStatus().getCapacity() != null;
  }

  private static PersistentVolumeClaim enlarged(
      PersistentVolumeClaim claim, PersistentVolumeClaim template) {
    return new PersistentVolumeClaimBuilder(claim)
        .editSpec()
        .editResources()
        .addToRequests(STORAGE, requested(template))
        .endResources()
        .endSpec()
        .build();
  }

  /**
   * Returns an object as it can be applied before the enlargement. A StatefulSet keeps its existing
   * claim templates.
   */
  public HasMetadata withoutExpansion(HasMetadata object) {
    return sets.stream()
        .filter(set -> Ownership.named(set.there()).equals(Ownership.named(object)))
        .findFirst()
        .map(set -> ClaimTemplates.with(templates(set.there().getSpec()), (StatefulSet) object))
        .map(HasMetadata.class::cast)
        .orElse(object);
  }

  /**
   * Checks whether claims or StatefulSets have to change. Volumes that are already growing don't
   * count.
   */
  public boolean isNeeded() {
    return !claims.isEmpty() || !sets.isEmpty();
  }

  public List<ChangeItem> changes() {
    return claims.stream()
        .map(claim ->
            ChangeItem.of(
                Action.PATCH, claim, ChangeReason.OTHER_SIZE.of(String.valueOf(requested(claim)))))
        .toList();
  }

  /** Returns the permissions that the enlargement requires besides those of a deployment. */
  public Set<RbacPermission> permissions() {
    return Stream.concat(
            permissions(growing, List.of("get", "watch")),
            permissions(claims, List.of("get", "patch")))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private static Stream<RbacPermission> permissions(
      List<PersistentVolumeClaim> claims, List<String> verbs) {
    return claims.stream()
        .map(claim -> claim.getMetadata().getNamespace())
        .flatMap(namespace ->
            verbs.stream()
                .map(verb -> new RbacPermission(verb, "", "persistentvolumeclaims", namespace)));
  }

  /**
   * Checks by a dry run whether these volumes can grow.
   *
   * @throws ApplyException if some can't, with all of them in the message, or if the dry run fails
   */
  public void dryRun(String cluster, KubernetesWriter writer) {
    Map<PersistentVolumeClaim, KubernetesClientException> failures = new LinkedHashMap<>();
    for (PersistentVolumeClaim claim : claims) {
      try {
        enlarge(claim, writer.dryRun());
      } catch (KubernetesClientException e) {
        failures.put(claim, e);
      }
    }
    ExpansionCheck.requireAccepted(cluster, failures);
  }

  /** Patches the size alone, so that it does not conflict with other changes of the claim. */
  private static void enlarge(PersistentVolumeClaim claim, KubernetesWriter writer) {
    Map<String, ?> size = Map.of(STORAGE, String.valueOf(requested(claim)));
    writer.merge(claim, Map.of("spec", Map.of("resources", Map.of("requests", size))));
  }

  /** Enlarges the claims, and creates the StatefulSets again with the planned claim templates. */
  public void run(KubernetesWriter writer, Applier applier, ProgressTracker tracker) {
    claims.forEach(claim -> enlarge(claim, writer));
    sets.forEach(
        set -> new ClaimTemplates(writer, applier, tracker).replace(set.there(), set.templates()));
    tracker.report(
        "volumes",
        claims.isEmpty()
            ? "replaced the volume claim templates of the StatefulSets"
            : "requested the expansion of " + Quantities.count(claims.size(), "volume"));
  }

  /**
   * Waits until the volumes have the requested size.
   *
   * @throws NotReadyException if they don't have it in time
   */
  public void await(String cluster, KubernetesClient client, ProgressTracker tracker) {
    for (PersistentVolumeClaim claim : growing) {
      try {
        client
            .resource(claim)
            .waitUntilCondition(
                VolumeExpansion::hasGrown,
                Math.max(1, tracker.left().toMillis()),
                TimeUnit.MILLISECONDS);
      } catch (KubernetesClientTimeoutException e) {
        throw new NotReadyException(
            FailureCode.TIMED_OUT,
            "Cluster '"
                + cluster
                + "': "
                + Ownership.named(claim)
                + " has not been expanded to "
                + requested(claim)
                + " in time"
                + Optional.ofNullable(client.resource(claim).get())
                    .map(VolumeExpansion::conditions)
                    .orElse("")
                + "\n  fix: deploy again to keep waiting."
                + " If the storage driver expands volumes only when a pod starts, first delete the pod, but never its claim."
                + " If the provider refuses the size, deploy a smaller size that is above the present size",
            List.of(),
            e);
      }
    }
  }

  /** Checks whether a volume has its size, or gets it when a pod mounts it. */
  public static boolean isLargerForNewPod(@Nullable PersistentVolumeClaim claim) {
    return hasGrown(claim)
        || (claim != null
            && isBound(claim)
            && claim.getStatus().getConditions().stream()
                .anyMatch(condition -> condition.getType().equals("FileSystemResizePending")));
  }

  /**
   * Checks whether all volumes are still smaller than a template. Kubernetes can then lower a
   * request that the provider has refused.
   */
  public static boolean exceedsVolumes(
      StatefulSet set, PersistentVolumeClaim template, ExistingObjects observed) {
    List<PersistentVolumeClaim> claims =
        observed
            .all(PersistentVolumeClaim.class)
            .filter(claim -> ordinal(set, template, claim).isPresent())
            .toList();
    return claims.stream().anyMatch(claim -> !hasGrown(claim))
        && claims.stream()
            .allMatch(claim -> isBound(claim) && !hasGrown(enlarged(claim, template)));
  }

  private static boolean hasGrown(@Nullable PersistentVolumeClaim claim) {
    return claim != null
        && isBound(claim)
        && bytes(claim.getStatus().getCapacity().get(STORAGE)).compareTo(bytes(requested(claim)))
            >= 0;
  }

  /**
   * An existing StatefulSet and its planned claim templates.
   *
   * @param templates the planned claim templates
   */
  private record GrowingSet(StatefulSet there, List<PersistentVolumeClaim> templates) {
    boolean hasOtherSize() {
      return VolumeExpansion.templates(there.getSpec()).stream()
          .anyMatch(now ->
              like(now)
                  .filter(template -> isLarger(template, now) || isLarger(now, template))
                  .isPresent());
    }

    boolean hasOtherClass() {
      return VolumeExpansion.templates(there.getSpec()).stream()
          .anyMatch(now -> like(now).filter(template -> !haveSameClass(template, now)).isPresent());
    }

    /** Checks whether the templates are those from before a migration to KRaft. */
    boolean lacksClusterId() {
      return VolumeExpansion.templates(there.getSpec()).stream()
          .anyMatch(
              now -> ClusterIds.of(now).isEmpty() && like(now).flatMap(ClusterIds::of).isPresent());
    }

    boolean hasOtherAnnotations() {
      return VolumeExpansion.templates(there.getSpec()).stream()
          .anyMatch(now ->
              like(now)
                  .filter(template ->
                      !ClaimAnnotations.ofUser(template).equals(ClaimAnnotations.ofUser(now)))
                  .isPresent());
    }

    private Optional<PersistentVolumeClaim> like(PersistentVolumeClaim now) {
      return templates.stream()
          .filter(template -> template.getMetadata().getName().equals(now.getMetadata().getName()))
          .findFirst();
    }
  }

  private static String conditions(PersistentVolumeClaim claim) {
    return claim.getStatus().getConditions().stream()
        .map(condition -> "; " + condition.getType() + ": " + condition.getMessage())
        .collect(Collectors.joining());
  }
}
