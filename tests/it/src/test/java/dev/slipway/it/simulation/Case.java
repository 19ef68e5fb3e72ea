package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.NewTopic;

/** A case of the simulation: a change of a cluster in some condition, with a fault. */
record Case(Pair pair, Layout layout, Condition condition, Fault fault, Course course) {
  /** The time without a write after which a caller is taken to wait. It affects no verdict. */
  private static final Duration WAITING = Duration.ofMillis(400);

  private static final Duration INTERVAL = Duration.ofMillis(10);

  /**
   * The end of a case.
   *
   * @param writes the writes of the first caller; empty unless the course is forwards
   */
  record End(ClusterState state, List<String> writes) {}

  Case(Pair pair, Layout layout, Condition condition, Fault fault) {
    this(pair, layout, condition, fault, Course.FORWARDS);
  }

  /** Returns the case whose end this one must have. */
  Case undisturbed() {
    return new Case(
        pair,
        layout,
        condition == Condition.CHANGED_BY_HAND ? condition : Condition.HEALTHY,
        Fault.NONE);
  }

  Case with(Fault other) {
    return new Case(pair, layout, condition, other, course);
  }

  Case with(Course other) {
    return new Case(pair, layout, condition, fault, other);
  }

  @Override
  public String toString() {
    return pair + " " + course + " " + layout + " " + condition + " " + fault;
  }

  /**
   * Runs the case, and fails if an invariant is violated.
   *
   * @param expected the end of the undisturbed case, unless this is that case
   */
  End run(KubernetesClient client, Optional<ClusterState> expected) {
    try (Simulation simulation = Simulation.start(client)) {
      Run run = new Run(this, simulation, expected);
      try {
        End end = run.toEnd();
        simulation.assertNoViolations(this + "\n" + run.diffs);
        return end;
      } catch (RuntimeException e) {
        simulation.require(false, e.toString());
        simulation.assertNoViolations(this + "\n" + run.diffs);
        throw e;
      }
    }
  }

  /** The callers of one run of a case. */
  private static final class Run {
    private final Pair pair;
    private final Condition condition;
    private final Case one;
    private final Simulation simulation;
    private final Optional<ClusterState> expected;
    private final ClusterSpec base;
    private final ClusterSpec before;
    private final ClusterSpec after;
    private ClusterSpec goal;
    private boolean isIrreversible;
    private final StringBuilder diffs = new StringBuilder();
    private final List<Write> earlierWrites = new ArrayList<>();
    private Optional<OtherChange> otherChange = Optional.empty();
    private volatile boolean isOvertaken;

    /** The approval of each goal whose deployment was interrupted. */
    private final Map<ClusterSpec, String> interrupted = new HashMap<>();

    Run(Case one, Simulation simulation, Optional<ClusterState> expected) {
      this.one = one;
      this.pair = one.pair;
      this.condition = one.condition;
      this.simulation = simulation;
      this.expected = expected;
      this.base = one.layout.spec(simulation.namespace);
      this.before = pair.before.apply(base);
      this.after = pair.after.apply(base);
      this.goal = after;
    }

    End toEnd() {
      otherChange = pair.prepare(simulation, base);
      if (pair != Pair.CREATION) {
        simulation.admin().createTopics(List.of(new NewTopic("__consumer_offsets", 2, (short) 3)));
      }
      simulation.settle();
      ClusterState start = ClusterState.of(simulation);
      if (one.course == Course.BACKWARDS) {
        complete();
        goal = before;
        if (isIrreversible) {
          return takeBack(start);
        }
      }
      condition.begin(simulation, one.layout);
      Invariants invariants = simulation.install(pair == Pair.DELETION, before, after);

      boolean isRefused = pair == Pair.MIGRATION && condition == Condition.BROKER_DOWN;
      if (isRefused) {
        assertThatThrownBy(() -> new Caller(simulation).target.deploy(after))
            .isInstanceOf(InvalidPlanException.class);
        Condition.end(simulation);
      }
      Caller first = new Caller(simulation, one.fault, this::deployAnother);
      boolean isComplete = change(first, condition.blocks() && !isRefused);
      Condition.end(simulation);
      if (one.course != Course.FORWARDS) {
        return takeBack(start);
      }
      if (!isComplete) {
        complete();
      }

      simulation.settle();
      ClusterState end = ClusterState.of(simulation);
      simulation.change("end", invariants::checkUsers);
      expected.ifPresent(state -> requireEqual(end, state));
      if (pair == Pair.TAKEOVER && condition == Condition.CHANGED_BY_HAND) {
        // A takeover keeps a retention that was raised by hand. Only a caller that names it lowers
        // it.
        otherChange = Optional.empty();
        complete();
        simulation.settle();
      }
      if (pair != Pair.DELETION) {
        requireNoWork();
      }
      if (expected.isEmpty() && condition == Condition.HEALTHY && pair.hasFormerSpec()) {
        takeBack(start);
      }
      return new End(end, List.copyOf(first.writes));
    }

    /** Deploys the former specification, which has to restore all but an irreversible change. */
    private End takeBack(ClusterState start) {
      goal = before;
      simulation.change("the change is taken back", () -> {});
      try {
        if (isIrreversible) {
          new Caller(simulation).target.deploy(before).close();
        } else {
          complete();
        }
        simulation.settle();
        ClusterState end = ClusterState.of(simulation).withoutAdditionsTo(start);
        requireEqual(end, isIrreversible ? start.withPartitionsOf(skippedTopics()) : start);
        requireNoWork();
      } catch (InvalidPlanException | ApplyException refusal) {
        simulation.require(isIrreversible, "the way back is refused: " + refusal);
      } catch (NotReadyException e) {
        simulation.require(
            isIrreversible && e.code() == FailureCode.KAFKA_REFUSED, "the way back fails: " + e);
      }
      return new End(ClusterState.of(simulation), List.of());
    }

    /** Returns the changed topics for which the diff warns that they aren't taken back. */
    private List<TopicSpec> skippedTopics() {
      List<String> places =
          new Caller(simulation)
              .target.diff(goal).warnings().stream()
                  .filter(warning -> warning.code() == ProblemCode.PART_SKIPPED)
                  .map(Problem::place)
                  .toList();
      return after.kafka().topics().stream()
          .filter(topic -> places.contains("kafka.topics[" + topic.name() + "]"))
          .toList();
    }

    private void complete() {
      simulation.require(
          change(new Caller(simulation), false), "an undisturbed attempt has failed");
    }

    private void requireEqual(ClusterState end, ClusterState wanted) {
      simulation.require(end.equals(wanted), "the end is " + end + "\n(expected: " + wanted + ")");
    }

    private void requireNoWork() {
      Caller last = new Caller(simulation);
      Changes left = last.target.diff(goal);
      simulation.require(left.isEmpty(), "the diff at the end is " + left);
      last.target.deploy(goal).close();
      simulation.require(last.writes.isEmpty(), "a further deployment writes " + last.writes);
      simulation.noteNoWork();
    }

    /** Makes the change as a careful user does, and returns whether it is complete. */
    private boolean change(Caller caller, boolean isBlocked) {
      simulation.settle();
      Optional<Approval> approval =
          otherChange.isPresent()
              ? Optional.empty()
              : Optional.of(Approval.of(simulation, naming(new Caller(simulation).target), goal));
      approval.ifPresent(this::requireContinued);
      isIrreversible |=
          approval
              .filter(approved -> approved.diff().summary().has(Risk.Kind.IRREVERSIBLE))
              .isPresent();
      Changes diff =
          approval
              .map(Approval::diff)
              .orElseGet(() -> otherChange.orElseThrow().diff().apply(new Caller(simulation)));
      diffs.append(diff.explain()).append("\n\n");
      Announcements announcements = Announcements.of(diff, simulation, earlierWrites);
      Future<Optional<RuntimeException>> call =
          caller.begin(target ->
              approval.ifPresentOrElse(
                  approved -> naming(target).deployApproved(goal, approved.text()).close(),
                  () -> otherChange.orElseThrow().run().accept(caller)));
      if (isBlocked) {
        endCondition(caller, call);
      }
      Optional<RuntimeException> failure = await(caller, call);
      if (isOvertaken) {
        isOvertaken = false;
        simulation.require(
            has(failure, FailureCode.NOT_APPROVED), "an outdated approval is accepted: " + failure);
        return false;
      }
      approval.ifPresent(Approval::check);
      announcements.check(simulation, caller.parts);
      earlierWrites.addAll(caller.parts);
      if (failure.isPresent() && !caller.isKilled()) {
        diffs.append(failure.get()).append("\n\n");
        simulation.require(
            (caller.isHit() || isBlocked) && failure.get() instanceof ProvisioningException,
            "the caller fails with " + failure.get());
      }
      if (failure.isEmpty()
          && (caller.isHit() || (pair == Pair.TAKEOVER && caller.writes.isEmpty()))) {
        // The lost request may have been the deletion of the Lease. A takeover that is complete
        // leaves the Lease of a killed caller to the next deployment.
        simulation.lease().delete();
      }
      simulation.expireLease();
      interrupted.clear();
      approval
          .filter(any -> failure.isPresent())
          .ifPresent(begun -> interrupted.put(goal, begun.text()));
      return failure.isEmpty();
    }

    /** Returns a target that undoes the changes by hand of this case. */
    private KubernetesTarget naming(KubernetesTarget target) {
      return condition == Condition.CHANGED_BY_HAND
          ? target.undoManualChanges("topic/orders", "brokers")
          : target;
    }

    /**
     * Checks that an interrupted deployment needs no other approval, unless a node has changed its
     * state.
     */
    private void requireContinued(Approval now) {
      simulation.require(
          condition.blocks()
              || now.diff().isEmpty()
              || interrupted.getOrDefault(goal, now.text()).equals(now.text()),
          "the approval of the interrupted deployment doesn't continue it");
    }

    /** Ends the condition, or kills the caller, when the caller waits and has done what it can. */
    private void endCondition(Caller caller, Future<?> call) {
      BooleanSupplier hasEnded = () -> call.isDone() || caller.isKilled();
      boolean isApplied =
          Deadline.adaptive(Duration.ofMinutes(1))
              .until(
                  INTERVAL,
                  () -> hasEnded.getAsBoolean() || caller.isHit() || notApplied().isEmpty());
      simulation.require(isApplied, "while it waits, the caller doesn't apply " + notApplied());
      Deadline.never()
          .until(
              INTERVAL,
              () ->
                  hasEnded.getAsBoolean()
                      || (!caller.writes.isEmpty() && simulation.isIdleFor(WAITING))
                      || simulation.isIdleFor(WAITING.multipliedBy(10)));
      if (condition.outlastsCaller() || one.course == Course.TAKEN_BACK) {
        simulation.change("the caller is killed", caller::kill);
      } else if (!hasEnded.getAsBoolean()) {
        Condition.end(simulation);
      }
    }

    /** Returns the changes in Kafka that the running brokers could have, and lack. */
    private List<String> notApplied() {
      if (one.course == Course.BACKWARDS || !pair.changesTopicsEarly()) {
        return List.of();
      }
      ClusterState end = expected.orElseThrow();
      ClusterState now = ClusterState.of(simulation);
      List<String> missing = new ArrayList<>();
      end.topics()
          .forEach((name, fields) -> {
            Map<String, String> present = now.topics().getOrDefault(name, Map.of());
            // With ZooKeeper, new partitions need as many running brokers as they have
            // replicas.
            boolean hasBrokers =
                condition != Condition.BROKER_DOWN || one.layout != Layout.ZOOKEEPER;
            if (hasBrokers
                ? !present.equals(fields)
                : !present.isEmpty()
                    && !Objects.equals(present.get("retention.ms"), fields.get("retention.ms"))) {
              missing.add("topic " + name);
            }
          });
      if (pair == Pair.DYNAMIC_SETTINGS && !now.settings().equals(end.settings())) {
        missing.add("settings");
      }
      if (pair == Pair.USERS && !now.users().equals(end.users())) {
        missing.add("users");
      }
      return Collections.unmodifiableList(missing);
    }

    private Optional<RuntimeException> await(
        Caller caller, Future<Optional<RuntimeException>> call) {
      if (!Deadline.adaptive(Until.LIMIT)
          .until(INTERVAL, () -> call.isDone() || caller.isKilled())) {
        simulation.require(false, "the caller hangs");
        caller.kill();
      }
      if (caller.isKilled()) {
        call.cancel(true);
        // A write that has begun ends first.
        return simulation.read(() -> Optional.of(new Caller.Killed()));
      }
      try {
        return call.get();
      } catch (ExecutionException | InterruptedException e) {
        throw new IllegalStateException(String.valueOf(e.getCause()), e);
      }
    }

    /** Deploys a longer retention, unless the first caller holds the Lease. */
    private void deployAnother(Caller first) {
      ClusterSpec other =
          cluster(pair.before.apply(base))
              .kafka(kafka ->
                  kafka.topic("orders", topic -> topic.partitions(3).setting("retention.ms", "-1")))
              .build();
      boolean isHeld = simulation.lease().get() != null;
      Caller second = new Caller(simulation);
      if (!isHeld && first.writes.isEmpty()) {
        second.target.holdBeforeFinalizing().deploy(other).close();
        isOvertaken = true;
      } else if (isHeld) {
        Optional<RuntimeException> failure =
            await(second, second.begin(target -> target.deploy(other).close()));
        simulation.require(
            failure.isPresent() && second.writes.isEmpty(),
            "a second caller ignores the Lease, and writes " + second.writes);
      }
    }

    private static boolean has(Optional<RuntimeException> failure, FailureCode code) {
      return failure
          .filter(e -> e instanceof ApplyException refusal && refusal.code() == code)
          .isPresent();
    }
  }
}
