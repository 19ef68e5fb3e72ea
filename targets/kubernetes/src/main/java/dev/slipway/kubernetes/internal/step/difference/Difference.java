package dev.slipway.kubernetes.internal.step.difference;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.internal.change.Reason;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.state.RestartRequest;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.Statement;
import dev.slipway.kubernetes.internal.render.image.CredentialSecrets;
import dev.slipway.kubernetes.internal.render.image.ImageRegistry;
import dev.slipway.kubernetes.internal.step.apply.ClaimAnnotations;
import dev.slipway.kubernetes.internal.step.apply.MetadataPatches;
import dev.slipway.kubernetes.internal.step.apply.ObjectChange;
import dev.slipway.kubernetes.internal.step.apply.VolumeExpansion;
import dev.slipway.kubernetes.internal.step.apply.VolumeMoves;
import dev.slipway.kubernetes.internal.step.listener.ListenerChanges;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.step.setting.SettingChanges;
import dev.slipway.kubernetes.internal.step.setting.TopicProtection;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The difference between the planned and the existing state of a cluster.
 *
 * @param rendered the plan and its objects
 * @param observed the existing objects
 * @param objects the necessary changes, by the object to apply
 * @param scaling how many brokers are added or removed
 * @param leftovers existing objects that are missing in the plan
 * @param restarts the reasons of the pods that have to restart, by pod, in the order of the roles
 * @param metadata the labels and annotations that change on other pods, and on claims
 * @param migratesMesh whether a pod has to move into a mesh, out of one, or to another one
 * @param policyKinds the kinds of objects that meshes define
 * @param volumeMoves the nodes that move to other volumes
 * @param request the pods of a restart without a change; empty in a deployment
 */
public record Difference(
    RenderedPlan rendered,
    ExistingObjects observed,
    Map<HasMetadata, ObjectChange> objects,
    Scaling scaling,
    List<HasMetadata> leftovers,
    Map<String, List<Statement>> restarts,
    MetadataPatches metadata,
    boolean migratesMesh,
    Set<ServedKind> policyKinds,
    VolumeMoves volumeMoves,
    Optional<RestartRequest> request) {

  /** Returns a copy without the changes of labels and annotations on pods and claims. */
  public Difference withoutMetadata() {
    return new Difference(
        rendered,
        observed,
        objects,
        scaling,
        leftovers,
        restarts,
        MetadataPatches.none(),
        migratesMesh,
        policyKinds,
        volumeMoves,
        request);
  }

  /** Returns the change of an object that differs, as a step lists it. */
  public ChangeItem item(HasMetadata object) {
    return Objects.requireNonNull(objects.get(object)).item();
  }

  /** Returns the names of the pods that have to restart. */
  public List<String> outdated() {
    return List.copyOf(restarts.keySet());
  }

  /** Checks whether the call only restarts the pods that its caller has named. */
  public boolean isOnlyRestart() {
    return request.isPresent();
  }

  /** Returns the objects that a step of this kind applies. */
  public List<HasMetadata> of(Kind kind) {
    return objects.keySet().stream().filter(object -> kind(object) == kind).toList();
  }

  /** Returns the objects that can't be created until existing ones of the same name are deleted. */
  public List<HasMetadata> terminating() {
    return objects.entrySet().stream()
        .filter(change -> change.getValue().has(Reason.TERMINATING))
        .map(Map.Entry::getKey)
        .toList();
  }

  private Kind kind(HasMetadata object) {
    if (object instanceof Namespace) {
      return Kind.NAMESPACES;
    }
    if (object instanceof Service) {
      return Ownership.isAlias(object) ? Kind.ALIASES : Kind.SERVICES;
    }
    if (Ownership.routedListener(object).isPresent()) {
      return Kind.ROUTES;
    }
    if (object instanceof NetworkPolicy && rendered.plan().spec().networkPolicies().isPresent()) {
      return Kind.NETWORK_POLICIES;
    }
    if (object instanceof Secret secret && CredentialSecrets.isOne(secret)) {
      return Kind.CREDENTIALS;
    }
    if (Ownership.isMonitoring(object)) {
      return Kind.COMPANIONS;
    }
    if (object instanceof StatefulSet) {
      return Kind.WORKLOADS;
    }
    return migratesMesh && isPolicy(object) ? Kind.POLICIES : Kind.OBJECTS;
  }

  public boolean isPolicy(HasMetadata object) {
    return policyKinds.contains(new ServedKind(object.getApiVersion(), object.getKind()));
  }

  /** Returns the existing pods by name. */
  public Map<String, Pod> pods() {
    return pods(observed);
  }

  public static Map<String, Pod> pods(ExistingObjects observed) {
    return observed
        .all(Pod.class)
        .collect(Collectors.toMap(pod -> pod.getMetadata().getName(), pod -> pod));
  }

  /** Checks whether the pods of all planned brokers are ready. */
  public boolean brokersAreReady() {
    return PodNames.nodes(rendered.plan(), NodeRole.BROKER).stream().allMatch(this::isReady);
  }

  public boolean isReady(String pod) {
    return observed
        .all(Pod.class)
        .anyMatch(one -> one.getMetadata().getName().equals(pod) && PodHealth.isReady(one));
  }

  /** Checks whether listeners or addresses of running brokers have to change. */
  public boolean changesListeners() {
    return listeners().areDynamic();
  }

  public VolumeExpansion volumeExpansion() {
    return VolumeExpansion.of(rendered.objects(StatefulSet.class), observed, volumeMoves);
  }

  public ClaimAnnotations claimAnnotations() {
    return ClaimAnnotations.of(rendered.objects(StatefulSet.class), observed);
  }

  public SettingChanges settings() {
    return SettingChanges.of(
        rendered.plan(), observed.light().toList(), rendered.filesOfNodes().toList());
  }

  public TopicProtection topicProtection() {
    return new TopicProtection(rendered, observed);
  }

  /** Checks whether a broker and the majority of the quorum of a plan are among the ready pods. */
  public static boolean serves(ClusterPlan plan, Predicate<String> isReady) {
    return plan.workloads().stream()
        .allMatch(nodes ->
            nodes.nodes().stream().filter(node -> isReady.test(node.name())).count()
                >= nodes.minAvailable());
  }

  /** Checks whether the cluster has pods or claims. */
  public boolean hasData() {
    return Stream.of(Pod.class, PersistentVolumeClaim.class)
        .anyMatch(kind -> observed.all(kind).findAny().isPresent());
  }

  /** Checks whether the cluster has StatefulSets, pods or claims, but no state ConfigMap. */
  public boolean lacksState() {
    return observed.state(rendered.plan().name()).isEmpty()
        && Stream.of(StatefulSet.class, Pod.class, PersistentVolumeClaim.class)
            .<HasMetadata>flatMap(observed::all)
            .anyMatch(object -> !object.isMarkedForDeletion());
  }

  /** Returns the container that runs Kafka in the planned pods of the brokers. */
  public Container plannedBrokerContainer() {
    return rendered
        .set(NodeRole.BROKER)
        .orElseThrow()
        .getSpec()
        .getTemplate()
        .getSpec()
        .getContainers()
        .get(0);
  }

  /** Checks whether the pod of a broker has another image than the planned one. */
  public boolean changesImage() {
    String image = plannedBrokerContainer().getImage();
    List<String> brokers = PodNames.nodes(rendered.plan(), NodeRole.BROKER);
    Map<String, Pod> pods = pods();
    return outdated().stream()
        .filter(brokers::contains)
        .flatMap(name -> Stream.ofNullable(pods.get(name)))
        .anyMatch(pod ->
            pod.getSpec().getContainers().stream()
                .noneMatch(container ->
                    ImageRegistry.shortName(image)
                        .equals(ImageRegistry.shortName(container.getImage()))));
  }

  /** Returns a copy in which these pods restart, too. */
  public Difference restarting(Collection<String> pods) {
    Map<String, List<Statement>> all = new LinkedHashMap<>(restarts);
    pods.forEach(pod -> all.putIfAbsent(pod, List.of(ChangeReason.OUTDATED.of())));
    return new Difference(
        rendered,
        observed,
        objects,
        scaling,
        leftovers,
        all,
        metadata,
        migratesMesh,
        policyKinds,
        volumeMoves,
        request);
  }

  public ListenerChanges listeners() {
    return new ListenerChanges(rendered.plan(), observed, Map.of());
  }

  /** Checks whether the restart of a single broker without a volume would lose its records. */
  public boolean losesRecords() {
    return rendered.isAloneWithoutVolume(NodeRole.BROKER)
        && PodNames.nodes(rendered.plan(), NodeRole.BROKER).stream().anyMatch(outdated()::contains);
  }

  /** Returns the kind of the planned mesh. */
  public String mesh() {
    return rendered.plan().mesh().map(mesh -> mesh.mesh().kind()).orElse("no mesh");
  }
}
