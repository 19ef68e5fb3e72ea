package dev.slipway.kubernetes.internal.review;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.PrintableText;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.problem.MissingProviderException;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.apply.ChangedFields;
import dev.slipway.kubernetes.internal.change.ChangeItem;
import dev.slipway.kubernetes.internal.change.ChangeRisk;
import dev.slipway.kubernetes.internal.change.KafkaChanges;
import dev.slipway.kubernetes.internal.change.NotCompared;
import dev.slipway.kubernetes.internal.change.NotCompared.Kind;
import dev.slipway.kubernetes.internal.change.NotCompared.Obstacle;
import dev.slipway.kubernetes.internal.detail.Cause;
import dev.slipway.kubernetes.internal.detail.ChangeReason;
import dev.slipway.kubernetes.internal.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.difference.ConfigurationDrift;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.listener.ListenerMetadata;
import dev.slipway.kubernetes.internal.replica.AddedReplicas;
import dev.slipway.kubernetes.internal.replica.ReplicationThrottle;
import dev.slipway.kubernetes.internal.risk.RiskCode;
import dev.slipway.kubernetes.internal.risk.RiskContext;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.session.PodNames;
import dev.slipway.kubernetes.internal.setting.DynamicBrokerConfigs;
import dev.slipway.kubernetes.internal.setting.KeptSettings;
import dev.slipway.kubernetes.internal.setting.PlannedSettings;
import dev.slipway.kubernetes.internal.setting.RunningVersions;
import dev.slipway.kubernetes.internal.setting.TopicSettings;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.step.SecurityUpdater;
import dev.slipway.kubernetes.internal.step.TopicValidation;
import dev.slipway.kubernetes.render.OwnerObject;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the running Kafka with the plan of a deployment, through the brokers that are ready and
 * with the listeners that they have. What can't be read is taken from the deployed plan, and named.
 */
final class KafkaComparison {

  private static final int MAX_NAMES = 5;

  private final DeployContext context;
  private final Difference difference;
  private final Optional<ClusterPlan> deployed;
  private final ClusterPlan goal;
  private final List<NotCompared> notCompared = new ArrayList<>();
  private final Map<String, Optional<String>> settings = new TreeMap<>();
  private Map<String, String> dynamicDefaults = Map.of();

  /** The values of running brokers that an interrupted deployment has replaced in their files. */
  private final Map<String, String> untilRestart = new TreeMap<>();

  private final List<ChangeItem> certificates = new ArrayList<>();
  private final List<ChangeItem> refusals = new ArrayList<>();
  private Map<Integer, String> addresses = Map.of();
  private List<Delta> topics;
  private List<Delta> users;

  /** The settings that brokers report with other values than their planned files, by broker. */
  private final Map<String, List<Delta>> outdated = new TreeMap<>();

  private final Map<String, String> interrupted = new TreeMap<>();
  private final boolean restartsAllBrokers;
  private Optional<BrokerProtocol> unfinalized = Optional.empty();

  private KafkaComparison(
      DeployContext context,
      Difference difference,
      Optional<ClusterPlan> deployed,
      ClusterPlan goal,
      boolean restartsAllBrokers) {
    this.context = context;
    this.difference = difference;
    this.deployed = deployed;
    this.goal = goal;
    this.restartsAllBrokers = restartsAllBrokers;
    Optional<ClusterPlan> started = deployed.filter(this::hasStarted);
    this.topics =
        PlannedChanges.topics(started.map(ClusterPlan::topics).orElse(List.of()), goal.topics());
    this.users = PlannedChanges.users(started, goal);
  }

  /** Checks whether the cluster can have metadata. A first deployment stores its plan earlier. */
  private boolean hasStarted(ClusterPlan plan) {
    return !difference.pods().isEmpty()
        || difference.observed().all(PersistentVolumeClaim.class).findAny().isPresent()
        || plan.spec().quorum() instanceof ExistingZooKeeper;
  }

  /**
   * Reads the running Kafka. Nothing is changed.
   *
   * @param goal the plan after all stages
   * @param restartsAllBrokers whether a later stage restarts the brokers
   */
  static KafkaComparison read(
      DeployContext context,
      Difference difference,
      Optional<ClusterPlan> deployed,
      ClusterPlan goal,
      boolean restartsAllBrokers) {
    KafkaComparison comparison =
        new KafkaComparison(context, difference, deployed, goal, restartsAllBrokers);
    if (difference.lacksState()) {
      comparison.notCompared.add(
          NotCompared.of(Kind.SPECIFICATION, Obstacle.NO_STATE, OwnerObject.name(goal.name())));
    }
    deployed.filter(comparison::hasStarted).ifPresent(comparison::read);
    return comparison;
  }

  /** Returns the changes of topics, settings and users. */
  List<Delta> deltas() {

    List<Delta> ofSettings =
        deployed.map(before -> PlannedChanges.settings(before, goal, inForce())).orElse(List.of());
    return Stream.of(topics, ofSettings, users).flatMap(List::stream).toList();
  }

  /** Returns the facts that decide the risks of the {@link #deltas}. */
  RiskContext riskContext() {
    return deployed
        .map(
            before ->
                RiskContext.of(before, goal)
                    .withBrokerSettings(inForce())
                    .withDynamicDefaults(dynamicDefaults))
        .orElse(RiskContext.UNKNOWN);
  }

  private Map<String, Optional<String>> inForce() {
    Map<String, Optional<String>> inForce = new TreeMap<>();
    untilRestart.forEach((name, value) -> inForce.put(name, Optional.of(value)));
    inForce.putAll(settings);
    return inForce;
  }

  /** Checks whether a part is missing that another attempt may be able to read. */
  boolean hasFailed() {
    return notCompared.stream().anyMatch(NotCompared::isFailure);
  }

  /** Returns the names of the brokers that report other settings than their planned files. */
  Set<String> outdated() {
    return outdated.keySet();
  }

  /** Returns the reported version of the cluster's features, if the deployment can raise them. */
  Optional<BrokerProtocol> unfinalized() {
    return unfinalized;
  }

  /** Returns the risk for the topics that can't keep their minimum while a broker restarts. */
  Optional<ChangeRisk> interruption(List<ChangeItem> restarts) {
    List<String> named =
        interrupted.entrySet().stream()
            .map(topic -> topic.getKey() + " (" + topic.getValue() + ")")
            .toList();
    return named.isEmpty()
        ? Optional.empty()
        : Optional.of(ChangeRisk.ofChanges(RiskCode.INTERRUPTED_TOPICS, restarts).naming(named));
  }

  /** Returns the changes of topics that Kafka would refuse. */
  List<ChangeItem> refusals() {
    return refusals;
  }

  List<NotCompared> notCompared() {
    return notCompared;
  }

  /** Returns the changes as the steps list them. */
  ConfigurationDrift drift() {
    Map<String, ChangeItem> ofTopics = KafkaChanges.ofTopics(topics, goal.topics());
    for (ChangeItem change :
        deployed.map(before -> PlannedChanges.ofAddedBrokers(before, goal)).orElse(List.of())) {
      ofTopics.putIfAbsent(
          change.subject() instanceof ChangeSubject.InKafka topic
              ? topic.subject().name()
              : change.subject().text(),
          change);
    }
    return new ConfigurationDrift(
        addresses,
        settings,
        ofTopics,
        security().map(SecurityUpdater::credentialChanges).orElse(List.of()),
        Stream.concat(certificates.stream(), KafkaChanges.ofUsers(users).stream()).toList(),
        restartCauses());
  }

  private Map<String, List<Cause>> restartCauses() {
    Set<String> pods = new TreeSet<>(difference.outdated());
    pods.addAll(outdated.keySet());
    return new RestartCauses(
            difference.rendered(),
            difference.observed(),
            deployed.orElse(plan()),
            difference.metadata().denied().stream()
                .noneMatch(denied -> denied.resource().equals("pods")),
            new ChangedFields(
                context.target().providers().serialization(),
                difference.objects().values().stream()
                    .flatMap(change -> change.admitted().stream())
                    .toList()))
        .of(pods, outdated);
  }

  private ClusterPlan plan() {
    return difference.rendered().plan();
  }

  private Optional<SecurityUpdater> security() {
    return SecurityUpdater.comparing(context.target(), difference, context.tracker());
  }

  private void read(ClusterPlan running) {
    Map<Boolean, List<BrokerPlan>> isReady =
        running.brokers().stream()
            .collect(Collectors.partitioningBy(broker -> difference.isReady(broker.name())));
    List<BrokerPlan> ready = isReady.getOrDefault(true, List.of());
    if (ready.isEmpty()) {
      skip(Kind.KAFKA, Obstacle.NO_READY_BROKER);
      return;
    }
    try (KubernetesAccess access = new KubernetesAccess(context.target(), running);
        KubernetesAccess planned = new KubernetesAccess(context.target(), plan())) {
      // An admin client would retry for half a minute.
      if (ready.stream()
          .limit(2)
          .allMatch(
              broker ->
                  access.advertised(running.interBrokerListener().port(), broker.id()).isEmpty())) {
        skip(Kind.KAFKA, Obstacle.NO_RESPONSE);
        return;
      }
      attempt(Kind.KAFKA, () -> readThrough(access, planned));
      List<String> unready =
          isReady.getOrDefault(false, List.of()).stream().map(BrokerPlan::name).toList();
      if (!unready.isEmpty()) {
        skip(Kind.SINGLE_BROKERS, Obstacle.UNREADY_BROKERS, ShortList.of(unready, MAX_NAMES));
      }
    }
  }

  private void readThrough(KubernetesAccess access, KubernetesAccess planned) {
    ClusterPlan running = access.plan();
    boolean keepsListeners = keepsListeners(running);
    try (ClusterAdmin admin = access.admin()) {
      attempt(Kind.TOPICS, () -> readTopics(running, admin));
      attempt(Kind.SETTINGS, () -> readSettings(running, admin));
      attempt(Kind.INTERRUPTED_TOPICS, () -> readInterruptions(running, admin));
      attempt(
          Kind.VERSIONS,
          () -> unfinalized = RunningVersions.unfinalized(goal, admin, difference.changesImage()));
      if (SecurityUpdater.isSecured(running) && SecurityUpdater.isSecured(plan())) {
        attempt(
            Kind.USERS,
            () -> users = security().orElseThrow().userChanges(planned, admin, keepsListeners));
        if (!keepsListeners) {
          skip(Kind.PASSWORDS, Obstacle.OTHER_LISTENERS);
        }
      } else if (running.spec().security().isPresent() && !SecurityUpdater.isSecured(running)) {
        skip(Kind.USERS, Obstacle.UNFINISHED_SECURITY);
      }
      if (keepsListeners
          && difference.of(Step.Kind.SERVICES).isEmpty()
          && difference.brokersAreReady()) {
        attempt(
            Kind.CERTIFICATES,
            () ->
                security()
                    .ifPresent(
                        security ->
                            certificates.addAll(security.certificateChanges(planned, admin))));
        attempt(
            Kind.ADDRESSES,
            () ->
                addresses =
                    new ListenerMetadata(planned, context.requests())
                        .differences()
                        .orElseThrow(() -> new IllegalStateException("a broker doesn't respond")));
      }
    }
  }

  private void readSettings(ClusterPlan running, ClusterAdmin admin) {
    DynamicBrokerConfigs configs = new DynamicBrokerConfigs(running, admin, context.tracker());
    PlannedSettings planned = new PlannedSettings(difference.rendered());
    settings.putAll(
        configs.others(
            new KeptSettings(admin, context.target().admission()).ofBrokers(planned.live())));
    configs
        .hiding(planned.byRestart())
        .forEach((name, value) -> settings.put(name, Optional.of(value)));
    configs
        .leftOut(planned.dynamicNames(), new DeploymentAnnotations(context.target(), running))
        .forEach((name, value) -> settings.put(name, Optional.of(value)));
    Map<String, String> stored = running.brokers().get(0).config().values();
    Map<String, String> next = goal.brokers().get(0).config().values();
    List<String> brokers = PodNames.nodes(running, NodeRole.BROKER);
    planned
        .outdated(admin, broker -> brokers.contains(broker) && difference.isReady(broker))
        .forEach(
            (broker, deltas) -> {
              outdated.put(broker, deltas);
              // The summary has the changes of the specification already.
              deltas.stream()
                  .filter(
                      delta ->
                          Objects.equals(stored.get(delta.path()), next.get(delta.path()))
                              && delta.after().equals(Optional.ofNullable(next.get(delta.path()))))
                  .forEach(delta -> untilRestart.put(delta.path(), delta.before().orElseThrow()));
            });
  }

  private void readInterruptions(ClusterPlan running, ClusterAdmin admin) {
    List<Integer> restarting =
        running.brokers().stream()
            .filter(
                broker ->
                    restartsAllBrokers
                        || outdated.containsKey(broker.name())
                        || difference.outdated().contains(broker.name()))
            .map(BrokerPlan::id)
            .toList();
    if (!restarting.isEmpty() && goal.brokers().size() > 1) {
      interrupted.putAll(admin.topicsInterruptedBy(restarting));
      // Replicas are added before the first restart.
      topics.stream()
          .filter(
              delta ->
                  delta.path().equals(Subject.Topic.REPLICAS)
                      && SettingValues.limit(delta.after(), 0)
                          > SettingValues.limit(delta.before(), 0))
          .forEach(delta -> interrupted.remove(delta.subject().name()));
    }
  }

  private void readTopics(ClusterPlan running, ClusterAdmin admin) {
    ReplicationThrottle throttle = ReplicationThrottle.of(context.target(), running);
    TopicSettings.Comparison compared =
        TopicSettings.compare(running.spec(), goal, goal.topics(), admin, throttle.annotations());
    dynamicDefaults = compared.dynamicDefaults();
    context.target().skipped().addAll(compared.selection().skipped(), context.tracker());
    List<Delta> read = new ArrayList<>(compared.deltas());
    Set<String> listed =
        read.stream()
            .filter(delta -> delta.path().equals(Subject.Topic.REPLICAS))
            .map(delta -> delta.subject().name())
            .collect(Collectors.toSet());
    new AddedReplicas(goal, admin, throttle, context.tracker())
        .deltas(running.brokers().size() == 1).stream()
            .filter(delta -> !listed.contains(delta.subject().name()))
            .forEach(read::add);
    topics = read;
    if (TopicValidation.isConclusive(running, difference)) {
      TopicValidation.refusals(goal.topics(), read, admin)
          .forEach(
              refusal ->
                  refusals.add(
                      ChangeItem.of(
                          Action.REFUSE,
                          ChangeSubject.topic(refusal.topic()),
                          ChangeReason.DESCRIBED.of(PrintableText.escaped(refusal.reason())))));
    }
  }

  private void attempt(Kind part, Runnable read) {
    try {
      context.requests().run(read);
    } catch (IllegalStateException | MissingProviderException e) {
      skip(part, Obstacle.FAILED_REQUEST, String.valueOf(e.getMessage()));
    }
  }

  private void skip(Kind part, Obstacle obstacle, Object... arguments) {
    notCompared.add(NotCompared.of(part, obstacle, arguments));
  }

  /** Checks whether the running brokers have the listeners of the next stage. */
  private boolean keepsListeners(ClusterPlan running) {
    return running.spec().listeners().equals(plan().spec().listeners())
        && protocols(running).equals(protocols(plan()));
  }

  private static List<List<Object>> protocols(ClusterPlan plan) {
    return plan.listeners().stream()
        .map(
            listener -> List.<Object>of(listener.kafkaName(), listener.port(), listener.security()))
        .toList();
  }
}
