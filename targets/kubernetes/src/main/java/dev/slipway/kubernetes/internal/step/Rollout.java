package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.planning.DesiredState;
import dev.slipway.kubernetes.internal.step.replica.ReplicationThrottle;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One pass through the {@linkplain DeploymentSteps steps}, with the state that they share. */
public final class Rollout implements AutoCloseable {
  private final DeployContext context;
  private final KubernetesAccess access;
  private final Consumer<List<String>> remainingSteps;
  private final BrokerDecommission decommission;
  private final MeshTransition mesh;
  private final Optional<ClusterPlan> deployed;
  private DesiredState desired;
  private List<List<String>> titles;
  private Difference difference;
  private DeploymentStep current = DeploymentSteps.ALL.get(0);
  private @Nullable PodOperations pods;
  private @Nullable Boolean isQuorumLost;
  private boolean formerListeners;
  private int begunSteps;
  private volatile boolean areBrokersRegistered;
  private Optional<Map<String, TopicState>> topics = Optional.empty();
  private Credentials formerCredentials = Credentials.NONE;

  /**
   * Creates the pass.
   *
   * @param remainingSteps receives the titles of the remaining steps when a step {@linkplain #begin
   *     begins}
   */
  public Rollout(
      DeployContext context,
      KubernetesAccess access,
      DesiredState desired,
      Difference difference,
      Consumer<List<String>> remainingSteps) {
    this.context = context;
    this.access = access;
    this.desired = desired;
    this.difference = difference;
    this.titles = DeploymentSteps.titles(difference);
    this.remainingSteps = remainingSteps;
    this.deployed =
        new StateReader(context.target())
            .maskedPlan(difference.observed().state(plan().name()))
            .or(() -> Optional.of(plan()).filter(planned -> difference.lacksState()));

    this.decommission = BrokerDecommission.of(difference, context);
    this.mesh = new MeshTransition(context);
  }

  DeployContext context() {
    return context;
  }

  KubernetesAccess access() {
    return access;
  }

  DesiredState desired() {
    return desired;
  }

  /** Returns the latest difference between plan and cluster that was read. */
  public Difference difference() {
    return difference;
  }

  ClusterPlan plan() {
    return difference.rendered().plan();
  }

  BrokerDecommission decommission() {
    return decommission;
  }

  MeshTransition mesh() {
    return mesh;
  }

  /** Returns the pods, which are watched from the first call on. */
  PodOperations pods() {
    PodOperations watched = pods;
    if (watched == null) {
      // The credentials are issued by now.
      access.shareAdmin();
      watched = PodOperations.open(this);
      pods = watched;
    }
    return watched;
  }

  /** Checks whether a node of the deployed cluster wasn't ready when the difference was read. */
  boolean isDegraded() {
    return deployed
        .filter(running -> !PodNames.nodes(running).stream().allMatch(difference::isReady))
        .isPresent();
  }

  /** Returns the specification that was stored before this pass, if there was one. */
  Optional<ClusterSpec> deployedSpec() {
    return storedPlan().map(ClusterPlan::spec);
  }

  /** Returns the stored plan; empty if the cluster has no state. */
  Optional<ClusterPlan> storedPlan() {
    return deployed.filter(any -> !difference.lacksState());
  }

  /** Returns the deployed plan, if a broker and the majority of the quorum are ready. */
  Optional<ClusterPlan> serving() {
    return serving(difference::isReady).filter(running -> !hasLostQuorum());
  }

  /** Checks whether the pods served when the pass began, but their quorum had no leader. */
  boolean hasLostQuorum() {
    Boolean isLost = isQuorumLost;
    if (isLost == null) {
      isLost =
          serving(difference::isReady)
              .filter(running -> LostQuorum.awaits(plan(), running, context.target()))
              .isPresent();
      isQuorumLost = isLost;
    }
    return isLost;
  }

  /** Returns the deployed plan, if these ready pods include a broker and a quorum. */
  Optional<ClusterPlan> serving(Predicate<String> isReady) {
    // A rollback of a takeover would keep what is changed in the brokers of the other tool.
    return deployed
        .filter(running -> !context.target().options().transition().takesOver())
        .filter(running -> Difference.serves(running, isReady));
  }

  /** Begins a step, and writes the remaining ones into the Lease. */
  void begin(DeploymentStep step) {
    current = step;
    context.tracker().beginStep(step.kind());
    remainingSteps.accept(remaining());
    reportStep();
  }

  /** Reports the current step if it has changes. Other steps aren't counted. */
  private void reportStep() {
    int index = DeploymentSteps.ALL.indexOf(current);
    if (!titles.get(index).isEmpty()) {
      long total = begunSteps + titles.stream().skip(index).filter(step -> !step.isEmpty()).count();
      begunSteps++;
      context
          .tracker()
          .report(
              "step",
              "step " + begunSteps + " of " + total + ": " + String.join("; ", titles.get(index)));
    }
  }

  /** Returns the titles of the remaining steps. After a crash, the next deployment reports them. */
  private List<String> remaining() {
    return titles.stream()
        .skip(DeploymentSteps.ALL.indexOf(current))
        .flatMap(List::stream)
        .toList();
  }

  /** Applies the objects of a kind. */
  void apply(Kind kind) {
    context.applier().apply(difference.of(kind));
  }

  /** Plans again with the present facts, such as ports that were assigned to new Services. */
  void planAgain() {
    desired = context.planner().next();
    difference = context.reader().read(desired.rendered(), difference.migratesMesh());
    titles = DeploymentSteps.titles(difference);
  }

  /**
   * Checks whether serving brokers restart only in the last stage, which has the final list of
   * ZooKeeper servers. While pods move into or out of a mesh, they restart in each stage.
   */
  boolean restartsBrokersLater() {
    return desired.changesOnlyServers() && !difference.migratesMesh();
  }

  /** Checks whether brokers still have listeners that are missing in the plan. */
  boolean hasFormerListeners() {
    return formerListeners;
  }

  void setFormerListeners(boolean formerListeners) {
    this.formerListeners = formerListeners;
  }

  StateStore annotations() {
    return context.target().state();
  }

  ReplicationThrottle throttle() {
    return ReplicationThrottle.of(context.target());
  }

  /** Returns the planned topics as an earlier step has read them, unless that is outdated. */
  Optional<Map<String, TopicState>> topics() {
    return topics;
  }

  void setTopics(Optional<Map<String, TopicState>> topics) {
    this.topics = topics;
  }

  /** Makes the next requests wait until all brokers are registered again. */
  void noteRestart() {
    areBrokersRegistered = false;
  }

  /**
   * Sends requests when all brokers are registered, and repeats them while brokers don't respond.
   */
  void withAllBrokers(Consumer<ClusterAdmin> work) {
    try {
      context
          .requests()
          .run(() -> context.tracker().whenBrokersRespond("await", () -> attempt(work)));
    } catch (KafkaRequestException e) {
      throw new NotReadyException(
          e.code(),
          "Cluster '"
              + plan().name()
              + "': "
              + e.getMessage()
              + "\n  fix: remove this cause, and deploy again",
          List.of(),
          e);
    }
  }

  private boolean attempt(Consumer<ClusterAdmin> work) {
    try (ClusterAdmin admin = access.admin()) {
      if (!areBrokersRegistered) {
        RegisteredBrokers.await(plan().name(), plan().brokers().size(), admin, context.tracker());
      }
      areBrokersRegistered = false;
      work.accept(admin);
      areBrokersRegistered = true;
      return true;
    }
  }

  Optional<SecurityUpdater> security() {
    return SecurityUpdater.of(context.target(), plan(), context.tracker());
  }

  /**
   * Returns the credentials before this pass, which are restored if a broker refuses a certificate.
   */
  Credentials formerCredentials() {
    return formerCredentials;
  }

  void setFormerCredentials(Credentials formerCredentials) {
    this.formerCredentials = formerCredentials;
  }

  @Override
  public void close() {
    access.closeSharedAdmin();
    context.tracker().endStep();
    if (pods != null) {
      pods.close();
    }
  }
}
