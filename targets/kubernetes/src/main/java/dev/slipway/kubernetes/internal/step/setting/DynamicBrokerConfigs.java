package dev.slipway.kubernetes.internal.step.setting;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.ClusterAdmin.SettingInForce;
import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.change.RetentionUnits;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.change.TopicDefaults;
import dev.slipway.core.internal.settings.Setting;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.version.KafkaDefect;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.problem.RequestRefusedException;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.WriteAdmission;
import dev.slipway.kubernetes.internal.render.image.LiveSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Updates the dynamic configuration of running brokers to match their configuration files.
 *
 * <p>A cluster-wide dynamic setting takes precedence over the files, also after a restart. So it is
 * updated whenever the files change. If the files leave a setting out, the dynamic value is deleted
 * after the brokers have started with those files. A dynamic setting of a single broker takes
 * precedence over both, and is left as it is.
 *
 * @see <a href="https://kafka.apache.org/39/documentation.html#dynamicbrokerconfigs">Kafka:
 *     updating broker configs</a>
 */
public final class DynamicBrokerConfigs {
  /** A setting that KRaft clusters store since Kafka 4.1, and refuse to delete (KIP-966). */
  private static final String KEPT_BY_KRAFT = "min.insync.replicas";

  private static final Duration APPLY_TIMEOUT = Duration.ofSeconds(10);

  private final ClusterPlan plan;
  private final ClusterAdmin admin;
  private final ProgressTracker tracker;
  private final Duration applyTimeout;

  public DynamicBrokerConfigs(ClusterPlan plan, ClusterAdmin admin, ProgressTracker tracker) {
    this(plan, admin, tracker, APPLY_TIMEOUT);
  }

  /** Creates an instance with another time limit for brokers to apply a new value. */
  DynamicBrokerConfigs(
      ClusterPlan plan, ClusterAdmin admin, ProgressTracker tracker, Duration applyTimeout) {
    this.applyTimeout = applyTimeout;
    this.plan = plan;
    this.admin = admin;
    this.tracker = tracker;
  }

  /** Deletes the cluster-wide dynamic values of these settings, so that brokers use their files. */
  public void delete(Collection<String> names) {
    Map<String, Optional<String>> deleted = new TreeMap<>();
    names.forEach(name -> deleted.put(name, Optional.empty()));
    if (plan.quorum() instanceof QuorumPlan.Kraft) {
      deleted.remove(KEPT_BY_KRAFT);
    }
    if (!deleted.isEmpty()) {
      names.stream()
          .filter(LiveSettings.THREADS::contains)
          .forEach(name -> steps().approach(name, inFiles(name)));
      requireKeptRetention(deleted);
      admin.changeAll(deleted, tracker.left());
    }
  }

  /**
   * Refuses a change of the defaults of topics after which a running broker would forget its
   * retention. Such a broker was started without the retention in milliseconds that its plan has.
   */
  private void requireKeptRetention(Map<String, Optional<String>> changes) {
    KafkaSpec kafka = plan.spec().kafka();
    if (!KafkaDefect.RETENTION_RESET.affects(kafka.version())
        || Collections.disjoint(changes.keySet(), new TopicDefaults(kafka.version()).names())) {
      return;
    }
    for (Map<String, SettingInForce> broker :
        admin.settings(RetentionUnits.NAMES, running()).values()) {
      if (VersionRules.resetsRetention(kafka, broker, changes)) {
        throw new RequestRefusedException(
            "Kafka "
                + kafka.version()
                + " would reset its retention to seven days ("
                + KafkaDefect.RETENTION_RESET.id()
                + "), until the brokers have "
                + RetentionUnits.MILLIS);
      }
    }
  }

  /** Returns the value to which running brokers return without a dynamic one. */
  private String inFiles(String name) {
    return admin.settings(Set.of(name), running()).values().stream()
        .flatMap(broker -> Stream.ofNullable(broker.get(name)))
        .flatMap(setting -> setting.inFile().stream())
        .findFirst()
        .orElseGet(() -> byDefault(name));
  }

  private String byDefault(String name) {
    return SettingsCatalog.kafkaBroker(plan.spec().kafka().version())
        .find(name)
        .flatMap(Setting::defaultValue)
        .orElse("");
  }

  private ThreadSteps steps() {
    return new ThreadSteps(admin, running(), tracker, applyTimeout);
  }

  /** Sets values for all brokers, in one request after the steps for numbers of threads. */
  void set(Map<String, String> values, Duration timeout) {
    Map<String, Optional<String>> changes = new TreeMap<>();
    values.forEach((name, value) -> {
      if (LiveSettings.THREADS.contains(name)) {
        steps().approach(name, value);
      }
      changes.put(name, Optional.of(value));
    });
    requireKeptRetention(changes);
    admin.changeAll(changes, timeout);
  }

  /**
   * Makes sure that a broker that restarts uses its new file. A dynamic value would hide a bad one
   * until its deletion, and then all brokers would get the bad one at once. And a KRaft broker
   * ignores all dynamic values if a number of threads among them is too far from its file.
   */
  public void prepareRestarts(PlannedSettings planned, StateStore notes) {
    keepDefaults(planned.all(), notes.admission());
    Map<String, String> threads = new TreeMap<>(planned.live());
    threads.keySet().retainAll(LiveSettings.THREADS);
    Set<String> hiding = new TreeSet<>(others(planned.byRestart()).keySet());
    for (String name : notes.read(StateField.REMOVED_SETTINGS)) {
      if (planned.dynamicNames().contains(name) || LiveSettings.isHarmless(name)) {
        continue;
      }
      if (LiveSettings.THREADS.contains(name)) {
        threads.put(name, byDefault(name));
      } else {
        hiding.add(name);
      }
    }
    threads.keySet().retainAll(others(threads).keySet());
    try {
      delete(hiding);
      if (!threads.isEmpty()) {
        set(threads, tracker.left());
      }
    } catch (RequestRefusedException refusal) {
      tracker.report(
          "settings",
          "a setting can't be changed while brokers run, so it needs a restart. Kafka reports: "
              + refusal.getMessage());
    }
  }

  /**
   * Sets the retentions and cleanup policies that brokers have only from their former files, unless
   * the caller has asked for the records that these files delete.
   */
  public void keepDefaults(Map<String, String> files, WriteAdmission admission) {
    Map<String, String> values = new KeptSettings(admin, admission).forRestart(files);
    if (!values.isEmpty()) {
      set(values, tracker.left());
    }
  }

  /** Returns the dynamic values that hide what brokers have in their files already. */
  public Map<String, String> hiding(Map<String, String> files) {
    Map<String, String> values = new TreeMap<>();
    if (!files.isEmpty()) {
      inForce(files)
          .values()
          .forEach(broker ->
              broker.forEach((name, used) -> {
                String wanted = files.getOrDefault(name, "");
                if (!isInForce(name, wanted, used) && startedWith(Map.of(name, wanted), broker)) {
                  values.put(name, used.value());
                }
              }));
    }
    return values;
  }

  /**
   * Deletes the dynamic values of settings that the files {@linkplain
   * SettingChanges#recordRemovedSettings leave out}. Call it after the brokers have started with
   * these files: before that, they would return to the values of the older files.
   *
   * @param names the names of the settings that the files contain
   */
  public void deleteLeftOut(Collection<String> names, StateStore notes) {
    Set<String> leftOut = namesLeftOut(names, notes);
    delete(leftOut);
    if (!leftOut.isEmpty()) {
      tracker.report("settings", "settings removed for all brokers: " + String.join(", ", leftOut));
    }
    notes.write(StateField.REMOVED_SETTINGS, Set.of());
  }

  /**
   * Returns the values of running brokers that differ from these files, by the setting's name. A
   * value is empty if a broker has none.
   */
  public Map<String, Optional<String>> others(Map<String, String> files) {
    if (files.isEmpty()) {
      return Map.of();
    }
    Map<String, Optional<String>> others = new TreeMap<>();
    for (Map<String, SettingInForce> broker : admin.settings(files.keySet(), running()).values()) {
      files.forEach((name, wanted) -> {
        if (!isInForce(name, wanted, broker.get(name))) {
          others.merge(
              name,
              Optional.ofNullable(broker.get(name)).map(SettingInForce::value),
              (first, next) ->
                  losesRecords(name, next, wanted) && !losesRecords(name, first, wanted)
                      ? next
                      : first);
        }
      });
    }
    return Collections.unmodifiableMap(others);
  }

  private static boolean losesRecords(String name, Optional<String> present, String wanted) {
    return Retentions.settingOf(new Subject.Settings(), name)
        .flatMap(setting -> present.filter(value -> Retentions.isStricter(setting, wanted, value)))
        .isPresent();
  }

  /** Returns the values of running brokers that {@link #deleteLeftOut} would delete. */
  public Map<String, String> leftOut(Collection<String> names, StateStore notes) {
    Set<String> leftOut = namesLeftOut(names, notes);
    Map<String, String> values = new TreeMap<>();
    if (!leftOut.isEmpty()) {
      admin
          .settings(leftOut, running())
          .values()
          .forEach(broker -> broker.forEach((name, setting) -> values.put(name, setting.value())));
    }
    return values;
  }

  private Set<String> namesLeftOut(Collection<String> names, StateStore notes) {
    Set<String> leftOut = new TreeSet<>(notes.read(StateField.REMOVED_SETTINGS));
    leftOut.removeAll(names);
    return new KeptSettings(admin, notes.admission()).deletable(leftOut);
  }

  private List<Integer> running() {
    return plan.brokerIds().stream().filter(admin.racks()::containsKey).toList();
  }

  private Map<Integer, Map<String, SettingInForce>> inForce(Map<String, String> files) {
    return admin.settings(files.keySet(), running());
  }

  private static Map<String, String> differing(
      Map<String, String> files, Map<Integer, Map<String, SettingInForce>> inForce) {
    Map<String, String> differing = new TreeMap<>(files);
    differing
        .entrySet()
        .removeIf(wanted ->
            inForce.values().stream()
                .allMatch(broker ->
                    isInForce(wanted.getKey(), wanted.getValue(), broker.get(wanted.getKey()))));
    return differing;
  }

  /**
   * Updates the dynamic configuration of all brokers, and waits until they use it.
   *
   * @param files the settings in the brokers' files that can change at run time
   * @return the names of the nodes that need a restart to use their files, because a broker refuses
   *     a new value or can't apply it at run time
   */
  public List<String> update(Map<String, String> files) {
    Map<Integer, Map<String, SettingInForce>> inForce = inForce(files);
    Map<String, String> differing = differing(files, inForce);
    if (differing.isEmpty()) {
      return List.of();
    }
    Map<String, String> refused = trySet(differing);
    if (!refused.isEmpty()) {
      List<String> restarting = toBeRestarted(refused, inForce);
      if (restarting.isEmpty()) {
        // Before their restarts, brokers would return to the values of older files.
        delete(refused.keySet());
      }
      return restarting;
    }
    tracker.report(
        "settings",
        "settings changed for all brokers: "
            + ShortList.of(List.copyOf(differing.entrySet()), differing.size()));
    return awaitApplied(differing);
  }

  /**
   * Changes all settings in one request, or one by one if the brokers refuse it. Accepted settings
   * stay changed.
   *
   * @return the settings that were refused
   */
  private Map<String, String> trySet(Map<String, String> wanted) {
    try {
      set(wanted, tracker.left());
      return Map.of();
    } catch (RequestRefusedException refusal) {
      Map<String, String> refused = new TreeMap<>(wanted);
      if (wanted.size() > 1) {
        refused.clear();
        wanted.forEach((name, value) -> refused.putAll(trySet(Map.of(name, value))));
      } else {
        tracker.report(
            "settings",
            "a setting can't be changed while brokers run, so it needs a restart. Kafka reports: "
                + refusal.getMessage());
      }
      return Collections.unmodifiableMap(refused);
    }
  }

  /**
   * Returns the brokers that don't apply the new values. Only the broker that gets the request
   * validates it, against its own state. Another broker may be unable to apply the change from its
   * state: then it logs an error and keeps its old value.
   */
  private List<String> awaitApplied(Map<String, String> changes) {
    List<Integer> ids = running();
    Deadline.Attempt<List<String>, RuntimeException> check =
        () -> {
          Map<Integer, Map<String, SettingInForce>> inForce = admin.settings(changes.keySet(), ids);
          return plan.brokers().stream()
              .filter(broker ->
                  ids.contains(broker.id())
                      && !isInForce(changes, inForce.getOrDefault(broker.id(), Map.of())))
              .map(BrokerPlan::name)
              .toList();
        };
    List<String> unable =
        Deadline.exact(applyTimeout).poll(Duration.ofMillis(100), check, List::isEmpty);
    if (!unable.isEmpty()) {
      // A request may take until the deadline and return an older state, so one more follows.
      unable = check.run();
    }
    // If no broker has the value, they apply it but return it in another notation.
    return unable.size() < ids.size() ? unable : List.of();
  }

  private static boolean isInForce(Map<String, String> wanted, Map<String, SettingInForce> there) {
    return wanted.entrySet().stream()
        .allMatch(setting ->
            isInForce(setting.getKey(), setting.getValue(), there.get(setting.getKey())));
  }

  /**
   * Returns the nodes that were started with other values. Controllers don't return the values of
   * their files, so they are restarted if any broker is.
   */
  private List<String> toBeRestarted(
      Map<String, String> wanted, Map<Integer, Map<String, SettingInForce>> inForce) {
    List<String> brokers =
        plan.brokers().stream()
            .filter(broker -> !startedWith(wanted, inForce.getOrDefault(broker.id(), Map.of())))
            .map(BrokerPlan::name)
            .toList();
    Stream<String> controllers =
        plan.workload(NodeRole.CONTROLLER).stream()
            .flatMap(workload -> workload.nodes().stream())
            .map(NodePlan::name);
    return brokers.isEmpty() ? brokers : Stream.concat(controllers, brokers.stream()).toList();
  }

  private static boolean isInForce(String name, String wanted, @Nullable SettingInForce there) {
    return there != null && (there.changed() || SettingValues.areSame(name, wanted, there.value()));
  }

  private static boolean startedWith(
      Map<String, String> wanted, Map<String, SettingInForce> inForce) {
    return wanted.entrySet().stream()
        .allMatch(setting ->
            Optional.ofNullable(inForce.get(setting.getKey()))
                .flatMap(SettingInForce::inFile)
                .filter(
                    inFile -> SettingValues.areSame(setting.getKey(), setting.getValue(), inFile))
                .isPresent());
  }
}
