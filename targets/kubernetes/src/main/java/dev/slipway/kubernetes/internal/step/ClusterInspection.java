package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.listener.ListenerNeeds;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.MissingProviderException;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared.Kind;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared.Obstacle;
import dev.slipway.kubernetes.internal.call.consent.RequestedChanges;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.change.risk.RiskContext;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.planning.DesiredState;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.step.replica.BrokerVolumes;
import dev.slipway.kubernetes.internal.step.replica.ReplicationThrottle;
import dev.slipway.kubernetes.internal.step.setting.TopicComparison;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The state of a cluster from which the steps list their work. Kafka is read when a step asks for
 * it, through the brokers that are ready and with the listeners that they have. What can't be read
 * is named. Nothing is changed. Several steps may read at the same time.
 */
public final class ClusterInspection implements AutoCloseable {
  private static final int MAX_NAMES = 5;

  private final DeployContext context;
  private final DesiredState stage;
  private final Difference difference;
  private final boolean isUpdate;
  private final List<NotCompared> notCompared = new CopyOnWriteArrayList<>();
  private final Map<Class<?>, Object> parts = new ConcurrentHashMap<>();
  private final Map<Class<?>, Object> locks = new ConcurrentHashMap<>();
  private final Deque<Runnable> closing = new ConcurrentLinkedDeque<>();

  public ClusterInspection(
      DeployContext context, DesiredState stage, Difference difference, boolean isUpdate) {
    this.isUpdate = isUpdate;
    this.context =
        context.with(
            context
                .target()
                .withState(difference.observed().state(difference.rendered().plan().name())));
    this.stage = stage;
    this.difference = difference;
  }

  private record Goal(RenderedPlan rendered) {}

  private record Deployed(Optional<ClusterPlan> plan) {}

  private record Connection(Optional<ClusterAdmin> admin) {}

  public DeployContext context() {
    return context;
  }

  /** Checks whether the call is an update, whose caller can't repair what it has stored. */
  boolean isUpdate() {
    return isUpdate;
  }

  public DesiredState stage() {
    return stage;
  }

  public Difference difference() {
    return difference;
  }

  /** Returns the plan of this stage. */
  ClusterPlan plan() {
    return difference.rendered().plan();
  }

  /** Returns the plan after all stages. */
  public ClusterPlan goal() {
    return renderedGoal().plan();
  }

  /** Returns the plan after all stages, with its objects. */
  public RenderedPlan renderedGoal() {
    return once(Goal.class, () -> new Goal(context.planner().last(stage))).rendered();
  }

  /** Returns what the caller asks for, against the last finished change. */
  public RequestedChanges requested() {
    return once(
        RequestedChanges.class,
        () ->
            RequestedChanges.of(
                deployed(),
                goal(),
                StateValues.of(state()),
                context.target().admission().handChanges().named(),
                isUpdate));
  }

  /** Returns the users whose passwords somebody has replaced in a Secret. */
  public Set<String> rotatedPasswords() {
    return IssuedCredentials.of(this).rotated();
  }

  /** Returns the stored plan, if there is one. */
  public Optional<ClusterPlan> deployed() {
    // A large plan is slow to parse.
    return difference.objects().isEmpty() && plan().complete()
        ? Optional.of(plan())
        : once(Deployed.class, () -> new Deployed(state().flatMap(this::stored))).plan();
  }

  private Optional<ClusterPlan> stored(ClusterState state) {
    StateReader reader = new StateReader(context.target());
    return reader.findSpec(state).map(spec -> reader.plan(state, spec));
  }

  /** Returns the plan of the existing nodes. Without the state, that is taken to be the goal. */
  public Optional<ClusterPlan> running() {
    return deployed().or(() -> Optional.of(goal()).filter(planned -> difference.lacksState()));
  }

  /** Returns that plan if the cluster can have metadata. A first deployment stores it earlier. */
  Optional<ClusterPlan> started() {
    return running()
        .filter(plan -> difference.hasData() || plan.spec().quorum() instanceof ExistingZooKeeper);
  }

  public Optional<ClusterState> state() {
    return difference.observed().state(plan().name());
  }

  /** Returns a field of the state, as it was read with the difference. */
  <T> T recorded(StateField<T> field) {
    return StateValues.of(state()).read(field);
  }

  StateStore annotations() {
    return context.target().state();
  }

  ReplicationThrottle throttle() {
    return ReplicationThrottle.of(context.target());
  }

  /** Returns the present volumes of the planned brokers. */
  BrokerVolumes brokerVolumes() {
    String namespace = PodNames.namespace(plan(), NodeRole.BROKER);
    return BrokerVolumes.of(
        goal(),
        difference
            .observed()
            .all(PersistentVolumeClaim.class)
            .filter(claim -> namespace.equals(claim.getMetadata().getNamespace()))
            .toList());
  }

  Optional<SecurityUpdater> security() {
    return SecurityUpdater.comparing(context.target(), difference, context.tracker());
  }

  /** Returns a comparison that several steps use. It is made for the first one. */
  <T> T once(Class<T> type, Supplier<T> comparison) {
    synchronized (locks.computeIfAbsent(type, first -> new Object())) {
      T part = known(type).orElseGet(comparison);
      parts.put(type, part);
      return part;
    }
  }

  /** Returns a comparison if a step has made it. */
  <T> Optional<T> known(Class<T> type) {
    return Optional.ofNullable(parts.get(type)).map(type::cast);
  }

  /** Returns the access to the nodes with the listeners of this stage. */
  KubernetesAccess planned() {
    return once(KubernetesAccess.class, () -> open(plan()));
  }

  private KubernetesAccess open(ClusterPlan plan) {
    KubernetesAccess access = new KubernetesAccess(context.target(), plan);
    closing.push(access::close);
    return access;
  }

  /** Checks whether the running brokers have the listeners of this stage. */
  boolean keepsListeners() {
    return running()
        .filter(running ->
            ListenerNeeds.of(running.spec()).needs().equals(ListenerNeeds.of(plan().spec()).needs())
                && protocols(running).equals(protocols(plan())))
        .isPresent();
  }

  /** Checks whether each broker can be asked through its planned listeners. */
  boolean reachesEachBroker() {
    return keepsListeners()
        && difference.of(Step.Kind.SERVICES).isEmpty()
        && difference.brokersAreReady();
  }

  private static List<List<Object>> protocols(ClusterPlan plan) {
    return plan.listeners().stream()
        .map(
            listener -> List.<Object>of(listener.kafkaName(), listener.port(), listener.security()))
        .toList();
  }

  /** Reads a part of Kafka. The result is empty if it has never run, or the part can't be read. */
  <T> Optional<T> read(Kind part, Function<ClusterAdmin, T> reader) {
    return once(Connection.class, () -> new Connection(started().flatMap(this::connect)))
        .admin()
        .flatMap(admin -> attempt(part, () -> reader.apply(admin)));
  }

  private Optional<ClusterAdmin> connect(ClusterPlan running) {
    List<BrokerPlan> ready =
        running.brokers().stream().filter(broker -> difference.isReady(broker.name())).toList();
    if (ready.isEmpty()) {
      skip(Kind.KAFKA, Obstacle.NO_READY_BROKER);
      return Optional.empty();
    }
    KubernetesAccess access = running.equals(plan()) ? planned() : open(running);
    int port = running.interBrokerListener().port();
    // An admin client would retry for half a minute.
    if (ready.stream().limit(2).allMatch(one -> access.advertised(port, one.id()).isEmpty())) {
      skip(Kind.KAFKA, Obstacle.NO_RESPONSE);
      return Optional.empty();
    }
    skipUnready(Kind.SINGLE_BROKERS, Obstacle.UNREADY_BROKERS, NodeRole.BROKER);
    return attempt(
        Kind.KAFKA,
        () -> {
          ClusterAdmin admin = access.admin();
          closing.push(admin::close);
          return admin;
        });
  }

  private <T> Optional<T> attempt(Kind part, Supplier<T> reader) {
    AtomicReference<T> result = new AtomicReference<>();
    try {
      context.requests().run(() -> result.set(reader.get()));
    } catch (KafkaRequestException | MissingProviderException e) {
      skip(part, Obstacle.FAILED_REQUEST, String.valueOf(e.getMessage()));
    }
    return Optional.ofNullable(result.get());
  }

  /** Names a part as not compared if running nodes of a role aren't ready. */
  void skipUnready(Kind part, Obstacle obstacle, NodeRole role) {
    List<String> unready =
        started().stream()
            .flatMap(running -> PodNames.nodes(running, role).stream())
            .filter(node -> !difference.isReady(node))
            .toList();
    if (!unready.isEmpty()) {
      skip(part, obstacle, ShortList.of(unready, MAX_NAMES));
    }
  }

  void skip(Kind part, Obstacle obstacle, Object... arguments) {
    notCompared.add(NotCompared.of(part, obstacle, arguments));
  }

  /** Checks whether an attempt to reach the brokers has failed. */
  boolean isKafkaUnreachable() {
    return notCompared.stream().anyMatch(part -> part.kind() == Kind.KAFKA);
  }

  /** Returns the parts that the steps couldn't read so far. */
  public List<NotCompared> notCompared() {
    Set<Kind> failed = new HashSet<>();
    return notCompared.stream()
        .filter(part -> !part.isFailure() || failed.add(part.kind()))
        .sorted(Comparator.comparing(NotCompared::kind))
        .toList();
  }

  /** Returns the facts that decide the risks of changed values. */
  public RiskContext riskContext() {
    return running()
        .map(before ->
            brokerContext()
                .withDynamicDefaults(
                    UpdateTopics.compare(this)
                        .map(TopicComparison::dynamicDefaults)
                        .orElse(Map.of())))
        .orElse(RiskContext.UNKNOWN);
  }

  /** Returns the part of {@link #riskContext} that needs no comparison of topics. */
  RiskContext brokerContext() {
    return running()
        .map(before ->
            RiskContext.of(before, goal()).withBrokerSettings(BrokerSettings.of(this).inForce()))
        .orElse(RiskContext.UNKNOWN);
  }

  @Override
  public void close() {
    while (!closing.isEmpty()) {
      closing.pop().run();
    }
  }
}
