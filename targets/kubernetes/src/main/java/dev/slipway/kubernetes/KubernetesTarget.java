package dev.slipway.kubernetes;

import dev.slipway.core.facts.PortRange;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.migration.Rehearsal;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.target.Target;
import dev.slipway.kubernetes.advice.WaysIn;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Summary;
import dev.slipway.kubernetes.internal.call.observe.NamespaceContents;
import dev.slipway.kubernetes.internal.call.session.ClusterCall;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.TargetOptions;
import dev.slipway.kubernetes.internal.engine.ClusterDeployer;
import dev.slipway.kubernetes.internal.engine.ClusterRestart;
import dev.slipway.kubernetes.internal.engine.ClusterUpdate;
import dev.slipway.kubernetes.internal.engine.TopicDeletionReview;
import dev.slipway.kubernetes.internal.engine.UpdateKey;
import dev.slipway.kubernetes.internal.engine.advice.EnvironmentReader;
import dev.slipway.kubernetes.internal.step.planning.MigrationPlanner;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.Patches;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Launches clusters on Kubernetes.
 *
 * <p>A target is an immutable value; each option returns another target. The caller owns the
 * client: several threads use it at once, and the target never closes it.
 *
 * <p>Cost: with existing namespaces and given hosts, no permissions on cluster-scoped objects are
 * needed. Otherwise the account needs {@code get}, {@code create}, {@code patch} and {@code delete}
 * of namespaces, and {@code list} of nodes for exposures that advertise node addresses. {@code
 * docs/kubernetes-role.yaml} is the whole Role.
 *
 * <p>Only the caller that holds the Lease {@code <cluster>-slipway} changes a cluster. {@link
 * #maintain} and {@link #update} wait for any holder, and deployments wait for them. Waiting
 * callers get the Lease in the order of their arrival. The Lease of a killed caller expires after
 * 15 seconds. A caller that was paused for so long, while another one took the Lease, stops before
 * its next write.
 */
public final class KubernetesTarget
    implements Target<KubernetesDeployment>, ManagedTarget<KubernetesDeployment>, UpdatableTarget {
  private static final WaitLimit READY_LIMIT = WaitLimit.adaptive(Duration.ofMinutes(5));

  private static final Pattern DOMAIN =
      Pattern.compile("[a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*");

  private final TargetOptions options;

  private KubernetesTarget(TargetOptions options) {
    this.options = options;
  }

  /** Creates a target for the Kubernetes cluster that the client is connected to. */
  public static KubernetesTarget of(KubernetesClient client) {
    return new KubernetesTarget(TargetOptions.of(client, READY_LIMIT));
  }

  /**
   * Sets how long a deployment may go without progress. The limit begins anew when a node has
   * restarted or a partition has moved, and while a broker recovers its logs or catches up. It also
   * limits the wait for each response of Kafka. If unspecified, five minutes.
   *
   * <p>The default limit is longer while this machine is busy.
   *
   * @throws IllegalArgumentException if the limit is not positive
   */
  @Override
  @CheckReturnValue
  public KubernetesTarget readyWithin(Duration limit) {
    return new KubernetesTarget(options.within(Deadline.requirePositive("limit", limit)));
  }

  /**
   * Limits the time of each call of this target and of its deployments, but not of nodes and
   * backups. A call that needs more throws a {@link NotReadyException} with the code {@code
   * NOT_FINISHED}. If unspecified, a call waits for its end.
   *
   * <p>A change that has begun continues on a daemon thread, so keep the client open. Repeat the
   * call with the same arguments and options to get its result. {@link #readyWithin} still decides
   * when a change has failed.
   *
   * @throws IllegalArgumentException if the timeout is not positive
   */
  @Override
  @CheckReturnValue
  public KubernetesTarget withTimeout(Duration timeout) {
    return new KubernetesTarget(options.withTimeout(Deadline.requirePositive("timeout", timeout)));
  }

  /**
   * Sets patches for rendered objects, for fields that {@link ClusterSpec} has no option for. If
   * unspecified, none.
   */
  @CheckReturnValue
  public KubernetesTarget patched(Patches patches) {
    return new KubernetesTarget(options.patched(patches));
  }

  /**
   * Sets a listener for the progress of deployments. It is called from several threads, but never
   * concurrently. If unspecified, progress is only logged.
   */
  @Override
  @CheckReturnValue
  public KubernetesTarget progress(Consumer<? super Progress> listener) {
    return new KubernetesTarget(options.reportingTo(listener));
  }

  /**
   * Takes over fields that another field manager owns, such as {@code kubectl edit}. If
   * unspecified, such a field is a conflict: the deployment fails before it changes anything, and
   * the error names the field and its manager.
   *
   * @see <a
   *     href="https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts">Kubernetes:
   *     server-side apply, conflicts</a>
   */
  @Override
  @CheckReturnValue
  public KubernetesTarget forceConflicts() {
    return new KubernetesTarget(options.withForcedConflicts());
  }

  /**
   * Keeps a replaced exposure open for this long beside its replacement. Clients cache broker
   * addresses and refresh them every five minutes, unless {@code metadata.max.age.ms} is set. The
   * deployment that replaces the exposure returns after that time. If unspecified, the old exposure
   * is removed as soon as the new one is verified.
   *
   * <p>If brokers restart for the new exposure, as with KRaft, the old one can only be kept for the
   * same listener and port, without TLS and without a host port. Otherwise the deployment is
   * refused.
   *
   * @throws IllegalArgumentException if the time is not positive
   */
  @CheckReturnValue
  public KubernetesTarget keepOldListenersFor(Duration time) {
    return new KubernetesTarget(
        options.with(
            options
                .transition()
                .keepingOldFor(Deadline.requirePositive("keepOldListenersFor", time))));
  }

  /**
   * Deletes the volumes of removed brokers, including those that earlier deployments removed, once
   * Kafka has no replicas on them. If unspecified, the volumes stay, and a new broker with the same
   * id starts with the old data. Needs {@code delete} of {@code persistentvolumeclaims}.
   *
   * <p>It also lets nodes move to volumes of another StorageClass or size, which deletes each
   * former volume while other nodes have its data. If unspecified, only {@link #deployApproved}
   * begins such a move.
   */
  @CheckReturnValue
  public KubernetesTarget deleteEmptiedVolumes() {
    return new KubernetesTarget(options.with(options.transition().discarding()));
  }

  /**
   * Defers the finalization of an upgrade of Kafka, or of a migration to KRaft, so that the former
   * specification can be deployed again. The nodes run the new version, but the cluster keeps the
   * protocol and feature versions of the old one. The next deployment without this option finalizes
   * the change, which is irreversible. If unspecified, a deployment finalizes the change itself.
   *
   * <p>The hold is stored; see {@link #keepHold()}.
   *
   * @see <a href="https://kafka.apache.org/39/documentation.html#upgrade">Kafka: upgrading</a>
   */
  @CheckReturnValue
  public KubernetesTarget holdBeforeFinalizing() {
    return new KubernetesTarget(options.with(options.transition().holdingBeforeFinalizing()));
  }

  /**
   * Keeps a stored hold: while an upgrade or a migration is {@linkplain #holdBeforeFinalizing()
   * held}, {@link #diff} and the deployments of this target hold too. Other upgrades are finalized
   * as usual. If unspecified, a deployment finalizes a held upgrade.
   */
  @CheckReturnValue
  public KubernetesTarget keepHold() {
    return new KubernetesTarget(options.with(options.transition().keepingHold()));
  }

  /**
   * Undoes the manual changes of some topics and users, also if that deletes records or removes a
   * DENY ACL. The risks that a caller accepts then cover these changes. If unspecified, such a
   * change stays until the specification changes that setting.
   *
   * @param names each is {@code topic/NAME}, {@code user/NAME}, or {@code brokers} for the defaults
   *     of the brokers. They are added to those of earlier calls of this method.
   * @throws IllegalArgumentException if a name has another form
   */
  @CheckReturnValue
  public KubernetesTarget undoManualChanges(String... names) {
    return new KubernetesTarget(options.with(options.transition().undoing(List.of(names))));
  }

  /**
   * Lets a migration to KRaft, or its rollback, go on although ZooKeeper and the controllers have
   * different metadata. A migration gives up what only ZooKeeper has. A rollback gives up what
   * can't be copied to ZooKeeper, or everything that ZooKeeper lacks if the controllers can't be
   * read. The volumes of the controllers stay then. If they don't write to ZooKeeper, all brokers
   * restart at once. If unspecified, the deployment fails and names the differences.
   */
  @CheckReturnValue
  public KubernetesTarget discardMetadataDifferences() {
    return new KubernetesTarget(options.with(options.transition().discardingDifferences()));
  }

  /**
   * Sets a replication throttle: how much each broker sends, and how much it receives, per second
   * while partitions move. They move when brokers are removed, when topics get more replicas, and
   * by {@link KubernetesDeployment#rebalance()}. The throttle must exceed the rate at which
   * producers write to these partitions, or the move never ends. If a deployment is killed before
   * it removes the throttle, the next one removes it. If unspecified, there is no throttle.
   *
   * @see <a href="https://kafka.apache.org/39/documentation.html#rep-throttle">Kafka: limiting
   *     bandwidth usage during data migration</a>
   */
  @CheckReturnValue
  public KubernetesTarget throttleReplication(DataSize perSecond) {
    return new KubernetesTarget(options.with(options.transition().moving(perSecond)));
  }

  /**
   * Sets the domain of the Kubernetes cluster's DNS names, by which nodes find each other. If
   * unspecified, it is read from the configuration of CoreDNS, which needs {@code get} of the
   * ConfigMap {@code coredns} in {@code kube-system}. Without that permission, an existing cluster
   * keeps its domain, and a new one gets {@code cluster.local}.
   *
   * @throws IllegalArgumentException if it is not a DNS name
   * @see <a
   *     href="https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/">Kubernetes:
   *     DNS for Services and pods</a>
   */
  @CheckReturnValue
  public KubernetesTarget clusterDomain(String domain) {
    if (!DOMAIN.matcher(domain).matches()) {
      throw new IllegalArgumentException(
          "clusterDomain: '"
              + PrintableText.of(domain)
              + "' (expected: a DNS name in lower case, without a dot at either end)");
    }
    return new KubernetesTarget(options.with(options.platform().named(domain)));
  }

  /**
   * Sets the range from which the API server allocates NodePorts, which is its option {@code
   * --service-node-port-range}. Ports outside the range are then refused during planning. If
   * unspecified, the range is requested from the API server before anything is changed.
   *
   * @throws IllegalArgumentException if the ports are not a valid range
   */
  @CheckReturnValue
  public KubernetesTarget nodePorts(int first, int last) {
    return new KubernetesTarget(
        options.with(options.platform().withNodePorts(new PortRange(first, last))));
  }

  /**
   * Sets the addresses at which NodePorts are reached, if these are not the addresses of the
   * Kubernetes nodes. For example, Docker maps the ports of a node that is a container to other
   * ports of its host. Brokers with a NodePort each get the ports of this map, as long as there are
   * enough, and advertise the mapped addresses. If unspecified, they advertise the address of a
   * Kubernetes node.
   *
   * @param ports the reachable address of each NodePort
   */
  @CheckReturnValue
  public KubernetesTarget mappedNodePorts(Map<Integer, Endpoint> ports) {
    return new KubernetesTarget(options.with(options.platform().mapping(ports)));
  }

  @Override
  public String name() {
    return "kubernetes";
  }

  /**
   * Launches a cluster, or changes the existing cluster of that name, and returns when all pods
   * serve. Outdated pods restart one at a time, and only while the quorum and the minimums of
   * in-sync replicas hold. After an interruption, a second call continues.
   *
   * <p>The specification replaces the stored one. If several callers change parts of it, use {@link
   * #update}. Changes by hand are undone, unless that would delete records or remove a DENY ACL.
   * {@code docs/changes.md} lists each kind of change.
   *
   * @throws InvalidPlanException if the specification can't be planned, or names ports of this
   *     machine that are in use; nothing was changed
   * @throws ApplyException if a permission is missing, an object does not belong to this cluster,
   *     another field manager owns a field, a field is immutable, or another deployment is changing
   *     the cluster, all before anything was changed; or if the API server refuses an object
   * @throws NotReadyException if not all pods serve in time; applied objects stay
   */
  @Override
  public KubernetesDeployment deploy(ClusterSpec spec) {
    return ClusterChanges.deploy(context(spec), spec, Optional.empty());
  }

  /**
   * Deploys like {@link #deploy}, but only if its changes are exactly those that {@link #diff} has
   * returned. After an interruption, the same call continues.
   *
   * @param approval the {@link Summary#approval()} of these changes
   * @throws ApplyException with the code {@code NOT_APPROVED} if the cluster or the specification
   *     has changed since; nothing was changed
   */
  public KubernetesDeployment deployApproved(ClusterSpec spec, String approval) {
    return ClusterChanges.deploy(context(spec), spec, Optional.of(approval.strip()));
  }

  /**
   * {@inheritDoc}
   *
   * <p>The result is deployed, and the call can fail as {@link #deploy} does. The function runs
   * while the Lease is held, so no caller in any process loses the change of another. After a
   * retryable failure the result may be stored already.
   */
  @Override
  public Changes update(
      String name,
      String namespace,
      UnaryOperator<ClusterSpec> change,
      Risk.Kind... acceptedRisks) {
    return ClusterChanges.update(context(name, namespace), Optional.empty(), change, acceptedRisks);
  }

  @Override
  public Changes update(
      String name,
      String namespace,
      String key,
      UnaryOperator<ClusterSpec> change,
      Risk.Kind... acceptedRisks) {
    Optional<UpdateKey> updateKey = Optional.of(UpdateKey.of(key));
    return ClusterChanges.update(context(name, namespace), updateKey, change, acceptedRisks);
  }

  @Override
  public void deleteTopics(String name, String namespace, Collection<String> topics) {
    Set<String> names = new TreeSet<>(topics);
    ClusterCall.run(context(name, namespace), call -> ClusterUpdate.deleteTopics(call, names));
  }

  /**
   * Returns the topics that {@link #deleteTopics} would delete, with their sizes; nothing is
   * changed. A name that neither Kafka nor the specification has is a warning.
   *
   * @throws ApplyException as {@link #deleteTopics} does
   */
  @CheckReturnValue
  public Changes diffDeleteTopics(String name, String namespace, Collection<String> topics) {
    return reviewDeletion(name, namespace, topics).changes().toChanges();
  }

  /**
   * Deletes exactly the topics of a {@link #diffDeleteTopics}, like {@link #deleteTopics}.
   *
   * @throws ApplyException with the code {@code NOT_APPROVED} if the approval is that of other
   *     topics or of another cluster
   */
  public void deleteTopicsApproved(
      String name, String namespace, String approval, Collection<String> topics) {
    deleteTopics(
        name, namespace, reviewDeletion(name, namespace, topics).approvedBy(approval.strip()));
  }

  private TopicDeletionReview reviewDeletion(
      String name, String namespace, Collection<String> topics) {
    Set<String> names = new TreeSet<>(topics);
    return ClusterCall.read(
        context(name, namespace), target -> TopicDeletionReview.read(target, names));
  }

  /**
   * Returns the specification that was deployed last, with all updates. During a change in stages,
   * it is the requested one. Secrets that the account may not read are masked.
   *
   * @param name the cluster's name
   * @param namespace the namespace of its brokers
   * @throws ApplyException with the code {@code NOT_FOUND} if there is no such cluster
   */
  @CheckReturnValue
  public ClusterSpec spec(String name, String namespace) {
    return ClusterCall.read(context(name, namespace), target -> new ClusterAttacher(target).spec());
  }

  /**
   * Returns the changes that {@link #restart} would make, with their risks and their approval;
   * nothing is changed.
   *
   * @throws ApplyException if {@link #restart} would refuse the restart before it begins
   */
  @CheckReturnValue
  public Changes diffRestart(String name, String namespace, String... nodes) {
    Set<String> names = Set.copyOf(List.of(nodes));
    return ClusterCall.read(context(name, namespace), target -> ClusterRestart.diff(target, names))
        .toChanges();
  }

  /**
   * Restarts nodes without a change, in the order and under the conditions of {@link #deploy}, and
   * returns when all nodes serve. No object is applied. After an interruption, the same call
   * continues.
   *
   * <p>It needs no consent, although a cluster's only broker, controller or ZooKeeper server loses
   * its data if it has no volume.
   *
   * @param name the cluster's name
   * @param namespace the namespace of its brokers
   * @param nodes the names of the pods, as in {@link #status}; none means all nodes
   * @return the changes that were made
   * @throws ApplyException if there is no such cluster or node, a change of the nodes is
   *     unfinished, another call is changing the cluster, or a pod couldn't start again; nothing
   *     was changed
   * @throws NotReadyException if a node can't restart safely, or doesn't serve, in time
   */
  public Changes restart(String name, String namespace, String... nodes) {
    return ClusterChanges.restart(context(name, namespace), Optional.empty(), nodes);
  }

  /**
   * Restarts nodes like {@link #restart}, but only if its changes are exactly those that {@link
   * #diffRestart} has returned. The approval is checked while the Lease is held. It is stored while
   * the restart is unfinished, so the same call continues after an interruption.
   *
   * @param approval the {@link Summary#approval()} of these changes
   * @throws ApplyException with the code {@code NOT_APPROVED} if the specification has changed
   *     since, or one of the pods was replaced; nothing was changed
   */
  public Changes restartApproved(String name, String namespace, String approval, String... nodes) {
    return ClusterChanges.restart(context(name, namespace), Optional.of(approval.strip()), nodes);
  }

  /**
   * {@inheritDoc}
   *
   * <p>The call takes at most eight requests to the API server, and no connection to a node. A node
   * whose claim is being deleted isn't ready; to see that, the account must be allowed to list
   * claims.
   */
  @Override
  @CheckReturnValue
  public ManagedClusterStatus status(String name, String namespace) {
    return ClusterCall.read(
        context(name, namespace), target -> new ManagedStatusReader(target).read());
  }

  /**
   * Does the work that a running cluster needs from time to time, without its specification: it
   * renews certificates that are due, reads the signing keys of tokens and the racks of Kubernetes
   * nodes, and follows changed addresses. Nothing else changes, and no pod restarts. A deployment
   * that is going on is awaited, for at most the time of {@link #readyWithin}.
   *
   * <p>Changed addresses are followed only in a cluster with ZooKeeper that isn't secured.
   *
   * @param name the cluster's name
   * @param namespace the namespace of its brokers
   * @return the changes that were made. One with the action {@code REFUSE} names its remedy.
   * @throws ApplyException if there is no such cluster
   * @throws NotReadyException if brokers don't accept a change in time
   */
  public Changes maintain(String name, String namespace) {
    return ClusterChanges.maintain(context(name, namespace));
  }

  /**
   * Returns the objects that {@link #deploy} would apply, for {@code kubectl apply} or GitOps;
   * nothing is changed.
   *
   * <p>Specify the NodePorts if another tool applies the objects. A change in several stages is
   * rendered as in its first stage.
   *
   * @throws InvalidPlanException if the specification can't be planned
   * @throws ApplyException if a specified NodePort is outside the range of the API server
   */
  @Override
  @CheckReturnValue
  public Manifests manifests(ClusterSpec spec) {
    return ClusterCall.read(context(spec), target -> ClusterDeployer.manifests(spec, target));
  }

  /**
   * Returns the changes that {@link #deploy} would make, with their reasons, their risks and their
   * approval; nothing is changed. It compares the objects, and the topics, settings and users of
   * the running Kafka. {@link Summary#notCompared()} has what couldn't be read.
   *
   * @throws InvalidPlanException if the specification can't be planned
   * @throws ApplyException if {@link #deploy} would refuse the change before it begins
   */
  @Override
  @CheckReturnValue
  public Changes diff(ClusterSpec spec) {
    return ClusterCall.read(context(spec), target -> ClusterDeployer.diff(spec, target))
        .toChanges();
  }

  /**
   * Copies the metadata of a cluster with ZooKeeper into child JVMs of this machine, and migrates
   * the copy to KRaft. No record is read, and the cluster isn't changed. Needs the artifact {@code
   * slipway-embedded}.
   *
   * @throws IllegalArgumentException if deploying the specification wouldn't begin a migration
   * @throws NotReadyException if ZooKeeper can't be read
   */
  @CheckReturnValue
  public Rehearsal rehearse(ClusterSpec spec) {
    return ClusterCall.read(context(spec), target -> MigrationPlanner.rehearse(spec, target));
  }

  /**
   * Checks which exposures work for the brokers of a specification, in their namespace and from the
   * network of this JVM. The report has one entry for each exposure on the class path, whatever the
   * specification exposes. Nothing is changed, and no exposure is tested: {@code verify()} does
   * that for a running cluster.
   */
  @CheckReturnValue
  public WaysIn checkExposures(ClusterSpec spec) {
    return ClusterCall.read(context(spec), target -> EnvironmentReader.exposures(spec, target));
  }

  /**
   * Checks exposures like {@link #checkExposures(ClusterSpec)}, for three brokers in the default
   * namespace.
   */
  @CheckReturnValue
  public WaysIn checkExposures() {
    return checkExposures(
        ClusterSpec.builder()
            .zookeeper(zookeeper -> zookeeper.servers(3))
            .kafka(kafka -> kafka.brokers(3))
            .build());
  }

  /**
   * Connects to a running cluster, with the specification and the plan that were deployed last.
   * Secrets that the account may not read are masked.
   *
   * @param name the cluster's name
   * @param namespace the namespace of its brokers
   * @throws ApplyException if there is no such cluster
   * @throws MalformedSpecException if its specification is of another version of Slipway, or has a
   *     mesh or an exposure whose artifact is missing
   */
  @Override
  public KubernetesDeployment attach(String name, String namespace) {
    return ClusterCall.run(
        context(name, namespace), call -> new ClusterAttacher(call.target()).attach());
  }

  @Override
  public KubernetesDeployment attach(String name) {
    return attach(name, name);
  }

  /**
   * Lists the clusters that Slipway has deployed, which needs {@code list} of ConfigMaps in all
   * namespaces. Copies of a cluster's state with another name or namespace are left out.
   *
   * @throws ApplyException if they can't be listed
   */
  public List<ManagedCluster> clusters() {
    return ClusterCall.read(
        TargetContext.of(options), target -> ClusterLister.list(target, Optional.empty()));
  }

  /** Lists the clusters whose brokers are in a namespace, like {@link #clusters()}. */
  public List<ManagedCluster> clusters(String namespace) {
    return ClusterCall.read(
        TargetContext.of(options), target -> ClusterLister.list(target, Optional.of(namespace)));
  }

  /** Returns the URL of the API server, the namespace of the brokers, and the name. */
  @Override
  public Optional<String> place(ClusterSpec spec) {
    return Optional.of(
        options.client().getMasterUrl() + " " + spec.namespaces().kafka() + "/" + spec.name());
  }

  /** Checks whether the other target has the same client and equal options. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof KubernetesTarget target && options.equals(target.options);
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
                options.client(), spec.namespaces().kafka(), Ownership.selector(spec.name())));
  }

  private TargetContext context(ClusterSpec spec) {
    return TargetContext.of(options, ClusterRef.of(spec));
  }

  private TargetContext context(String name, String namespace) {
    return TargetContext.of(options, ClusterRef.existing(name, namespace));
  }
}
