package dev.slipway.kubernetes.internal.step.restart;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.problem.KafkaRequestException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * The policy for brokers: the active controller is the last, and a broker restarts only while
 * others have its replicas and the current metadata. Afterwards it leads its partitions again.
 */
final class BrokerRestartPolicy implements RestartPolicy {
  private static final Logger LOG = Loggers.of(BrokerRestartPolicy.class);

  /**
   * The longest wait for the metadata, which outlasts a cached address of a controller. A broker
   * that doesn't find the controllers by then may need the restart.
   */
  private static final Duration RECONNECTION = Duration.ofSeconds(45);

  private final Map<Integer, Deadline> waits = new HashMap<>();
  private final ClusterAdmin admin;
  private final boolean usesKraft;
  private final Supplier<Deadline> reconnection;

  /**
   * Creates the policy.
   *
   * @param admin the client for requests to the brokers, which is closed with the policy
   * @param usesKraft whether all brokers fetch their metadata from controllers
   */
  BrokerRestartPolicy(ClusterAdmin admin, boolean usesKraft) {
    this(admin, usesKraft, () -> Deadline.exact(RECONNECTION));
  }

  BrokerRestartPolicy(ClusterAdmin admin, boolean usesKraft, Supplier<Deadline> reconnection) {
    this.reconnection = reconnection;
    this.usesKraft = usesKraft;
    this.admin = admin;
  }

  @Override
  public Last last() {
    try {
      return admin.controller().map(Last::of).orElse(Last.unknown("no broker is the controller"));
    } catch (KafkaRequestException e) {
      return Last.unknown(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public Optional<String> whyNotNow(NodePlan broker) {
    Optional<String> reason = admin.whyNotRestart(broker.id());
    if (reason.isPresent() || !usesKraft) {
      return reason;
    }
    Deadline limit = waits.computeIfAbsent(broker.id(), first -> reconnection.get());
    Optional<String> uninformed = admin.whyNotInformed(broker.id());
    if (uninformed.isPresent() && limit.passed()) {
      LOG.warn(
          "{} restarts although {}, so producers may be delayed", broker.name(), uninformed.get());
      return Optional.empty();
    }
    return uninformed;
  }

  @Override
  public void restart(NodePlan broker, Runnable restart) {
    waits.clear();
    PreferredLeaders.restoreAfter(restart, broker, admin);
  }

  @Override
  public void close() {
    admin.close();
  }
}
