package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.internal.user.QuotaEntity;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.Entities;
import dev.slipway.kubernetes.internal.call.state.RolloutScope;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.Unfinished;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which topics and users an update of nodes compares and changes. */
final class RolloutScopes {
  private RolloutScopes() {}

  /**
   * Returns the scope of a request, with that of the unfinished deployment which it takes over. The
   * result is empty if it has all topics and users.
   *
   * @param continued the pending topics and users that the request completes
   */
  static Optional<RolloutScope> of(
      UpdateRequest request,
      Entities continued,
      ClusterState state,
      ClusterPlan deployed,
      ClusterPlan next) {
    Optional<RolloutScope> former =
        state
            .read(StateField.UNFINISHED)
            .map(Unfinished::scope)
            .orElse(Optional.of(RolloutScope.NONE));
    return former
        .filter(any -> !losesMetadataByRestart(deployed))
        .map(earlier ->
            new RolloutScope(
                earlier
                    .changed()
                    .with(request.changed())
                    .with(continued)
                    .with(Entities.usersBetween(deployed, next)),
                earlier.edited().with(request.identifiers()),
                earlier.hasAllUsers()
                    || !request
                        .current()
                        .security()
                        .map(SecuritySpec::deleteOtherUsers)
                        .equals(request.next().security().map(SecuritySpec::deleteOtherUsers)),
                Stream.concat(earlier.shared().stream(), sharedBetween(deployed, next))
                    .collect(Collectors.toSet()),
                earlier.hasDefaultReplicas() || !replication(deployed).equals(replication(next))));
  }

  /** Checks whether one node without a volume has all topics and users. */
  static boolean losesMetadataByRestart(ClusterPlan plan) {
    // The workload with the quorum is the first one.
    WorkloadPlan quorum = plan.workloads().get(0);
    return !(plan.spec().quorum() instanceof ExistingZooKeeper)
        && quorum.replicas() == 1
        && quorum.spec().storage() instanceof StorageSpec.Ephemeral;
  }

  /** Returns the principals and the entities of quotas for which the shared options differ. */
  private static Stream<String> sharedBetween(ClusterPlan before, ClusterPlan after) {
    Map<String, Set<Object>> former = shared(before);
    Map<String, Set<Object>> next = shared(after);
    return Stream.concat(former.keySet().stream(), next.keySet().stream())
        .filter(principal -> !Objects.equals(former.get(principal), next.get(principal)));
  }

  private static Map<String, Set<Object>> shared(ClusterPlan plan) {
    Map<String, Set<Object>> options = new HashMap<>();
    plan.spec()
        .security()
        .ifPresent(security -> {
          options.put(SharedPermissions.EVERY_USER, new HashSet<>(security.acls()));
          List<UserPlan> users = PlannedUsers.of(plan);
          for (QuotaSpec quota : security.quotas()) {
            QuotaEntity entity = QuotaEntity.of(quota, users);
            options
                .computeIfAbsent(
                    entity.onlyUser().orElseGet(entity::word), first -> new HashSet<>())
                .add(quota);
          }
        });
    return options;
  }

  /** Returns the options from which the numbers of replicas follow. */
  private static List<Object> replication(ClusterPlan plan) {
    Map<String, String> settings = new TreeMap<>(plan.spec().kafka().settings());
    settings
        .keySet()
        .removeIf(
            name -> !name.endsWith(".replication.factor") && !name.equals("min.insync.replicas"));
    return List.of(plan.brokers().size(), settings);
  }

  /**
   * Returns the recorded principals that no planned user has, and that aren't the name of their
   * user. Nothing else shows which of them an interrupted update has removed. No name of a user has
   * a colon or an equals sign.
   */
  static Set<String> unnamedPrincipals(ClusterState state, ClusterPlan plan) {
    Set<String> principals = new TreeSet<>(state.read(StateField.PRINCIPALS));
    principals.removeIf(principal ->
        QuotaEntity.isWord(principal)
            || !(principal.equals(UserPlan.ANONYMOUS)
                || principal.contains(":")
                || principal.contains("=")));
    PlannedUsers.of(plan).forEach(user -> principals.remove(user.principal()));
    return principals;
  }

  /** Returns the scope for the admission. It also has the users that Slipway adds. */
  static UpdateScope toUpdateScope(
      RolloutScope scope, ClusterState state, ClusterPlan deployed, ClusterPlan next) {
    Set<String> further =
        new TreeSet<>(Set.of(MutualTls.ADMIN, SecurityPlan.PROBE, SecurityPlan.LAG_EXPORTER));
    further.addAll(scope.shared());
    Entities changed = scope.changed();
    if (!changed.users().isEmpty()) {
      further.addAll(unnamedPrincipals(state, deployed));
    }
    return new UpdateScope(
        Optional.of(changed.topics()),
        scope.hasAllUsers()
            ? Optional.empty()
            : Optional.of(UpdateScope.Users.of(changed.users(), List.of(deployed, next), further)),
        Optional.empty(),
        scope.hasDefaultReplicas());
  }
}
