package dev.slipway.embedded;

import dev.slipway.core.facts.TargetFacts;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.UserUpdate;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.security.StoredUsers;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.internal.update.UpdatableCluster;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.internal.user.RemovedCertificate;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.target.ClusterStatus;
import dev.slipway.core.target.Deployment;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The credentials and the stored specification of a running cluster, for updates. */
final class EmbeddedEntities implements UpdatableCluster {

  private final EmbeddedDeployment deployment;
  private final TargetFacts facts;
  private final WaitLimit limit;
  private final ClusterData data;

  /** The record isn't stored, since each start creates another CA. */
  private Set<RemovedCertificate> removedCertificates = Set.of();

  EmbeddedEntities(
      EmbeddedDeployment deployment, TargetFacts facts, WaitLimit limit, ClusterData data) {
    this.deployment = deployment;
    this.facts = facts;
    this.limit = limit;
    this.data = data;
  }

  @Override
  public Optional<ClusterStatus> status() {
    return deployment.isClosed() ? Optional.empty() : Optional.of(deployment.status());
  }

  @Override
  public TargetFacts facts() {
    return facts;
  }

  @Override
  public WaitLimit limit() {
    return limit;
  }

  @Override
  public void requirePossible(ClusterPlan next) {
    WindowsChecks.requireSupported(next);
    TokenUsers.requireNoneAdded(deployment.plan(), next);
  }

  @Override
  public ClusterAdmin admin() {
    ClusterPlan plan = deployment.plan();
    return ClusterAdmin.Factory.load()
        .open(new LoopbackAccess(plan).door(plan.interBrokerListener()));
  }

  @Override
  public UserUpdate previewUsers(ClusterPlan next, Set<String> users) {
    SecurityFiles files = new SecurityFiles(SecurityPlan.of(next).orElseThrow());
    return users(files, files.read().with(files.issueFor(users).files()));
  }

  @Override
  public UserUpdate issueUsers(ClusterPlan next, Set<String> users) {
    SecurityFiles files = new SecurityFiles(SecurityPlan.of(next).orElseThrow());
    Set<String> principals = new TreeSet<>(files.principals());
    principals.addAll(SharedPermissions.managed(files.plan()));
    files.storePrincipals(principals);
    files.store(files.issueFor(users));
    return users(files, files.read());
  }

  private static UserUpdate users(SecurityFiles files, Credentials credentials) {
    return new StoredUsers(
        files.plan(), credentials, files.principals(), new EmbeddedSecurity(files.plan()));
  }

  @Override
  public Set<RemovedCertificate> removedCertificates() {
    return removedCertificates;
  }

  @Override
  public void setPlan(ClusterPlan next) {
    Set<String> holders = RemovedCertificate.usersBetween(deployment.plan(), next);
    if (!holders.isEmpty()) {
      Credentials stored = new SecurityFiles(SecurityPlan.of(next).orElseThrow()).read();
      removedCertificates =
          RemovedCertificate.record(
              removedCertificates,
              RemovedCertificate.trustedGenerations(deployment.plan()),
              holders,
              user -> stored.find(user + Credentials.CERTIFICATE),
              Instant.now());
    }
    Set<String> removed = names(deployment.plan());
    removed.removeAll(names(next));
    data.files()
        .access(
            next.name(),
            folder -> {
              if (!removed.isEmpty()) {
                new SecurityFiles(SecurityPlan.of(next).orElseThrow()).delete(removed);
              }
              data.recordUpdate(next.spec());
            });
    deployment.setPlan(next);
  }

  private static Set<String> names(ClusterPlan plan) {
    return PlannedUsers.of(plan).stream()
        .map(UserPlan::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The service provider. */
  public static final class Provider implements UpdatableCluster.Provider {

    @Override
    public Optional<UpdatableCluster> of(Deployment deployment) {
      return deployment instanceof EmbeddedDeployment embedded
          ? embedded.entities()
          : Optional.empty();
    }
  }
}
