package dev.slipway.kubernetes;

import dev.slipway.core.facts.PortRange;
import dev.slipway.core.internal.time.Timeout;
import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.migration.Rehearsal;
import dev.slipway.core.model.CheckReturnValue;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.PrintableText;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.target.Target;
import dev.slipway.kubernetes.advice.WaysIn;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Summary;
import dev.slipway.kubernetes.internal.advice.EnvironmentReader;
import dev.slipway.kubernetes.internal.engine.ClusterDeployer;
import dev.slipway.kubernetes.internal.engine.ClusterRestart;
import dev.slipway.kubernetes.internal.engine.ClusterUpdate;
import dev.slipway.kubernetes.internal.engine.Maintenance;
import dev.slipway.kubernetes.internal.engine.TopicDeletionReview;
import dev.slipway.kubernetes.internal.engine.UpdateKey;
import dev.slipway.kubernetes.internal.observe.NamespaceContents;
import dev.slipway.kubernetes.internal.observe.StateReader;
import dev.slipway.kubernetes.internal.planning.LastStage;
import dev.slipway.kubernetes.internal.planning.MigrationPlanner;
import dev.slipway.kubernetes.internal.session.ClusterCall;
import dev.slipway.kubernetes.internal.session.ClusterRef;
import dev.slipway.kubernetes.internal.session.Ownership;
import dev.slipway.kubernetes.internal.session.TargetContext;
import dev.slipway.kubernetes.internal.session.TargetOptions;
import dev.slipway.kubernetes.internal.state.ClusterState;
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
  private static final Timeout READY_LIMIT = Timeout.adaptive(Duration.ofMinutes(5));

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
    return new KubernetesTarget(options.within(TimeLimit.positive("limit", limit)));
  }

  /**
   * Limits the time of each call of this target and of its deployments, but not of nodes and
   * backups. A call that needs more throws a {@link NotReadyException} with the code {@code
   * NOT_FINISHED}. If unspecified, a call waits for its end.
   *
   * <p>A change that has begun continues on a daemon thread, so keep the client open. Repeat the
   * call with the same arguments and options: it waits for that change, and gets its result or its
   * failure, which is kept for two minutes. Deploying another specification or deleting the cluster
   * cancels a continuing deployment. An {@link #update} gets the result if it has the same key, or
   * else if its function edits the same topics and users. If it edits none, it needs a key or the
   * same function object. If the JVM ends, the next call of any process continues the change.
   * {@link #readyWithin} still decides when a change has failed.
   *
   * @throws IllegalArgumentException if the timeout is not positive
   */
  @Override
  @CheckReturnValue
  public KubernetesTarget withTimeout(Duration timeout) {
    return new KubernetesTarget(options.withTimeout(TimeLimit.positive("timeout", timeout)));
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
            options.transition().keepingOldFor(TimeLimit.positive("keepOldListenersFor", time))));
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
   * Defers the finalization of upgrades to a newer version of Kafka. The nodes run the new version,
   * but the cluster keeps the protocol and feature versions of the old one, so the old version can
   * be deployed again. The next deployment without this option finalizes the upgrade, after which a
   * downgrade is impossible. A migration from ZooKeeper to KRaft likewise stops while it can be
   * rolled back. If unspecified, a deployment finalizes the upgrade itself, once every node runs
   * the newer version.
   *
   * <p>The hold is stored. An {@link #update} keeps it, unless its function sets a newer minor
   * version or advances the migration.
   *
   * <p>With KRaft, the finalization enables the new version's features, except {@code
   * kraft.version} (KAFKA-18979). With ZooKeeper, it restarts the brokers with the new protocol.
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
   * <p>The API server doesn't publish the range, and a dry run doesn't check it. So if the
   * specification names NodePorts, the range is read from the error for a Service with an invalid
   * port. That needs {@code create} of {@code services}, in {@code default} if the namespace
   * doesn't exist yet. Without the permission, a port outside the range is rejected when its
   * Service is applied.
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
   * Launches a cluster, or changes the existing cluster of that name. It applies the differences,
   * restarts outdated pods one at a time, and only while the quorum and the minimums of in-sync
   * replicas hold, and returns when all pods serve. After an interruption at any moment, a second
   * call continues from the state that it finds. If two deployments of a cluster run at once, the
   * second waits for the first if the specifications are equal, and is refused otherwise. A Lease
   * in the cluster's namespace coordinates them; it is held only while there is something to
   * change.
   *
   * <p>The specification replaces the stored one. If several callers change parts of it, use {@link
   * #update}.
   *
   * <p>Changes by hand are undone, unless that would delete records or remove a DENY ACL. Such a
   * value stays with the warning PLAN-160, until the specification changes that setting or {@link
   * #undoManualChanges} names it. A missing ALLOW ACL is restored. No pod is ended while its claim
   * is being deleted.
   *
   * <p>Before anything is changed, Kafka validates changed topics unless the settings or the image
   * of the brokers change too. The permissions of the account are checked, new and changed objects
   * are sent as a dry run, and changes of immutable fields of a StatefulSet are refused. For a
   * namespace that does not exist, the dry run follows the creation of the namespace and precedes
   * every other change.
   *
   * <p>A rejected dry run can therefore leave an empty namespace. Objects whose admission webhook
   * supports no dry run are checked only when they are applied.
   *
   * <p>While a node isn't ready or external addresses are missing, topics, dynamic settings and
   * users are changed through the running brokers. With ZooKeeper, a new partition needs as many
   * running brokers as it has replicas. A new user gets its password only after the external
   * addresses are assigned.
   *
   * <p>A broker that recovers its logs completes the recovery before it restarts. With KRaft, each
   * restart waits up to 45 seconds until the other brokers have the current metadata. A restarted
   * broker again leads the partitions that it led as their preferred replica. During a migration,
   * Slipway changes the partition leaders of a broker that doesn't get back in sync. After the
   * phase {@code KRAFT_BROKERS}, a broker whose replicas make no progress for a minute restarts
   * once more.
   *
   * <p>To enlarge volumes, the StatefulSet is created again, with the fields of other field
   * managers. Volumes that were kept from a deleted cluster keep their size. Once all pods have
   * volumes, a topology spread changes from required to preferred, without a restart. The spread
   * stays required if a patch changes it, and in manifests that were rendered before the volumes
   * existed.
   *
   * <p>If the storage provider refuses a larger size, deploy a size between the present size and
   * the refused size, which needs Kubernetes 1.34. A pod that has crashed with a full disk is
   * replaced as soon as its volume is larger. Claims that were never bound are replaced when the
   * StorageClass is corrected.
   *
   * <p>If the next pod can't restart yet, a pod that can restarts first, such as a lagging broker.
   * Pods that aren't ready get up to 30 seconds and then restart together, unless their data may be
   * needed or Kafka still uses the broker. Pods that a failed change has broken are replaced first,
   * even without a quorum or while another node is down.
   *
   * <p>If this machine reaches a broker's external address, the broker restarts only while the
   * addresses of the other brokers respond. An outdated broker whose address doesn't respond
   * restarts first. After the restart, the deployment waits until the broker's own address responds
   * again.
   *
   * <p>Brokers restart for a dynamic setting if they reject its value, if the value refers to an
   * environment variable, or if a setting that they started with is removed. A single broker
   * without a volume takes every dynamic setting without a restart. Thread pools are resized in
   * steps that Kafka accepts. The comparison of running settings with the configuration files omits
   * secrets and the settings of plug-ins, which brokers don't report.
   *
   * <p>A slow node delays changes of topics, dynamic settings and users by a minute at most, or by
   * a quarter of the time limit if that is shorter. They don't wait for the partitions of a removed
   * broker to move. If the cleanup policy changes, every shorter retention of that deployment waits
   * until all brokers run. If a user is added, all changes of users wait until partitions have
   * moved and new load balancers have addresses. If listeners change, changes of users take effect
   * after the restarts.
   *
   * <p>Replicas are added before {@code min.insync.replicas} rises or brokers restart. A specified
   * topic gets its specified replicas. A topic with several replicas, but not more than the
   * brokers' minimum, gets one more than the minimum. An internal topic follows the brokers'
   * setting, such as {@code offsets.topic.replication.factor}. A topic that was created while there
   * was one broker gets {@code default.replication.factor}. A topic that has its own minimum, or
   * was created with one replica among several brokers, is unchanged.
   *
   * <p>ZooKeeper servers are added or removed one in each stage, in which the other servers
   * restart. Brokers restart in the last stage. If partitions have no leader although all brokers
   * are ready, a warning names them.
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
    return runDeployment(spec, Optional.empty());
  }

  /**
   * Deploys like {@link #deploy}, but only if its changes are exactly those that {@link #diff} has
   * returned.
   *
   * <p>The approval is stored while the change is unfinished, so the same call continues after an
   * interruption. It holds only for what remains of this specification. It ends with the change, or
   * when another caller changes the specification, and doesn't cover a risk that has appeared
   * since.
   *
   * <p>The approval is checked while the Lease is held. The call also fails, and changes nothing,
   * if it can't read Kafka although the diff could.
   *
   * <p>If somebody changes a topic or an ACL during the deployment, it stops before any deletion or
   * risk that the diff lacks.
   *
   * @param approval the {@link Summary#approval()} of these changes
   * @throws ApplyException with the code {@code NOT_APPROVED} if the cluster or the specification
   *     has changed since; nothing was changed
   */
  public KubernetesDeployment deployApproved(ClusterSpec spec, String approval) {
    return runDeployment(spec, Optional.of(approval.strip()));
  }

  private KubernetesDeployment runDeployment(ClusterSpec spec, Optional<String> approval) {
    TargetContext target = context(spec);
    return ClusterCall.run(
        target,
        call ->
            call.validating(() -> ClusterDeployer.validate(spec, target, approval))
                .change(
                    ClusterCall.Kind.REPLACEMENT,
                    List.of(spec, approval),
                    () ->
                        new KubernetesDeployment(
                            target, ClusterDeployer.deploy(spec, target, approval)),
                    earlier -> new ClusterAttacher(target).attachIfCurrent(earlier.plan())));
  }

  /**
   * Applies a function to the stored specification of a cluster, and deploys the result. The
   * function runs once, while the Lease is held. So callers in any number of processes take turns,
   * and none loses the change of another. Kafka validates changed topics before anything is stored.
   *
   * <p>Topics and users that the function doesn't change stay as they are, with any changes by
   * hand. If only topics and users change, nothing else is compared, no node restarts, and nodes
   * may be down. The exception is a change of users after which the listeners begin or cease to
   * accept the tokens of ServiceAccounts: it restarts the brokers.
   *
   * <p>An accepted risk covers only what the specification changes against the last finished
   * change, and what {@link #undoManualChanges} names. So a held upgrade, and a retention that was
   * raised by hand, stay. A lock-out by hand ends only if the function changes its user and the
   * caller accepts {@code WEAKENS_SECURITY}. Otherwise its DENY ACLs stay, and an update that would
   * restore its ALLOW ACLs is refused.
   *
   * <p>A change of other options also completes an unfinished deployment. It has all topics and
   * users after an unfinished {@link #deploy}, and if the only node of the quorum has no volume.
   *
   * <p>After a retryable failure the result may be stored already, so the function should be
   * idempotent. A function that changes nothing continues unfinished updates, unless it edits only
   * other topics and users than they have. Removing a missing topic or user is no edit. {@linkplain
   * #update(String, String, String, UnaryOperator, Risk.Kind...) A key} tells such calls apart.
   *
   * <p>If another caller waits, a call that only continues an update stops with {@code
   * CONCURRENT_CHANGE}, within 15 seconds of its first change. If it only waits, it stops after
   * three times the duration of its comparison plus 15 seconds, or after half of the time of {@link
   * #readyWithin}, whichever is earlier.
   *
   * @param name the cluster's name
   * @param namespace the namespace of its brokers
   * @param change returns the new specification, such as by {@link ClusterSpec#editTopic}. An
   *     exception that it throws ends the call without a change.
   * @param acceptedRisks the risks that the change may have, among {@code DELETES_DATA}, {@code
   *     IRREVERSIBLE} and {@code UNDOES_PATCH}. {@code WEAKENS_SECURITY} is needed only to end a
   *     lock-out. Other risks are only reported.
   * @return the changes that were made
   * @throws ApplyException with the code {@code NOT_APPROVED} if the change has a risk that isn't
   *     accepted, or as {@link #deploy} does
   * @throws NotReadyException with the code {@code KAFKA_REFUSED} if Kafka refuses a topic, or as
   *     {@link #deploy} does
   */
  @Override
  public Changes update(
      String name,
      String namespace,
      UnaryOperator<ClusterSpec> change,
      Risk.Kind... acceptedRisks) {
    return runUpdate(name, namespace, Optional.empty(), change, acceptedRisks);
  }

  @Override
  public Changes update(
      String name,
      String namespace,
      String key,
      UnaryOperator<ClusterSpec> change,
      Risk.Kind... acceptedRisks) {
    return runUpdate(name, namespace, Optional.of(UpdateKey.of(key)), change, acceptedRisks);
  }

  private Changes runUpdate(
      String name,
      String namespace,
      Optional<UpdateKey> key,
      UnaryOperator<ClusterSpec> change,
      Risk.Kind[] acceptedRisks) {
    Set<Risk.Kind> accepted = Set.copyOf(List.of(acceptedRisks));
    return ClusterCall.run(
            context(name, namespace), call -> ClusterUpdate.update(call, key, change, accepted))
        .toChanges();
  }

  /**
   * Deletes topics with all their records, and removes them from the stored specification. Topics
   * that don't exist are skipped. The call takes turns with others like {@link #update}.
   *
   * @param name the cluster's name
   * @param namespace the namespace of its brokers
   * @throws ApplyException if there is no such cluster, or a topic is an internal one; nothing was
   *     changed
   */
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
    return ClusterCall.read(
        context(name, namespace),
        target -> {
          ClusterState state =
              target.cluster().state(target.client()).orElseThrow(target.cluster()::notFound);
          return LastStage.of(state, new StateReader(target).spec(state));
        });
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
   * returns when all nodes serve. Like {@link #deploy}, it needs no consent: a cluster's only
   * broker, controller or ZooKeeper server loses its data if it has no volume. After a loss of the
   * metadata, the specified topics and users are created again.
   *
   * <p>No object is applied, so a hold, patches and changes by hand stay. A named node that isn't
   * ready restarts first. The others restart only when the remaining nodes are ready.
   *
   * <p>For a day after the beginning of an interrupted restart, a call for the same nodes continues
   * it: it leaves out the nodes that have a new pod that is ready, with a warning. The next restart
   * or deployment removes temporary replicas and a replication throttle.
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
    return runRestart(name, namespace, Optional.empty(), nodes);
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
    return runRestart(name, namespace, Optional.of(approval.strip()), nodes);
  }

  private Changes runRestart(
      String name, String namespace, Optional<String> approval, String[] nodes) {
    Set<String> names = Set.copyOf(List.of(nodes));
    TargetContext target = context(name, namespace);
    return ClusterCall.run(
            target,
            call ->
                call.reportedAs("Restart")
                    .change(
                        ClusterCall.Kind.RESTART,
                        List.of(names, approval),
                        () -> ClusterRestart.run(target, names, approval),
                        Optional::of))
        .toChanges();
  }

  /**
   * Returns the status of a cluster, whichever process changes it. It takes at most eight requests
   * to the API server, and no connection to a node. A node whose claim is being deleted isn't
   * ready; to see that, the account must be allowed to list claims.
   *
   * @param name the cluster's name
   * @param namespace the namespace of its brokers
   * @throws ApplyException with the code {@code NOT_FOUND} if there is no such cluster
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
   * <p>A starting broker looks for its rack in three places, and waits if it finds none. The first
   * is its pod's labels, to which Kubernetes 1.35 and later copy zone and region. The second is a
   * file that this method and {@link #deploy} write, for which they need {@code list} of {@code
   * nodes}. The third is its volume, which has the rack of its last start.
   *
   * @param name the cluster's name
   * @param namespace the namespace of its brokers
   * @return the changes that were made. One with the action {@code REFUSE} names its remedy.
   * @throws ApplyException if there is no such cluster
   * @throws NotReadyException if brokers don't accept a change in time
   */
  public Changes maintain(String name, String namespace) {
    TargetContext target = context(name, namespace);
    return ClusterCall.run(
            target,
            call ->
                call.reportedAs("Maintain")
                    .change(
                        ClusterCall.Kind.MAINTENANCE,
                        List.of(),
                        () -> Maintenance.run(target),
                        Optional::of))
        .toChanges();
  }

  /**
   * Returns the objects that {@link #deploy} would apply, for {@code kubectl apply} or GitOps;
   * nothing is changed.
   *
   * <p>NodePorts that are not specified are those that the Kubernetes cluster has already assigned.
   * If none are assigned yet, the configuration files of the brokers that would advertise them are
   * left out, so specify the ports if another tool applies the objects. A change in several stages,
   * such as another version of Kafka or another number of ZooKeeper servers, is rendered as in its
   * first stage; only {@link #deploy} continues with the next one. To check specified NodePorts,
   * the range is requested from the API server as by {@link #diff}, unless {@link #nodePorts} sets
   * it.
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
   * Returns the changes that {@link #deploy} would make, with reasons and a summary; nothing is
   * changed. If NodePorts are specified, the range of valid ones is needed. The API server reports
   * it only in the error for an invalid port, so it is sent a Service with such a port. This needs
   * {@code create} of {@code services}; without that permission, an invalid port is found only by
   * the deployment.
   *
   * <p>Objects that the API server would refuse have the action {@code REFUSE}, as far as the
   * account may patch them. The topics, settings and users of the running Kafka are compared
   * through the brokers that are ready. {@link Summary#notCompared()} has what couldn't be read.
   *
   * <p>A change by hand that stays is in {@link Summary#kept()}, and has a warning. Warnings also
   * name the topics that the specification no longer has, which stay in Kafka, and added brokers,
   * to which no partition moves.
   *
   * <p>The steps include topics outside the specification that get further replicas. The plan's
   * warnings are shown even if nothing changes. They affect neither {@link Changes#isEmpty()} nor
   * the approval.
   *
   * <p>Values that an admission policy sets are no difference, if the account may send a dry run.
   * The reason of a restart lists the fields and settings that differ for these pods. Missing
   * permissions to write aren't reported.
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
   * <p>The copy has as many brokers and controllers, but no secrets, TLS, plug-ins or settings from
   * files. So the reported times don't include what real brokers need to restart. One JVM opens all
   * replicas, with a file and two memory mappings for each. If the machine allows too few, this
   * method throws and names the limit.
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
   *
   * <p>Missing permissions are reported as reasons and are no failure. The most complete report
   * needs {@code list} of {@code nodes} and of {@code services} in all namespaces, and {@code get}
   * of the namespace. To find out whether Kubernetes nodes are reachable, this JVM connects to the
   * kubelet port of some of them.
   *
   * <p>The check of TLS passthrough needs {@code list} of {@code gateways} and {@code
   * ingressclasses}.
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
   * Connects to a running cluster. The plan is the one that was deployed, even if the Kubernetes
   * cluster has changed since. Clusters that an older version of Slipway deployed, and those with
   * hundreds of brokers, don't store their plan. They are planned again, and problems that this
   * finds are in {@code plan().warnings()}.
   *
   * <p>Secret settings and variables are read from the cluster's Secret and StatefulSets, which
   * needs {@code get} of them. Without that permission, they are masked in {@code plan().spec()},
   * and {@link #deploy} refuses the specification until they are set again.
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

  /** Connects to a running cluster whose namespace has the same name as the cluster. */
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
