package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.UnappliedChange;
import dev.slipway.kubernetes.internal.call.write.HandChanges;
import dev.slipway.kubernetes.internal.call.write.RequestedValues;
import dev.slipway.kubernetes.internal.call.write.SpecifiedValues;
import dev.slipway.kubernetes.internal.call.write.UndoneChanges;
import dev.slipway.strimzi.internal.rendering.StrimziPlanner;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The retentions and denials that the caller of one deployment has changed. The stored state is
 * read at the first use, which must precede its replacement.
 */
final class DeploymentRequest {
  private final TargetContext target;
  private final ResourceClient client;
  private final ProgressTracker tracker;
  private final ResourceDifference specified;
  private @Nullable Former former;

  private record Former(
      Optional<ClusterPlan> plan, Optional<Set<String>> unfinished, HandChanges decisions) {}

  DeploymentRequest(
      TargetContext target,
      ResourceClient client,
      ProgressTracker tracker,
      ResourceDifference specified) {
    this.target = target;
    this.client = client;
    this.tracker = tracker;
    this.specified = specified;
  }

  HandChanges handChanges() {
    return former().decisions();
  }

  /**
   * Checks whether a build that stores no request has stored the state. Only the field managers
   * tell its unfinished changes from manual ones.
   */
  boolean isUnrecorded() {
    return former().plan().isPresent() && former().unfinished().isEmpty();
  }

  /** Checks whether an unfinished deployment has stored a word. */
  boolean continues(String word) {
    return former().unfinished().filter(words -> words.contains(word)).isPresent();
  }

  /**
   * Returns the words from which the next deployment continues this one.
   *
   * @param listed the requested changes, with the values that the resources have
   * @param made those that are applied
   */
  Set<String> words(List<Delta> listed, List<Delta> made) {
    return UnappliedChange.words(handChanges().requested().unapplied(listed, made));
  }

  /** Returns the principal under which the specifications have the ACLs of a user. */
  String principal(String user) {
    return Stream.concat(former().plan().stream(), Stream.of(specified.plan()))
        .flatMap(plan -> UserPlan.of(plan.spec(), plan.listeners()).stream())
        .filter(planned -> planned.name().equals(user))
        .map(UserPlan::principal)
        .findFirst()
        .orElse(user);
  }

  private Former former() {
    if (former == null) {
      former = read();
    }
    return former;
  }

  private Former read() {
    Observed observed = specified.observed();
    StoredSpec.State state = StoredSpec.readState(client, target.providers().json());
    Optional<ClusterPlan> plan;
    try {
      plan =
          state
              .spec()
              .map(spec ->
                  StrimziPlanner.plan(
                      spec, client.api(), observed.kafkaVersion(), specified.plan().clusterId()));
    } catch (InvalidPlanException forAnotherOperator) {
      // Without the former values, no retention is shortened.
      plan = Optional.empty();
    }
    SpecifiedValues given = SpecifiedValues.of(specified.plan());
    Optional<SpecifiedValues> stored =
        observed.isNew() && observed.claims().isEmpty()
            ? Optional.of(given.onlyDefaults())
            : plan.map(SpecifiedValues::of);
    RequestedValues requested =
        new RequestedValues(
            () -> stored,
            given,
            UnappliedChange.of(state.requested().orElse(Set.of())),
            change -> false);
    UndoneChanges named = target.options().transition().undone().withPrincipalsIn(specified.plan());
    return new Former(
        plan,
        state.requested(),
        new HandChanges(requested, plan.map(named::withPrincipalsIn).orElse(named), this::warn));
  }

  /** Reports a kept value. Its fix names the resources, since the operator undoes other changes. */
  private void warn(HandChanges.Kept kept) {
    Subject subject = kept.change().subject();
    String fix =
        subject instanceof Subject.Acl
            ? "leave them as long as the user has a valid certificate or an open connection. Only to end the lock-out, remove them from the KafkaUser"
            : "add the present value to the specification. If these records may be deleted, set the specified value in the "
                + (subject instanceof Subject.Topic ? "KafkaTopic" : "Kafka resource");
    Problem found = kept.warning();
    Problem warning =
        new Problem(
            found.code(),
            found.severity(),
            found.place(),
            found.value(),
            found.expectation(),
            fix + ", or use " + HandChanges.option(subject));
    target.skipped().add(new HandChanges.Kept(kept.change(), warning), tracker);
  }
}
