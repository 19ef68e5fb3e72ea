package dev.slipway.core.internal.update;

import dev.slipway.core.facts.TargetFacts;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.UserUpdate;
import dev.slipway.core.internal.loading.ProviderSearch;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.internal.user.RemovedCertificate;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.target.ClusterStatus;
import dev.slipway.core.target.Deployment;
import java.util.Optional;
import java.util.Set;

/**
 * A cluster in child JVMs whose topics and users can change while it runs. The caller synchronizes
 * on this object from the reading of the plan to {@link #setPlan}.
 */
public interface UpdatableCluster {

  /** Returns the cluster of a deployment; empty if its target has no {@link Provider}. */
  static Optional<UpdatableCluster> of(Deployment deployment) {
    return ProviderSearch.in(deployment.getClass().getClassLoader(), Provider.class).all().stream()
        .flatMap(provider -> provider.of(deployment).stream())
        .findFirst();
  }

  /** Returns the plan and the nodes; empty if the deployment is closed. */
  Optional<ClusterStatus> status();

  /** Returns the facts from which the cluster was planned. */
  TargetFacts facts();

  /** Returns the time limit of a change. */
  WaitLimit limit();

  /** Throws if the running nodes can't have the topics or the users of a plan. */
  void requirePossible(ClusterPlan next);

  /** Opens an admin client that may do everything. */
  ClusterAdmin admin();

  /** Returns the users of a plan. Credentials that some of them lack are only issued in memory. */
  UserUpdate previewUsers(ClusterPlan next, Set<String> users);

  /** Stores the credentials that some users lack, and returns the users of the plan. */
  UserUpdate issueUsers(ClusterPlan next, Set<String> users);

  /** Returns the certificates of the users that updates have removed since the cluster's start. */
  Set<RemovedCertificate> removedCertificates();

  /** Makes a plan that of the deployment, and deletes the credentials of removed users. */
  void setPlan(ClusterPlan next);

  /** The service provider of a target, whose deployment can't implement an internal type. */
  interface Provider {

    /** Returns the cluster of a deployment; empty if it is that of another target. */
    Optional<UpdatableCluster> of(Deployment deployment);
  }
}
