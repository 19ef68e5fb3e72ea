package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.internal.write.Retentions;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.change.ChangeSet;
import dev.slipway.kubernetes.internal.change.KafkaChanges;
import dev.slipway.kubernetes.internal.change.NotCompared;
import dev.slipway.kubernetes.internal.detail.ResourceRef;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.risk.RiskCode;
import dev.slipway.kubernetes.internal.risk.RiskContext;
import dev.slipway.kubernetes.internal.risk.RiskRules;
import dev.slipway.kubernetes.internal.session.ClusterClaims;
import dev.slipway.kubernetes.internal.setting.SettingChanges;
import dev.slipway.kubernetes.internal.write.Acceptance;
import dev.slipway.kubernetes.internal.write.Effect;
import dev.slipway.kubernetes.internal.write.ListedValues;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The acceptance of the changes that {@code update} or {@code deployApproved} has checked. */
final class ApprovedChanges implements Acceptance {

  private final ChangeSet changes;
  private final Set<Risk.Kind> acceptedRisks;
  private final Context context;
  private final Acceptance values;
  private final Set<RiskCode> risks;
  private final Set<ResourceRef> removed;
  private final Set<ResourceRef> patched;
  private final Set<Subject> createdTopics;

  /**
   * The facts of a cluster that explain the changes.
   *
   * @param settings the changes of dynamic settings in the files of the brokers
   * @param onlyCopies the uids of the pods that are the only node of their role and have no volume
   * @param hasData whether the cluster has pods or claims
   */
  record Context(
      ClusterPlan plan, List<Delta> settings, Map<String, NodeRole> onlyCopies, boolean hasData) {

    /** Returns the context of a change of topics and users. */
    static Context of(ClusterPlan plan) {
      return new Context(plan, List.of(), Map.of(), true);
    }

    static Context of(Difference difference) {
      ClusterPlan plan = difference.rendered().plan();
      Map<String, Pod> pods = difference.pods();
      Map<String, NodeRole> onlyCopies = new HashMap<>();
      for (WorkloadPlan nodes : plan.workloads()) {
        Pod pod = pods.get(nodes.nodes().get(0).name());
        if (pod != null && difference.rendered().isAloneWithoutVolume(nodes.role())) {
          onlyCopies.put(pod.getMetadata().getUid(), nodes.role());
        }
      }
      SettingChanges files = difference.settings();
      return new Context(
          plan,
          SettingValues.deltas(new Subject.Settings(), files.before(), files.after()),
          onlyCopies,
          !pods.isEmpty()
              || difference.observed().all(PersistentVolumeClaim.class).findAny().isPresent());
    }
  }

  /**
   * Creates the acceptance.
   *
   * @param acceptedRisks the risks that the caller also accepts for parts that weren't compared
   */
  ApprovedChanges(ChangeSet changes, Set<Risk.Kind> acceptedRisks, Context context) {
    this.changes = changes;
    this.acceptedRisks = acceptedRisks;
    this.context = context;
    Map<RiskCode, List<Delta>> causes = new EnumMap<>(RiskCode.class);
    changes
        .risks()
        .forEach(
            risk ->
                causes
                    .computeIfAbsent(risk.code(), first -> new ArrayList<>())
                    .addAll(risk.deltas()));
    this.risks = causes.keySet();
    this.values =
        new ListedValues(
            Stream.concat(changes.inKafka().stream(), context.settings.stream()).toList(), causes);
    Map<Action, Set<ResourceRef>> objects = changes.objects();
    this.removed = objects.getOrDefault(Action.REMOVE, Set.of());
    this.patched = objects.getOrDefault(Action.PATCH, Set.of());
    this.createdTopics =
        changes.inKafka().stream()
            .filter(KafkaChanges::createsTopic)
            .map(Delta::subject)
            .collect(Collectors.toSet());
  }

  @Override
  public boolean covers(Effect effect) {
    if (effect instanceof Effect.Deletion deletion) {
      return coversDeletion(deletion.object());
    }
    if (effect instanceof Effect.Expansion expansion) {
      return risks.contains(RiskCode.EXPANDED_VOLUMES)
          && patched.contains(ResourceRef.of(expansion.claim()));
    }
    if (effect instanceof Effect.Value value) {
      return !value.deletesTopic()
          && (values.covers(withValueOfFile(value))
              || followsFromStep(value)
              || mayChangeUnread(value));
    }
    return coversOperation(((Effect.Operation) effect).kind());
  }

  /**
   * Rates the deletion of a dynamic setting by the value that brokers have without it. A retention
   * is rated by its effective values already.
   */
  private Effect.Value withValueOfFile(Effect.Value value) {
    Delta delta = value.delta();
    return delta.subject() instanceof Subject.Settings
            && delta.after().isEmpty()
            && Retentions.settingOf(delta.subject(), delta.path()).isEmpty()
        ? new Effect.Value(
            delta,
            RiskRules.of(List.of(delta), RiskContext.of(context.plan, context.plan)).keySet())
        : value;
  }

  private boolean coversDeletion(HasMetadata object) {
    if (Acceptance.holdsData(object)) {
      return removed.contains(ResourceRef.of(object))
          || (risks.contains(RiskCode.DELETED_CONTROLLER_VOLUMES)
              && ClusterClaims.isOfControllers(context.plan.spec(), object));
    }
    NodeRole role = context.onlyCopies.get(String.valueOf(object.getMetadata().getUid()));
    if (role == null) {
      return true;
    }
    return role == NodeRole.BROKER
        ? risks.contains(RiskCode.RECORDS_LOST_BY_RESTART)
        : hasAny(
            RiskCode.LOST_METADATA,
            RiskCode.FINALIZED_MIGRATION,
            RiskCode.DELETED_CONTROLLER_VOLUMES);
  }

  private boolean coversOperation(KafkaWrite.Kind kind) {
    return switch (kind) {
      case FEATURES ->
          !context.hasData || hasAny(RiskCode.FINALIZED_UPGRADE, RiskCode.FINALIZED_MIGRATION);
      case ZNODES -> hasStep(Step.Kind.MIGRATE);
      default -> false;
    };
  }

  /**
   * Checks for the values of a new topic that a client has created first, unless they delete its
   * records, and for the replicas that no longer fit when brokers are removed.
   */
  private boolean followsFromStep(Effect.Value value) {
    Delta delta = value.delta();
    return (createdTopics.contains(delta.subject())
            && obstacles(delta).isEmpty()
            && !value.deletesRecords())
        || (hasStep(Step.Kind.DRAIN)
            && delta.path().equals(Subject.Topic.REPLICAS)
            && delta.after().equals(Optional.of(String.valueOf(context.plan.brokers().size()))));
  }

  /**
   * Checks for a change in a part that wasn't compared, unless it loses what nobody has accepted.
   */
  private boolean mayChangeUnread(Effect.Value value) {
    Set<NotCompared.Obstacle> obstacles = obstacles(value.delta());
    return !obstacles.isEmpty()
        // No diff can list these deletions before the change of the protocols is complete.
        && (!value.deletesAccess() || obstacles.contains(NotCompared.Obstacle.UNFINISHED_SECURITY))
        && value.risks().stream()
            .map(RiskCode::kind)
            .filter(Approvals.REFUSED::contains)
            .allMatch(acceptedRisks::contains);
  }

  /** Returns the reasons why the part with a value wasn't compared. */
  private Set<NotCompared.Obstacle> obstacles(Delta delta) {
    NotCompared.Kind kind =
        delta.subject() instanceof Subject.Topic
            ? NotCompared.Kind.TOPICS
            : delta.subject() instanceof Subject.Settings
                ? NotCompared.Kind.SETTINGS
                : NotCompared.Kind.USERS;
    return changes.notCompared().stream()
        .filter(part -> part.kind() == kind || part.kind() == NotCompared.Kind.KAFKA)
        .map(NotCompared::obstacle)
        .collect(Collectors.toSet());
  }

  private boolean hasAny(RiskCode... codes) {
    return Stream.of(codes).anyMatch(risks::contains);
  }

  private boolean hasStep(Step.Kind kind) {
    return changes.steps().stream().anyMatch(step -> step.kind() == kind);
  }
}
