package dev.slipway.kubernetes.internal.review;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.problem.MissingProviderException;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.apply.DeltaTexts;
import dev.slipway.kubernetes.internal.difference.ConfigurationDrift;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.listener.ListenerMetadata;
import dev.slipway.kubernetes.internal.replica.AddedReplicas;
import dev.slipway.kubernetes.internal.replica.ReplicationThrottle;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.session.PodNames;
import dev.slipway.kubernetes.internal.setting.DynamicBrokerConfigs;
import dev.slipway.kubernetes.internal.setting.PlannedSettings;
import dev.slipway.kubernetes.internal.setting.RunningVersions;
import dev.slipway.kubernetes.internal.setting.TopicSettings;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.step.SecurityUpdater;
import dev.slipway.kubernetes.internal.step.TopicValidation;
import dev.slipway.kubernetes.render.OwnerObject;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.ArrayList;
import java.util.EnumMap;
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
  private static final String ALL = "topics, settings and users";
  private static final int MAX_NAMES = 5;
  private static final int MAX_TOPICS = 30;

  private final DeployContext context;
  private final Difference difference;
  private final Optional<ClusterPlan> deployed;
  private final ClusterPlan goal;
  private final List<String> notCompared = new ArrayList<>();
  private final Map<String, String> settings = new TreeMap<>();

  /** The values of running brokers that an interrupted deployment has replaced in their files. */
  private final Map<String, String> untilRestart = new TreeMap<>();

  private final List<Change> certificates = new ArrayList<>();
  private final List<Change> refusals = new ArrayList<>();
  private Map<Integer, String> addresses = Map.of();
  private List<Delta> topics;
  private List<Delta> users;

  private boolean hasFailed;
  private final Set<String> outdated = new TreeSet<>();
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
          "the former specification, since ConfigMap "
              + OwnerObject.name(goal.name())
              + " is missing");
    }
    deployed.filter(comparison::hasStarted).ifPresent(comparison::read);
    return comparison;
  }

  /** Returns the changes of topics, settings and users. */
  List<Delta> deltas() {
    Map<String, String> inForce = new TreeMap<>(untilRestart);
    inForce.putAll(settings);
    List<Delta> ofSettings =
        deployed.map(before -> PlannedChanges.settings(before, goal, inForce)).orElse(List.of());
    return Stream.of(topics, ofSettings, users).flatMap(List::stream).toList();
  }

  /** Checks whether a part is missing that another attempt may be able to read. */
  boolean hasFailed() {
    return hasFailed;
  }

  /** Returns the names of the brokers that report other settings than their planned files. */
  Set<String> outdated() {
    return outdated;
  }

  /** Returns the reported version of the cluster's features, if the deployment can raise them. */
  Optional<BrokerProtocol> unfinalized() {
    return unfinalized;
  }

  /** Returns the risk for the topics that can't keep their minimum while a broker restarts. */
  Optional<Risk> interruption() {
    List<String> named =
        interrupted.entrySet().stream()
            .map(topic -> topic.getKey() + " (" + topic.getValue() + ")")
            .toList();
    return named.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Risk(
                Risk.Kind.INTERRUPTS_CLIENTS,
                "topics refuse records with acks=all while a broker restarts: "
                    + ShortList.of(named, MAX_TOPICS)));
  }

  /** Returns the changes of topics that Kafka would refuse. */
  List<Change> refusals() {
    return refusals;
  }

  List<String> notCompared() {
    return notCompared;
  }

  /** Returns the changes as the steps print them. */
  ConfigurationDrift drift(Optional<SpecChanges> options) {
    Map<NodeRole, List<String>> ofPods = new EnumMap<>(NodeRole.class);
    Set<String> dynamic = difference.settings().after().keySet();
    for (NodeRole role : NodeRole.values()) {
      List<String> lines = new ArrayList<>();
      options.ifPresent(
          changed ->
              lines.addAll(
                  changed.ofPods(
                      role,
                      name -> dynamic.contains(name) || !hasSetting(role, name),
                      listenersRestart())));
      if (role == NodeRole.BROKER) {
        untilRestart.forEach(
            (name, value) ->
                lines.add(
                    DeltaTexts.of(
                        Delta.of(
                            new Subject.Settings(),
                            name,
                            value,
                            goal.brokers().get(0).config().values().get(name)))));
      }
      ofPods.put(role, lines);
    }
    Map<String, Change> ofTopics = DeltaTexts.ofTopics(topics);
    deployed.ifPresent(
        before ->
            PlannedChanges.ofAddedBrokers(before, goal)
                .forEach(
                    (topic, why) ->
                        ofTopics.putIfAbsent(
                            topic, new Change(Changes.Action.PATCH, "Topic " + topic, why))));
    return new ConfigurationDrift(
        addresses,
        settings,
        ofTopics,
        security().map(SecurityUpdater::credentialChanges).orElse(List.of()),
        Stream.concat(certificates.stream(), DeltaTexts.ofUsers(users).stream()).toList(),
        ofPods);
  }

  private ClusterPlan plan() {
    return difference.rendered().plan();
  }

  /**
   * Checks whether a change of the external listeners can restart the brokers. In a mesh it always
   * can, since the annotations of the pods may list the listeners' ports.
   */
  private boolean listenersRestart() {
    return Stream.concat(deployed.stream(), Stream.of(goal))
        .anyMatch(plan -> !plan.listenersChangeLive() || plan.mesh().isPresent());
  }

  private boolean hasSetting(NodeRole role, String name) {
    return goal.workload(role)
        .filter(nodes -> nodes.nodes().get(0).config().value(name).isPresent())
        .isPresent();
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
      fail(ALL + ", since no broker is ready");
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
        fail(
            ALL + ", since the brokers don't respond, or this account may not forward their ports");
        return;
      }
      attempt(ALL, () -> readThrough(access, planned));
      List<String> unready =
          isReady.getOrDefault(false, List.of()).stream().map(BrokerPlan::name).toList();
      if (!unready.isEmpty()) {
        notCompared.add(
            "advertised addresses, certificates and the settings of single brokers, since brokers aren't ready: "
                + ShortList.of(unready, MAX_NAMES));
      }
    }
  }

  private void readThrough(KubernetesAccess access, KubernetesAccess planned) {
    ClusterPlan running = access.plan();
    boolean keepsListeners = keepsListeners(running);
    try (ClusterAdmin admin = access.admin()) {
      attempt("topics", () -> readTopics(running, admin));
      attempt("settings", () -> readSettings(running, admin));
      attempt("topics that restarts interrupt", () -> readInterruptions(running, admin));
      attempt(
          "versions",
          () -> unfinalized = RunningVersions.unfinalized(goal, admin, difference.changesImage()));
      if (SecurityUpdater.isSecured(running) && SecurityUpdater.isSecured(plan())) {
        attempt(
            "users",
            () -> users = security().orElseThrow().userChanges(planned, admin, keepsListeners));
        if (!keepsListeners) {
          notCompared.add("passwords, since the listeners change");
        }
      } else if (running.spec().security().isPresent() && !SecurityUpdater.isSecured(running)) {
        notCompared.add("users, since a change between plaintext and TLS is unfinished");
      }
      if (keepsListeners
          && difference.of(Step.Kind.SERVICES).isEmpty()
          && difference.brokersAreReady()) {
        attempt(
            "certificates",
            () ->
                security()
                    .ifPresent(
                        security ->
                            certificates.addAll(security.certificateChanges(planned, admin))));
        attempt(
            "advertised addresses",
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
    settings.putAll(configs.others(planned.live()));
    settings.putAll(configs.hiding(planned.byRestart()));
    settings.putAll(
        configs.leftOut(
            planned.dynamicNames(), new DeploymentAnnotations(context.target(), running)));
    Map<String, String> stored = running.brokers().get(0).config().values();
    Map<String, String> next = goal.brokers().get(0).config().values();
    List<String> brokers = PodNames.nodes(running, NodeRole.BROKER);
    planned
        .outdated(admin, broker -> brokers.contains(broker) && difference.isReady(broker))
        .forEach(
            (broker, deltas) -> {
              outdated.add(broker);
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
                        || outdated.contains(broker.name())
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
    List<Delta> read =
        new ArrayList<>(TopicSettings.deltas(running.spec(), goal, admin, throttle.annotations()));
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
                      new Change(
                          Changes.Action.REFUSE, "Topic " + refusal.topic(), refusal.reason())));
    }
  }

  private void attempt(String part, Runnable read) {
    try {
      context.requests().run(read);
    } catch (IllegalStateException | MissingProviderException e) {
      fail(part + ": " + e.getMessage());
    }
  }

  private void fail(String partAndReason) {
    hasFailed = true;
    notCompared.add(partAndReason);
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
