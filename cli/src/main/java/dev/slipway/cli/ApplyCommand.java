package dev.slipway.cli;

import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Summary;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Scanner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Deploys exactly the changes that an approval, a person or the flags have accepted. */
final class ApplyCommand implements Subcommand {
  private static final String APPROVAL = "--approval";
  private static final String ACCEPT = "--accept-risk";
  private static final String NOT_COMPARED = "not-compared";

  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Create or change a cluster, and wait until it serves.",
        "slipway apply orders.yaml",
        "slipway apply orders.yaml --approval \"$(cat orders.approval)\"",
        "slipway apply orders.yaml --accept-risk irreversible,interrupts-clients");
    List<String> risks =
        Stream.concat(
                Stream.of(Risk.Kind.values()).map(ApplyCommand::word), Stream.of(NOT_COMPARED))
            .toList();
    command
        .addPositional(Flags.file())
        .addOption(
            Flags.text(APPROVAL, "DIGEST", "Make exactly the changes of a diff, or none.").build())
        .addOption(RiskApproval.option())
        .addOption(
            Flags.choice(
                    ACCEPT,
                    "RISK",
                    "Don't ask, and accept these risks of the file's changes: ",
                    risks)
                .type(String[].class)
                .splitRegex(",")
                .build())
        .addOption(Flags.detailedExitCode());
    Connection.addFlagsForFile(command);
    TargetFlags.addForChanges(command);
  }

  private static String word(Risk.Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public ExitCode run(Invocation call) {
    List<String> given =
        Stream.of(APPROVAL, RiskApproval.FLAG, ACCEPT)
            .filter(flag -> call.parsed().hasMatchedOption(flag))
            .toList();
    if (given.size() > 1) {
      throw new CommandException(
          "An approval accepts the risks of its diff, and no others.",
          "leave out " + String.join(" or ", given));
    }
    SpecFile file = SpecFile.read(call.arguments().get(0), call);
    try (Connection connection = Connection.open(call, file)) {
      connection.announce(file.spec().name(), file.spec().namespaces().kafka());
      KubernetesTarget target = connection.target();
      Changes changes = diff(file, target);
      Results.print(call, changes);
      ExitCode ofDiff = ExitCode.of(changes);
      // A repeated job finds its changes made, and its approval outdated.
      if (ofDiff == ExitCode.SUCCESS) {
        return ofDiff;
      }
      String approval = call.text(APPROVAL).orElseGet(() -> approve(call, changes));
      if (approval.isBlank()) {
        throw new CommandException(
            APPROVAL + " is empty; nothing was changed.",
            "review the diff, and pass " + APPROVAL + " " + changes.summary().approval());
      }
      file.planning(spec -> target.deployApproved(spec, approval)).close();
      call.streams().out().println("Cluster " + file.spec().name() + " is ready.");
      return call.has(Flags.DETAILED_EXIT_CODE) ? ExitCode.CHANGES : ExitCode.SUCCESS;
    }
  }

  /** Returns the diff. If the account may not read, the failure lists what deploying needs, too. */
  private static Changes diff(SpecFile file, KubernetesTarget target) {
    try {
      return file.diff(target);
    } catch (ProvisioningException e) {
      if (e.code() == FailureCode.PERMISSION_DENIED) {
        // No changes have this approval.
        file.planning(spec -> target.progress(event -> {}).deployApproved(spec, "none")).close();
      }
      throw e;
    }
  }

  /** Returns the approval of changes that the person at the terminal or the flags accept. */
  private static String approve(Invocation call, Changes changes) {
    if (ExitCode.of(changes) == ExitCode.FAILURE) {
      throw new CommandException(
          "The deployment would be refused; nothing was changed.", "correct what the diff lists");
    }
    Optional<String> forRisks = call.text(RiskApproval.FLAG);
    if (forRisks.isPresent()) {
      return RiskApproval.isNeeded(changes.summary())
          ? RiskApproval.given(forRisks.get(), changes.summary())
          : changes.summary().approval();
    }
    if (call.texts(ACCEPT).isEmpty()
        && !call.arguments().contains(SpecFile.STANDARD_INPUT)
        && call.streams().isTerminal().getAsBoolean()) {
      ask(call);
    } else if (!changes.summary().approved()) {
      requireAccepted(changes.summary(), call.texts(ACCEPT));
    }
    return changes.summary().approval();
  }

  private static void ask(Invocation call) {
    call.streams().err().print("\nApply these changes? Only 'yes' is accepted: ");
    call.streams().err().flush();
    Scanner input = new Scanner(call.streams().in(), StandardCharsets.UTF_8);
    String response =
        call.cancellation().whileIdle(() -> input.hasNextLine() ? input.nextLine() : "");
    if (!response.strip().equals("yes")) {
      throw new CommandException(
          "The changes were not accepted; nothing was changed.", "type yes to apply them");
    }
  }

  private static void requireAccepted(Summary summary, List<String> accepted) {
    if (!summary.unrequestedRisks().isEmpty()) {
      throw new CommandException(
          "These risks don't follow from a change of the file, so "
              + ACCEPT
              + " doesn't cover them; nothing was changed."
              + summary.unrequestedRisks().stream()
                  .map(risk -> "\n  - " + risk)
                  .collect(Collectors.joining()),
          "to keep a manual change, make the same change in the file. To undo only these changes, review the diff, and pass %s %s. Naming a topic or user with --undo-manual-changes undoes all of its manual changes, also a longer retention or a DENY ACL"
              .formatted(APPROVAL, summary.approval()));
    }
    List<String> all =
        Stream.concat(
                summary.risks().stream().map(risk -> word(risk.kind())),
                summary.notCompared().stream().map(any -> NOT_COMPARED))
            .distinct()
            .toList();
    List<String> open = all.stream().filter(risk -> !accepted.contains(risk)).toList();
    if (!open.isEmpty()) {
      throw new CommandException(
          "These risks are not accepted: " + String.join(", ", open) + "; nothing was changed.",
          "review the diff, and pass %s %s or %s %s"
              .formatted(APPROVAL, summary.approval(), ACCEPT, String.join(",", all)));
    }
  }
}
