package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.change.ChangeItem;
import dev.slipway.kubernetes.internal.change.ChangeSet;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.difference.Difference;
import java.util.List;
import java.util.stream.Stream;

/** The steps of a deployment, in order. */
public final class DeploymentSteps {
  /** The step before the Lease, which is in one of the namespaces. */
  private static final DeploymentStep BEFORE_LEASE = new CreateNamespaces();

  /** The steps that run while the Lease is held. */
  private static final List<DeploymentStep> UNDER_LEASE =
      List.of(
          new ProtectTopics(),
          new UpdateRunningBrokers(),
          new PrepareMesh(),
          new DrainBrokers(),
          new AllowMixedMesh(),
          new ApplyNetworkPolicies(),
          new ApplyServices(),
          new ApplyRoutes(),
          new IssueCredentials(),
          new UpdatePermissions(),
          new BeginMigrationPhase(),
          new ApplyConfiguration(),
          new ApplyClientServices(),
          new UpdateLabels(),
          new RemoveUnboundClaims(),
          new ExpandVolumes(),
          new ApplyStatefulSets(),
          new RestartPods(),
          new AwaitMigrationPhase(),
          new UpdateSecurity(),
          new ApplyMonitoring(),
          new LabelNewObjects(),
          new ConfigureBrokers(),
          new AwaitExposures(),
          new UpdateListeners(),
          new ApplyMeshPolicies(),
          new RemoveObsoleteObjects());

  static final List<DeploymentStep> ALL =
      Stream.concat(Stream.of(BEFORE_LEASE), UNDER_LEASE.stream()).toList();

  private DeploymentSteps() {}

  /** Returns the changes of all steps. */
  public static ChangeSet changes(Difference difference) {
    return ChangeSet.of(ALL.stream().flatMap(step -> step.changes(difference).stream()).toList());
  }

  /**
   * Checks whether any step has work. Otherwise a deployment needs no Lease. Nothing is changed.
   */
  public static boolean haveWork(
      DeployContext context, KubernetesAccess access, Difference difference) {
    try (ClusterInspection cluster = new ClusterInspection(context, access, difference)) {
      return !changes(difference).isEmpty()
          || context
              .target()
              .annotationCache()
              .with(cluster.owner(), () -> ALL.stream().anyMatch(step -> step.hasWork(cluster)));
    }
  }

  /** Carries out the first step, which comes before the Lease. */
  public static void createNamespaces(Rollout rollout) {
    rollout.context().tracker().beginStep(BEFORE_LEASE.kind());
    BEFORE_LEASE.run(rollout);
    rollout.context().tracker().endStep();
  }

  /** Carries out all other steps, while the Lease is held. */
  public static void run(Rollout rollout) {
    for (DeploymentStep step : UNDER_LEASE) {
      rollout.begin(step);
      step.run(rollout);
    }
  }

  /** Returns the titles of the changes of each step, in the order of the steps. */
  static List<List<String>> titles(Difference difference) {
    return ALL.stream()
        .map(step -> step.changes(difference).stream().map(ChangeStep::title).toList())
        .toList();
  }

  /** Returns a step in a list, or an empty list if it has no changes. */
  static List<ChangeStep> step(Kind kind, String subject, List<ChangeItem> changes) {
    return changes.isEmpty() ? List.of() : List.of(new ChangeStep(kind, subject, changes));
  }

  /** Returns the step that applies all objects of a kind, or an empty list if there are none. */
  static List<ChangeStep> objects(Kind kind, Difference difference) {
    return step(kind, "", difference.of(kind).stream().map(difference::item).toList());
  }
}
