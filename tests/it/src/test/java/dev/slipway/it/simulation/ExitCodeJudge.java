package dev.slipway.it.simulation;

import dev.slipway.cli.CommandRun;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import java.util.List;
import java.util.Set;

/**
 * The invariant that the exit codes of the command are true. It knows the model, the file and the
 * writes of the command, and no diff.
 */
final class ExitCodeJudge {

  private final Simulation simulation;
  private final KafkaModel kafka;

  ExitCodeJudge(Simulation simulation) {
    this.simulation = simulation;
    this.kafka = simulation.kafka;
  }

  void checkApply(CommandRun run, ClusterSpec file, List<Write> writes) {
    check("apply", run, Set.of(0, 1, 3));
    if (run.exitCode() == 0) {
      requireDone("apply", file);
    } else if (run.err().matches("(?s).*(nothing was changed|changed nothing).*")) {
      requireNone("apply says that nothing was changed", writes);
    }
  }

  void checkChange(String verb, CommandRun run, List<Write> writes) {
    check(verb, run, Set.of(0, 1, 3));
    if (run.err().contains("not accepted")) {
      requireNone(verb + " has no consent", writes);
    }
  }

  void checkDiff(CommandRun run, ClusterSpec file, List<Write> writes) {
    check("diff", run, Set.of(0, 1, 2, 3));
    requireNone("diff only reads", writes);
    if (run.exitCode() == 0) {
      requireDone("diff", file);
    }
  }

  void checkStatus(CommandRun run, List<Write> writes) {
    check("status", run, Set.of(0, 1, 3));
    requireNone("status only reads", writes);
    simulation.require(
        run.exitCode() != 0
            || simulation.read(() -> kafka.brokers().stream().anyMatch(kafka::hasQuorum)),
        "status exits with 0, but no broker serves");
  }

  /** Checks that arguments which sufficed for an interrupted change suffice for its rest. */
  void checkRetry(String failure) {
    simulation.require(
        !failure.matches("(?s).*(NOT_APPROVED|not accepted|does not match the present).*"),
        "the same call is refused after an interruption");
  }

  /** Checks that a message has no object of fabric8 in the form of its {@code toString()}. */
  void checkText(String message) {
    simulation.require(
        !message.contains("additionalProperties="), "a message has a dump: " + message);
  }

  private void check(String verb, CommandRun run, Set<Integer> documented) {
    checkText(run.out() + run.err());
    simulation.require(documented.contains(run.exitCode()), verb + " exits with " + run.exitCode());
    simulation.require(
        !run.err().matches("(?s).*(error: An unexpected|fix: see slipway \\w+ --help).*"),
        verb + " fails with " + run.err());
  }

  private void requireNone(String claim, List<Write> writes) {
    writes.stream()
        .filter(write -> !write.isOfLease() && !write.isNote() && !write.isRequestForPortRange())
        .findFirst()
        .ifPresent(write -> simulation.require(false, claim + ", but it writes " + write));
  }

  private void requireDone(String verb, ClusterSpec file) {
    synchronized (simulation) {
      for (TopicSpec topic : file.kafka().topics()) {
        simulation.require(
            kafka.topics.getOrDefault(topic.name(), new TopicModel()).partitions.size()
                >= topic.partitions(),
            verb + " exits with 0, but partitions of " + topic.name() + " are missing");
      }
      for (ServerProcess broker : kafka.brokers()) {
        simulation.require(
            broker.version.equals(file.kafka().version()),
            verb + " exits with 0, but " + broker.pod + " runs " + broker.version);
      }
    }
  }
}
