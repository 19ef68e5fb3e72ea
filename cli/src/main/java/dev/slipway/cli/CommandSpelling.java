package dev.slipway.cli;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.advice.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.ParseResult;

/**
 * Spells the operations that messages name as commands and flags. A command has the cluster, the
 * kubeconfig and the context of the present call, so that it can be pasted.
 */
final class CommandSpelling {
  private final ParseResult parsed;
  private volatile String name = "NAME";
  private volatile String namespace = "NAME";
  private volatile String file = "FILE";

  CommandSpelling(ParseResult parsed) {
    this.parsed = parsed;
  }

  Spelling toSpelling() {
    return new Spelling(true, this::of);
  }

  void setCluster(String name, String namespace) {
    this.name = name;
    this.namespace = namespace;
  }

  void setFile(String file) {
    this.file = file;
  }

  private String of(Operation operation, List<String> names) {
    return switch (operation) {
      case ACCEPT_RETENTION_LOSS -> RestoreCommand.RETENTION;
      case BACKUP -> command(ofCluster("backup", "FOLDER"));
      case CHECK_EXPOSURES -> command(ofFile("diff", DiffCommand.EXPOSURES));
      case CHOOSE_CLUSTER -> ImportCommand.CLUSTER;
      case CLUSTER_DOMAIN -> TargetFlags.DOMAIN;
      case CLUSTER_ID -> RenderCommand.CLUSTER_ID;
      case COMPLETE_UPDATES ->
          command(ofCluster("get", GetCommand.SECRETS) + " | " + line(List.of("apply", "-")));
      case DELETE -> command(ofCluster("delete"));
      case DELETE_EMPTIED_VOLUMES -> TargetFlags.DELETE;
      case DELETE_TOPICS ->
          command(
              ofCluster(
                  "delete-topics",
                  (names.isEmpty() ? List.of("TOPIC") : names).toArray(String[]::new)));
      case DELETE_WITH_VOLUMES -> command(ofCluster("delete", DeleteCommand.VOLUMES));
      case DEPLOY -> command(ofFile("apply"));
      case DEPLOY_APPROVED -> command(ofFile("apply", Consent.APPROVAL, "DIGEST"));
      case DIAGNOSE -> command(ofCluster("diagnose"));
      case DIFF -> command(ofFile("diff"));
      case DISCARD_METADATA_DIFFERENCES -> TargetFlags.DISCARD;
      case EXPLAIN -> explain();
      case FINALIZE -> TargetFlags.FINALIZE;
      case FORCE_CONFLICTS -> TargetFlags.FORCE;
      case HOLD_BEFORE_FINALIZING -> TargetFlags.HOLD;
      case IMPORT -> command("slipway import PATH");
      case KEEP_OLD_LISTENERS -> TargetFlags.KEEP;
      case LIST -> command(line(List.of("list")));
      case PLUG_INS -> PlugIns.FLAG;
      case READY_WITHIN -> TargetFlags.READY;
      case REBALANCE -> command(ofCluster("rebalance"));
      case RECOVER -> command(ofCluster("recover"));
      case RENEW_CERTIFICATES -> command(ofCluster("maintain", MaintainCommand.RENEW));
      case SHOW_SECRETS -> command(ofCluster("get", GetCommand.SECRETS));
      case STATUS -> command(ofCluster("status"));
      case UNDO_MANUAL_CHANGES ->
          names.isEmpty()
              ? TargetFlags.UNDO
              : names.stream()
                  .map(one -> TargetFlags.UNDO + " " + quoted(one))
                  .collect(Collectors.joining(" "));
      case VERIFY -> command(ofCluster("verify"));
      case VERIFY_WITHIN -> VerifyCommand.WITHIN;
      case WARNINGS -> command(ofFile("diff", "-o", Results.JSON));
    };
  }

  private String explain() {
    return switch (parsed.commandSpec().name()) {
      case "diff", "apply" -> command(ofFile("diff", Results.EXPLAIN));
      case "maintain" -> "-o json";
      default -> Results.EXPLAIN;
    };
  }

  private static String command(String line) {
    return "`" + line + "`";
  }

  private String ofCluster(String verb, String... more) {
    List<String> words = new ArrayList<>(List.of(verb, name));
    words.addAll(List.of(more));
    if (!namespace.equals(name)) {
      words.addAll(List.of("-n", namespace));
    }
    return line(words);
  }

  private String ofFile(String verb, String... more) {
    return line(Stream.concat(Stream.of(verb, file), Stream.of(more)).toList());
  }

  private String line(List<String> words) {
    Stream<String> place =
        Stream.of(Connection.KUBECONFIG, Connection.CONTEXT, PlugIns.FLAG)
            .filter(parsed::hasMatchedOption)
            .flatMap(flag -> Stream.of(flag, parsed.matchedOption(flag).stringValues().get(0)));
    return Stream.concat(words.stream(), place)
        .map(CommandSpelling::quoted)
        .collect(Collectors.joining(" ", "slipway ", ""));
  }

  /** Returns a word for a shell. */
  private static String quoted(String word) {
    return word.matches("[\\w./:@=-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
