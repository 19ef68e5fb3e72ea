package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.probe.ControllerLook;
import dev.slipway.core.problem.MissingProviderException;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.await.MonitoringAwaiter;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.difference.FirstStarts;
import dev.slipway.kubernetes.internal.image.DataValidation;
import dev.slipway.kubernetes.internal.listener.DynamicListeners;
import dev.slipway.kubernetes.internal.listener.ListenerMetadata;
import dev.slipway.kubernetes.internal.pods.PodWatch;
import dev.slipway.kubernetes.internal.replica.AddedReplicas;
import dev.slipway.kubernetes.internal.replica.ReplicationThrottle;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.session.PodNames;
import dev.slipway.kubernetes.internal.setting.DynamicBrokerConfigs;
import dev.slipway.kubernetes.internal.step.BrokerConfigurator;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.step.DeploymentSteps;
import dev.slipway.kubernetes.internal.step.SecurityUpdater;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Checks whether a cluster is already in the desired state, so that a deployment needs no Lease. It
 * changes nothing. If a part of the state can't be read, the check fails.
 */
record ConvergenceCheck(DeployContext context, KubernetesAccess access, Difference difference) {
  private static final Duration RESPONSE = Duration.ofSeconds(2);

  /** The annotations that exist while a change is incomplete. */
  private static final Set<AnnotationKey> INCOMPLETE =
      Set.of(
          AnnotationKey.REMOVED_SETTINGS,
          AnnotationKey.THROTTLED,
          AnnotationKey.SECOND_COPIES,
          AnnotationKey.FROM_ONE_BROKER,
          AnnotationKey.METADATA_LOST,
          AnnotationKey.TOPIC_SETTINGS);

  boolean passes() {
    return DeploymentSteps.changes(difference).isEmpty()
        && isSettled(access.plan())
        && podsServe(access.plan())
        && security().map(security -> security.credentialChanges().isEmpty()).orElse(true)
        && brokersMatch();
  }

  private Optional<SecurityUpdater> security() {
    return SecurityUpdater.of(context.target(), access.plan(), context.tracker());
  }

  private boolean isSettled(ClusterPlan plan) {
    DeploymentAnnotations notes = new DeploymentAnnotations(context.client(), plan);
    return !plan.awaitsAddresses()
        && plan.spec().migration().isEmpty()
        && plan.spec().security().map(security -> security.migrationStage() == 0).orElse(true)
        && !(plan.quorum() instanceof QuorumPlan.Kraft kraft && kraft.awaitsMembers())
        && !notes.haveAny(INCOMPLETE)
        && notes.read(AnnotationKey.SERVERS).size() <= 1
        && DataValidation.of(plan).stream()
            .allMatch(nodes -> FirstStarts.areOver(nodes, difference.observed()))
        && notes.read(AnnotationKey.LEAVING).stream()
            .noneMatch(broker -> Integer.parseInt(broker) >= plan.brokers().size())
        && BrokerConfigurator.hasFinalFeatures(
            plan, notes, context.target().options().transition().holdsBeforeFinalizing());
  }

  private boolean podsServe(ClusterPlan plan) {
    try (PodWatch watch =
        PodWatch.ofPods(context.client(), plan.name(), PodNames.namespaces(plan))) {
      return PodNames.nodes(plan).stream().allMatch(watch::isReady)
          && new MonitoringAwaiter(
                  plan.companions(), difference.rendered().manifests(), watch, context.tracker())
              .isServing();
    }
  }

  private boolean brokersMatch() {
    AtomicBoolean matches = new AtomicBoolean();
    context
        .requests()
        .run(
            () -> {
              try (ClusterAdmin admin = access.admin()) {
                matches.set(matches(admin));
              } catch (IllegalStateException | MissingProviderException unknown) {
                context
                    .tracker()
                    .report("plan", "brokers could not be compared: " + unknown.getMessage());
              }
            });
    return matches.get()
        && new ListenerMetadata(access, context.requests())
            .differences()
            .equals(Optional.of(Map.of()));
  }

  private boolean matches(ClusterAdmin admin) {
    ClusterPlan plan = access.plan();
    return admin.whyNotComplete(plan.brokers().size()).isEmpty()
        && controllersMatch(plan)
        && security().map(security -> security.brokerChanges(access, admin).isEmpty()).orElse(true)
        && new DynamicListeners(access, admin, context.tracker()).areAsPlanned()
        && new DynamicBrokerConfigs(plan, admin, context.tracker())
            .others(difference.settings().after())
            .isEmpty()
        && admin.topicDifferences(plan.topics()).isEmpty()
        && new AddedReplicas(
                plan, admin, ReplicationThrottle.of(context.target(), plan), context.tracker())
            .areComplete();
  }

  private boolean controllersMatch(ClusterPlan plan) {
    if (!(plan.quorum() instanceof QuorumPlan.Kraft kraft && kraft.canChange())) {
      return true;
    }
    ControllerLook status = access.quorum(plan.voters(), RESPONSE);
    return status.leader().isPresent()
        && status.others().isEmpty()
        && status.strangers().isEmpty()
        && status.behind().isEmpty();
  }
}
