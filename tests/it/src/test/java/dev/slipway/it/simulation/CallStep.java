package dev.slipway.it.simulation;

import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.it.simulation.WalkCalls.Call;
import dev.slipway.it.simulation.WalkCalls.Option;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.engine.takeover.Takeover;
import dev.slipway.kubernetes.internal.engine.takeover.TakeoverState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The steps of a walk that call Slipway. */
enum CallStep implements Walk.Kind {
  DEPLOY(20, "deploy"),
  DEPLOY_APPROVED(10, "deployApproved"),
  UPDATE(45, "update"),
  DELETE_TOPICS(3, "deleteTopics"),
  MAINTAIN(2, "maintain"),
  RENEW_CERTIFICATES(1, "renewCertificates"),
  FOLLOW(1, "follow"),
  REBALANCE(3, "rebalance"),
  RECOVER_PARTITIONS(2, "recoverPartitions"),
  RESTART(2, "restart"),
  STOP_NODE(4, "stop", "kill", "start", "restart"),
  DELETE(4, "delete"),
  DELETE_WITH_VOLUMES(1, "deleteWithVolumes"),
  RESTORE(2, "restore"),
  TAKEOVER(30, "takeOver", "rollBack", "finish"),
  FOLLOW_ERROR(30),
  FOLLOW_LOSS_MANUAL(8),
  FOLLOW_LOCK_OUT_MANUAL(3);

  private final int weight;

  /** The names of the public methods that this step calls. */
  @SuppressWarnings("ImmutableEnumChecker")
  final List<String> methods;

  CallStep(int weight, String... methods) {
    this.weight = weight;
    this.methods = List.of(methods);
  }

  @Override
  public int weight() {
    return weight;
  }

  @Override
  public void run(Walk walk, Dice dice) {
    WalkCalls calls = walk.calls;
    String namespace = walk.simulation.namespace;
    switch (this) {
      case DEPLOY -> calls.run(withOptions(calls.deploy(Edit.some(dice)), dice), dice);
      case DEPLOY_APPROVED ->
          calls.runJob(withOptions(calls.deployApproved(Edit.some(dice)), dice), dice);
      case UPDATE ->
          calls.run(
              withOptions(calls.update(Edit.some(dice)), dice).with(List.of(), risks(dice)), dice);
      case DELETE_TOPICS -> {
        String topic = dice.topic();
        deleteTopic(
            walk,
            topic,
            Call.of(
                "deleteTopics: " + topic,
                target -> walk.simulation.callerOf(target).deleteTopics(target, Set.of(topic))),
            dice);
      }
      case RESTART -> {
        String[] nodes = nodes(dice).toArray(String[]::new);
        calls.run(
            Call.of(
                "restart" + List.of(nodes),
                target -> target.restart(Layout.CLUSTER, namespace, nodes)),
            dice);
      }
      case MAINTAIN ->
          calls.run(
              Call.of("maintain()", target -> target.maintain(Layout.CLUSTER, namespace)), dice);
      case RENEW_CERTIFICATES ->
          calls.run(
              attached(walk, "renewCertificates()", KubernetesDeployment::renewCertificates), dice);
      case FOLLOW -> calls.run(attached(walk, "follow()", KubernetesDeployment::follow), dice);
      case REBALANCE ->
          calls.run(
              withOptions(attached(walk, "rebalance()", KubernetesDeployment::rebalance), dice),
              dice);
      case RECOVER_PARTITIONS ->
          calls.run(
              attached(walk, "recoverPartitions()", KubernetesDeployment::recoverPartitions), dice);
      case STOP_NODE -> stopNode(walk, dice);
      case DELETE -> {
        calls.run(attached(walk, "delete()", KubernetesDeployment::delete), dice);
        calls.run(calls.deploy(dice.chance(60) ? Edit.NONE : Edit.some(dice)), dice);
      }
      case DELETE_WITH_VOLUMES -> {
        deleteWithVolumes(
            walk, attached(walk, "deleteWithVolumes()", KubernetesDeployment::deleteWithVolumes));
        calls.run(calls.deploy(Edit.NONE), dice);
      }
      case RESTORE ->
          restore(
              walk,
              backup ->
                  attached(
                      walk,
                      "restore()",
                      kafka -> kafka.restore().acceptRetentionLoss().from(backup)),
              dice);
      case TAKEOVER -> walk.foreign.ifPresent(release -> takeOver(walk, release, dice));
      case FOLLOW_ERROR ->
          calls
              .lastFailure()
              .flatMap(failure -> Advice.of(walk, failure))
              .ifPresent(call -> {
                walk.note("as the last error advises:");
                calls.run(call, dice);
              });
      case FOLLOW_LOSS_MANUAL -> calls.run(Advice.afterLoss(walk), dice);
      case FOLLOW_LOCK_OUT_MANUAL -> {
        String user = dice.user();
        if (KafkaToolStep.lockOut(walk, user)) {
          calls.run(calls.update(Edit.withoutUser(user)), dice);
        }
      }
    }
  }

  static Call withOptions(Call call, Dice dice) {
    return call.with(
            Stream.of(Option.values())
                .filter(option -> dice.chance(option == Option.HOLD ? 50 : 15))
                .toList(),
            List.of())
        .undoing(
            Stream.of(
                    "topic/" + dice.topic(),
                    "user/" + dice.of(dice.user(), dice.user(), "*"),
                    "brokers")
                .filter(name -> dice.chance(15))
                .toList());
  }

  private static List<Risk.Kind> risks(Dice dice) {
    return Stream.of(Risk.Kind.values())
        .filter(kind -> dice.chance(kind == Risk.Kind.WEAKENS_SECURITY ? 15 : 50))
        .toList();
  }

  /** Returns a call of the deployment of the running cluster. */
  static Call attached(Walk walk, String text, Consumer<KubernetesDeployment> work) {
    return Call.of(
        text,
        target -> {
          try (KubernetesDeployment kafka =
              target.attach(Layout.CLUSTER, walk.simulation.namespace)) {
            work.accept(kafka);
          }
        });
  }

  /** Returns one broker's pod, or none for all nodes. */
  static List<String> nodes(Dice dice) {
    return dice.chance(50) ? List.of() : List.of(Layout.CLUSTER + "-broker-" + dice.broker());
  }

  static void deleteTopic(Walk walk, String topic, Call deletion, Dice dice) {
    walk.calls.run(
        new Call(
            deletion.text(),
            deletion.way(),
            (call, target) -> {
              walk.tell(() -> {
                walk.records.giveUp(topic::equals);
                walk.records.setDeleted(Set.of(topic));
                walk.irreversible.requestDeletion(("topic " + topic)::equals);
              });
              try {
                deletion.work().accept(call, target);
              } finally {
                walk.tell(() -> walk.records.setDeleted(Set.of()));
              }
            }),
        dice);
  }

  static boolean deleteWithVolumes(Walk walk, Call deletion) {
    return walk.calls.run(
        new Call(
            deletion.text(),
            deletion.way(),
            (call, target) -> {
              // Without its state, the call finds no cluster.
              if (walk.calls.hasState()) {
                walk.tell(() -> {
                  walk.records.giveUp(topic -> true);
                  walk.access.lift(denial -> true);
                  walk.access.forgetGrants(principal -> true);
                  walk.irreversible.requestDeletion(name -> true);
                });
              }
              deletion.work().accept(call, target);
            }));
  }

  /** Replaces the cluster by a new one with its backup, and repeats a restore that fails. */
  static void restore(Walk walk, Function<ModelBackup, Call> from, Dice dice) {
    if (!KafkaToolStep.serves(walk)) {
      return;
    }
    ModelBackup backup;
    try {
      backup = ModelBackup.of(walk.simulation);
    } catch (ProvisioningException unavailable) {
      return;
    }
    walk.note("backup()");
    Call deletion = attached(walk, "deleteWithVolumes()", KubernetesDeployment::deleteWithVolumes);
    if (deleteWithVolumes(walk, deletion) && walk.calls.run(walk.calls.deploy(Edit.NONE))) {
      Call restore = from.apply(backup);
      walk.tell(walk.records::beginRestore);
      if (!walk.calls.run(restore, dice)) {
        walk.calls.run(restore);
      }
      walk.tell(walk.records::endRestore);
    }
  }

  private static void stopNode(Walk walk, Dice dice) {
    int broker = dice.broker();
    String way = dice.of("restart()", "restart()", "kill() and start()", "stop()");
    walk.calls.run(
        attached(
            walk,
            way + " of broker " + broker,
            kafka -> {
              ClusterNode node = kafka.broker(broker);
              switch (way) {
                case "restart()" -> node.restart();
                case "stop()" -> node.stop();
                default -> {
                  node.kill();
                  node.start();
                }
              }
            }),
        dice);
  }

  /** Takes the next step of a takeover, or rolls it back. */
  private static void takeOver(Walk walk, ForeignRelease release, Dice dice) {
    Simulation simulation = walk.simulation;
    Optional<TakeoverState> state =
        TakeoverState.read(
            TargetContext.of(new Caller(simulation).options), simulation.namespace, Layout.CLUSTER);
    TakeoverState.Phase phase =
        state.map(TakeoverState::phase).orElse(TakeoverState.Phase.REPLACING);
    Function<KubernetesTarget, Takeover> takeover =
        target ->
            state
                .map(begun -> Takeover.of(Caller.optionsOf(target), begun))
                .orElseGet(() -> Takeover.of(Caller.optionsOf(target), release.foreign()));
    if (phase == TakeoverState.Phase.ROLLING_BACK || (state.isPresent() && dice.chance(20))) {
      walk.calls.run(Call.of("rollBack()", target -> takeover.apply(target).rollBack()), dice);
    } else if (phase == TakeoverState.Phase.REPLACING) {
      walk.calls.run(
          Call.of("takeOver()", target -> takeover.apply(target).run(release.spec())), dice);
    } else {
      walk.calls.run(
          Call.of(
              "finish()",
              target -> {
                takeover.apply(target).finish(writer -> true);
                walk.foreign = Optional.empty();
              }),
          dice);
    }
  }
}
