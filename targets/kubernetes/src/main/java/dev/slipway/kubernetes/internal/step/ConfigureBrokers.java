package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.changeset.PlannedChanges;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.setting.DynamicBrokerConfigs;
import dev.slipway.kubernetes.internal.step.setting.KeptSettings;
import dev.slipway.kubernetes.internal.step.setting.PlannedSettings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Updates the dynamic settings of running brokers. Brokers that report other settings than their
 * files, or refuse a setting at run time, are restarted.
 */
final class ConfigureBrokers implements DeploymentStep {
  private static final int MAX_NAMES = 10;

  @Override
  public Kind kind() {
    return Kind.SETTINGS;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return DeploymentSteps.step(Kind.SETTINGS, "brokers", difference.settings().all());
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    BrokerSettings settings = BrokerSettings.of(cluster);
    return Work.of(
            Kind.SETTINGS,
            "brokers",
            cluster.difference().settings().withDrift(settings.dynamic()).all())
        .withValues(
            cluster
                .running()
                .map(before -> PlannedChanges.settings(before, cluster.goal(), settings.inForce()))
                .orElse(List.of()));
  }

  @Override
  public void run(Rollout rollout) {
    Set<String> restarted = new HashSet<>();
    List<String> outdated = new ArrayList<>();
    do {
      rollout.withAllBrokers(admin -> {
        outdated.clear();
        // The brokers may not have served earlier, or may use other defaults than their files.
        rollout.setTopics(
            Optional.of(
                rollout
                    .difference()
                    .topicProtection()
                    .requests()
                    .apply(admin, rollout.annotations())));
        if (!rollout.restartsBrokersLater()) {
          outdated.addAll(update(rollout, admin, restarted));
        }
      });
      if (!outdated.isEmpty()) {
        rollout
            .plan()
            .workloads()
            .forEach(workload -> rollout.pods().restart().run(workload, outdated));
        rollout.noteRestart();
      }
    } while (restarted.addAll(outdated));
  }

  /**
   * Changes the settings, and returns the nodes that have to restart before the rest can follow.
   *
   * @param restarted the nodes that earlier calls have returned
   */
  private static Set<String> update(Rollout rollout, ClusterAdmin admin, Set<String> restarted) {
    ProgressTracker tracker = rollout.context().tracker();
    StateStore notes = rollout.annotations();
    DynamicBrokerConfigs running = new DynamicBrokerConfigs(rollout.plan(), admin, tracker);
    PlannedSettings settings = new PlannedSettings(rollout.difference().rendered());
    running.prepareRestarts(settings, notes);
    Set<String> outdated =
        new TreeSet<>(
            running.update(new KeptSettings(admin, notes.admission()).ofBrokers(settings.live())));
    settings
        .outdated(admin, broker -> true)
        .forEach((broker, deltas) -> {
          outdated.add(broker);
          tracker.warn(
              "settings",
              broker
                  + " runs with settings that differ from its configuration file: "
                  + ShortList.of(deltas.stream().map(Delta::path).toList(), MAX_NAMES));
        });
    outdated.removeAll(restarted);
    if (outdated.isEmpty()) {
      running.deleteLeftOut(settings.dynamicNames(), notes);
    }
    return outdated;
  }
}
