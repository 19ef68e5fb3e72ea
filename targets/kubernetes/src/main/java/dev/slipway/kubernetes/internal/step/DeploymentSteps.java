package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The steps of a deployment, in order. */
public final class DeploymentSteps {
  /** The step before the Lease, which is in one of the namespaces. */
  private static final DeploymentStep BEFORE_LEASE = new CreateNamespaces();

  /** The steps that run while the Lease is held. */
  private static final List<DeploymentStep> UNDER_LEASE =
      List.of(
          new ProtectTopics(),
          new CancelDrain(),
          new UpdateRunningBrokers(),
          new PrepareMesh(),
          new DrainBrokers(),
          new EndAutoJoin(),
          new AllowMixedMesh(),
          new ApplyNetworkPolicies(),
          new ApplyServices(),
          new ApplyRoutes(),
          new IssueCredentials(),
          new UpdatePermissions(),
          new BeginMigrationPhase(),
          new RecordVolumeMoves(),
          new ApplyConfiguration(),
          new ApplyClientServices(),
          new UpdateLabels(),
          new RemoveUnboundClaims(),
          new ExpandVolumes(),
          new MoveCrashedNode(),
          new ApplyStatefulSets(),
          new RestartPods(),
          new AwaitMigrationPhase(),
          new UpdateSecurity(),
          new ApplyMonitoring(),
          new EndDrain(),
          new MoveVolumes(),
          new LabelNewObjects(),
          new AddReplicas(),
          new ConfigureBrokers(),
          new UpdateVoters(),
          new FinalizeUpgrade(),
          new RemoveTemporaryReplicas(),
          new UpdateTopics(),
          new RemoveThrottle(),
          new AwaitExposures(),
          new UpdateListeners(),
          new ApplyMeshPolicies(),
          new RemoveObsoleteObjects());

  static final List<DeploymentStep> ALL =
      Stream.concat(Stream.of(BEFORE_LEASE), UNDER_LEASE.stream()).toList();

  private DeploymentSteps() {}

  /** Returns the changes of all steps that follow from the objects alone. */
  public static ChangeSet changes(Difference difference) {
    return ChangeSet.of(ALL.stream().flatMap(step -> step.changes(difference).stream()).toList());
  }

  /** Returns the work of all steps, which read at the same time. Nothing is changed. */
  public static Work inspect(ClusterInspection cluster) {
    if (cluster.difference().lacksState()) {
      cluster.skip(
          NotCompared.Kind.SPECIFICATION,
          NotCompared.Obstacle.NO_STATE,
          OwnerObject.name(cluster.plan().name()));
    }
    List<Supplier<Work>> inspections =
        ALL.stream().<Supplier<Work>>map(step -> () -> step.inspect(cluster)).toList();
    AtomicReference<List<Work>> found = new AtomicReference<>(List.of());
    // The steps wait for requests, which therefore need other threads.
    try (RequestExecutor steps = new RequestExecutor()) {
      steps.run(() -> found.set(steps.atOnce(inspections)));
      return Objects.requireNonNull(found.get()).stream().reduce(Work.NONE, Work::and);
    }
  }

  /**
   * Checks whether a diff would list nothing, and name nothing as not compared. Then a deployment
   * needs no Lease. Nothing is changed.
   */
  public static boolean areDone(ClusterInspection cluster) {
    Difference difference = cluster.difference();
    int brokers = cluster.plan().brokers().size();
    // These cases are known without the slow comparison with Kafka.
    boolean areDone =
        changes(difference).isEmpty()
            && PodNames.nodes(cluster.plan()).stream().allMatch(difference::isReady)
            && cluster
                .read(NotCompared.Kind.KAFKA, admin -> admin.whyNotComplete(brokers).isEmpty())
                .orElse(false)
            && inspect(cluster).steps().isEmpty();
    cluster.notCompared().stream()
        .filter(NotCompared::isFailure)
        .forEach(part ->
            cluster
                .context()
                .tracker()
                .report(
                    "plan",
                    "the running brokers can't be compared with the specification, so all steps run: "
                        + part));
    return areDone && cluster.notCompared().isEmpty();
  }

  /** Checks or awaits the results of all steps, in a stage without work. */
  public static void confirm(ClusterInspection cluster) {
    ALL.forEach(step -> step.confirm(cluster));
  }

  /** Returns what the gate admits besides the values of topics, settings and users. */
  public static Acceptance acceptance(Consent consent) {
    return Acceptance.deleting(object -> !Acceptance.holdsData(object) && !(object instanceof Pod))
        .or(effect -> ALL.stream().anyMatch(step -> step.admits(effect, consent)));
  }

  /** Carries out the first step, which comes before the Lease. */
  public static void createNamespaces(DeployContext context, Difference difference) {
    context.tracker().beginStep(Kind.NAMESPACES);
    CreateNamespaces.run(context, difference);
    context.tracker().endStep();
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
