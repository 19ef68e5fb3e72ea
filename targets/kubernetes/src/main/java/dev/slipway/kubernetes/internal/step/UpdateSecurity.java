package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.internal.user.BrokerPasswords;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.KafkaChanges;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.changeset.PlannedChanges;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes the running brokers of a secured cluster read their certificates, and sets the ACLs,
 * passwords and quotas of its users.
 */
final class UpdateSecurity implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.SECURITY;
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    List<ChangeItem> changes = new ArrayList<>();
    cluster
        .security()
        .filter(security -> cluster.reachesEachBroker())
        .flatMap(security ->
            cluster.read(
                NotCompared.Kind.CERTIFICATES,
                admin -> security.certificateChanges(cluster.planned(), admin)))
        .ifPresent(changes::addAll);
    List<Delta> users =
        withNewPasswords(
            readUsers(cluster)
                .orElseGet(() -> PlannedChanges.users(cluster.started(), cluster.goal())),
            cluster);
    changes.addAll(KafkaChanges.ofUsers(users));
    return Work.of(Kind.SECURITY, "", changes).withValues(users);
  }

  private static Optional<List<Delta>> readUsers(ClusterInspection cluster) {
    Optional<ClusterPlan> running =
        cluster.started().filter(plan -> plan.spec().security().isPresent());
    if (running.isEmpty()) {
      return Optional.empty();
    }
    boolean logsIn = cluster.keepsListeners();
    return cluster
        .read(
            NotCompared.Kind.USERS,
            admin -> {
              if (!PlannedUsers.isSecured(running.get())) {
                cluster.skip(NotCompared.Kind.USERS, NotCompared.Obstacle.UNFINISHED_SECURITY);
                return Optional.<List<Delta>>empty();
              }
              Optional<SecurityUpdater> security =
                  cluster.security().filter(any -> PlannedUsers.isSecured(cluster.plan()));
              if (security.isPresent() && !logsIn) {
                cluster.skip(NotCompared.Kind.PASSWORDS, NotCompared.Obstacle.OTHER_LISTENERS);
              }
              return security.map(own ->
                  withMissingPasswords(
                      own.userChanges(cluster.planned(), admin, logsIn), own, cluster));
            })
        .flatMap(users -> users);
  }

  /** Adds the passwords that only some brokers have. */
  private static List<Delta> withMissingPasswords(
      List<Delta> read, SecurityUpdater security, ClusterInspection cluster) {
    if (!cluster.reachesEachBroker()) {
      return read;
    }
    Set<Subject> listed = read.stream().map(Delta::subject).collect(Collectors.toSet());
    List<Delta> all = new ArrayList<>(read);
    new BrokerPasswords(security.storedUsers(cluster.planned()))
        .missingAt(cluster.plan().brokerIds()).stream()
            .map(user -> new Subject.Password("User:" + user))
            .filter(password -> !listed.contains(password))
            .forEach(password -> all.add(Delta.of(password, "password", null, Secrets.MASK)));
    return all;
  }

  /**
   * Adds the passwords that are yet to be stored in a Secret. One of a client replaces that which
   * Kafka has.
   */
  private static List<Delta> withNewPasswords(List<Delta> read, ClusterInspection cluster) {
    Optional<ClusterPlan> running = cluster.started().filter(PlannedUsers::isSecured);
    if (running.isEmpty() || !PlannedUsers.isSecured(cluster.plan())) {
      return read;
    }
    SecurityPlan plan = SecurityPlan.of(cluster.plan()).orElseThrow();
    Set<String> recorded = cluster.recorded(StateField.PRINCIPALS);
    Set<String> ofClients =
        SecurityPlan.of(running.get()).orElseThrow().users().stream()
            .filter(user ->
                hasPassword(user)
                    && (cluster.difference().lacksState() || recorded.contains(user.principal())))
            .map(UserPlan::name)
            .collect(Collectors.toSet());
    IssuedCredentials issued = IssuedCredentials.of(cluster);
    Set<Subject> listed = read.stream().map(Delta::subject).collect(Collectors.toSet());
    UpdateScope scope = cluster.context().target().admission().updateScope();
    List<Delta> all = new ArrayList<>(read);
    for (UserPlan user : plan.allUsers()) {
      String name = user.name();
      Subject password = new Subject.Password("User:" + name);
      if (hasPassword(user)
          && scope.hasPrincipal(user.principal())
          && !listed.contains(password)
          && (issued.generated().contains(name) || issued.given().containsKey(name))) {
        boolean replaces = ofClients.contains(name) && !issued.given().getOrDefault(name, false);
        all.add(Delta.of(password, "password", replaces ? Secrets.MASK : null, Secrets.MASK));
      }
    }
    return all;
  }

  private static boolean hasPassword(UserPlan user) {
    return user.authentications().contains(Authentication.SCRAM_SHA_512);
  }

  @Override
  public void run(Rollout rollout) {
    if (!rollout.restartsBrokersLater()) {
      rollout
          .security()
          .ifPresent(security ->
              rollout
                  .context()
                  .requests()
                  .run(() -> security.update(rollout.formerCredentials(), rollout.access())));
    }
  }
}
