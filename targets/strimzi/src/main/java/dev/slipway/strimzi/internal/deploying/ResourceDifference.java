package dev.slipway.strimzi.internal.deploying;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import dev.slipway.strimzi.internal.rendering.ResourceRenderer;
import dev.slipway.strimzi.internal.resource.Json;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rendered resources of a cluster, compared with the existing ones. */
final class ResourceDifference {

  private static final String TEMPLATE =
      "/spec/kafka/template/bootstrapService/metadata/annotations";

  private final ClusterPlan plan;
  private final Observed observed;
  private final List<Resource> rendered;
  private final Map<String, Resource> existing;

  /** The resources that lose fields of other managers. */
  private final Set<String> losingFields;

  ResourceDifference(ClusterPlan plan, List<Resource> rendered, Observed observed) {
    this(plan, rendered.stream().map(ResourceDifference::withDigest).toList(), observed, Set.of());
  }

  private ResourceDifference(
      ClusterPlan plan, List<Resource> rendered, Observed observed, Set<String> losingFields) {
    this.plan = plan;
    this.observed = observed;
    this.existing = observed.byName();
    this.rendered = rendered;
    this.losingFields = losingFields;
  }

  /** Returns a resource with the annotation by which a later deployment recognizes it. */
  static Resource withDigest(Resource resource) {
    return resource.annotated(Ownership.APPLIED, hash(resource.json().toString()));
  }

  /**
   * Returns the difference for other resources, which have their digests.
   *
   * @param losingFields the kinds and names of those that lose fields of other managers
   */
  ResourceDifference withResources(List<Resource> others, Set<String> losingFields) {
    return new ResourceDifference(plan, others, observed, losingFields);
  }

  ResourceDifference withObserved(Observed later) {
    return new ResourceDifference(plan, rendered, later, losingFields);
  }

  static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }

  ClusterPlan plan() {
    return plan;
  }

  Observed observed() {
    return observed;
  }

  List<Resource> rendered() {
    return rendered;
  }

  List<Resource> rendered(Kind kind) {
    return rendered.stream().filter(resource -> resource.kind() == kind).toList();
  }

  Optional<Resource> existing(Resource resource) {
    return Optional.ofNullable(existing.get(resource.toString()));
  }

  /** Returns the resources of a kind that have to be applied. */
  List<Resource> changed(Kind kind) {
    return rendered(kind).stream().filter(resource -> change(resource).isPresent()).toList();
  }

  /** Returns the resources of a kind that Slipway has applied, and the specification lacks. */
  List<Resource> obsolete(Kind kind) {
    Set<String> names = rendered(kind).stream().map(Resource::name).collect(Collectors.toSet());
    return observed.of(kind).stream()
        .filter(resource -> resource.isManagedFor(plan.name()) && !names.contains(resource.name()))
        .toList();
  }

  /** Checks whether the cluster is secured, and the operator may not delete unspecified users. */
  boolean keepsOtherUsers() {
    return plan.spec().security().filter(security -> !security.deleteOtherUsers()).isPresent();
  }

  List<Integer> leavingBrokers() {
    return observed.brokerIds().stream().filter(id -> !plan.brokerIds().contains(id)).toList();
  }

  /**
   * Returns the {@code Kafka} resource with the generations of the pools in its {@code spec}. So
   * its generation rises with theirs, and a status for that generation covers them. The operator
   * itself reports {@code Ready} while it is changing a pool.
   */
  Resource kafka(List<Resource> pools) {
    String value =
        coversPools(pools)
            ? existingPools().orElseThrow()
            : generations(pools) + observed.kafka().map(Resource::generation).orElse(0L);
    ObjectNode json = rendered(Kind.KAFKA).get(0).json().deepCopy();
    json.withObject(TEMPLATE).put(Resource.POOLS, value);
    return new Resource(Kind.KAFKA, json);
  }

  private Optional<String> existingPools() {
    return observed
        .kafka()
        .flatMap(kafka -> kafka.text(TEMPLATE + "/" + Resource.POOLS.replace("/", "~1")));
  }

  /**
   * Checks whether the existing generation covers these pools. A refused one doesn't, so that the
   * operator tries again. Nor does one with other rules for metrics, which are only an annotation.
   */
  private boolean coversPools(List<Resource> pools) {
    return leavingBrokers().isEmpty()
        && observed.kafka().filter(Completion::isRefused).isEmpty()
        && observed
            .kafka()
            .flatMap(ResourceDifference::metricRules)
            .equals(metricRules(rendered(Kind.KAFKA).get(0)))
        && existingPools().filter(text -> text.startsWith(generations(pools))).isPresent();
  }

  private static Optional<String> metricRules(Resource kafka) {
    return kafka.annotation(ResourceRenderer.METRIC_RULES);
  }

  /** Describes the pools. A change of labels restarts pods too, but raises no generation. */
  private String generations(List<Resource> pools) {
    String labels = hash(new TreeMap<>(plan.spec().labels()).toString()).substring(0, 8);
    return pools.stream()
        .map(pool -> pool.name() + "=" + pool.generation())
        .sorted()
        .collect(Collectors.joining(",", "", " labels " + labels + " after "));
  }

  /** Checks whether both the pools and other fields of the {@code Kafka} resource change. */
  boolean changesKafkaAndPools() {
    return !changed(Kind.POOL).isEmpty()
        && observed
            .kafka()
            .filter(live -> content(live).equals(content(rendered(Kind.KAFKA).get(0))))
            .isEmpty();
  }

  static Resource paused(Resource kafka) {
    return kafka.annotated(Resource.PAUSE, "true").annotated(Resource.OWN_PAUSE, "true");
  }

  private Optional<ChangeItem> change(Resource resource) {
    Optional<Resource> live = existing(resource);
    if (live.isEmpty()) {
      return Optional.of(
          ChangeItem.of(Action.CREATE, subject(resource), ChangeReason.RESOURCE_MISSING.of()));
    }
    boolean isAsApplied = isAsApplied(live.get(), resource);
    Map<FieldPath, String> before = content(live.get());
    Map<FieldPath, String> after = content(resource);
    List<Cause> fields =
        fields(before, after, isAsApplied).stream()
            .<Cause>map(path ->
                ValueChange.of(ValueChange.Kind.FIELD, path, before.get(path), after.get(path))
                    .maskedIf(isSecret(path)))
            .toList();
    return fields.isEmpty()
        ? otherReason(live.get(), isAsApplied)
            .map(reason -> ChangeItem.of(Action.PATCH, subject(resource), reason.of()))
        : Optional.of(new ChangeItem(Action.PATCH, subject(resource), fields));
  }

  private boolean isAsApplied(Resource live, Resource resource) {
    return live.annotation(Ownership.APPLIED).equals(resource.annotation(Ownership.APPLIED))
        && !losingFields.contains(resource.toString());
  }

  /** Returns the fields below {@code spec} that change in an existing resource. */
  List<FieldPath> changedFields(Resource resource) {
    return existing(resource)
        .map(live -> fields(content(live), content(resource), isAsApplied(live, resource)))
        .orElse(List.of());
  }

  private ChangeSubject subject(Resource resource) {
    return new ChangeSubject.LocalResource(
        new ResourceRef(resource.kind().word(), observed.names().namespace(), resource.name()));
  }

  private Optional<ChangeReason> otherReason(Resource live, boolean isAsApplied) {
    if (Stream.of(Resource.OWN_PAUSE, Topics.RELEASED)
        .anyMatch(key -> live.annotation(key).isPresent())) {
      return Optional.of(ChangeReason.INTERRUPTED_CHANGE);
    }
    if (Completion.isRefused(live)) {
      return Optional.of(ChangeReason.REFUSED_BY_OPERATOR);
    }
    if (!isAsApplied) {
      return Optional.of(ChangeReason.OTHER_METADATA);
    }
    boolean poolsChange =
        live.kind() == Kind.KAFKA
            && (!changed(Kind.POOL).isEmpty() || !coversPools(observed.of(Kind.POOL)));
    return poolsChange ? Optional.of(ChangeReason.OTHER_POOLS) : Optional.empty();
  }

  private static Map<FieldPath, String> content(Resource resource) {
    Map<FieldPath, String> leaves =
        Json.leaves(resource.json().path(resource.kind() == Kind.CONFIG_MAP ? "data" : "spec"));
    leaves.keySet().removeIf(path -> path.name(-1).equals(Resource.POOLS));
    return leaves;
  }

  /**
   * Returns the fields that differ. If the specification is unchanged, further fields are those of
   * other managers.
   */
  private static List<FieldPath> fields(
      Map<FieldPath, String> live, Map<FieldPath, String> wanted, boolean isAsApplied) {
    Set<FieldPath> paths = new LinkedHashSet<>(wanted.keySet());
    if (!isAsApplied) {
      paths.addAll(live.keySet());
    }
    return paths.stream()
        .filter(path -> !Objects.equals(live.get(path), wanted.get(path)))
        .sorted(Comparator.comparing(FieldPath::unquoted))
        .toList();
  }

  private static boolean isSecret(FieldPath path) {
    return path.contains("env")
        || path.segments().stream().anyMatch(segment -> Secrets.isSecret(segment.name()));
  }

  /** Returns the steps of the deployment, in its order. */
  List<ChangeStep> steps(boolean createsNamespace) {
    List<ChangeStep> steps = new ArrayList<>();
    if (createsNamespace) {
      ResourceRef namespace = new ResourceRef("Namespace", "", observed.names().namespace());
      ChangeItem creation =
          ChangeItem.of(
              Action.CREATE,
              new ChangeSubject.Resource(namespace),
              ChangeReason.RESOURCE_MISSING.of());
      steps.add(step(Step.Kind.NAMESPACES, Stream.of(creation)));
    }
    List<ChangeItem> drained = new ArrayList<>();
    for (int id : leavingBrokers()) {
      ResourceRef pod =
          ResourceRef.pod(observed.names().namespace(), observed.names().pod(NodeRole.BROKER, id));
      drained.add(
          ChangeItem.of(
              Action.REMOVE,
              new ChangeSubject.Node(pod, NodeRole.BROKER),
              ChangeReason.FEWER_BROKERS.of()));
    }
    steps.add(new ChangeStep(Step.Kind.DRAIN, "brokers " + leavingBrokers(), drained));
    Stream<ChangeItem> users = removals(Kind.USER, ChangeReason.USER_DELETED);
    steps.add(step(Step.Kind.SECURITY, Stream.concat(users, changes(Kind.USER))));
    Stream<Kind> ofNodes = Stream.of(Kind.CONFIG_MAP, Kind.POOL, Kind.KAFKA);
    steps.add(step(Step.Kind.OPERATOR, ofNodes.flatMap(this::changes)));
    steps.add(step(Step.Kind.TOPICS, changes(Kind.TOPIC)));
    Stream<ChangeItem> topics = removals(Kind.TOPIC, ChangeReason.TOPIC_STAYS);
    Stream<ChangeItem> rules = removals(Kind.CONFIG_MAP, ChangeReason.METRICS_REMOVED);
    steps.add(step(Step.Kind.REMOVE, Stream.concat(topics, rules)));
    steps.removeIf(step -> step.changes().isEmpty());
    return steps;
  }

  private Stream<ChangeItem> changes(Kind kind) {
    return rendered(kind).stream().flatMap(resource -> change(resource).stream());
  }

  private static ChangeStep step(Step.Kind kind, Stream<ChangeItem> changes) {
    return new ChangeStep(kind, "", changes.toList());
  }

  private Stream<ChangeItem> removals(Kind kind, ChangeReason consequence) {
    return obsolete(kind).stream()
        .map(resource ->
            ChangeItem.of(
                Action.REMOVE, subject(resource), ChangeReason.UNSPECIFIED.of(), consequence.of()));
  }
}
