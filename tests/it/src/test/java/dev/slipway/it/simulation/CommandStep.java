package dev.slipway.it.simulation;

import dev.slipway.it.simulation.WalkCalls.Call;
import dev.slipway.kubernetes.change.Risk;
import java.util.List;
import java.util.stream.Stream;

/** The steps of a walk that run the command {@code slipway}. */
enum CommandStep implements Walk.Kind {
  APPLY(25),
  APPLY_APPROVED(10),
  APPLY_OUTDATED(4),
  DIFF(3),
  STATUS(3);

  private final int weight;

  CommandStep(int weight) {
    this.weight = weight;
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
    }
  }

  private static void runJob(Walk walk, Call call, Dice dice) {
    walk.calls.runJob(CallStep.withOptions(call, dice), dice);
  }
}
