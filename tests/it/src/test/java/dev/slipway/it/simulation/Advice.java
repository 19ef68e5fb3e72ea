package dev.slipway.it.simulation;

import dev.slipway.it.simulation.WalkCalls.Call;
import dev.slipway.it.simulation.WalkCalls.Option;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.change.Risk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the advice of an error or of the manual, as a user who follows it word for word. */
final class Advice {

  private Advice() {}

  /** Returns the call that the message of a failure advises; empty if it advises none. */
  static Optional<Call> of(Walk walk, WalkCalls.Failure failure) {
    int begin = failure.message().indexOf("fix: ");
    String fix = begin < 0 ? "" : failure.message().substring(begin);
    List<Risk.Kind> risks =
        Stream.of(Risk.Kind.values())
            .filter(kind ->
                fix.contains("Risk.Kind." + kind)
                    || fix.matches("(?s).*--accept-risk \\S*" + WalkCommands.word(kind) + ".*"))
            .toList();
    Call failed = failure.call();
    if (!risks.isEmpty()
        || options(fix).contains(Option.FORCE)
        || options(fix).contains(Option.DELETE_EMPTIED_VOLUMES)) {
      return Optional.of(failed.with(options(fix), risks));
    }
    if (fix.contains("recoverPartitions()")) {
      return Optional.of(
          CallStep.attached(walk, "recoverPartitions()", KubernetesDeployment::recoverPartitions));
    }
    if (fix.contains("`slipway recover ")) {
      return Optional.of(walk.commands.consented("recover"));
    }
    if (fix.matches("(?s).*\\bdeploy\\b.*") && !failed.isDeployment()) {
      return Optional.of(
          walk.calls.repair("deploy the stored specification").with(options(fix), List.of()));
    }
    return fix.matches("(?s).*(repeat|again).*") ? Optional.of(failed) : Optional.empty();
  }

  /** Returns the deployment that the manual advises after the loss of a volume. */
  static Call afterLoss(Walk walk) {
    try {
      Matcher code =
          Pattern.compile("(?m)^ +(target\\.\\S*deploy\\(.*);$")
              .matcher(Files.readString(Path.of("../../docs/recovery.md")));
      if (!code.find()) {
        throw new AssertionError("docs/recovery.md advises no deployment");
      }
      return walk.calls.repair(code.group(1)).with(options(code.group(1)), List.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Option> options(String advice) {
    return Map.of(
            "holdBeforeFinalizing()",
            Option.HOLD,
            "keepHold()",
            Option.KEEP_HOLD,
            "forceConflicts()",
            Option.FORCE,
            "deleteEmptiedVolumes()",
            Option.DELETE_EMPTIED_VOLUMES)
        .entrySet()
        .stream()
        .filter(option ->
            advice.contains(option.getKey())
                || (option.getValue() != Option.KEEP_HOLD
                    && advice.contains(option.getValue().flag)))
        .map(Map.Entry::getValue)
        .toList();
  }
}
