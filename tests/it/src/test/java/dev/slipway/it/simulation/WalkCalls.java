package dev.slipway.it.simulation;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Summary;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the calls of a walk, kills or disturbs some, and tells the judges what each asks for. */
final class WalkCalls {

  /** The time limit of a call while a node is down. It affects no verdict. */
  private static final Duration SHORT_LIMIT = Duration.ofSeconds(1);

  /** The time without a write after which a call is killed. It affects no verdict. */
  private static final WaitLimit MAX_SILENCE = WaitLimit.adaptive(Duration.ofSeconds(3));

  /** The words by which a reader of a diff recognizes a move to other volumes. */
  static final String MOVE_RISK = "volumes are deleted, and the data has one copy fewer";

  private final Walk walk;
  private final Simulation simulation;
  private ClusterSpec stored;
  private boolean hasEndedEarly;

  /** Whether somebody has used a tool of Kafka during the last call. */
  private volatile boolean isOvertaken;

  /**
   * The storage of the brokers to which callers have agreed to move, in calls that may be
   * unfinished.
   */
  private final Set<StorageSpec> agreedStorage = new HashSet<>();

  private Optional<Failure> lastFailure = Optional.empty();

  WalkCalls(Walk walk, ClusterSpec spec) {
    this.walk = walk;
    this.simulation = walk.simulation;
    this.stored = spec;
  }

  /** The options of a target, with their flags. The command has no flag for its defaults. */
  enum Option {
    HOLD("--hold-before-finalizing"),
    FORCE("--force-conflicts"),
    DELETE_EMPTIED_VOLUMES("--delete-emptied-volumes"),
    THROTTLE("--throttle-replication=1Mi"),
    KEEP_HOLD(""),
    FINALIZE("--finalize");

    final String flag;

    Option(String flag) {
      this.flag = flag;
    }
  }

  /** The ways to call Slipway. */
  enum Way {
    /** The method {@code deploy}. */
    DEPLOY,
    /** Another method. */
    METHOD,
    /** The command {@code apply}. */
    APPLY,
    /** Another command that changes the cluster. */
    COMMAND,
    /** A command that only reads. */
    QUERY
  }

  /**
   * A call that can be repeated.
   *
   * @param undone the names whose manual changes it asks to undo, such as {@code topic/orders}
   */
  record Call(
      String text,
      Set<Option> options,
      Set<Risk.Kind> risks,
      Set<String> undone,
      Way way,
      BiConsumer<Call, KubernetesTarget> work) {

    Call(String text, Way way, BiConsumer<Call, KubernetesTarget> work) {
      this(text, Set.of(), Set.of(), Set.of(), way, work);
    }

    static Call of(String text, Consumer<KubernetesTarget> work) {
      return new Call(text, Way.METHOD, (call, target) -> work.accept(target));
    }

    boolean isDeployment() {
      return way == Way.DEPLOY || way == Way.APPLY;
    }

    boolean isCommand() {
      return way == Way.APPLY || way == Way.COMMAND || way == Way.QUERY;
    }

    Call with(Collection<Option> moreOptions, Collection<Risk.Kind> moreRisks) {
      return new Call(
          text, union(options, moreOptions), union(risks, moreRisks), undone, way, work);
    }

    Call undoing(Collection<String> names) {
      return new Call(text, options, risks, union(undone, names), way, work);
    }

    boolean undoes(RecordJudge.Setting setting) {
      return undone.contains(
          setting.topic().equals(RecordJudge.BROKERS) ? "brokers" : "topic/" + setting.topic());
    }

    boolean undoes(String principal) {
      return undone.contains(principal.replaceFirst("^User:", "user/"));
    }

    /** Checks whether it keeps a hold that an earlier call has stored. */
    boolean keepsHold() {
      return isCommand() ? !options.contains(Option.FINALIZE) : options.contains(Option.KEEP_HOLD);
    }

    private static <T> Set<T> union(Collection<T> some, Collection<T> others) {
      return Stream.concat(some.stream(), others.stream())
          .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public String toString() {
      return text
          + (risks.isEmpty() ? "" : " accepting " + risks)
          + (undone.isEmpty() ? "" : " undoing " + undone)
          + (options.isEmpty() ? "" : " with " + options);
    }
  }

  /**
   * A call that has failed, with the message that its caller has got.
   *
   * @param isInterrupted whether it was killed, or has said that it can succeed later
   * @param isOutdated whether the same call may be refused: somebody has made a change by hand
   *     while it ran, or the kill has interrupted no change
   */
  record Failure(Call call, String message, boolean isInterrupted, boolean isOutdated) {}

  /** Returns the specification that is stored, or that was stored last. */
  ClusterSpec stored() {
    return stored;
  }

  /** Checks whether the cluster has its state, which a deletion removes. */
  boolean hasState() {
    return simulation
            .client
            .configMaps()
            .inNamespace(simulation.namespace)
            .withName(Layout.CLUSTER + "-slipway")
            .get()
        != null;
  }

  /** Checks whether a call has failed after a write, since this was last asked. */
  boolean hasEndedEarly() {
    boolean hasEnded = hasEndedEarly;
    hasEndedEarly = false;
    return hasEnded;
  }

  Optional<Failure> lastFailure() {
    return lastFailure;
  }

  /** Returns a deployment of the changed specification, whose caller wants any finalization. */
  Call deploy(Edit edit) {
    ClusterSpec spec = edit.function().apply(stored);
    return new Call(
        "deploy: " + edit.text(),
        Way.DEPLOY,
        (call, target) -> {
          request(call, spec, true);
          target.deploy(spec).close();
        });
  }

  /** Returns a deployment of the stored specification, whose caller only wants a repair. */
  Call repair(String text) {
    return new Call(
        text,
        Way.DEPLOY,
        (call, target) -> {
          request(call, stored, false);
          target.deploy(stored).close();
        });
  }

  /** Returns a diff, and a deployment with its approval. Only that is repeated. */
  Call deployApproved(Edit edit) {
    ClusterSpec spec = edit.function().apply(stored);
    StringBuilder approval = new StringBuilder();
    return new Call(
        "diff and deployApproved: " + edit.text(),
        Way.METHOD,
        (call, target) -> {
          if (approval.isEmpty()) {
            Summary summary = target.diff(spec).summary();
            approval.append(summary.approval());
            if (summary.risks().stream().anyMatch(risk -> risk.description().contains(MOVE_RISK))) {
              agreeToMove(spec);
            }
          }
          request(call, spec, true);
          target.deployApproved(spec, approval.toString()).close();
        });
  }

  Call update(Edit edit) {
    return new Call(
        "update: " + edit.text(),
        Way.METHOD,
        (call, target) ->
            simulation
                .callerOf(target)
                .update(
                    target,
                    current -> {
                      ClusterSpec next = edit.function().apply(current);
                      request(
                          call,
                          next,
                          call.risks().contains(Risk.Kind.IRREVERSIBLE) && upgrades(current, next));
                      if (call.risks().contains(Risk.Kind.WEAKENS_SECURITY)) {
                        walk.tell(() ->
                            walk.access.accept(principal ->
                                user(next, principal)
                                    .filter(
                                        one -> !user(current, principal).equals(Optional.of(one)))
                                    .isPresent()));
                      }
                      return next;
                    },
                    call.risks().toArray(Risk.Kind[]::new)));
  }

  private static boolean upgrades(ClusterSpec current, ClusterSpec next) {
    return ProtocolSetting.effective(next.kafka())
                .orElseThrow()
                .compareTo(ProtocolSetting.effective(current.kafka()).orElseThrow())
            > 0
        || next.quorum().getClass() != current.quorum().getClass();
  }

  private static Optional<UserSpec> user(ClusterSpec spec, String principal) {
    return spec.security().stream()
        .flatMap(security -> security.users().stream())
        .filter(user -> principal.equals("User:" + user.name()))
        .findFirst();
  }

  /** Notes that a caller agrees to move the brokers to the volumes of a specification. */
  void agreeToMove(ClusterSpec spec) {
    walk.tell(() -> agreedStorage.add(spec.kafka().storage()));
  }

  /** Tells the judges that a call asks for a specification. */
  void request(Call call, ClusterSpec spec, boolean finalizes) {
    boolean holds =
        call.options().contains(Option.HOLD)
            || (call.keepsHold()
                && hasState()
                && simulation.read(() -> walk.irreversible.isHeld(stored)));
    walk.tell(() -> {
      walk.records.request(spec, call::undoes);
      walk.access.accept(call::undoes);
      walk.irreversible.request(spec);
      if (finalizes && !holds) {
        walk.irreversible.requestFinalization(spec);
      }
      if (spec.security().isEmpty()) {
        walk.access.endSecurity();
      }
      if (call.options().contains(Option.DELETE_EMPTIED_VOLUMES)
          && !spec.kafka().storage().equals(stored.kafka().storage())) {
        agreedStorage.add(spec.kafka().storage());
      }
      walk.irreversible.requestDeletion(name ->
          isMoving(name)
              || (call.options().contains(Option.DELETE_EMPTIED_VOLUMES)
                  && name.equals("volume data-shop-broker-" + spec.kafka().brokers()))
              || (spec.quorum() instanceof ZooKeeperSpec
                  && name.startsWith("volume data-shop-controller-")));
    });
  }

  private boolean isMoving(String name) {
    return !agreedStorage.isEmpty() && name.startsWith("volume data-shop-broker-");
  }

  /**
   * Runs a call, and returns whether it has succeeded. It may be killed, and somebody may use a
   * tool of Kafka while it runs.
   */
  boolean run(Call call, Dice dice) {
    Fault fault =
        switch (dice.weighted(70, 22, 4, 4)) {
          case 0 -> Fault.NONE;
          case 1 -> new Fault(Fault.Kind.KILL, 2 + dice.below(dice.of(6, 15, 40)));
          case 2 -> new Fault(Fault.Kind.LOST_REQUEST, 2 + dice.below(15));
          default -> new Fault(Fault.Kind.LOST_RESPONSE, 2 + dice.below(15));
        };
    Caller caller = new Caller(simulation, fault, first -> {});
    if (dice.chance(15)) {
      KafkaToolStep tool =
          dice.of(
              KafkaToolStep.CONFIGURE_TOPIC, KafkaToolStep.CONFIGURE_BROKERS, KafkaToolStep.DENY);
      Dice own = dice.split();
      caller.before(
          dice.of("configmaps/shop-slipway", "configmaps/shop-broker", "pods/shop-broker-1"),
          () ->
              walk.tell(() -> {
                if (!caller.isKilled()) {
                  walk.note("  while the call runs:");
                  isOvertaken = true;
                  tool.run(walk, own);
                  walk.produce();
                }
              }));
    }
    return run(call, caller);
  }

  /** Runs a call, and sometimes repeats it after an interruption, as a Job does. */
  void runJob(Call call, Dice dice) {
    if (!run(call, dice) && dice.chance(60)) {
      retry();
    }
  }

  /** Repeats the last call with the same arguments, if it was interrupted. */
  void retry() {
    lastFailure
        .filter(Failure::isInterrupted)
        .ifPresent(first -> {
          walk.note("the same call again:");
          if (!run(first.call()) && !first.isOutdated()) {
            walk.exitCodes.checkRetry(lastFailure.orElseThrow().message());
          }
        });
  }

  /** Runs a call that nothing disturbs, and returns whether it has succeeded. */
  boolean run(Call call) {
    return run(call, new Caller(simulation));
  }

  boolean run(Call call, Caller caller) {
    walk.note(call.toString());
    isOvertaken = false;
    ClusterSpec before = stored;
    boolean hadState = hasState();
    boolean isDegraded = simulation.read(() -> !simulation.kubernetes.pending.isEmpty());
    simulation.change("a call begins", () -> {});
    Future<Optional<RuntimeException>> running =
        caller.begin(target ->
            call.work()
                .accept(
                    call, configured(isDegraded ? target.readyWithin(SHORT_LIMIT) : target, call)));
    Deadline.never()
        .until(
            Duration.ofMillis(2),
            () ->
                running.isDone()
                    || caller.isKilled()
                    || simulation.isIdleFor(MAX_SILENCE.atPresentLoad()));
    Optional<RuntimeException> failure = end(caller, running);
    hasEndedEarly |=
        failure.isPresent() && caller.parts.stream().anyMatch(write -> !write.isOfLease());
    simulation.expireLease();
    simulation.settle();
    failure.ifPresent(e -> {
      walk.note(
          "  "
              + (caller.isKilled()
                  ? "killed after " + caller.writes.size() + " writes"
                  : String.valueOf(e.getMessage()).lines().findFirst().orElse("")));
      simulation.require(
          caller.isKilled()
              || e instanceof ProvisioningException
              || e instanceof IllegalArgumentException
              || e instanceof IllegalStateException,
          "a call fails with " + e);
      walk.exitCodes.checkText(String.valueOf(e.getMessage()));
    });
    lastFailure =
        failure.map(e ->
            new Failure(
                call,
                caller.isKilled() ? "fix: repeat the call" : message(e),
                caller.isKilled() || isRetryable(e),
                isOvertaken || isKilledOutsideChange(call, caller)));
    stored =
        new StateReader(TargetContext.of(new Caller(simulation).options))
            .spec(new ClusterRef(Layout.CLUSTER, simulation.namespace))
            .orElse(stored);
    walk.tell(() -> {
      walk.records.end(stored, failure.isEmpty());
      walk.access.end();
      walk.access.forgetGrants(
          principal -> !hadState || !user(before, principal).equals(user(stored, principal)));
      if (failure.isEmpty() && call.isDeployment()) {
        walk.access.finish(stored);
        agreedStorage.clear();
      }
      walk.irreversible.requestDeletion(this::isMoving);
    });
    return failure.isEmpty();
  }

  /**
   * Checks whether a kill has come before the first write, or after the call has ended its work.
   */
  private static boolean isKilledOutsideChange(Call call, Caller caller) {
    // After its change, the command finds that nothing is left to apply.
    boolean hasApplied =
        call.way() == Way.APPLY && caller.parts.stream().anyMatch(write -> !write.isOfLease());
    return caller.isKilled() && (caller.writes.isEmpty() || (caller.isReleasing() && !hasApplied));
  }

  private static String message(RuntimeException failure) {
    return (failure instanceof ProvisioningException known ? known.code() + ": " : "")
        + failure.getMessage();
  }

  private static boolean isRetryable(RuntimeException failure) {
    return failure instanceof ProvisioningException known
        ? known.isRetryable()
        : failure instanceof WalkCommands.Failed command && command.exitCode == 3;
  }

  /** Returns the failure of a call, and kills a call that still runs. */
  private Optional<RuntimeException> end(
      Caller caller, Future<Optional<RuntimeException>> running) {
    if (!running.isDone() || caller.isKilled()) {
      if (!caller.isKilled()) {
        walk.note("  it waits");
      }
      simulation.change("the caller is killed", caller::kill);
      running.cancel(true);
      return Optional.of(new Caller.Killed());
    }
    try {
      return running.get();
    } catch (ExecutionException | InterruptedException e) {
      throw new IllegalStateException(String.valueOf(e.getCause()), e);
    }
  }

  private static KubernetesTarget configured(KubernetesTarget plain, Call call) {
    if (call.isCommand()) {
      return plain;
    }
    KubernetesTarget target =
        call.undone().isEmpty()
            ? plain
            : plain.undoManualChanges(call.undone().toArray(String[]::new));
    for (Option option : call.options()) {
      target =
          switch (option) {
            case HOLD -> target.holdBeforeFinalizing();
            case FORCE -> target.forceConflicts();
            case DELETE_EMPTIED_VOLUMES -> target.deleteEmptiedVolumes();
            case THROTTLE -> target.throttleReplication(DataSize.of("1Mi"));
            case KEEP_HOLD -> target.keepHold();
            case FINALIZE -> target;
          };
    }
    return target;
  }
}
