package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.access.OpenLoadBalancers;
import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.internal.listener.ListenerNeeds;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.observe.StorageClasses;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.session.NameList;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.step.apply.Applier;
import dev.slipway.kubernetes.internal.step.apply.ObjectChange;
import dev.slipway.kubernetes.internal.step.apply.VolumeExpansion;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.planning.DeploymentPlanner;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.step.preflight.ForeignObjectReader;
import dev.slipway.kubernetes.internal.step.preflight.ForeignWorkloads;
import dev.slipway.kubernetes.internal.step.preflight.MissingStateCheck;
import dev.slipway.kubernetes.internal.step.preflight.PermissionReport;
import dev.slipway.kubernetes.internal.step.preflight.RequiredPermissions;
import dev.slipway.kubernetes.internal.step.preflight.RetainedVolumeCheck;
import dev.slipway.kubernetes.internal.step.preflight.SuspendedStatefulSets;
import dev.slipway.kubernetes.internal.step.preflight.TerminatingObjects;
import dev.slipway.kubernetes.internal.step.preflight.UnsupportedChanges;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * The one list of checks for a diff and for a deployment: those of the whole cluster, and those of
 * the steps. Only the permissions are left out of a diff, since another account may deploy.
 */
public final class Preconditions {
  private final DeploymentPlanner planner;
  private final TargetContext target;
  private final RequestExecutor requests;
  private final Applier applier;
  private final ProgressTracker tracker;

  public Preconditions(DeployContext context) {
    this.planner = context.planner();
    this.target = context.target();
    this.requests = context.requests();
    this.applier = context.applier();
    this.tracker = context.tracker();
  }

  /**
   * Checks that the API server accepts the NodePorts of the specification, unless their range is
   * configured.
   */
  public void requirePorts(RenderedPlan rendered) {
    if (ListenerNeeds.of(planner.spec()).namedNodePorts().isEmpty()
        || target.options().platform().nodePorts().isPresent()) {
      return;
    }
    Map<HasMetadata, String> outside = applier.portsOutOfRange(rendered.objects());
    Findings.requireNone(
        FailureCode.API_SERVER_REFUSED,
        "Cluster '"
            + planner.spec().name()
            + "': the API server would refuse the NodePorts of these Services",
        outside.entrySet().stream()
            .map(port -> Ownership.named(port.getKey()) + ": " + port.getValue())
            .toList());
  }

  private void requirePermissions(RenderedPlan rendered, Set<RbacPermission> permissions) {
    new RequiredPermissions(target.client(), requests).check(rendered.plan().name(), permissions);
  }

  /**
   * Checks that the specification that was deployed last can be read. The order of changes depends
   * on it, and whether they are possible.
   */
  void requireKnown(Difference difference) {
    difference
        .observed()
        .state(planner.spec().name())
        .ifPresent(
            state -> state.requireReadable(planner.spec().name(), target.providers().json()));
    if (!target.options().transition().takesOver()) {
      ForeignObjectReader foreign = new ForeignObjectReader(target.client());
      foreign.requireNoTakeover(
          planner.spec(), difference.observed().spec(planner.spec().name(), target.providers()));
      foreign.requireNoRelease(difference);
      MissingStateCheck.run(difference);
    }
  }

  /** Returns what the API server refuses in a dry run of all objects. */
  private List<Refusal> dryRun(Difference difference) {
    Map<HasMetadata, KubernetesClientException> refusals =
        applier.refused(withoutExpansion(difference));
    Map<HasMetadata, String> ports = applier.portsOutOfRange(difference.objects().keySet());
    Map<HasMetadata, String> refused = new LinkedHashMap<>();
    VolumeExpansion expansion = difference.volumeExpansion();
    for (HasMetadata object : difference.objects().keySet()) {
      Optional.ofNullable(refusals.get(expansion.withoutExpansion(object)))
          .filter(refusal -> !lacksPermission(object, refusal))
          .ifPresent(refusal -> refused.put(object, ApiServerError.reason(refusal)));
    }
    List<ChangeItem> items = new ArrayList<>(Refusal.items(ChangeReason.DESCRIBED, ports));
    items.addAll(Refusal.items(ChangeReason.REFUSED_IN_DRY_RUN, refused));
    return Refusal.of(items, () -> Applier.requireNone(planner.spec().name(), refusals, ports));
  }

  /**
   * Checks whether the account may not change the object at all. Authorizers have messages of their
   * own, and admission plugins refuse with the same status code, so this is checked by an access
   * review.
   */
  private boolean lacksPermission(HasMetadata object, KubernetesClientException refusal) {
    return refusal.getCode() == HttpURLConnection.HTTP_FORBIDDEN
        && (ApiServerError.isForbidden(refusal)
            || !RequiredPermissions.toApply(object).isGrantedTo(target.client()));
  }

  /** Returns the changes in the form in which they can be applied before volumes are enlarged. */
  private static Map<HasMetadata, ObjectChange> withoutExpansion(Difference difference) {
    VolumeExpansion expansion = difference.volumeExpansion();
    Map<HasMetadata, ObjectChange> changes = new LinkedHashMap<>();
    difference
        .objects()
        .forEach((object, change) -> changes.put(expansion.withoutExpansion(object), change));
    // The API server would compare these with the objects that are deleted first.
    changes.keySet().removeIf(difference.observed()::replaces);
    return changes;
  }

  /** Refuses a change that can't be carried out, or not completely. */
  public void require(ClusterInspection cluster) {
    Difference difference = cluster.difference();
    requireKnown(difference);
    // Later steps need these providers. Without them, the change could not be completed.
    target.admins();
    target.verifier();
    // A diff lists such objects as refused changes.
    new ForeignWorkloads(difference).requireOwn();
    new PermissionReport(target, requests, false)
        .around(
            difference.rendered(),
            () -> {
              requirePossible(cluster);
              return true;
            });
    List<String> unused = RetainedVolumeCheck.unused(difference.rendered(), difference.observed());
    if (!unused.isEmpty()) {
      tracker.report(
          "volumes",
          "no broker uses the kept "
              + NameList.of("volume", unused)
              + "; partitions with no replica elsewhere are offline until you deploy as many brokers as before");
    }
    requirePermissions(
        difference.rendered(),
        permissions(
            difference,
            difference.of(Kind.NAMESPACES).stream()
                .map(namespace -> namespace.getMetadata().getName())
                .collect(Collectors.toSet())));
    refusals(
        cluster,
        (kind, refusal) -> {
          throw refusal.failure();
        });
  }

  /** Refuses work that needs an approval, or an option of the target in its place. */
  public void requireConsent(ClusterInspection cluster) {
    DeploymentSteps.ALL.forEach(step -> step.requireConsent(cluster));
  }

  private Set<RbacPermission> permissions(Difference difference, Set<String> created) {
    Set<RbacPermission> permissions =
        RequiredPermissions.of(difference.rendered(), created, target.version());
    DeploymentSteps.ALL.forEach(step -> permissions.addAll(step.permissions(difference)));
    return permissions;
  }

  /** Throws what {@link #require} throws for a change that no diff can describe. */
  public void requireComparable(ClusterInspection cluster) {
    requireKnown(cluster.difference());
    // Objects that are being deleted may be the reason, so a deployment waits for their end first.
    if (!TerminatingObjects.areAmong(cluster.difference())) {
      requirePossible(cluster);
    }
  }

  private void requirePossible(ClusterInspection cluster) {
    OpenLoadBalancers.refuse(cluster.goal(), cluster::running);
    Difference difference = cluster.difference();
    cluster
        .deployed()
        .ifPresent(deployed -> SuspendedStatefulSets.check(difference, deployed.spec()));
    UnsupportedChanges.check(
        difference, planner.spec(), () -> StorageClasses.read(target.client()).defaultName());
    DeploymentSteps.ALL.forEach(step -> step.require(cluster));
  }

  /** Returns the other reasons for which {@link #require} would throw, as refused changes. */
  public List<ChangeStep> refusals(ClusterInspection cluster) {
    List<ChangeStep> steps = new ArrayList<>();
    refusals(
        cluster,
        (kind, refusal) ->
            refusal
                .obstacle()
                .ifPresentOrElse(
                    obstacle ->
                        cluster.skip(
                            NotCompared.Kind.REFUSALS,
                            obstacle,
                            String.valueOf(refusal.failure().getMessage())
                                .lines()
                                .findFirst()
                                .orElse("")),
                    () -> steps.addAll(DeploymentSteps.step(kind, "", refusal.items()))));
    return steps;
  }

  private void refusals(ClusterInspection cluster, BiConsumer<Kind, Refusal> action) {
    for (DeploymentStep step : DeploymentSteps.ALL) {
      step.refusals(cluster).forEach(refusal -> action.accept(step.kind(), refusal));
    }
    dryRun(cluster.difference()).forEach(refusal -> action.accept(Kind.OBJECTS, refusal));
  }

  /**
   * Refuses objects in namespaces that were just created if the API server would refuse them. A dry
   * run isn't possible before the namespace exists.
   */
  public void requireAccepted(Difference difference) {
    applier.rehearseInCreatedNamespaces(planner.spec().name(), withoutExpansion(difference));
  }
}
