package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.internal.call.observe.AssumedFacts;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Replaces the failure for one missing permission by the list of all that a call lacks. The
 * permissions are reviewed only after such a failure.
 *
 * @param onlyReads whether the call changes nothing, so that it needs no permission to write
 */
public record PermissionReport(TargetContext target, RequestExecutor requests, boolean onlyReads) {
  /** Returns the result of requests for a plan. */
  public <T> T around(RenderedPlan rendered, Supplier<T> request) {
    try {
      return request.get();
    } catch (KubernetesClientException | ApplyException e) {
      if (isForbidden(e)) {
        required().check(rendered.plan().name(), permissions(rendered));
      }
      throw e;
    }
  }

  /**
   * Returns the result of planning. If only the permission to list Kubernetes nodes is missing, the
   * problem of the plan stays, since its fix names an alternative.
   */
  public <T> T aroundPlanning(ClusterSpec spec, Supplier<T> planning) {
    try {
      return planning.get();
    } catch (KubernetesClientException | ApplyException e) {
      if (isForbidden(e)) {
        assumed(spec).ifPresent(rendered -> required().check(spec.name(), permissions(rendered)));
      }
      throw e;
    } catch (InvalidPlanException e) {
      if (e.problems().stream().anyMatch(one -> one.code() == ProblemCode.NODE_ADDRESS_UNKNOWN)) {
        assumed(spec).map(this::permissions).ifPresent(all -> checkWithNodes(spec, all));
      }
      throw e;
    }
  }

  private void checkWithNodes(ClusterSpec spec, Set<RbacPermission> permissions) {
    permissions.remove(RequiredPermissions.TO_LIST_NODES);
    if (!required().missing(permissions).isEmpty()) {
      permissions.add(RequiredPermissions.TO_LIST_NODES);
      required().check(spec.name(), permissions);
    }
  }

  private static boolean isForbidden(RuntimeException e) {
    if (e instanceof ProvisioningException failure) {
      // The keys that verify tokens are credentials, and need a permission of their own.
      return failure.code() == FailureCode.PERMISSION_DENIED
          || failure.code() == FailureCode.CREDENTIALS_UNAVAILABLE;
    }
    return e instanceof KubernetesClientException refusal
        && refusal.getCode() == HttpURLConnection.HTTP_FORBIDDEN;
  }

  /** Returns the objects of a specification without reading facts; empty if it has errors. */
  private Optional<RenderedPlan> assumed(ClusterSpec spec) {
    try {
      return Optional.of(
          RenderedPlan.of(
              Planner.plan(spec, AssumedFacts.of(spec)),
              target.version(),
              target.providers(),
              target.options().patches()));
    } catch (ProvisioningException reportedOnceItCanBePlanned) {
      return Optional.empty();
    }
  }

  private Set<RbacPermission> permissions(RenderedPlan rendered) {
    Set<RbacPermission> permissions =
        RequiredPermissions.of(
            rendered, new HashSet<>(PodNames.namespaces(rendered.plan())), target.version());
    permissions.removeIf(permission -> onlyReads && !permission.isForReading());
    return permissions;
  }

  private RequiredPermissions required() {
    return new RequiredPermissions(target.client(), requests);
  }
}
