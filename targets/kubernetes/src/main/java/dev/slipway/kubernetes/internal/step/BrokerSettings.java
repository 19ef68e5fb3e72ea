package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.step.setting.DynamicBrokerConfigs;
import dev.slipway.kubernetes.internal.step.setting.KeptSettings;
import dev.slipway.kubernetes.internal.step.setting.PlannedSettings;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of the running brokers that differ from their planned files.
 *
 * @param dynamic the values that change while the brokers run; empty if a broker has none
 * @param outdated the settings for which a broker has to restart, by broker
 * @param untilRestart those of them that an interrupted deployment has replaced in the files
 */
record BrokerSettings(
    Map<String, Optional<String>> dynamic,
    Map<String, List<Delta>> outdated,
    Map<String, String> untilRestart) {

  /** Reads the settings. There are no differences if they can't be read. */
  static BrokerSettings of(ClusterInspection cluster) {
    return cluster.once(
        BrokerSettings.class,
        () ->
            cluster
                .read(NotCompared.Kind.SETTINGS, admin -> read(cluster, admin))
                .orElse(new BrokerSettings(Map.of(), Map.of(), Map.of())));
  }

  /** Returns the settings for which brokers restart in this call, by broker. */
  static Map<String, List<Delta>> causingRestarts(ClusterInspection cluster) {
    return cluster.difference().isOnlyRestart() ? Map.of() : of(cluster).outdated();
  }

  private static BrokerSettings read(ClusterInspection cluster, ClusterAdmin admin) {
    ClusterPlan running = cluster.running().orElseThrow();
    StateStore notes = cluster.annotations();
    DynamicBrokerConfigs configs =
        new DynamicBrokerConfigs(running, admin, cluster.context().tracker());
    PlannedSettings planned = new PlannedSettings(cluster.difference().rendered());
    Map<String, Optional<String>> dynamic =
        new TreeMap<>(
            configs.others(new KeptSettings(admin, notes.admission()).ofBrokers(planned.live())));
    configs
        .hiding(planned.byRestart())
        .forEach((name, value) -> dynamic.put(name, Optional.of(value)));
    configs
        .leftOut(planned.dynamicNames(), notes)
        .forEach((name, value) -> dynamic.put(name, Optional.of(value)));
    List<String> brokers = PodNames.nodes(running, NodeRole.BROKER);
    Map<String, List<Delta>> outdated =
        planned.outdated(
            admin, broker -> brokers.contains(broker) && cluster.difference().isReady(broker));
    Map<String, String> stored = running.brokers().get(0).config().values();
    Map<String, String> next = cluster.goal().brokers().get(0).config().values();
    Map<String, String> untilRestart = new TreeMap<>();
    // The summary has the changes of the specification already.
    outdated.values().stream()
        .flatMap(List::stream)
        .filter(delta ->
            Objects.equals(stored.get(delta.path()), next.get(delta.path()))
                && delta.after().equals(Optional.ofNullable(next.get(delta.path()))))
        .forEach(delta -> untilRestart.put(delta.path(), delta.before().orElseThrow()));
    return new BrokerSettings(dynamic, outdated, untilRestart);
  }

  /** Returns the values that the brokers use in place of those in their files. */
  Map<String, Optional<String>> inForce() {
    Map<String, Optional<String>> inForce = new TreeMap<>();
    untilRestart.forEach((name, value) -> inForce.put(name, Optional.of(value)));
    inForce.putAll(dynamic);
    return inForce;
  }
}
