package dev.slipway.it.simulation;

import dev.slipway.backup.FolderStore;
import dev.slipway.cli.CommandRun;
import dev.slipway.core.internal.system.FileTree;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.it.simulation.WalkCalls.Call;
import dev.slipway.it.simulation.WalkCalls.Option;
import dev.slipway.it.simulation.WalkCalls.Way;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Risk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The calls of a walk that run the command {@code slipway}. It tells the judges what the arguments
 * ask for: the changes of the file, the end of the named manual changes, and the end of a hold only
 * with {@code --finalize}.
 */
final class WalkCommands {

  static final String FOR_RISKS = "--approval-for-risks";

  private static final SpecJson JSON = SpecJson.create();
  private static final Pattern APPROVAL = Pattern.compile("(?m)^Approval: (\\S+)");
  private static final Pattern ADVISED_APPROVAL = Pattern.compile("pass --approval (\\S+)");

  private final Walk walk;
  private final Simulation simulation;
  private final ExitCodeJudge exitCodes;

  WalkCommands(Walk walk) {
    this.walk = walk;
    this.simulation = walk.simulation;
    this.exitCodes = walk.exitCodes;
  }

  /** An exit code that reports a failure, with the error that the command has printed. */
  static final class Failed extends IllegalStateException {
    private static final long serialVersionUID = 1;

    final int exitCode;

    Failed(CommandRun run) {
      super(
          "exit code "
              + run.exitCode()
              + run.err().replaceFirst("(?ms).*?(^error|^<stdin>|\\z)", ", $1"));
      this.exitCode = run.exitCode();
    }
  }

  /** Returns the name of a risk in {@code --accept-risk}. */
  static String word(Risk.Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns an {@code apply} that accepts the risks of its call. */
  Call apply(Edit edit, boolean acceptsNotCompared) {
    ClusterSpec spec = edit.function().apply(walk.calls.stored());
    return new Call(
        "slipway apply: " + edit.text() + (acceptsNotCompared ? ", even if not compared," : ""),
        Way.APPLY,
        (call, target) -> {
          List<String> accepted =
              Stream.concat(
                      call.risks().stream().map(WalkCommands::word),
                      Stream.of("not-compared").filter(any -> acceptsNotCompared))
                  .toList();
          request(call, spec, call.risks(), false);
          apply(
              call,
              target,
              spec,
              accepted.isEmpty()
                  ? List.of()
                  : List.of("--accept-risk", String.join(",", accepted)));
        });
  }

  /** Returns an {@code apply} with the approval of another diff, which accepts no risk. */
  Call applyOutdated(Edit edit) {
    ClusterSpec spec = edit.function().apply(walk.calls.stored());
    return new Call(
        "slipway apply with an outdated " + FOR_RISKS + ": " + edit.text(),
        Way.APPLY,
        (call, target) -> {
          request(call, spec, Set.of(), false);
          apply(call, target, spec, List.of(FOR_RISKS, "0".repeat(20)));
        });
  }

  /** Returns a {@code diff}, and an {@code apply} with its approval. Only that is repeated. */
  Call applyApproved(Edit edit, String flag) {
    ClusterSpec spec = edit.function().apply(walk.calls.stored());
    StringBuilder approval = new StringBuilder();
    return new Call(
        "slipway diff and apply " + flag + ": " + edit.text(),
        Way.APPLY,
        (call, target) -> {
          if (approval.isEmpty()) {
            CommandRun diff = diff(call, target, spec);
            // A diff without changes prints no approval.
            approval.append(
                diff.exitCode() == 0 ? "none" : approval(diff).orElseThrow(() -> new Failed(diff)));
            if (diff.out().contains(WalkCalls.MOVE_RISK)) {
              walk.calls.agreeToMove(spec);
            }
          }
          request(call, spec, Set.of(Risk.Kind.values()), true);
          apply(call, target, spec, List.of(flag, approval.toString()));
        });
  }

  Call diff(Edit edit) {
    ClusterSpec spec = edit.function().apply(walk.calls.stored());
    return new Call(
        "slipway diff: " + edit.text(), Way.QUERY, (call, target) -> diff(call, target, spec));
  }

  Call status() {
    return new Call(
        "slipway status",
        Way.QUERY,
        (call, target) -> {
          CommandRun run =
              CommandRun.of(
                  target, "", List.of("status", Layout.CLUSTER, "-n", simulation.namespace));
          walk.note("  exit code " + run.exitCode());
          exitCodes.checkStatus(run, simulation.callerOf(target).parts);
        });
  }

  /** Returns a command for the running cluster. */
  Call command(String verb, String... more) {
    return new Call(
        ("slipway " + verb + " " + String.join(" ", more)).strip(),
        Way.COMMAND,
        (call, target) -> requireSuccess(runForCluster(target, verb, List.of(more))));
  }

  /** Returns a command that is refused without consent, and then gets the advised approval. */
  Call consented(String verb, String... more) {
    return new Call(
        ("slipway " + verb + " " + String.join(" ", more)).strip() + " with consent",
        Way.COMMAND,
        (call, target) -> {
          CommandRun first = runForCluster(target, verb, List.of(more));
          Matcher advice = ADVISED_APPROVAL.matcher(first.err());
          requireSuccess(
              advice.find()
                  ? runForCluster(
                      target,
                      verb,
                      Stream.concat(Stream.of(more), Stream.of("--approval", advice.group(1)))
                          .toList())
                  : first);
        });
  }

  /** Returns a restore from a folder with the files of a backup. */
  Call restore(ModelBackup backup) {
    return new Call(
        "slipway restore",
        Way.COMMAND,
        (call, target) -> {
          try {
            Path folder = Files.createTempDirectory("slipway-walk");
            try {
              FolderStore store = new FolderStore(folder);
              for (Map.Entry<String, byte[]> file : backup.files.entrySet()) {
                store.write(file.getKey(), out -> out.write(file.getValue()));
              }
              requireSuccess(
                  runForCluster(
                      target, "restore", List.of(folder.toString(), "--accept-retention-loss")));
            } finally {
              FileTree.delete(folder);
            }
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private CommandRun runForCluster(KubernetesTarget target, String verb, List<String> more) {
    List<String> arguments =
        new ArrayList<>(List.of(verb, Layout.CLUSTER, "-n", simulation.namespace));
    arguments.addAll(more);
    CommandRun run = CommandRun.of(target, "", arguments);
    if (simulation.callerOf(target).isKilled()) {
      throw new Caller.Killed();
    }
    exitCodes.checkChange(verb, run, simulation.callerOf(target).parts);
    return run;
  }

  private static void requireSuccess(CommandRun run) {
    if (run.exitCode() != 0) {
      throw new Failed(run);
    }
  }

  private static Optional<String> approval(CommandRun diff) {
    return APPROVAL.matcher(diff.out()).results().map(line -> line.group(1)).findFirst();
  }

  private void request(Call call, ClusterSpec spec, Set<Risk.Kind> accepted, boolean isApproved) {
    ClusterSpec stored = walk.calls.stored();
    boolean hasState = walk.calls.hasState();
    if (accepted.contains(Risk.Kind.DELETES_DATA)
        && !spec.kafka().storage().equals(stored.kafka().storage())) {
      walk.calls.agreeToMove(spec);
    }
    walk.calls.request(call, spec, accepted.contains(Risk.Kind.IRREVERSIBLE));
    walk.tell(() ->
        walk.access.restoreOnly(principal ->
            isApproved
                || !hasState
                || (accepted.contains(Risk.Kind.WEAKENS_SECURITY) && call.undoes(principal))));
  }

  private CommandRun diff(Call call, KubernetesTarget target, ClusterSpec spec) {
    CommandRun run = run("diff", call, target, spec, List.of());
    exitCodes.checkDiff(run, spec, simulation.callerOf(target).parts);
    return run;
  }

  private void apply(Call call, KubernetesTarget target, ClusterSpec spec, List<String> consent) {
    CommandRun run = run("apply", call, target, spec, consent);
    exitCodes.checkApply(run, spec, simulation.callerOf(target).parts);
    requireSuccess(run);
  }

  private CommandRun run(
      String verb, Call call, KubernetesTarget target, ClusterSpec spec, List<String> consent) {
    List<String> arguments = new ArrayList<>(List.of(verb, "-"));
    arguments.addAll(consent);
    call.options().stream()
        .filter(option -> option != Option.KEEP_HOLD)
        .filter(option -> option != Option.FINALIZE || !call.options().contains(Option.HOLD))
        .forEach(option -> arguments.add(option.flag));
    call.undone().forEach(name -> arguments.addAll(List.of("--undo-manual-changes", name)));
    CommandRun run = CommandRun.of(target, JSON.write(spec), arguments);
    if (simulation.callerOf(target).isKilled()) {
      // A process that is killed has no exit code of its own.
      throw new Caller.Killed();
    }
    return run;
  }
}
