package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.admin.IncompleteOperationException;
import dev.slipway.core.internal.admin.UserUpdate;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.user.BrokerPasswords;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.state.RestartRequest;
import dev.slipway.kubernetes.internal.call.state.StateField;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Sets the passwords again that a broker has {@linkplain BrokerPasswords lost at its start}, before
 * the next broker restarts. New passwords of users wait for {@link UpdateSecurity}, which also sets
 * their ACLs. A failure is only reported, since that step or {@link #repairAll} compares all
 * brokers again.
 */
final class PasswordRepair {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);
  private static final int MAX_NAMES = 10;

  private final Rollout rollout;
  private final Predicate<String> isReady;
  private final ProgressTracker tracker;
  private final Set<Integer> checked = new HashSet<>();

  PasswordRepair(Rollout rollout, Predicate<String> isReady) {
    this.rollout = rollout;
    this.isReady = isReady;
    this.tracker = rollout.context().tracker();
  }

  /** Repairs the ready brokers that this pass hasn't checked. They may have restarted before it. */
  void repairUnchecked() {
    List<BrokerPlan> brokers =
        rollout.plan().brokers().stream()
            .filter(broker -> isReady.test(broker.name()) && checked.add(broker.id()))
            .toList();
    if (!brokers.isEmpty()) {
      security().ifPresent(security -> brokers.forEach(one -> repair(security, one, Set.of())));
    }
  }

  /** Repairs all brokers, and throws if that fails. */
  void repairAll() {
    security()
        .ifPresent(security -> {
          UserUpdate users = security.storedUsers(rollout.access());
          BrokerPasswords passwords = new BrokerPasswords(users);
          for (BrokerPlan broker : rollout.plan().brokers()) {
            Set<String> lost = expected(users);
            lost.removeAll(passwords.presentAt(broker.id()));
            if (!lost.isEmpty()) {
              tracker.report("security", restore(security, passwords, broker, lost));
            }
          }
        });
  }

  /** Returns the users whose passwords no broker has, as after their deletion by hand. */
  Set<String> absent() {
    Set<String> absent = new TreeSet<>();
    security()
        .ifPresent(security -> {
          BrokerPasswords passwords = new BrokerPasswords(security.storedUsers(rollout.access()));
          Set<String> planned = passwords.atRisk();
          List<Set<String>> present =
              rollout.plan().brokers().stream()
                  .filter(broker -> isReady.test(broker.name()))
                  .flatMap(
                      broker -> attempt(broker, () -> passwords.presentAt(broker.id())).stream())
                  .toList();
          if (!present.isEmpty()) {
            absent.addAll(planned);
            present.forEach(absent::removeAll);
          }
        });
    return absent;
  }

  /** Returns the users whose passwords each broker must have. */
  private Set<String> expected(UserUpdate users) {
    Set<String> absent =
        rollout.difference().isOnlyRestart()
            ? rollout
                .annotations()
                .read(StateField.RESTART)
                .map(RestartRequest::withoutPassword)
                .orElse(Set.of())
            : Set.of();
    return new BrokerPasswords(users)
        .atRisk().stream()
            .filter(user ->
                (users.wasAccepted(user) && !absent.contains(user)) || user.equals(MutualTls.ADMIN))
            .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Runs the restart of a broker, and returns when the broker has its passwords again. */
  void keepPasswords(BrokerPlan broker, Runnable restart) {
    Optional<SecurityUpdater> security = security();
    Set<String> before =
        security
            .flatMap(own ->
                attempt(
                    broker,
                    () ->
                        new BrokerPasswords(own.storedUsers(rollout.access()))
                            .presentAt(broker.id())))
            .orElse(Set.of());
    restart.run();
    security.ifPresent(own -> repair(own, broker, before));
  }

  private Optional<SecurityUpdater> security() {
    ClusterPlan plan = rollout.plan();
    return rollout
        .security()
        .filter(any -> PlannedUsers.isSecured(plan) && plan.usesKraft(NodeRole.BROKER))
        .filter(any ->
            plan.listeners().stream()
                .anyMatch(one -> one.security().accepts(Authentication.SCRAM_SHA_512)));
  }

  /**
   * Sets the passwords that the broker lacks, if Kafka had them. Slipway's own is always set, since
   * the checks of addresses log in with it.
   *
   * @param before the users whose passwords the broker had before its restart
   */
  private void repair(SecurityUpdater security, BrokerPlan broker, Set<String> before) {
    UserUpdate users = security.storedUsers(rollout.access());
    BrokerPasswords passwords = new BrokerPasswords(users);
    Optional<Set<String>> present = attempt(broker, () -> passwords.presentAt(broker.id()));
    if (present.isEmpty()) {
      return;
    }
    Set<String> planned = passwords.atRisk();
    Set<String> lost = new TreeSet<>(before);
    lost.addAll(expected(users));
    lost.removeAll(present.get());
    List<String> others = lost.stream().filter(user -> !planned.contains(user)).toList();
    if (!others.isEmpty()) {
      tracker.warn(
          "security",
          "broker %d has lost the passwords of %s at its start, and no Secret of the cluster has them. If these users are still needed, set their passwords again with Kafka's tools"
              .formatted(broker.id(), ShortList.of(others, MAX_NAMES)));
    }
    lost.retainAll(planned);
    if (!lost.isEmpty()) {
      attempt(broker, () -> restore(security, passwords, broker, lost))
          .ifPresent(message -> tracker.report("security", message));
    }
  }

  private String restore(
      SecurityUpdater security, BrokerPasswords passwords, BrokerPlan broker, Set<String> lost) {
    security.setPasswords(lost, rollout.access());
    if (!limit().until(CHECK_INTERVAL, () -> passwords.presentAt(broker.id()).containsAll(lost))) {
      throw new IncompleteOperationException("the broker doesn't apply them");
    }
    return "broker %d lacked the passwords of %s, and has them now"
        .formatted(broker.id(), ShortList.of(List.copyOf(lost), MAX_NAMES));
  }

  private <T> Optional<T> attempt(BrokerPlan broker, Supplier<T> requests) {
    Predicate<Exception> isTransient =
        e -> e instanceof BrokersUnavailableException && isReady.test(broker.name());
    AtomicReference<T> result = new AtomicReference<>();
    try {
      rollout
          .context()
          .requests()
          .run(() -> result.set(limit().retry(CHECK_INTERVAL, requests::get, isTransient)));
      return Optional.ofNullable(result.get());
    } catch (KafkaRequestException e) {
      tracker.report(
          "security",
          "broker %d may lack passwords, so a later step checks them again: %s"
              .formatted(broker.id(), e.getMessage()));
      return Optional.empty();
    }
  }

  private Deadline limit() {
    return Deadline.exact(Collections.min(List.of(TIMEOUT, tracker.left())));
  }
}
