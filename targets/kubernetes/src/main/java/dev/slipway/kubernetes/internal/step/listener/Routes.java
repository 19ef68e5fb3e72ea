package dev.slipway.kubernetes.internal.step.listener;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.manifest.Manifests;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The routes of the exposures: objects that work only after a controller has accepted them. */
public final class Routes {
  private final TargetContext target;
  private final ClusterPlan plan;

  /** The rendered routes, by kind. */
  private final Map<ServedKind, List<HasMetadata>> routes;

  private Routes(
      TargetContext target, ClusterPlan plan, Map<ServedKind, List<HasMetadata>> routes) {
    this.target = target;
    this.plan = plan;
    this.routes = routes;
  }

  /** Finds the routes among the manifests of a plan. */
  public static Routes of(TargetContext target, ClusterPlan plan, Manifests manifests) {
    Map<ServedKind, List<HasMetadata>> routes = new LinkedHashMap<>();
    boolean hasOwnKinds =
        plan.listeners().stream()
            .flatMap(listener -> listener.exposure().stream())
            .anyMatch(exposure -> target.providers().of(exposure).kinds().findAny().isPresent());
    if (hasOwnKinds) {
      manifests.objects().stream()
          .filter(object -> Ownership.routedListener(object).isPresent())
          .forEach(route ->
              routes
                  .computeIfAbsent(
                      new ServedKind(route.getApiVersion(), route.getKind()),
                      kind -> new ArrayList<>())
                  .add(route));
    }
    return new Routes(target, plan, routes);
  }

  /** Checks whether all routes exist and are accepted. */
  public boolean areAccepted() {
    return routes.keySet().stream().allMatch(kind -> pending(kind).isEmpty());
  }

  /**
   * Waits until all routes are accepted, and reports each new reason why one is not.
   *
   * @throws NotReadyException if the time limit passes first
   */
  public void await(ProgressTracker tracker) {
    for (ServedKind kind : routes.keySet()) {
      List<HasMetadata> pending = pending(kind);
      for (int i = 0; i < pending.size(); i++) {
        await(kind, pending.get(i), pending.size() - i - 1, tracker);
      }
    }
  }

  private void await(ServedKind kind, HasMetadata route, int further, ProgressTracker tracker) {
    Optional<String> reason = Optional.of("its status was not read");
    try {
      for (reason = awaitNextReason(kind, route, reason, tracker);
          reason.isPresent();
          reason = awaitNextReason(kind, route, reason, tracker)) {
        tracker.report("routes", Ownership.named(route) + " is not accepted yet: " + reason.get());
      }
    } catch (KubernetesClientTimeoutException e) {
      throw new NotReadyException(
          FailureCode.ADDRESS_UNAVAILABLE,
          "Cluster '"
              + plan.name()
              + "': "
              + Ownership.named(route)
              + (further > 0 ? " (and " + further + " more)" : "")
              + " is not accepted within "
              + tracker.limit().toSeconds()
              + " s: "
              + reason.orElseThrow()
              + "\n  fix: correct the configuration of the ingress or gateway controller, or the exposure of listener "
              + listener(route).name()
              + ", then deploy again",
          List.of(),
          e);
    }
  }

  /**
   * Waits until a route has another reason, or none. The caller reports it, since a listener of the
   * progress must not block the thread of the watch.
   */
  private Optional<String> awaitNextReason(
      ServedKind kind, HasMetadata route, Optional<String> last, ProgressTracker tracker) {
    return whyNotAccepted(
        route,
        objects(kind)
            .withName(route.getMetadata().getName())
            .waitUntilCondition(
                existing -> !whyNotAccepted(route, existing).equals(last),
                Math.max(1, tracker.left().toMillis()),
                TimeUnit.MILLISECONDS));
  }

  private List<HasMetadata> pending(ServedKind kind) {
    Map<String, GenericKubernetesResource> existing = new HashMap<>();
    objects(kind)
        .withLabels(Ownership.selector(plan.name()))
        .list()
        .getItems()
        .forEach(route -> existing.put(route.getMetadata().getName(), route));
    return routes.getOrDefault(kind, List.of()).stream()
        .filter(
            route -> whyNotAccepted(route, existing.get(route.getMetadata().getName())).isPresent())
        .toList();
  }

  private Optional<String> whyNotAccepted(
      HasMetadata route, @Nullable GenericKubernetesResource existing) {
    return existing == null
        ? Optional.of("the route does not exist")
        : target.providers().of(listener(route).exposure().orElseThrow()).whyNotAccepted(existing);
  }

  private ListenerPlan listener(HasMetadata route) {
    return plan.listener(Ownership.routedListener(route).orElseThrow());
  }

  private NonNamespaceOperation<
          GenericKubernetesResource,
          GenericKubernetesResourceList,
          Resource<GenericKubernetesResource>>
      objects(ServedKind kind) {
    return target
        .client()
        .genericKubernetesResources(kind.apiVersion(), kind.kind())
        .inNamespace(PodNames.namespace(plan, NodeRole.BROKER));
  }
}
