package dev.slipway.cli;

import dev.slipway.core.json.SpecDocument;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Spells the messages of the library with the flags of the command and the properties of YAML. */
final class Messages {
  private static final Map<String, String> FLAGS =
      Map.ofEntries(
          Map.entry("clusterDomain", "--cluster-domain"),
          Map.entry("deleteEmptiedVolumes", "--delete-emptied-volumes"),
          Map.entry("discardMetadataDifferences", "--discard-metadata-differences"),
          Map.entry("explain", "--explain"),
          Map.entry("forceConflicts", "--force-conflicts"),
          Map.entry("holdBeforeFinalizing", "--hold-before-finalizing"),
          Map.entry("keepHold", "the hold, by --finalize"),
          Map.entry("keepOldListenersFor", "--keep-old-listeners-for"),
          Map.entry("nodePorts", "--node-ports"),
          Map.entry("readyWithin", "--ready-within"),
          Map.entry("throttleReplication", "--throttle-replication"),
          Map.entry("undoManualChanges", "--undo-manual-changes"),
          Map.entry("deployApproved", "slipway apply --approval"),
          Map.entry("diagnose", "slipway diagnose"),
          Map.entry("diff", "slipway diff"),
          Map.entry("maintain", "slipway maintain"),
          Map.entry("verify", "slipway verify"));
  private static final Pattern CALL =
      Pattern.compile("(?<![\\w.'\"/=-])(\\w++)\\((?:\\.\\.\\.|…|spec)?\\)");

  /** The option that names a topic or a user. The name stays in quotes if a shell needs them. */
  private static final Pattern NAMING = Pattern.compile("undoManualChanges\\(\"([^\"'\\n]*)\"\\)");

  private Messages() {}

  static String spell(String message) {
    return SpecDocument.spell(withFlags(message));
  }

  static String withFlags(String message) {
    String named =
        NAMING
            .matcher(message)
            .replaceAll(call ->
                Matcher.quoteReplacement(
                    "--undo-manual-changes "
                        + (call.group(1).matches("[\\w./-]+")
                            ? call.group(1)
                            : "'" + call.group(1) + "'")));
    return CALL.matcher(named)
        .replaceAll(
            call -> Matcher.quoteReplacement(FLAGS.getOrDefault(call.group(1), call.group())));
  }

  /** Returns a problem whose advice names the flags of the command. */
  static Problem withFlags(Problem problem) {
    return new Problem(
        problem.code(),
        problem.severity(),
        problem.place(),
        problem.value(),
        problem.code() == ProblemCode.PART_SKIPPED
            ? withFlags(problem.expectation())
            : problem.expectation(),
        withFlags(problem.fix()));
  }

  /** Returns the problems of a file, each with its name, line and fix. */
  static String of(SpecFile file, List<Problem> problems) {
    return file.document().locate(problems).stream()
        .map(problem -> file.name() + ": " + withFlags(problem.toString()))
        .collect(Collectors.joining("\n"));
  }
}
