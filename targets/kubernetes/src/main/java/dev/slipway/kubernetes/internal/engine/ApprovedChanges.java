package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.KafkaChanges;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.consent.StoredApprovals;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.call.write.ListedValues;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.change.risk.RiskContext;
import dev.slipway.kubernetes.internal.change.risk.RiskRules;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.setting.SettingChanges;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The acceptance of the values that {@code update} or {@code deployApproved} has checked. */
final class ApprovedChanges implements Acceptance {

  private final ChangeSet changes;
  private final Set<Risk.Kind> acceptedRisks;
  private final Predicate<Delta> isRequested;
  private final Context context;
  private final Acceptance values;
  private final Set<Subject> createdTopics;

  /**
   * The facts of a cluster that explain the changes.
   *
   * @param settings the changes of dynamic settings in the files of the brokers
   */
  record Context(ClusterPlan plan, List<Delta> settings) {

    /** Returns the context of a change of topics and users. */
    static Context of(ClusterPlan plan) {
      return new Context(plan, List.of());
    }

    static Context of(Difference difference) {
      SettingChanges files = difference.settings();
      return new Context(
          difference.rendered().plan(),
          SettingValues.deltas(new Subject.Settings(), files.before(), files.after()));
    }
  }

  /**
   * Creates the acceptance.
   *
   * @param acceptedRisks the risks that the caller also accepts for parts that weren't compared
   * @param isRequested checks for a change that the caller has asked for. In such parts, the
   *     accepted risks cover no other change.
   */
  ApprovedChanges(
      ChangeSet changes,
      Set<Risk.Kind> acceptedRisks,
      Predicate<Delta> isRequested,
      Context context) {
    this.changes = changes;
    this.acceptedRisks = acceptedRisks;
    this.isRequested = isRequested;
    this.context = context;
    Map<RiskCode, List<Delta>> causes = new EnumMap<>(RiskCode.class);
    changes
        .risks()
        .forEach(risk ->
            causes.computeIfAbsent(risk.code(), first -> new ArrayList<>()).addAll(risk.deltas()));
    this.values =
        new ListedValues(
            Stream.concat(changes.inKafka().stream(), context.settings.stream()).toList(), causes);
    this.createdTopics =
        changes.inKafka().stream()
            .filter(KafkaChanges::createsTopic)
            .map(Delta::subject)
            .collect(Collectors.toSet());
  }

  @Override
  public boolean covers(Effect effect) {
    return effect instanceof Effect.Value value
        && !value.deletesTopic()
        && (values.covers(withValueOfFile(value)) || isOfNewTopic(value) || mayChangeUnread(value));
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

  /** Checks for a value of a new topic that a client has created first, if it keeps its records. */
  private boolean isOfNewTopic(Effect.Value value) {
    return createdTopics.contains(value.delta().subject())
        && obstacles(value.delta()).isEmpty()
        && !value.deletesRecords();
  }

  /**
   * Checks for a change in a part that wasn't compared, unless it loses what nobody has accepted.
   */
  private boolean mayChangeUnread(Effect.Value value) {
    Set<NotCompared.Obstacle> obstacles = obstacles(value.delta());
    return !obstacles.isEmpty()
        // No diff can list these deletions before the change of the protocols is complete.
        && (!value.deletesAccess()
            || obstacles.contains(NotCompared.Obstacle.UNFINISHED_SECURITY)
            // The specification is stored by now, so only Kafka shows what its change deletes.
            || (!changes.consent().begunApprovals().isEmpty() && isRequested.test(value.delta())))
        && value.risks().stream()
            .map(RiskCode::kind)
            .filter(StoredApprovals.STOPPING::contains)
            .allMatch(kind -> acceptedRisks.contains(kind) && isRequested.test(value.delta()));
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
}
