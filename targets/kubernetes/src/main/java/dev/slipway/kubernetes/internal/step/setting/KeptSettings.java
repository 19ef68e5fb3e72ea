package dev.slipway.kubernetes.internal.step.setting;

import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Reason;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.kubernetes.internal.call.write.HandChanges;
import dev.slipway.kubernetes.internal.call.write.WriteAdmission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Removes the changes of retentions and cleanup policies that {@link HandChanges} keeps from the
 * work of a call. An instance reads the brokers at most once, and only if a value is inherited.
 */
public final class KeptSettings {

  private final ClusterAdmin admin;
  private final WriteAdmission admission;
  private @Nullable Retentions running;

  public KeptSettings(ClusterAdmin admin, WriteAdmission admission) {
    this.admin = admin;
    this.admission = admission;
  }

  private Retentions running() {
    if (running == null) {
      Set<Integer> brokers = admin.racks().keySet();
      if (brokers.isEmpty()) {
        String reason = "no broker is registered";
        throw new BrokersUnavailableException(reason, new TimeoutException(reason));
      }
      running = new Retentions(admin.settings(Retentions.OF_BROKERS, brokers).values());
    }
    return running;
  }

  /**
   * Reads topics. Brokers can have different defaults, so a topic that is to get a value of its own
   * has the inherited value that keeps most records.
   *
   * @param names the settings to read, by topic
   */
  public Map<String, TopicState> read(List<TopicPlan> planned, Map<String, Set<String>> names) {
    Map<String, TopicState> states = new TreeMap<>(admin.topics(names));
    for (TopicPlan topic : planned) {
      states.computeIfPresent(
          topic.name(),
          (same, state) -> {
            Map<String, String> settings = new HashMap<>(state.settings());
            for (String name : Retentions.OF_TOPICS) {
              if (topic.settings().containsKey(name) && !state.own().contains(name)) {
                settings.put(
                    name,
                    effective(
                            topic.name(),
                            state,
                            name,
                            Optional.ofNullable(topic.settings().get(name)))
                        .before()
                        .orElseThrow());
              }
            }
            return new TopicState(
                state.partitions(),
                state.fewestReplicas(),
                state.mostReplicas(),
                settings,
                state.own());
          });
    }
    return states;
  }

  private Delta effective(String topic, TopicState state, String name, Optional<String> value) {
    Optional<String> own =
        Optional.ofNullable(state.settings().get(name)).filter(any -> state.own().contains(name));
    return Retentions.ofTopic(
        new Delta(new Subject.Topic(topic), name, own, value, Reason.DIFFERS), this::running);
  }

  /**
   * Checks whether a topic keeps what it has, in place of a value or of the deletion of its own.
   */
  boolean keeps(String topic, TopicState state, String name, Optional<String> value) {
    return Retentions.OF_TOPICS.contains(name)
        && admission.updateScope().hasTopic(topic)
        && (value.isPresent() || state.own().contains(name))
        && admission.handChanges().keeps(effective(topic, state, name, value), value.isEmpty());
  }

  /**
   * Checks whether a topic goes on inheriting a value: it keeps that value in place of the planned
   * one, and the call doesn't make the default stricter.
   *
   * @param files the planned settings of the brokers
   */
  boolean keepsInheriting(
      TopicPlan topic, TopicState state, String name, Map<String, String> files) {
    if (state.own().contains(name)
        || !keeps(topic.name(), state, name, Optional.ofNullable(topic.settings().get(name)))) {
      return false;
    }
    Delta next = running().ofDefault(name, Optional.of(Retentions.inherited(name, files)));
    return !Retentions.deletesRecords(next) || !admission.handChanges().permitsLoss(next);
  }

  /** Returns the plans without the settings that their topics keep. */
  public List<TopicPlan> ofTopics(List<TopicPlan> planned, Map<String, TopicState> existing) {
    List<TopicPlan> plans = new ArrayList<>();
    for (TopicPlan topic : planned) {
      TopicState state = existing.get(topic.name());
      Map<String, String> settings = new TreeMap<>(topic.settings());
      plans.add(
          state != null
                  && settings
                      .entrySet()
                      .removeIf(setting ->
                          keeps(
                              topic.name(),
                              state,
                              setting.getKey(),
                              Optional.of(setting.getValue())))
              ? new TopicPlan(
                  topic.name(),
                  topic.partitions(),
                  topic.replicas(),
                  topic.replicasAsked(),
                  settings)
              : topic);
    }
    return plans;
  }

  /** Returns the settings for all brokers without those that they keep. */
  public Map<String, String> ofBrokers(Map<String, String> files) {
    Map<String, String> settings = new TreeMap<>(files);
    settings
        .entrySet()
        .removeIf(setting -> keepsDefault(setting.getKey(), Optional.of(setting.getValue())));
    return settings;
  }

  /** Returns the names of the dynamic settings that may be deleted for all brokers. */
  Set<String> deletable(Collection<String> names) {
    Set<String> deletable = new TreeSet<>(names);
    deletable.removeIf(name -> keepsDefault(name, Optional.empty()) || keepsHidden(name));
    return deletable;
  }

  /** Checks for a default whose value no broker reports, and that the caller hasn't changed. */
  private boolean keepsHidden(String name) {
    return Retentions.settingOf(new Subject.Settings(), name)
        .filter(setting -> running().isHidden(setting))
        .map(setting -> running().ofDefault(setting, Optional.empty()))
        .filter(deletion -> !admission.handChanges().permitsLoss(deletion))
        .isPresent();
  }

  private boolean keepsDefault(String name, Optional<String> value) {
    return Retentions.settingOf(new Subject.Settings(), name)
        .filter(setting ->
            admission.handChanges().keeps(running().ofDefault(setting, value), value.isEmpty()))
        .isPresent();
  }

  /**
   * Returns the dynamic values that brokers need before they restart with these files. They have
   * started with other files, and nobody has asked for the records that the new ones delete.
   */
  public Map<String, String> forRestart(Map<String, String> files) {
    Map<String, String> values = new TreeMap<>();
    for (String name : Retentions.OF_TOPICS) {
      String next = Retentions.inherited(name, files);
      Delta restart = running().ofDefault(name, Optional.of(next));
      if (!SettingValues.isReference(next)
          && running().isFromFiles(name)
          && !Retentions.deletesRecords(running().ofDefault(name, restart.before()))
          && admission.handChanges().keeps(restart, false)) {
        values.put(restart.path(), restart.before().orElseThrow());
      }
    }
    return values;
  }

  /**
   * Returns the dynamic settings without which the running brokers, or those with these files,
   * would delete records. A value that no broker reports counts as one of them.
   */
  public Set<String> protecting(Map<String, String> files) {
    return Retentions.OF_TOPICS.stream()
        .filter(name ->
            running().isHidden(name)
                || Retentions.deletesRecords(running().ofDefault(name, Optional.empty()))
                || Retentions.deletesRecords(
                    running().ofDefault(name, Optional.of(Retentions.inherited(name, files)))))
        .map(Retentions::ofBrokers)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
