package dev.slipway.it.simulation;

import dev.slipway.it.simulation.WalkCalls.Call;
import dev.slipway.it.simulation.WalkCalls.Option;
import dev.slipway.kubernetes.change.Risk;
import java.util.List;
import java.util.stream.Stream;

/** The steps of a walk that run the command {@code slipway}. */
enum CommandStep implements Walk.Kind {
  APPLY(25, "apply"),
  APPLY_APPROVED(10, "apply"),
  APPLY_OUTDATED(4, "apply"),
  DIFF(3, "diff"),
  STATUS(3, "status"),
  DELETE(2, "delete", "deleteApproved"),
  DELETE_WITH_VOLUMES(1, "delete", "deleteWithVolumesApproved"),
  DELETE_TOPICS(2, "delete-topics", "deleteTopicsApproved"),
  MAINTAIN(1, "maintain"),
  REBALANCE(1, "rebalance"),
  RECOVER(2, "recover", "recoverPartitionsApproved"),
  RESTART(2, "restart", "restartApproved"),
  RESTORE(1, "restore");

  private final int weight;
  final String verb;

  /** The names of the public methods that only this step calls. */
  @SuppressWarnings("ImmutableEnumChecker")
  final List<String> methods;

  CommandStep(int weight, String verb, String... methods) {
    this.weight = weight;
    this.verb = verb;
    this.methods = List.of(methods);
  }

  @Override
  public int weight() {
    return weight;
  }

  @Override
  public void run(Walk walk, Dice dice) {
    WalkCommands commands = walk.commands;
    switch (this) {
      case APPLY -> {
        Call apply = commands.apply(Edit.some(dice), dice.chance(30));
        List<Risk.Kind> risks =
            Stream.of(Risk.Kind.values()).filter(kind -> dice.chance(65)).toList();
        runJob(walk, apply.with(List.of(), risks), dice);
      }
      case APPLY_APPROVED ->
          runJob(
              walk,
              commands.applyApproved(
                  Edit.some(dice), dice.of("--approval", WalkCommands.FOR_RISKS)),
              dice);
      case APPLY_OUTDATED -> runJob(walk, commands.applyOutdated(Edit.some(dice)), dice);
      case DIFF -> walk.calls.run(CallStep.withOptions(commands.diff(Edit.some(dice)), dice));
      case STATUS -> walk.calls.run(commands.status());
      case DELETE -> {
        walk.calls.run(commands.consented(verb), dice);
        walk.calls.run(walk.calls.deploy(Edit.NONE), dice);
      }
      case DELETE_WITH_VOLUMES -> {
        CallStep.deleteWithVolumes(walk, commands.consented(verb, "--with-volumes"));
        walk.calls.run(walk.calls.deploy(Edit.NONE), dice);
      }
      case DELETE_TOPICS -> {
        String topic = dice.topic();
        CallStep.deleteTopic(walk, topic, commands.consented(verb, topic), dice);
      }
      case MAINTAIN ->
          walk.calls.run(commands.command(verb, "--renew-certificates=" + dice.chance(50)), dice);
      case REBALANCE -> walk.calls.run(commands.command(verb, Option.THROTTLE.flag), dice);
      case RECOVER -> walk.calls.run(commands.consented(verb), dice);
      case RESTART ->
          walk.calls.run(
              commands.consented(verb, CallStep.nodes(dice).toArray(String[]::new)), dice);
      case RESTORE -> CallStep.restore(walk, commands::restore, dice);
    }
  }

  private static void runJob(Walk walk, Call call, Dice dice) {
    walk.calls.runJob(CallStep.withOptions(call, dice), dice);
  }
}
