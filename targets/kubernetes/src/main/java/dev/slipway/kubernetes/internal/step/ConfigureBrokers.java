package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.probe.ControllerLook;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.change.ChangeItem;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.replica.AddedReplicas;
import dev.slipway.kubernetes.internal.replica.ReplicationThrottle;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.session.TargetContext;
import dev.slipway.kubernetes.internal.setting.DynamicBrokerConfigs;
import dev.slipway.kubernetes.internal.setting.KeptSettings;
import dev.slipway.kubernetes.internal.setting.PlannedSettings;
import dev.slipway.kubernetes.internal.setting.RunningVersions;
import dev.slipway.kubernetes.internal.setting.TopicSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Updates settings, features, quorum members and topics of running brokers. Brokers that report
 * other settings than their files, or refuse a setting at run time, are restarted.
 */
final class ConfigureBrokers implements DeploymentStep {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);

  @Override
  public Kind kind() {
    return Kind.SETTINGS;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    List<ChangeItem> topics = List.copyOf(difference.drift().topics().values());
    return Stream.of(
            DeploymentSteps.step(Kind.SETTINGS, "brokers", difference.settings().all()),
            DeploymentSteps.step(Kind.SETTINGS, "topics", topics))
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public boolean hasWork(ClusterInspection cluster) {
    DeployContext context = cluster.context();
    ClusterPlan plan = cluster.plan();
    return Stream.of(
                AnnotationKey.REMOVED_SETTINGS,
                AnnotationKey.THROTTLED,
                AnnotationKey.SECOND_COPIES,
                AnnotationKey.FROM_ONE_BROKER,
                AnnotationKey.TOPIC_SETTINGS)
            .anyMatch(unfinished -> !cluster.annotation(unfinished).isEmpty())
        || !BrokerConfigurator.hasFinalFeatures(
            plan,
            new DeploymentAnnotations(context.target(), plan),
            context.target().options().transition().holdsBeforeFinalizing())
        || !cluster.brokersMatch(
            admin ->
                hasPlannedMembers(cluster.access())
                    && haveSettings(cluster, admin)
                    && admin.replicas().leaderless().isEmpty()
                    && (context.target().options().transition().holdsBeforeFinalizing()
                        || RunningVersions.unfinalized(plan, admin, false).isEmpty())
                    && haveTopics(cluster, admin)
                    && new AddedReplicas(
                            plan,
                            admin,
                            ReplicationThrottle.of(context.target(), plan),
                            context.tracker())
                        .areComplete());
  }

  private static boolean haveTopics(ClusterInspection cluster, ClusterAdmin admin) {
    ClusterPlan plan = cluster.plan();
    TargetContext target = cluster.context().target();
    TopicSettings.Comparison compared =
        TopicSettings.compare(
            plan.spec(), plan, plan.topics(), admin, new DeploymentAnnotations(target, plan));
    target.skipped().addAll(compared.selection().skipped(), cluster.context().tracker());
    return compared.deltas().isEmpty();
  }

  private static boolean haveSettings(ClusterInspection cluster, ClusterAdmin admin) {
    PlannedSettings planned = new PlannedSettings(cluster.difference().rendered());
    DynamicBrokerConfigs configs =
        new DynamicBrokerConfigs(cluster.plan(), admin, cluster.context().tracker());
    return configs
            .others(
                new KeptSettings(admin, cluster.context().target().admission())
                    .ofBrokers(planned.live()))
            .isEmpty()
        && configs.hiding(planned.byRestart()).isEmpty()
        && planned.outdated(admin, broker -> true).isEmpty();
  }

  private static boolean hasPlannedMembers(KubernetesAccess access) {
    if (!(access.plan().quorum() instanceof QuorumPlan.Kraft kraft && kraft.canChange())) {
      return true;
    }
    ControllerLook status = access.quorum(access.plan().voters(), RESPONSE_TIMEOUT);
    return status.leader().isPresent()
        && status.others().isEmpty()
        && status.strangers().isEmpty()
        && status.behind().isEmpty();
  }

  @Override
  public void run(Rollout rollout) {
    DeployContext context = rollout.context();
    BrokerConfigurator configurator =
        new BrokerConfigurator(rollout.access(), context, rollout.deployedSpec());
    Set<String> restarted = new HashSet<>();
    List<String> outdated = new ArrayList<>();
    do {
      outdated.clear();
      context
          .requests()
          .run(
              () ->
                  outdated.addAll(
                      configurator.ensure(
                          rollout.difference(), !rollout.restartsBrokersLater(), restarted)));
      if (!outdated.isEmpty()) {
        rollout
            .plan()
            .workloads()
            .forEach(workload -> rollout.pods().restart().run(workload, outdated));
      }
    } while (restarted.addAll(outdated));
  }
}
