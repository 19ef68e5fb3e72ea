package dev.slipway.kubernetes.internal.step.setting;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.ClusterAdmin.SettingInForce;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.observe.BrokerConfigFiles;
import dev.slipway.kubernetes.internal.render.DynamicSettings;
import dev.slipway.kubernetes.internal.render.image.LiveSettings;
import dev.slipway.kubernetes.internal.render.image.SecretData;
import dev.slipway.kubernetes.internal.render.image.StartScript;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings in the planned files of the brokers, to compare them with what brokers report. A pod
 * doesn't show what its broker uses, since each start of a container reads the files anew.
 */
public final class PlannedSettings {
  /** The settings that Kafka adds, and those whose changes restart no broker. */
  private static final Set<String> IGNORED =
      Set.of(
          "broker.id",
          "node.id",
          "listeners",
          "advertised.listeners",
          "listener.security.protocol.map",
          "controller.quorum.bootstrap.servers");

  private final RenderedPlan rendered;
  private final ClusterPlan plan;
  private final Map<String, String> all;
  private final Map<String, String> dynamic;

  public PlannedSettings(RenderedPlan rendered) {
    this.rendered = rendered;
    this.plan = rendered.plan();
    this.all = SettingChanges.planned(plan, rendered.filesOfNodes().toList());
    this.dynamic = DynamicSettings.of(plan).among(all);
  }

  /** Returns all settings of the first broker. */
  public Map<String, String> all() {
    return all;
  }

  /** Returns the settings that change on all brokers at once. */
  public Map<String, String> live() {
    return LiveSettings.live(plan, dynamic);
  }

  /** Returns the settings that can have a dynamic value, but change by a rolling restart. */
  public Map<String, String> byRestart() {
    return LiveSettings.byRestart(plan, dynamic);
  }

  /** Returns the names of both kinds. */
  public Set<String> dynamicNames() {
    return dynamic.keySet();
  }

  /**
   * Returns the settings for which brokers have to restart, by the name of the broker. Brokers
   * report neither secrets nor the settings of plug-ins.
   *
   * @param which selects the brokers by name; all of them have to respond
   */
  public Map<String, List<Delta>> outdated(ClusterAdmin admin, Predicate<String> which) {
    Map<String, Map<String, String>> files =
        BrokerConfigFiles.settings(rendered.filesOfNodes().toList());
    List<Integer> ids =
        plan.brokers().stream()
            .filter(broker -> which.test(broker.name()) && files.containsKey(broker.name()))
            .map(BrokerPlan::id)
            .toList();
    Map<String, List<Delta>> outdated = new TreeMap<>();
    admin
        .settings(compared(), ids)
        .forEach((id, reported) -> {
          String broker = plan.broker(id).name();
          new TreeMap<>(reported)
              .forEach((name, used) -> {
                String wanted = files.getOrDefault(broker, Map.of()).get(name);
                if (wanted == null ? used.inFile().isPresent() : differs(name, wanted, used)) {
                  outdated
                      .computeIfAbsent(broker, first -> new ArrayList<>())
                      .add(
                          Delta.of(
                              new Subject.Settings(),
                              name,
                              used.inFile().orElse(used.value()),
                              wanted));
                }
              });
        });
    return outdated;
  }

  private boolean differs(String name, String wanted, SettingInForce used) {
    return SettingValues.isLiteral(wanted)
        && used.inFile().filter(value -> SettingValues.areSame(name, wanted, value)).isEmpty()
        && !(dynamic.containsKey(name)
            && (used.changed() || SettingValues.areSame(name, wanted, used.value())));
  }

  /** Returns the settings that come from the files, and not from the command of a container. */
  private Set<String> compared() {
    StatefulSet set = rendered.set(NodeRole.BROKER).orElseThrow();
    String start =
        Stream.concat(
                set.getSpec().getTemplate().getSpec().getContainers().stream()
                    .flatMap(container ->
                        Stream.concat(
                            container.getCommand().stream(), container.getArgs().stream())),
                rendered
                    .filesOfNodes()
                    .map(files -> SecretData.files(files).getOrDefault(StartScript.FILE, "")))
            .collect(Collectors.joining(" "));
    Set<String> names = SettingsCatalog.kafkaBroker(plan.spec().kafka().version()).names();
    names.removeAll(IGNORED);
    names.removeAll(live().keySet());
    names.removeIf(name -> start.contains(name + "="));
    return names;
  }
}
