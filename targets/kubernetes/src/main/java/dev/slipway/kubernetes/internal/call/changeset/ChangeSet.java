package dev.slipway.kubernetes.internal.call.changeset;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.change.ChangedValue;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.change.Summary;
import dev.slipway.kubernetes.internal.call.state.StoredApproval;
import dev.slipway.kubernetes.internal.change.detail.ChangeValue;
import dev.slipway.kubernetes.internal.change.detail.DetailedList;
import dev.slipway.kubernetes.internal.change.detail.OptionChange;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The changes of one call.
 *
 * @param steps in the order in which they are carried out
 * @param options the differences from the deployed specification
 * @param inKafka the changes of topics, settings, ACLs, passwords and quotas; not masked
 * @param restarts the pods that Slipway restarts at least once, also in later stages
 * @param approval the digest for {@code deployApproved}; empty if the call takes none
 * @param warnings the warnings about the specification, and about skipped topics and users
 * @param consent the facts that decide which consent the changes need
 */
public record ChangeSet(
    List<ChangeStep> steps,
    OptionChanges options,
    List<Delta> inKafka,
    Set<ResourceRef> restarts,
    List<ChangeRisk> risks,
    List<NotCompared> notCompared,
    String approval,
    List<Problem> warnings,
    Consent consent) {

  public static final ChangeSet NONE = of(List.of());

  /**
   * The facts that decide which consent some changes need.
   *
   * @param unrequested the parts of the risks that the caller hasn't asked for
   * @param kept the changes that are left out, since they would undo a change by hand
   * @param approval what an approved deployment of these changes stores; empty if the call takes no
   *     approval. It has digests if the changes continue such a deployment.
   */
  public record Consent(
      List<ChangeRisk> unrequested, List<Delta> kept, Optional<StoredApproval> approval) {
    static final Consent NONE = new Consent(List.of(), List.of(), Optional.empty());

    /** Returns the approvals of an interrupted deployment that hold for the changes. */
    public Set<String> begunApprovals() {
      return approval.map(StoredApproval::digests).orElse(Set.of());
    }
  }

  /** Creates a set whose caller has asked for all of its changes. */
  public ChangeSet(
      List<ChangeStep> steps,
      OptionChanges options,
      List<Delta> inKafka,
      Set<ResourceRef> restarts,
      List<ChangeRisk> risks,
      List<NotCompared> notCompared,
      String approval,
      List<Problem> warnings) {
    this(steps, options, inKafka, restarts, risks, notCompared, approval, warnings, Consent.NONE);
  }

  /** Returns a copy with other facts about its consent. */
  public ChangeSet with(Consent other) {
    return new ChangeSet(
        steps, options, inKafka, restarts, risks, notCompared, approval, warnings, other);
  }

  /** Returns a copy with the changes that would undo the changes by hand that stay. */
  public ChangeSet withKept(List<Delta> kept) {
    return with(new Consent(consent.unrequested, kept, consent.approval));
  }

  /** Creates a set that has only steps. */
  public static ChangeSet of(List<ChangeStep> steps) {
    return of(steps, List.of());
  }

  /** Creates a set that has only steps and their risks. */
  public static ChangeSet of(List<ChangeStep> steps, List<ChangeRisk> risks) {
    return new ChangeSet(
        steps, OptionChanges.NONE, List.of(), Set.of(), risks, List.of(), "", List.of());
  }

  public ChangeSet withApproval(String digest) {
    return new ChangeSet(
        steps, options, inKafka, restarts, risks, notCompared, digest, warnings, consent);
  }

  /** Returns a copy with other warnings. */
  public ChangeSet withWarnings(List<Problem> others) {
    return new ChangeSet(
        steps, options, inKafka, restarts, risks, notCompared, approval, others, consent);
  }

  /** Returns a copy that also names a part as not compared, if there is one. */
  public ChangeSet withNotCompared(Optional<NotCompared> part) {
    List<NotCompared> all = Stream.concat(notCompared.stream(), part.stream()).toList();
    return new ChangeSet(
        steps, options, inKafka, restarts, risks, all, approval, warnings, consent);
  }

  /** Checks whether there are no steps. */
  public boolean isEmpty() {
    return steps.isEmpty();
  }

  /** Checks whether there is a step of a kind. */
  public boolean has(Step.Kind kind) {
    return steps.stream().anyMatch(step -> step.kind() == kind);
  }

  /** Checks whether a step does something to an object. */
  public boolean has(Action action, HasMetadata object) {
    return objects().getOrDefault(action, Set.of()).contains(ResourceRef.of(object));
  }

  /** Checks whether there is one of these risks. */
  public boolean hasAny(RiskCode... codes) {
    return risks.stream().map(ChangeRisk::code).anyMatch(Set.of(codes)::contains);
  }

  /** Returns the changes of all steps. */
  public List<ChangeItem> changes() {
    return steps.stream().flatMap(step -> step.changes().stream()).toList();
  }

  /**
   * Returns the Kubernetes objects of each action. Of later stages, only the restarts are known.
   */
  public Map<Action, Set<ResourceRef>> objects() {
    Map<Action, Set<ResourceRef>> objects = new EnumMap<>(Action.class);
    for (Action action : Action.values()) {
      Set<ResourceRef> own = new LinkedHashSet<>(action == Action.RESTART ? restarts : Set.of());
      changes().stream()
          .filter(change -> change.action() == action)
          .forEach(change -> change.subject().resource().ifPresent(own::add));
      objects.put(action, own);
    }
    return objects;
  }

  /** Returns the public record, in which secrets are masked. */
  public Changes toChanges() {
    return new Changes(
        steps.stream().map(ChangeStep::toStep).toList(),
        new Summary(
            DetailedList.of(options.lines(), OptionChange::text, line -> line),
            restarts.size(),
            DetailedList.of(risks, ChangeRisk::toRisk, ChangeRisk::details),
            approval,
            notCompared.stream().map(NotCompared::toString).toList(),
            values(),
            consent.kept.stream().map(ChangeSet::value).toList(),
            consent.unrequested.stream().map(ChangeRisk::toRisk).toList(),
            !consent.begunApprovals().isEmpty()),
        warnings);
  }

  private List<ChangedValue> values() {
    return Stream.of(
            options.values().stream().map(option -> value("specification", option)),
            inKafka.stream().map(ChangeSet::value),
            changes().stream().flatMap(ChangeSet::fields))
        .flatMap(values -> values)
        .toList();
  }

  private static Stream<ChangedValue> fields(ChangeItem change) {
    if (change.action() == Action.RESTART || change.subject().resource().isEmpty()) {
      return Stream.empty();
    }
    return change.causes().stream()
        .filter(ValueChange.class::isInstance)
        .map(ValueChange.class::cast)
        .filter(field -> field.kind() == ValueChange.Kind.FIELD)
        .map(field -> value(change.subject().text(), field));
  }

  private static ChangedValue value(Delta delta) {
    Subject subject = delta.subject();
    ValueChange masked = ValueChange.of(delta);
    return new ChangedValue(
        subject instanceof Subject.Topic
            ? "Topic " + subject.name()
            : subject instanceof Subject.Settings ? "settings" : subject.name(),
        delta.path(),
        masked.before().map(ChangeValue::text),
        masked.after().map(ChangeValue::text));
  }

  private static ChangedValue value(String object, ValueChange change) {
    return new ChangedValue(
        object,
        change.path().size() == 1 ? change.path().name(0) : change.path().toString(),
        change.before().map(ChangeValue::text),
        change.after().map(ChangeValue::text));
  }

  /** Returns the text of the public record, which has no secrets. */
  @Override
  public String toString() {
    return toChanges().toString();
  }
}
