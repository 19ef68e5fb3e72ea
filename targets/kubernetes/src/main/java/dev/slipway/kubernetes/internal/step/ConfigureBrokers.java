package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.probe.ControllerLook;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.replica.AddedReplicas;
import dev.slipway.kubernetes.internal.replica.ReplicationThrottle;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.setting.DynamicBrokerConfigs;
import dev.slipway.kubernetes.internal.setting.SettingChanges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Updates settings, features, quorum members and topics of running brokers. Brokers that refuse a
 * setting at run time are restarted.
 */
final class ConfigureBrokers implements DeploymentStep {
  private static final Duration RESPONSE = Duration.ofSeconds(2);

  @Override
  public List<Step> changes(Difference difference) {
    List<Change> topics =
        difference.drift().topics().entrySet().stream()
            .map(topic -> new Change(Action.PATCH, "Topic " + topic.getKey(), topic.getValue()))
            .toList();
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
                    && new DynamicBrokerConfigs(plan, admin, context.tracker())
                        .others(cluster.difference().settings().after())
                        .isEmpty()
                    && admin.topicDifferences(plan.topics()).isEmpty()
                    && new AddedReplicas(
                            plan,
                            admin,
                            ReplicationThrottle.of(context.target(), plan),
                            context.tracker())
                        .areComplete());
  }

  private static boolean hasPlannedMembers(KubernetesAccess access) {
    if (!(access.plan().quorum() instanceof QuorumPlan.Kraft kraft && kraft.canChange())) {
      return true;
    }
    ControllerLook status = access.quorum(access.plan().voters(), RESPONSE);
    return status.leader().isPresent()
        && status.others().isEmpty()
        && status.strangers().isEmpty()
        && status.behind().isEmpty();
  }

  @Override
  public void run(Rollout rollout) {
    DeployContext context = rollout.context();
    ClusterPlan plan = rollout.plan();
    Map<String, String> settings =
        SettingChanges.configured(plan, rollout.difference().rendered().filesOfNodes().toList());
    BrokerConfigurator configurator = BrokerConfigurator.of(rollout.access(), context);
    List<String> refusing = new ArrayList<>();
    context
        .requests()
        .run(() -> refusing.addAll(configurator.ensure(settings, !rollout.restartsBrokersLater())));
    if (!refusing.isEmpty()) {
      plan.workloads().forEach(workload -> rollout.pods().restart().run(workload, refusing));
      context.requests().run(configurator::removeTemporaryReplicas);
    }
  }
}
