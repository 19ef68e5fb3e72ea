package dev.slipway.kubernetes.internal.step.setting;

import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.observe.BrokerConfigFiles;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import dev.slipway.kubernetes.internal.render.DynamicSettings;
import dev.slipway.kubernetes.internal.render.image.LiveSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The broker settings that can change at run time, before and after a deployment.
 *
 * @param before the settings in the existing files; empty if there are no brokers yet
 * @param after the {@linkplain LiveSettings live settings} in the new files
 */
public record SettingChanges(Map<String, String> before, Map<String, String> after) {
  /**
   * Compares the configuration files among the existing objects with those among the wanted ones.
   */
  public static SettingChanges of(
      ClusterPlan plan,
      Collection<? extends HasMetadata> there,
      Collection<? extends HasMetadata> wanted) {
    Map<String, String> before = new TreeMap<>(DynamicSettings.of(plan).among(file(plan, there)));
    Map<String, String> after = DynamicSettings.of(plan).among(planned(plan, wanted));
    before.keySet().removeAll(LiveSettings.byRestart(plan, after).keySet());
    return new SettingChanges(before, LiveSettings.live(plan, after));
  }

  /** Returns the settings of the first broker among the objects of a plan. */
  static Map<String, String> planned(ClusterPlan plan, Collection<? extends HasMetadata> wanted) {
    // There are no files as long as a NodePort isn't assigned.
    return plan.complete() ? file(plan, wanted) : plan.brokers().get(0).config().values();
  }

  /** Returns the settings in the first file of a broker among these objects. */
  static Map<String, String> file(ClusterPlan plan, Collection<? extends HasMetadata> objects) {
    Map<String, Map<String, String>> files = BrokerConfigFiles.settings(objects);
    return plan.brokers().stream()
        .flatMap(broker -> Stream.ofNullable(files.get(broker.name())))
        .findFirst()
        .orElse(Map.of());
  }

  /**
   * Returns a copy whose previous values are those that the brokers use, where these differ from
   * their files.
   *
   * @param others the values that brokers use, by the setting's name
   */
  public SettingChanges withDrift(Map<String, Optional<String>> others) {
    return new SettingChanges(SettingValues.with(before, others), after);
  }

  /**
   * Records the settings that the new files leave out, before the files are replaced. Brokers may
   * have dynamic values for them, which have to be deleted later.
   */
  public void recordRemovedSettings(StateStore notes) {
    Set<String> leftOut = new TreeSet<>(before.keySet());
    leftOut.removeAll(after.keySet());
    notes.add(StateField.REMOVED_SETTINGS, leftOut);
  }

  /** Lists the settings that running brokers receive, and then those that are deleted. */
  public List<ChangeItem> all() {
    Map<String, String> changes = new TreeMap<>(after);
    before.forEach((name, value) ->
        changes.computeIfPresent(
            name, (key, next) -> SettingValues.areSame(name, value, next) ? null : next));
    List<ChangeItem> all = new ArrayList<>();
    if (!before.isEmpty()) {
      changes.keySet().forEach(name -> all.add(change(name)));
    }
    Map<String, String> removed = new TreeMap<>(before);
    removed.keySet().removeAll(after.keySet());
    removed.keySet().forEach(name -> all.add(change(name)));
    return all;
  }

  private ChangeItem change(String name) {
    return ChangeItem.of(
        Action.PATCH,
        ChangeSubject.Part.BROKERS,
        ValueChange.ofSetting(ValueChange.Kind.DYNAMIC, name, before.get(name), after.get(name)));
  }
}
