package dev.slipway.kubernetes.internal.step.setting;

import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.TopicDefaults;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.state.TopicSetting;
import dev.slipway.kubernetes.internal.call.write.SpecifiedValues;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Gives topics their own values before the defaults of the brokers change. A topic that still
 * inherited its retention would lose records that both specifications keep.
 */
public final class TopicProtection {
  static final String POLICY = "cleanup.policy";
  private static final Set<String> RETENTIONS = Set.of("retention.ms", "retention.bytes");

  private final ClusterPlan plan;
  private final TopicDefaults defaults;
  private final Map<String, String> before;
  private final Map<String, String> after;

  public TopicProtection(RenderedPlan rendered, ExistingObjects observed) {
    this.plan = rendered.plan();
    this.defaults = new TopicDefaults(plan.spec().kafka().version());
    Map<String, String> file = SettingChanges.file(plan, observed.light().toList());
    this.before =
        file.isEmpty()
            ? KeptVolumes.read(observed).map(SpecifiedValues::ofBrokers).orElse(file)
            : file;
    this.after = SettingChanges.planned(plan, rendered.filesOfNodes().toList());
  }

  /** Checks whether the files change a default on which the planned settings of a topic depend. */
  public boolean isNeeded() {
    return plan.topics().stream()
        .flatMap(topic -> names(topic).stream())
        .distinct()
        .anyMatch(name -> changes(name) || changes(POLICY));
  }

  /**
   * Returns the planned settings of a topic. Its retention matters until it has its planned policy.
   */
  private static Set<String> names(TopicPlan topic) {
    Set<String> names = new HashSet<>(topic.settings().keySet());
    if (names.contains(POLICY)) {
      names.addAll(RETENTIONS);
    }
    return names;
  }

  private boolean changes(String name) {
    return !defaults.inherited(name, before).equals(defaults.inherited(name, after));
  }

  /** Returns the requests that give the topics their values. */
  public ProtectionRequests requests() {
    return new ProtectionRequests(this, plan, after);
  }

  /**
   * Returns the settings to read, by topic. The deletion of a setting is admitted by the value that
   * it has.
   *
   * @param toDelete the settings that still have to be deleted
   */
  Map<String, Set<String>> toRead(Set<TopicSetting> toDelete) {
    Map<String, Set<String>> read =
        plan.topics().stream().collect(Collectors.toMap(TopicPlan::name, TopicProtection::names));
    TopicSettings.byTopic(toDelete)
        .forEach((topic, leftOut) ->
            Optional.ofNullable(read.get(topic)).ifPresent(names -> names.addAll(leftOut)));
    return read;
  }

  /** Returns the values that existing topics get, by topic. */
  Map<String, Map<String, Optional<String>>> changes(
      Map<String, TopicState> existing, UpdateScope scope) {
    Map<String, Map<String, Optional<String>>> changes = new TreeMap<>();
    for (TopicPlan topic : plan.topics()) {
      Optional.ofNullable(existing.get(topic.name()))
          .filter(state -> scope.hasTopic(topic.name()))
          .map(state -> values(topic, state))
          .filter(values -> !values.isEmpty())
          .ifPresent(values -> changes.put(topic.name(), values));
    }
    return changes;
  }

  /** Returns the changed settings. */
  static Set<TopicSetting> keys(Map<String, Map<String, Optional<String>>> changes) {
    Set<TopicSetting> keys = new HashSet<>();
    changes.forEach((topic, values) ->
        values.keySet().forEach(name -> keys.add(new TopicSetting(topic, name))));
    return keys;
  }

  /**
   * Returns a longer retention, and the present values that would change with a default. Other
   * planned values follow at the end, since they may depend on new defaults or replicas.
   */
  private Map<String, Optional<String>> values(TopicPlan topic, TopicState state) {
    boolean getsPolicy =
        !SettingValues.areSame(
            POLICY,
            topic.settings().getOrDefault(POLICY, ""),
            state.settings().getOrDefault(POLICY, ""));
    Map<String, Optional<String>> values = new TreeMap<>();
    Map<String, String> relevant = new TreeMap<>(state.settings());
    relevant.keySet().retainAll(names(topic));
    relevant.forEach((name, present) -> {
      String planned = topic.settings().getOrDefault(name, present);
      if (RETENTIONS.contains(name) && isHigher(planned, present)) {
        values.put(name, Optional.of(planned));
      } else if (!state.own().contains(name)
          && (getsPolicy || topic.settings().containsKey(name))
          && (changes(name)
              || !SettingValues.areSame(
                  name, defaults.inherited(name, after).orElse(present), present))) {
        values.put(name, Optional.of(present));
      }
    });
    return values;
  }

  /**
   * Refuses defaults that would delete records at the start of brokers, before a topic can get its
   * own value.
   *
   * @param notDeleted the settings that topics still have
   */
  public void requireSafeStart(ClusterSpec deployed, Set<TopicSetting> notDeleted) {
    Set<TopicSetting> own = new HashSet<>(notDeleted);
    deployed
        .kafka()
        .topics()
        .forEach(topic ->
            topic
                .settings()
                .keySet()
                .forEach(name -> own.add(new TopicSetting(topic.name(), name))));
    requireSafeStart(own);
  }

  /** Refuses the same for the volumes of a deleted cluster. */
  public void requireSafeStart(SpecifiedValues deleted) {
    requireSafeStart(deleted.names());
  }

  private void requireSafeStart(Set<TopicSetting> own) {
    List<String> unprotected = new ArrayList<>();
    for (TopicPlan topic : plan.topics()) {
      topic
          .settings()
          .forEach((name, planned) -> {
            String next = defaults.inherited(name, after).orElse(planned);
            boolean deletesMore =
                RETENTIONS.contains(name)
                    ? isHigher(planned, next) && (falls(name) || changes(POLICY))
                    : name.equals(POLICY)
                        && (changes(name) || RETENTIONS.stream().anyMatch(this::falls))
                        && !SettingValues.areSame(name, planned, next);
            if (deletesMore && !own.contains(new TopicSetting(topic.name(), name))) {
              unprotected.add(
                  "topic %s would inherit %s=%s instead of %s, and could lose records"
                      .formatted(topic.name(), name, next, planned));
            }
          });
    }
    Findings.requireNone(
        FailureCode.DATA_AT_RISK,
        "Cluster '"
            + plan.name()
            + "' is unavailable, so topics can't get their own settings before the defaults of the brokers change",
        unprotected,
        "deploy the settings of the topics first, and the defaults of the brokers afterwards");
  }

  private boolean falls(String name) {
    return isHigher(
        defaults.inherited(name, before).orElse(""), defaults.inherited(name, after).orElse(""));
  }

  private static boolean isHigher(String one, String other) {
    return SettingValues.limit(Optional.of(one), 0) > SettingValues.limit(Optional.of(other), 0);
  }
}
