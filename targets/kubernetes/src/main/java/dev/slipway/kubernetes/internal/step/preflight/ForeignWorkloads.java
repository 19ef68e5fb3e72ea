package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.advice.Options;
import dev.slipway.core.internal.change.Reason;
import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.step.apply.ObjectChange;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Refuses deployments that would interfere with objects of others, such as a release of Bitnami's
 * charts.
 */
public record ForeignWorkloads(Difference difference) {

  private ClusterPlan plan() {
    return difference.rendered().plan();
  }

  /** Refuses objects of the plan that exist, and lack the labels of the cluster. */
  public void requireOwn() {
    List<HasMetadata> foreign =
        difference.objects().entrySet().stream()
            .filter(change -> change.getValue().action() == Changes.Action.REFUSE)
            .map(Map.Entry::getKey)
            .toList();
    String fix =
        foreign.stream().allMatch(Ownership::isAlias)
            ? "set another name in "
                + Option.EXTERNAL_NAMES.with(Options.ANY)
                + ". If the clients of these Services are to switch to this cluster, delete them instead"
            : "give the cluster another name or namespace. To deploy into namespaces that already exist, use "
                + Option.IN_EXISTING_NAMESPACES;
    Findings.requireNone(
        FailureCode.NOT_OWNED,
        "Cluster '"
            + plan().name()
            + "': objects that the cluster needs already exist, and belong to another owner",
        foreign.stream().map(difference::item).toList(),
        fix);
  }

  /** Refuses Secrets of users that exist, and lack the labels of the cluster. */
  public static void requireOwnSecrets(ClusterRef cluster, Collection<ObjectChange> secrets) {
    Findings.requireNone(
        FailureCode.NOT_OWNED,
        cluster.prefix() + "Secrets that its users need already exist, and belong to another owner",
        secrets.stream()
            .filter(change -> change.has(Reason.FOREIGN))
            .map(ObjectChange::object)
            .toList(),
        "give these users other names");
  }

  /** Returns the StatefulSets that are to be created in existing namespaces, by namespace. */
  Map<String, List<StatefulSet>> newSets() {
    Set<String> created =
        difference.of(Step.Kind.NAMESPACES).stream()
            .filter(this::isCreated)
            .map(namespace -> namespace.getMetadata().getName())
            .collect(Collectors.toSet());
    return difference
        .rendered()
        .objects(StatefulSet.class)
        .filter(set ->
            difference.observed().like(set).isEmpty()
                && !created.contains(set.getMetadata().getNamespace()))
        .collect(
            Collectors.groupingBy(
                set -> set.getMetadata().getNamespace(), TreeMap::new, Collectors.toList()));
  }

  /**
   * Checks that the StatefulSets to create share no name, pod or volume with a release.
   *
   * @param ofReleases the StatefulSets, Services and claims with the labels of the charts
   */
  void requireNoRelease(List<HasMetadata> ofReleases) {
    Map<String, List<StatefulSet>> sets = newSets();
    List<String> collisions = new ArrayList<>();
    for (HasMetadata object : ofReleases) {
      sets.getOrDefault(object.getMetadata().getNamespace(), List.of()).stream()
          .flatMap(set -> collision(object, set).stream())
          .findFirst()
          .ifPresent(reason ->
              collisions.add(
                  "%s of release %s: %s"
                      .formatted(
                          Ownership.named(object),
                          object.getMetadata().getLabels().get(InternalLabels.INSTANCE),
                          reason)));
    }
    Findings.requireNone(
        FailureCode.NOT_OWNED,
        "Cluster '"
            + plan().name()
            + "' collides with a Helm release that has the same names or labels",
        collisions,
        "take the release over with BitnamiRelease of dev.slipway:slipway-bitnami, or give the cluster another name or namespace");
  }

  private boolean isCreated(HasMetadata object) {
    return Objects.requireNonNull(difference.objects().get(object)).action()
        == Changes.Action.CREATE;
  }

  private Optional<String> collision(HasMetadata object, StatefulSet own) {
    String name = own.getMetadata().getName();
    if (object instanceof PersistentVolumeClaim) {
      return Optional.of("a pod of " + name + " would use the data of this volume")
          .filter(reason ->
              object.getMetadata().getName().matches(PodNames.DATA_CLAIM + name + "-\\d+"));
    }
    // Users may label their own objects like the pods of this cluster.
    if (!"Helm".equals(object.getMetadata().getLabels().get(InternalLabels.MANAGED_BY))) {
      return Optional.empty();
    }
    if (object instanceof Service service) {
      // The Service that a takeover has left to the user selects the pods of this cluster on
      // purpose.
      return Optional.of("this Service would send clients to the pods of " + name)
          .filter(reason ->
              selects(service.getSpec().getSelector(), own)
                  && difference.observed().all(PersistentVolumeClaim.class).findAny().isEmpty());
    }
    StatefulSet other = (StatefulSet) object;
    if (selects(other.getSpec().getSelector().getMatchLabels(), own)
        || selects(own.getSpec().getSelector().getMatchLabels(), other)) {
      return Optional.of("its pods have the same labels as the pods of " + name);
    }
    return Optional.of("this StatefulSet has the name of the cluster or of its nodes")
        .filter(reason ->
            other.getMetadata().getName().equals(name)
                || other.getMetadata().getName().matches(plan().name() + "(-broker|-controller)?"));
  }

  private static boolean selects(@Nullable Map<String, String> selector, StatefulSet set) {
    return selector != null
        && !selector.isEmpty()
        && set.getSpec()
            .getTemplate()
            .getMetadata()
            .getLabels()
            .entrySet()
            .containsAll(selector.entrySet());
  }
}
