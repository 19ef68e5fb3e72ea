package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.pods.PodWatch;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.step.apply.NodeRacks;
import dev.slipway.kubernetes.internal.step.await.BrokerProgress;
import dev.slipway.kubernetes.internal.step.await.MonitoringAwaiter;
import dev.slipway.kubernetes.internal.step.await.NodeDiagnosis;
import dev.slipway.kubernetes.internal.step.await.PodReadinessAwaiter;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.OutdatedPods;
import dev.slipway.kubernetes.internal.step.replica.ReplicationThrottle;
import dev.slipway.kubernetes.internal.step.restart.RollingRestart;
import dev.slipway.kubernetes.internal.step.setting.PlannedSettings;
import dev.slipway.kubernetes.internal.step.setting.RunningVersions;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Watches the pods of a cluster, waits for them, and restarts them.
 *
 * @param difference the difference between plan and cluster, whose plan the pods have to match
 */
public record PodOperations(
    Difference difference,
    PodWatch watch,
    PodReadinessAwaiter readiness,
    MonitoringAwaiter monitoring,
    RollingRestart restart)
    implements AutoCloseable {
  /** Starts to watch the pods. Warnings that were issued before are ignored. */
  static PodOperations open(Rollout rollout) {
    DeployContext context = rollout.context();
    ClusterPlan plan = rollout.plan();
    PodWatch watch = PodWatch.open(context.client(), plan.name(), PodNames.namespaces(plan));
    FullVolumes full = new FullVolumes(rollout);
    EarlyUpdate early = new EarlyUpdate(rollout, watch::isReady);
    PodReadinessAwaiter readiness =
        readiness(
            plan,
            context,
            rollout.access(),
            watch,
            rollout.difference().pods().isEmpty(),
            pods -> {
              full.poll(pods);
              early.runIfWaitIsLong(
                  PodNames.nodes(plan).stream().filter(node -> !watch.isReady(node)).toList());
            });
    return new PodOperations(
        rollout.difference(),
        watch,
        readiness,
        new MonitoringAwaiter(
            plan.companions(),
            rollout.difference().rendered().manifests(),
            watch,
            context.tracker()),
        new RollingRestart(
            context.writer(),
            rollout.access(),
            watch,
            readiness,
            context.tracker(),
            new PreRestartActions(
                rollout.access(),
                new PlannedSettings(rollout.difference().rendered()),
                broker -> requireVersion(broker, rollout),
                rollout.difference().isOnlyRestart(),
                ControllerRemoval.of(rollout.difference()),
                ReplicationThrottle.of(context.target()),
                context.listeners(),
                new PasswordRepair(rollout, watch::isReady),
                context.requests(),
                context.tracker(),
                early::runIfWaitIsLong)));
  }

  /**
   * Returns the wait for the pods of a plan.
   *
   * @param isFirstStart true if the cluster had no pods
   * @param whileWaiting receives the pods repeatedly
   */
  static PodReadinessAwaiter readiness(
      ClusterPlan plan,
      DeployContext context,
      KubernetesAccess access,
      PodWatch watch,
      boolean isFirstStart,
      Consumer<Map<String, Pod>> whileWaiting) {
    Optional<NodeRacks> racks = NodeRacks.of(context.target(), plan);
    RejoiningControllers controllers = new RejoiningControllers(access, context);
    return new PodReadinessAwaiter(
        plan,
        watch,
        context.tracker(),
        new NodeDiagnosis(context.client(), plan, access, watch),
        new BrokerProgress(context.writer(), access, watch, context.tracker(), isFirstStart),
        pods -> {
          racks.ifPresent(file -> file.updateFor(pods));
          controllers.poll(pods);
          whileWaiting.accept(pods);
        });
  }

  private static void requireVersion(BrokerPlan next, Rollout rollout) {
    ClusterPlan plan = rollout.plan();
    if (!plan.usesKraft(NodeRole.BROKER)
        && plan.spec().kafka().image().isPresent()
        && rollout.difference().changesImage()
        && !plan.spec().kafka().settings().containsKey(ProtocolSetting.NAME)) {
      rollout
          .context()
          .withBrokers(
              plan,
              "the inter.broker.protocol.version of the running brokers can't be read",
              admin -> RunningVersions.requireSpecifiedProtocol(plan, next.id(), admin));
    }
  }

  /** Returns the names of the pods that have to restart. */
  List<String> outdated() {
    return OutdatedPods.of(
        difference.rendered(), watch.pods(), difference.observed(), difference.request());
  }

  /** Returns the names of the pods of a role that have to restart. */
  List<String> outdated(NodeRole role) {
    return OutdatedPods.of(
        difference.rendered(), role, watch.pods(), difference.observed(), difference.request());
  }

  @Override
  public void close() {
    watch.close();
  }
}
