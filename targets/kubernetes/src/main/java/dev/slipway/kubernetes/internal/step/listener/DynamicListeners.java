package dev.slipway.kubernetes.internal.step.listener;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.ClusterAdmin.SettingInForce;
import dev.slipway.core.internal.plan.LiveListeners;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.observe.BrokerListeners;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes the listeners and advertised addresses of running brokers without a restart. New
 * listeners are opened beside the old ones, verified, and then advertised to clients. The old ones
 * are closed last.
 *
 * <p>ZooKeeper stores the dynamic configuration of a broker, which takes precedence over the
 * broker's file at every later start. So only verified addresses are written, and files and dynamic
 * configuration are kept equal. The dynamic configuration is deleted once the broker was started
 * with a file that has the same listeners.
 *
 * @see <a href="https://kafka.apache.org/39/documentation.html#dynamicbrokerconfigs">Kafka:
 *     updating broker configs</a>
 */
public final class DynamicListeners {
  private static final Duration APPLY_TIMEOUT = Duration.ofSeconds(20);
  private static final String NOTHING = "not advertised";

  private final ClusterPlan plan;
  private final KubernetesAccess access;
  private final ClusterAdmin admin;
  private final ProgressTracker tracker;

  public DynamicListeners(KubernetesAccess access, ClusterAdmin admin, ProgressTracker tracker) {
    this.plan = access.plan();
    this.access = access;
    this.admin = admin;
    this.tracker = tracker;
  }

  /**
   * Keeps the current listeners of running brokers when their files change, by writing them to the
   * dynamic configuration. Otherwise a broker that restarts in the meantime would advertise
   * addresses that aren't verified. If the internal listeners of a broker move, its dynamic
   * configuration is deleted instead, because it must start with its new file.
   */
  public void keepCurrent() {
    if (!LiveListeners.canChange(plan)) {
      return;
    }
    for (Change change : changes()) {
      if (!change.samePlaceInside(plan)) {
        deleteDynamicConfig(change);
      } else if (!change.isDynamic && !change.now.equals(change.wanted)) {
        update(change.broker, change.now);
      }
    }
  }

  /**
   * Changes the listeners of all brokers, and waits until they advertise the addresses of the plan.
   *
   * @return true if brokers still have listeners that the plan does not contain
   */
  public boolean advertise() {
    List<Change> brokers = changes();
    if (!LiveListeners.canChange(plan)) {
      brokers.forEach(this::deleteDynamicConfig);
      return false;
    }
    List<Change> changed =
        brokers.stream().filter(change -> !change.now.equals(change.wanted)).toList();
    if (changed.isEmpty()) {
      brokers.stream()
          .filter(change -> change.inFile.equals(Optional.of(change.wanted)))
          .forEach(this::deleteDynamicConfig);
      return false;
    }
    // Brokers refuse an address that another one still advertises, so it is removed there first.
    List<Change> open = carryOut(changed, Change::open);
    AddressVerifier proof = new AddressVerifier(access, tracker);
    changed.forEach(change -> proof.require(change.broker, change.now, change.wanted));
    return carryOut(open, Change::besideOld).stream()
        .anyMatch(change -> !change.now.equals(change.wanted));
  }

  /** Checks the addresses that running brokers get, or have got, by a restart. */
  public void requireNewAddresses() {
    Map<Integer, BrokerListeners> running = new TreeMap<>();
    changes().forEach(change -> running.put(change.broker, change.now));
    new AddressVerifier(access, tracker).requireBeforeRestart(running);
  }

  /** Checks whether {@link #advertise} and {@link #closeOld} have nothing to change. */
  public boolean areAsPlanned() {
    return changes().stream()
        .allMatch(change ->
            LiveListeners.canChange(plan)
                ? change.now.equals(change.wanted)
                    && !(change.isDynamic && change.inFile.equals(Optional.of(change.wanted)))
                : !change.isDynamic);
  }

  /** Closes the listeners that the plan does not contain. */
  public void closeOld() {
    carryOut(changes(), change -> change.wanted);
  }

  /** Deletes the dynamic listeners of all brokers, so that they use their files. */
  public void deleteDynamicConfig() {
    changes().forEach(this::deleteDynamicConfig);
  }

  /** Deletes the dynamic listeners of one broker, so that it uses its file. */
  public void deleteDynamicConfig(int broker) {
    changes().stream().filter(change -> change.broker == broker).forEach(this::deleteDynamicConfig);
  }

  private static Map<String, Optional<String>> unset() {
    return BrokerListeners.SETTINGS.stream()
        .collect(Collectors.toMap(key -> key, key -> Optional.empty()));
  }

  /**
   * Returns the current and the planned listeners of each broker that serves. Others can't be
   * queried.
   */
  private List<Change> changes() {
    Set<Integer> asked = admin.racks().keySet();
    Map<Integer, Map<String, SettingInForce>> inForce =
        admin.settings(
            BrokerListeners.SETTINGS,
            plan.brokers().stream().map(BrokerPlan::id).filter(asked::contains).toList());
    Map<String, Integer> coming = new HashMap<>();
    for (BrokerPlan broker : plan.brokers()) {
      wanted(broker).advertised().values().forEach(address -> coming.put(address, broker.id()));
    }
    List<Change> changes = new ArrayList<>();
    for (BrokerPlan broker : plan.brokers()) {
      Map<String, SettingInForce> settings = inForce.getOrDefault(broker.id(), Map.of());
      BrokerListeners.of(key -> Optional.ofNullable(settings.get(key)).map(SettingInForce::value))
          .ifPresent(now -> {
            Map<String, String> own = new LinkedHashMap<>(now.advertised());
            own.values()
                .removeIf(address -> coming.getOrDefault(address, broker.id()) != broker.id());
            changes.add(
                new Change(
                    broker.id(),
                    now,
                    wanted(broker),
                    BrokerListeners.of(key ->
                        Optional.ofNullable(settings.get(key)).flatMap(SettingInForce::inFile)),
                    settings.values().stream().anyMatch(SettingInForce::changed),
                    own));
          });
    }
    return changes;
  }

  private static BrokerListeners wanted(BrokerPlan broker) {
    return BrokerListeners.of(broker.config()::value).orElseThrow();
  }

  /**
   * Applies one stage of the change to one broker after the other, and waits until all brokers
   * return the new addresses.
   *
   * @return the changes, with the listeners that the brokers have after this stage
   */
  private List<Change> carryOut(List<Change> changes, Function<Change, BrokerListeners> stage) {
    List<Change> before = new ArrayList<>();
    List<Change> after = new ArrayList<>();
    for (Change change : changes) {
      BrokerListeners next = stage.apply(change);
      after.add(change.after(next));
      if (!next.equals(change.now)) {
        if (change.inFile.equals(Optional.of(next))) {
          // A dynamic setting with the same value would take precedence over the next file.
          deleteDynamicConfig(change);
        } else {
          update(change.broker, next);
        }
        before.add(change);
      }
    }
    awaitApplied(before, after);
    return after;
  }

  private void update(int broker, BrokerListeners listeners) {
    Map<String, Optional<String>> settings = new HashMap<>();
    listeners.settings().forEach((key, value) -> settings.put(key, Optional.of(value)));
    admin.change(broker, settings, tracker.left());
    tracker.report("advertise", "broker " + broker + " now advertises " + listeners);
  }

  private void deleteDynamicConfig(Change change) {
    if (change.isDynamic) {
      admin.change(change.broker, unset(), tracker.left());
      tracker.report(
          "advertise",
          "broker " + change.broker + " uses the listeners in its configuration file again");
    }
  }

  /**
   * Waits until the changes have taken effect, and undoes those that have not. A broker receives a
   * change through ZooKeeper some time after it was accepted. If it can't apply the change, it only
   * logs that, and its settings still read as if it had. So the metadata of another broker is
   * checked instead.
   */
  private void awaitApplied(List<Change> before, List<Change> after) {
    if (before.isEmpty()) {
      return;
    }
    Duration left = tracker.left();
    int observer = observer(before);
    Map<Integer, String> others =
        Deadline.exact(left.compareTo(APPLY_TIMEOUT) < 0 ? left : APPLY_TIMEOUT)
            .poll(
                Duration.ofMillis(50), () -> findUnapplied(before, after, observer), Map::isEmpty);
    if (others.isEmpty()) {
      return;
    }
    for (Change change : before) {
      if (others.containsKey(change.broker)) {
        update(change.broker, change.now);
      }
    }
    throw new NotReadyException(
        FailureCode.ADDRESS_UNAVAILABLE,
        "Cluster '"
            + plan.name()
            + "': brokers don't apply the new listeners, and keep the old ones\n  - "
            + others.entrySet().stream()
                .map(broker -> "broker " + broker.getKey() + ": " + broker.getValue())
                .collect(Collectors.joining("\n  - "))
            + "\n  fix: check the logs of these brokers for the reason, then deploy again",
        List.of());
  }

  /** Returns the id of a broker that serves, if possible one whose own listeners don't change. */
  private int observer(List<Change> changed) {
    Set<Integer> others = new TreeSet<>(admin.racks().keySet());
    changed.forEach(change -> others.remove(change.broker));
    return others.stream()
        .filter(plan.brokerIds()::contains)
        .findFirst()
        .orElse(changed.get(0).broker);
  }

  /**
   * Returns the brokers whose new addresses are missing in the metadata of the broker {@code
   * observer}, with a description of the difference.
   */
  private Map<Integer, String> findUnapplied(
      List<Change> before, List<Change> after, int observer) {
    Map<Integer, Map<String, String>> last =
        before.stream().collect(Collectors.toMap(Change::broker, old -> old.now.advertised()));
    Map<Integer, String> known = new HashMap<>();
    Map<String, Map<Integer, String>> advertised = new HashMap<>();
    for (Change change : after) {
      Map<String, String> old = last.getOrDefault(change.broker, change.now.advertised());
      change
          .now
          .ports()
          .forEach((name, port) -> {
            String expected = change.now.advertised().getOrDefault(name, NOTHING);
            if (expected.equals(old.getOrDefault(name, NOTHING))) {
              return;
            }
            String seen =
                advertised
                    .computeIfAbsent(name, asked -> access.advertised(port, observer))
                    .getOrDefault(change.broker, NOTHING);
            if (!seen.equals(expected)) {
              known.merge(
                  change.broker,
                  name + " is " + seen + " (expected: " + expected + ")",
                  (one, other) -> one + ", " + other);
            }
          });
    }
    return known;
  }

  /**
   * The current and the planned listeners of one broker.
   *
   * @param broker the broker's id
   * @param now the current listeners
   * @param wanted the planned listeners
   * @param inFile the listeners in the file with which the broker was started
   * @param isDynamic true if the broker has dynamic settings for its listeners
   * @param own the current advertised addresses, without those that the plan gives to another
   *     broker
   */
  private record Change(
      int broker,
      BrokerListeners now,
      BrokerListeners wanted,
      Optional<BrokerListeners> inFile,
      boolean isDynamic,
      Map<String, String> own) {
    /**
     * Checks whether the listeners for the brokers themselves and for clients inside the Kubernetes
     * cluster keep their bind addresses.
     */
    boolean samePlaceInside(ClusterPlan plan) {
      return Stream.of("client", "internal")
          .map(name -> plan.listener(name).kafkaName())
          .allMatch(name -> Objects.equals(now.bound().get(name), wanted.bound().get(name)));
    }

    BrokerListeners open() {
      return wanted.beside(now).advertising(own);
    }

    BrokerListeners besideOld() {
      return wanted.beside(now);
    }

    Change after(BrokerListeners next) {
      return new Change(broker, next, wanted, inFile, true, own);
    }
  }
}
