package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.render.image.LiveSettings;
import dev.slipway.kubernetes.internal.step.difference.RestartSelection;
import dev.slipway.kubernetes.internal.step.setting.DynamicBrokerConfigs;
import dev.slipway.kubernetes.internal.step.setting.PlannedSettings;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The steps of a deployment that a restart without a change has, in the same order. */
public final class RestartSteps {
  private static final List<DeploymentStep> ALL =
      DeploymentSteps.ALL.stream()
          .filter(step ->
              step instanceof RestartPods
                  || step instanceof RemoveTemporaryReplicas
                  || step instanceof RemoveThrottle)
          .toList();

  private RestartSteps() {}

  /** Returns the work of the steps, or throws if it is impossible. Nothing is changed. */
  public static Work inspect(ClusterInspection cluster) {
    new Preconditions(cluster.context()).requireKnown(cluster.difference());
    ALL.forEach(step -> step.require(cluster));
    requireDynamicSettings(cluster);
    return ALL.stream().map(step -> step.inspect(cluster)).reduce(Work.NONE, Work::and);
  }

  /** Checks the numbers of threads, which a deployment would change before its first restart. */
  private static void requireDynamicSettings(ClusterInspection cluster) {
    ClusterPlan plan = cluster.plan();
    Map<String, String> threads =
        new TreeMap<>(new PlannedSettings(cluster.difference().rendered()).live());
    threads.keySet().retainAll(LiveSettings.THREADS);
    if (plan.usesKraft(NodeRole.BROKER)
        && !Collections.disjoint(
            cluster.difference().outdated(), PodNames.nodes(plan, NodeRole.BROKER))) {
      cluster
          .read(
              NotCompared.Kind.SETTINGS,
              admin ->
                  new DynamicBrokerConfigs(plan, admin, cluster.context().tracker())
                      .others(threads))
          .ifPresent(running -> RestartSelection.requireDynamicSettings(plan, threads, running));
    }
  }

  /** Returns what the gate admits: the end of pods, and the removal of temporary replicas. */
  public static Acceptance acceptance(Consent consent) {
    return effect -> ALL.stream().anyMatch(step -> step.admits(effect, consent));
  }

  /** Returns the users whose passwords no broker has. A restart doesn't set them. */
  public static Set<String> withoutPassword(Rollout rollout) {
    return new PasswordRepair(rollout, rollout.difference()::isReady).absent();
  }

  /**
   * Carries out the steps, while the Lease is held.
   *
   * @param losesMetadata whether the specified topics and users have to be created again
   */
  public static void run(Rollout rollout, boolean losesMetadata) {
    for (DeploymentStep step : ALL) {
      rollout.begin(step);
      if (step instanceof RestartPods) {
        RestartPods.replaceIdle(rollout);
        RestartPods.awaitOthers(rollout);
      }
      step.run(rollout);
    }
    rollout.withAllBrokers(
        admin -> new PasswordRepair(rollout, rollout.pods().watch()::isReady).repairAll());
    if (losesMetadata) {
      rollout
          .security()
          .ifPresent(security ->
              rollout.context().requests().run(() -> security.restoreUsers(rollout.access())));
      new UpdateTopics().run(rollout);
    }
  }
}
