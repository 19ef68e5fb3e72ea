package dev.slipway.strimzi;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.target.Target;
import dev.slipway.kubernetes.ManagedTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.kubernetes.internal.call.observe.NamespaceContents;
import dev.slipway.kubernetes.internal.call.session.ChangeEvent;
import dev.slipway.kubernetes.internal.call.session.ClusterCall;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.TargetOptions;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.strimzi.internal.deploying.Deployer;
import dev.slipway.strimzi.internal.deploying.ExternalAddresses;
import dev.slipway.strimzi.internal.deploying.PoolStorage;
import dev.slipway.strimzi.internal.deploying.ResourceClient;
import dev.slipway.strimzi.internal.deploying.StoredSpec;
import dev.slipway.strimzi.internal.reading.ResourceReader;
import dev.slipway.strimzi.internal.rendering.StrimziPlanner;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.strimzi.internal.resource.Resource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Launches clusters as resources of the Strimzi operator, which must be installed. Strimzi 1.x and
 * 0.45 are supported; the custom resource definitions of the Kubernetes cluster decide.
 *
 * <p>A target is an immutable value; each option returns another target. The caller owns the
 * client.
 *
 * @see <a href="https://strimzi.io/documentation/">Strimzi: documentation</a>
 */
public final class StrimziTarget
    implements Target<StrimziDeployment>, ManagedTarget<StrimziDeployment> {
  private static final WaitLimit READY_LIMIT = WaitLimit.adaptive(Duration.ofMinutes(20));

  private final TargetOptions options;

  private StrimziTarget(TargetOptions options) {
    this.options = options;
  }

  /** Creates a target for the Kubernetes cluster that the client is connected to. */
  public static StrimziTarget of(KubernetesClient client) {
    return new StrimziTarget(TargetOptions.of(client, READY_LIMIT));
  }

  /**
   * Sets how long a deployment or deletion may take. It has to cover the restart of all nodes. If
   * unspecified, 20 minutes: after a failure, the operator needs up to seven to begin a correction.
   *
   * @throws IllegalArgumentException if the limit is not positive
   */
  @Override
  @CheckReturnValue
  public StrimziTarget readyWithin(Duration limit) {
    return new StrimziTarget(options.within(Deadline.requirePositive("limit", limit)));
  }

  /** Sets a listener for the progress of deployments. If unspecified, progress is only logged. */
  @Override
  @CheckReturnValue
  public StrimziTarget progress(Consumer<? super Progress> listener) {
    return new StrimziTarget(options.reportingTo(listener));
  }

  /**
   * Takes over fields that another field manager owns, such as {@code kubectl scale}. If
   * unspecified, the deployment fails before it changes anything, and names the field. A retention
   * that was raised in a resource, and an added deny rule, stay in both cases.
   */
  @Override
  @CheckReturnValue
  public StrimziTarget forceConflicts() {
    return new StrimziTarget(options.withForcedConflicts());
  }

  /**
   * Undoes the retentions that were raised, and the deny rules that were added, in the resources of
   * some topics and users. If unspecified, such a change stays until the specification changes that
   * setting.
   *
   * @param names as for {@link dev.slipway.kubernetes.KubernetesTarget#undoManualChanges}
   * @throws IllegalArgumentException if a name has another form
   */
  @CheckReturnValue
  public StrimziTarget undoManualChanges(String... names) {
    return new StrimziTarget(options.with(options.transition().undoing(List.of(names))));
  }

  /**
   * Limits the time of each call, as {@link dev.slipway.kubernetes.KubernetesTarget#withTimeout}
   * does.
   *
   * @throws IllegalArgumentException if the timeout is not positive
   */
  @Override
  @CheckReturnValue
  public StrimziTarget withTimeout(Duration timeout) {
    return new StrimziTarget(options.withTimeout(Deadline.requirePositive("timeout", timeout)));
  }

  @Override
  public String name() {
    return StrimziPlanner.TARGET;
  }

  /**
   * Applies the resources of a cluster, and returns when the operator has finished with all nodes,
   * topics and users. Before brokers are removed, their partitions are moved to the others. A topic
   * that is no longer specified stays in Kafka. After an interruption, a second call continues.
   *
   * <p>With {@link KafkaSpec#DEFAULT_VERSION}, the operator chooses the version of Kafka, unless
   * the specification {@linkplain KafkaSpec#pinVersion() pins} it.
   *
   * @throws InvalidPlanException if Strimzi can't run the specification, or would ignore a part of
   *     it; nothing was changed
   * @throws ApplyException if no operator runs, an object belongs to others, or the operator can't
   *     make the change, all before anything was changed; or if the operator refuses a resource
   * @throws NotReadyException if a pod can't start, or the time is over; the resources stay
   */
  @Override
  public StrimziDeployment deploy(ClusterSpec spec) {
    TargetContext target = context(spec);
    return ClusterCall.run(
        target,
        call ->
            new StrimziDeployment(
                target,
                call.reportedAs(new ChangeEvent("Deploy", "Secret", Names.of(spec).state()))
                    .change(
                        ClusterCall.Kind.REPLACEMENT,
                        spec,
                        () -> runDeployment(target, spec),
                        earlier ->
                            Optional.of(earlier)
                                .filter(any ->
                                    StoredSpec.read(
                                            ResourceClient.of(target.writer(), Names.of(spec)),
                                            target.providers().json())
                                        .equals(Optional.of(spec))))));
  }

  private ClusterPlan runDeployment(TargetContext target, ClusterSpec spec) {
    try (Deployer deployer = new Deployer(target, spec)) {
      ClusterPlan plan = deployer.deploy();
      new ExternalAddresses(options.client(), plan).requireDistinct();
      return plan;
    }
  }

  /**
   * Returns the changes that {@link #deploy} would make to resources, with the fields that differ.
   * Its risks compare the settings and ACLs with those of the resources. Nothing is changed.
   *
   * @throws InvalidPlanException if Strimzi can't run the specification
   * @throws ApplyException if {@link #deploy} would refuse the change before it begins
   */
  @Override
  @CheckReturnValue
  public Changes diff(ClusterSpec spec) {
    return ClusterCall.read(
        context(spec),
        target -> {
          try (Deployer deployer = new Deployer(target, spec)) {
            return deployer.diff().toChanges();
          }
        });
  }

  /**
   * Returns the resources for the installed operator, like {@link StrimziResources#manifests}.
   *
   * @throws InvalidPlanException if Strimzi can't run the specification
   * @throws ApplyException if Strimzi isn't installed
   */
  @Override
  @CheckReturnValue
  public Manifests manifests(ClusterSpec spec) {
    return ClusterCall.read(
        context(spec),
        target -> {
          ResourceClient client = ResourceClient.of(target.writer(), Names.of(spec));
          // The specification is checked before any request has its names.
          var unused = StrimziPlanner.plan(spec, client.api(), Optional.empty(), Optional.empty());
          return StrimziResources.manifests(
              PoolStorage.resolve(spec, Optional.empty(), client),
              StrimziApi.valueOf(client.api().name()));
        });
  }

  /**
   * Connects to a cluster that this target has deployed, also if that deployment has failed.
   *
   * @throws ApplyException if there is no such cluster
   */
  @Override
  public StrimziDeployment attach(String name, String namespace) {
    return ClusterCall.run(
        context(name, namespace), call -> connect(call.target(), name, namespace));
  }

  private static StrimziDeployment connect(TargetContext target, String name, String namespace) {
    ResourceClient client = ResourceClient.of(target.writer(), new Names(name, namespace));
    ClusterSpec spec =
        StoredSpec.read(client, target.providers().json())
            .orElseThrow(() ->
                missing(
                    client.names(),
                    "Secret "
                        + client.names().state()
                        + ".\n  fix: deploy the cluster, or pass the namespace in which it runs; use read(...) for a cluster that Slipway didn't deploy"));
    return new StrimziDeployment(target, StoredSpec.plan(client, spec));
  }

  /** Connects to a cluster whose namespace has the same name as the cluster. */
  @Override
  public StrimziDeployment attach(String name) {
    return attach(name, name);
  }

  /**
   * Reads the resources of any cluster under Strimzi into a specification. It needs {@code get} of
   * the {@code Kafka} resource and {@code list} of pools, topics and users, and changes nothing.
   *
   * @throws ApplyException if there is no such cluster
   * @throws IllegalArgumentException if the resources describe no cluster, such as one without
   *     brokers
   */
  @CheckReturnValue
  public StrimziDescription read(String name, String namespace) {
    return ClusterCall.read(context(name, namespace), target -> describe(target, name, namespace));
  }

  private static StrimziDescription describe(TargetContext target, String name, String namespace) {
    ResourceClient client = ResourceClient.of(target.writer(), new Names(name, namespace));
    Resource kafka =
        client
            .get(Kind.KAFKA, name)
            .orElseThrow(() ->
                missing(
                    client.names(),
                    "Kafka resource of this name.\n  fix: check the name and the namespace with kubectl get kafka --all-namespaces"));
    Stream<Resource> others =
        Stream.of(Kind.POOL, Kind.TOPIC, Kind.USER)
            .flatMap(kind -> client.list(kind).stream())
            .filter(resource -> resource.belongsTo(name));
    return new StrimziDescription(
        ResourceReader.read(Stream.concat(Stream.of(kafka), others), name));
  }

  private static ApplyException missing(Names names, String absent) {
    return new ApplyException(
        FailureCode.NOT_FOUND,
        names.context()
            + "The cluster is not in namespace "
            + names.namespace()
            + ", which has no "
            + absent);
  }

  /** Returns the URL of the API server, the namespace and the name. */
  @Override
  public Optional<String> place(ClusterSpec spec) {
    return Optional.of(
        options.client().getMasterUrl() + " " + spec.namespaces().kafka() + "/" + spec.name());
  }

  /** Checks whether the other target has the same client and equal options. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof StrimziTarget target && options.equals(target.options);
  }

  @Override
  public int hashCode() {
    return options.hashCode();
  }

  @Override
  public boolean exists(ClusterSpec spec) {
    return ClusterCall.read(
        context(spec),
        target ->
            NamespaceContents.hasData(
                options.client(),
                spec.namespaces().kafka(),
                Map.of("strimzi.io/cluster", spec.name())));
  }

  private TargetContext context(ClusterSpec spec) {
    return TargetContext.of(options, ClusterRef.of(spec));
  }

  private TargetContext context(String name, String namespace) {
    return TargetContext.of(options, ClusterRef.existing(name, namespace));
  }
}
