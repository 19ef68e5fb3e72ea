package dev.slipway.core.internal.user;

import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.admin.UserUpdate;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.probe.BrokerSecurity;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import java.io.IOException;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the passwords that single brokers lack.
 *
 * <p>A KRaft node can drop all SCRAM credentials at its start, if it replays the deletion of one
 * before it has a snapshot with any. The other brokers keep theirs, so an admin client may not see
 * the loss. The node gets a password again when it is set again.
 */
public record BrokerPasswords(UserUpdate users) {

  /** Returns the users in the scope whose passwords a broker can lose. */
  public Set<String> atRisk() {
    if (!cluster().usesKraft(NodeRole.BROKER)) {
      return new TreeSet<>();
    }
    return users.plan().allUsers().stream()
        .filter(user -> ScopedUsers.scopeOf(users).test(user.principal()))
        .map(UserPlan::name)
        .filter(user -> users.password(user).isPresent())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Returns the users of {@link #atRisk()} whose passwords at least one of these brokers lacks.
   *
   * @throws BrokersUnavailableException if one of them doesn't respond
   */
  public Set<String> missingAt(Collection<Integer> brokers) {
    Set<String> planned = atRisk();
    Set<String> missing = new TreeSet<>();
    for (int broker : brokers) {
      if (missing.size() < planned.size()) {
        Set<String> present = presentAt(broker);
        planned.stream().filter(user -> !present.contains(user)).forEach(missing::add);
      }
    }
    return missing;
  }

  /**
   * Returns all users whose passwords a broker has. The request needs no password.
   *
   * @throws BrokersUnavailableException if it doesn't respond
   */
  public Set<String> presentAt(int broker) {
    ListenerPlan listener = cluster().interBrokerListener();
    try {
      return BrokerSecurity.of(
              users.access(), broker, listener, users.access().as(MutualTls.ADMIN, listener))
          .usersWithPassword();
    } catch (IOException e) {
      throw new BrokersUnavailableException(
          "the users of broker " + broker + " can't be read: " + e, e);
    }
  }

  private ClusterPlan cluster() {
    return users.plan().cluster();
  }
}
