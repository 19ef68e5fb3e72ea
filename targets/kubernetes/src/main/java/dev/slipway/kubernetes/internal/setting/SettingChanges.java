package dev.slipway.kubernetes.internal.setting;

import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.internal.observe.BrokerConfigFiles;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.render.DynamicSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The broker settings that can change at run time, before and after a deployment.
 *
 * @param before the settings in the existing files; empty if there are no brokers yet
 * @param after the settings in the new files
 * @param leftOver the dynamic values of an interrupted deployment that are deleted
 */
public record SettingChanges(
    Map<String, String> before, Map<String, String> after, Map<String, String> leftOver) {
  /**
   * Compares the configuration files among the existing objects with those among the wanted ones.
   */
  public static SettingChanges of(
      ClusterPlan plan,
      Collection<? extends HasMetadata> there,
      Collection<? extends HasMetadata> wanted) {
    // There are no files as long as a NodePort isn't assigned.
    return new SettingChanges(
        configured(plan, there),
        plan.complete()
            ? configured(plan, wanted)
            : DynamicSettings.of(plan).among(plan.brokers().get(0).config().values()),
        Map.of());
  }

  /**
   * Returns the settings in the brokers' files that can change at run time. They are the same for
   * each broker.
   */
  public static Map<String, String> configured(
      ClusterPlan plan, Collection<? extends HasMetadata> objects) {
    Map<String, Map<String, String>> files = BrokerConfigFiles.settings(objects);
    return plan.brokers().stream()
        .map(BrokerPlan::name)
        .filter(files::containsKey)
        .findFirst()
        .map(first -> DynamicSettings.of(plan).among(files.getOrDefault(first, Map.of())))
        .orElse(Map.of());
  }

  /**
   * Returns a copy whose previous values are those that the brokers use, where these differ from
   * their files.
   *
   * @param others the values that brokers use, by the setting's name
   */
  public SettingChanges withDrift(Map<String, String> others) {
    Map<String, String> inForce = new TreeMap<>(before);
    inForce.putAll(others);
    Map<String, String> deleted = new TreeMap<>(others);
    deleted.keySet().removeAll(after.keySet());
    return new SettingChanges(inForce, after, deleted);
  }

  /**
   * Records the settings that the new files leave out, before the files are replaced. Brokers may
   * have dynamic values for them, which have to be deleted later.
   */
  public void recordRemovedSettings(DeploymentAnnotations notes) {
    Set<String> leftOut = new TreeSet<>(before.keySet());
    leftOut.removeAll(after.keySet());
    notes.add(AnnotationKey.REMOVED_SETTINGS, leftOut);
  }

  /**
   * Lists the settings that running brokers receive. Settings that the new files leave out aren't
   * among them, since they need a restart.
   */
  public List<Change> all() {
    Map<String, String> changes = new TreeMap<>(after);
    changes.entrySet().removeAll(before.entrySet());
    List<Change> all = new ArrayList<>();
    if (!before.isEmpty()) {
      changes.forEach(
          (name, value) ->
              all.add(
                  new Change(
                      Action.PATCH,
                      "all brokers",
                      "set "
                          + name
                          + "="
                          + value
                          + (before.containsKey(name)
                              ? " (before: " + before.get(name) + ")"
                              : ""))));
    }
    leftOver.forEach(
        (name, value) ->
            all.add(
                new Change(
                    Action.PATCH, "all brokers", "delete " + name + " (before: " + value + ")")));
    return all;
  }
}
