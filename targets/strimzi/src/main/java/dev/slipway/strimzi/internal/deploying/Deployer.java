package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.access.OpenLoadBalancers;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.layout.ClusterId;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.user.RemovedCertificate;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.Locked;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.changeset.OptionChanges;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.call.write.Request;
import dev.slipway.kubernetes.internal.engine.review.AccessRisks;
import dev.slipway.kubernetes.internal.engine.review.SpecChanges;
import dev.slipway.kubernetes.internal.engine.review.SpecOutline;
import dev.slipway.kubernetes.internal.engine.review.VisibleNodes;
import dev.slipway.kubernetes.internal.render.origin.StateVersion;
import dev.slipway.kubernetes.internal.step.preflight.UpgradePreflight;
import dev.slipway.strimzi.internal.rendering.ResourceRenderer;
import dev.slipway.strimzi.internal.rendering.StrimziPlanner;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.strimzi.internal.resource.Resource;
import io.fabric8.kubernetes.api.model.Namespace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Carries out one deployment. After an interruption, another one continues from the resources that
 * it finds.
 */
public final class Deployer implements AutoCloseable {
  /** The time in which an operator reports that a new resource is paused. */
  private static final Duration FIRST_STATUS = Duration.ofSeconds(20);

  private final TargetContext target;
  private final ClusterSpec specified;

  /** The specification with the storage of the existing nodes. */
  private final ClusterSpec spec;

  private final Names names;
  private final ResourceClient client;
  private final Namespaces namespaces;
  private final ProgressTracker tracker;

  /**
   * The plan without facts of a running cluster. It is made before any request has a name of the
   * specification.
   */
  private final ClusterPlan offline;

  private final RequestExecutor requests;

  /** The requested changes that this deployment has stored last. */
  private Optional<Set<String>> storedWords = Optional.empty();

  /** The certificates of removed users, which each write of the state repeats. */
  private Set<RemovedCertificate> removedCertificates = Set.of();

  public Deployer(TargetContext target, ClusterSpec spec) {
    this.target = target;
    this.specified = spec;
    this.names = Names.of(spec);
    this.tracker = target.begin();
    this.client = ResourceClient.of(target.writer(), names);
    this.namespaces = new Namespaces(target.writer(), spec);
    Optional<ClusterSpec> stored = readStoredSpec();
    this.offline = StrimziPlanner.planNew(spec, client.api(), stored);
    this.spec = PoolStorage.resolve(specified, stored, client);
    this.requests = new RequestExecutor();
  }

  /** Creates the same deployment with a context that may write. */
  private Deployer(Deployer reading, TargetContext writing) {
    this.target = writing;
    this.specified = reading.specified;
    this.names = reading.names;
    this.tracker = reading.tracker;
    this.client = new ResourceClient(writing.writer(), reading.client.api(), names);
    // Another caller may have created or changed the nodes before the Lease was taken.
    this.spec = PoolStorage.resolve(specified, readStoredSpec(), client);
    this.namespaces = new Namespaces(writing.writer(), spec);
    this.offline = reading.offline;
    this.requests = reading.requests;
  }

  /** Reads the deployed specification, and refuses a copy of another cluster's state. */
  private Optional<ClusterSpec> readStoredSpec() {
    return StoredSpec.readState(client, target.providers().json()).spec();
  }

  /** Plans the cluster, compares it with the existing resources, and refuses what can't work. */
  private ResourceDifference difference() {

    Observed observed = Observed.read(client);
    Optional<String> id = observed.clusterId();
    if (id.isEmpty() && observed.isNew()) {
      id = Optional.of(ClusterId.random());
    }
    ClusterPlan plan = StrimziPlanner.plan(spec, client.api(), observed.kafkaVersion(), id);
    OpenLoadBalancers.refuseUnless(
        plan, observed.kafka().map(OpenListeners::withLoadBalancers).orElse(Set.of())::contains);
    ResourceDifference difference =
        new ResourceDifference(
            plan,
            new ResourceRenderer(spec, plan, client.api()).render(target.providers()),
            observed);
    new ChangeChecks(difference).run(OtherObjects.read(difference, client, requests));
    client.requireKeptVolumes(
        Stream.of(Kind.KAFKA, Kind.POOL)
            .flatMap(kind -> difference.changed(kind).stream())
            .toList());
    return difference;
  }

  /** Compares the cluster, and leaves the manual changes that protect records or deny access. */
  private ManualChanges compare() {
    ResourceDifference specified = difference();
    return new ManualChanges(
        new DeploymentRequest(target, client, tracker, specified), specified, List.of());
  }

  public ChangeSet diff() {
    ManualChanges changes = compare();
    RunningKafka running = new RunningKafka(target, client.api(), changes.difference(), tracker);
    List<NotCompared> notCompared = new ArrayList<>();
    UpgradePreflight.forDiff(() -> running.checkUpgrade(client)).ifPresent(notCompared::add);
    running.prepare(false);
    if (new ExistingEntities(changes.difference()).mayAdoptRetentions()) {
      changes = changes.withAdopted(running.readAdoptedTopics(client, notCompared::add));
    }
    ResourceDifference difference = changes.difference();
    Optional<ClusterSpec> deployed = StoredSpec.read(client, target.providers().json());
    LiveRisks live =
        new LiveRisks(
            changes,
            deployed.map(former ->
                StrimziPlanner.plan(
                    former,
                    client.api(),
                    difference.observed().kafkaVersion(),
                    difference.plan().clusterId())));
    boolean isNew = deployed.isEmpty() && difference.observed().kafka().isEmpty();
    return new ChangeSet(
            new RetentionOrder(changes).addTo(difference.steps(namespaces.isMissing())),
            deployed
                .map(former -> new SpecChanges(former, spec, target.providers().json()).changes())
                .orElseGet(() ->
                    isNew
                        ? SpecOutline.ofNewCluster(difference.plan().spec())
                        : OptionChanges.NONE),
            isNew ? List.of() : live.deltas(),
            Set.of(),
            isNew
                ? AccessRisks.ofNewCluster(
                    difference.plan(), () -> VisibleNodes.read(target.client(), notCompared::add))
                : Stream.concat(
                        live.risks(target.providers().json()).stream(),
                        new RemovedUsers(client, difference).risks().stream())
                    .toList(),
            notCompared,
            "",
            target.skipped().after(difference.plan().warnings()))
        .withKept(target.skipped().kept());
  }

  /** Deploys the cluster, and returns its plan. */
  public ClusterPlan deploy() {
    namespaces.awaitDeletion(tracker);
    String json = target.providers().json().write(specified);
    boolean isOwnNamespace = namespaces.create();
    Request request =
        target
            .request(ResourceDifference.hash(json))
            .including(offline)
            .accepting(
                Acceptance.deleting(object ->
                        !Acceptance.holdsData(object)
                            || (isOwnNamespace && object instanceof Namespace))
                    // Replicas leave the brokers that are removed. The operator makes all other
                    // changes in Kafka.
                    .or(Acceptance.changing(delta -> delta.path().equals(Subject.Topic.REPLICAS))));
    try (Call call = Call.open(target, request)) {
      Locked locked = ResourceClient.request("take the Lease", () -> call.lock(tracker));
      return new Deployer(this, locked.target()).deploy(locked, isOwnNamespace);
    }
  }

  private ClusterPlan deploy(Locked locked, boolean isOwnNamespace) {
    String json = target.providers().json().write(spec);
    ManualChanges changes;
    ResourceDifference difference;
    try {
      changes = compare();
      difference = changes.difference();
      target.warnings().log(difference.plan());
      dryRun(changes, state(json, Set.of()));
      requireOperator(changes);
    } catch (ProvisioningException e) {
      if (isOwnNamespace) {
        namespaces.deleteIfUnused(client);
      }
      throw e;
    }
    RunningKafka running = new RunningKafka(target, client.api(), difference, tracker);
    running.checkUpgrade(client);
    running.prepare(true);
    if (!difference.leavingBrokers().isEmpty()) {
      // Moving partitions takes long enough for manual changes.
      changes = compare();
    }
    if (new RetentionOrder(changes).isNeeded()
        && new ExistingEntities(changes.difference()).mayAdoptRetentions()) {
      changes = changes.withAdopted(running.readTopicsToProtect(client));
    }
    locked.recordSteps(List.of("apply the resources", "apply topics"));
    tracker.beginStep(Step.Kind.OPERATOR);
    change(changes, json, locked);
    return StrimziPlanner.plan(
        spec,
        client.api(),
        client
            .get(Kind.KAFKA, names.cluster())
            .flatMap(kafka -> kafka.text("/status/kafkaVersion")),
        difference.plan().clusterId());
  }

  private Resource state(String json, Set<String> requested) {
    return new ResourceRenderer(spec, offline, client.api())
        .resource(
            Kind.SECRET,
            names.state(),
            "data",
            StoredSpec.data(json, requested, removedCertificates))
        .annotated(StateVersion.ANNOTATION, StateVersion.OWN);
  }

  /** Stores the specification with the requested changes that remain, unless these are stored. */
  private void store(String json, Set<String> requested) {
    if (!storedWords.equals(Optional.of(requested))) {
      client.apply(state(json, requested), true, false);
      storedWords = Optional.of(requested);
    }
  }

  private void dryRun(ManualChanges changes, Resource state) {
    ResourceDifference difference = changes.difference();
    client.apply(state, true, true);
    forEach(
        Stream.of(Kind.values()).flatMap(kind -> difference.changed(kind).stream()).toList(),
        resource -> changes.dryRun(resource, client, target.options().force()));
  }

  private <T> List<T> forEach(List<Resource> resources, Function<Resource, T> request) {
    return requests.atOnce(
        resources.stream().<Supplier<T>>map(resource -> () -> request.apply(resource)).toList());
  }

  private Resource apply(ManualChanges changes, Resource resource) {
    return changes.apply(resource, client, target.options().force());
  }

  /**
   * Applies the changed resources of a kind, and returns all of that kind as the API server has
   * them.
   */
  private List<Resource> apply(ManualChanges changes, Kind kind) {
    ResourceDifference difference = changes.difference();
    Map<String, Resource> all = new LinkedHashMap<>();
    for (Resource resource : difference.rendered(kind)) {
      difference.existing(resource).ifPresent(live -> all.put(live.name(), live));
    }
    forEach(difference.changed(kind), resource -> apply(changes, forRetry(resource, difference)))
        .forEach(applied -> all.put(applied.name(), applied));
    return List.copyOf(all.values());
  }

  /**
   * Marks a resource that the operator has refused, so that it tries again although nothing else
   * has changed.
   */
  private static Resource forRetry(Resource resource, ResourceDifference difference) {
    return difference
        .existing(resource)
        .filter(Completion::isRefused)
        .flatMap(live -> live.text("/metadata/resourceVersion"))
        .map(version -> resource.annotated("slipway.dev/retry", version))
        .orElse(resource);
  }

  /** Creates a new cluster as a paused resource, for which an operator only writes a status. */
  private void requireOperator(ManualChanges changes) {
    ResourceDifference difference = changes.difference();
    if (difference.observed().kafka().filter(kafka -> kafka.json().has("status")).isPresent()) {
      return;
    }
    Resource kafka = apply(changes, ResourceDifference.paused(difference.kafka(List.of())));
    Duration limit = Collections.min(List.of(FIRST_STATUS, tracker.limit()));
    try (ClusterWatch watch = ClusterWatch.open(client, Kind.KAFKA)) {
      if (watch.await(
          limit, () -> watch.current(kafka).filter(now -> now.json().has("status")).isPresent())) {
        return;
      }
    }
    if (difference.observed().kafka().isEmpty()) {
      client.delete(kafka);
    }
    throw new ApplyException(
        FailureCode.TARGET_UNAVAILABLE,
        names.context()
            + "no Strimzi operator watches the namespace "
            + names.namespace()
            + ". The Kafka resource got no status within "
            + Quantities.duration(limit)
            + "; nothing was started\n  fix: use inExistingNamespace(...) with a namespace that the operator watches, or "
            + ResourceClient.INSTALL);
  }

  private void change(ManualChanges changes, String json, Locked locked) {
    ResourceDifference difference = changes.difference();
    RetentionOrder order = new RetentionOrder(changes);
    removedCertificates = new RemovedUsers(client, difference).record();
    store(json, order.words(false));
    List<Resource> removedUsers = difference.obsolete(Kind.USER);
    if (!removedUsers.isEmpty()) {
      tracker.report("users", "deleting " + ShortList.of(removedUsers, 20));
      forEach(removedUsers, client::delete);
    }
    List<Resource> entities = new ArrayList<>(apply(changes, Kind.USER));
    order.protectTopics(client, requests, tracker, target.options().force());
    apply(changes, Kind.CONFIG_MAP);
    Set<String> replacedPods =
        difference.changed(Kind.KAFKA).isEmpty()
            ? Set.of()
            : client.pods().stream()
                .map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toSet());
    OperatorWait operator = new OperatorWait(client, difference.plan(), tracker, replacedPods);
    List<Resource> cluster = applyCluster(changes);
    store(json, order.words(true));
    operator.await(cluster);
    new RunningKafka(target, client.api(), difference, tracker).unregisterRemovedBrokers();

    // Topics come last, since they may need the new brokers.
    locked.recordSteps(List.of("apply topics"));
    tracker.beginStep(Step.Kind.TOPICS);
    entities.addAll(apply(compareTopics(changes, operator, entities), Kind.TOPIC));
    store(json, Set.of());
    if (!entities.isEmpty()) {
      operator.await(entities);
    }
    List<Resource> removedTopics =
        forEach(
            difference.obsolete(Kind.TOPIC),
            topic -> client.apply(Topics.unmanaged(topic), target.options().force(), false));
    if (!removedTopics.isEmpty()) {
      Topics.awaitUnmanaged(client, removedTopics, tracker.left());
      forEach(removedTopics, topic -> client.delete(client.removeFinalizer(topic)));
      tracker.report(
          "topics",
          "these topics are no longer managed, but kept in Kafka: "
              + ShortList.of(removedTopics.stream().map(Resource::topicName).toList(), 20));
    }
    forEach(difference.obsolete(Kind.CONFIG_MAP), client::delete);
  }

  /** Compares the topics again if any changes, since the nodes may have taken many minutes. */
  private ManualChanges compareTopics(
      ManualChanges earlier, OperatorWait operator, List<Resource> users) {
    if (earlier.difference().changed(Kind.TOPIC).isEmpty()
        && !new RetentionOrder(earlier).isNeeded()) {
      return earlier;
    }
    ManualChanges changes = earlier.withCurrent(Kind.TOPIC, client);
    if (!new ExistingEntities(changes.difference()).mayAdoptTopics()) {
      return changes;
    }
    List<Resource> admins = users.stream().filter(user -> names.isAdmin(user.name())).toList();
    if (!admins.isEmpty()) {
      operator.await(admins);
    }
    return changes.withAdopted(
        new RunningKafka(target, client.api(), changes.difference(), tracker)
            .readAdoptedTopics(true));
  }

  /**
   * Applies the {@code Kafka} resource and the pools, and returns them. If both change, the
   * operator is paused in between, or it would restart pods for half of the change, and give a new
   * cluster a random id.
   */
  private List<Resource> applyCluster(ManualChanges changes) {
    ResourceDifference difference = changes.difference();
    Observed observed = difference.observed();
    if (observed.isNew() || difference.changesKafkaAndPools()) {
      apply(changes, ResourceDifference.paused(difference.kafka(observed.of(Kind.POOL))));
    }
    List<Resource> pools = apply(changes, Kind.POOL);
    if (observed.kafka().flatMap(kafka -> kafka.text("/status/clusterId")).isEmpty()) {
      for (Resource pool : pools) {
        if (pool.text("/status/clusterId").isEmpty()) {
          difference.plan().clusterId().ifPresent(id -> client.setClusterId(pool, id));
        }
      }
    }
    Resource kafka =
        difference.changed(Kind.KAFKA).isEmpty()
            ? observed.kafka().orElseThrow()
            : apply(changes, difference.kafka(pools));
    if (kafka.annotation(Resource.OWN_PAUSE).isPresent()) {
      // An interrupted deletion has paused it, by a patch that no apply undoes.
      client.setPaused(kafka, false);
    }
    return Stream.concat(Stream.of(kafka), pools.stream()).toList();
  }

  @Override
  public void close() {
    requests.close();
  }
}
