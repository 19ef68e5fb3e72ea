package dev.slipway.cli;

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

/** The consent to changes: by an approval, by the person at the terminal, or by accepted risks. */
final class Consent {
  static final String APPROVAL = "--approval";
  private static final String ACCEPT = "--accept-risk";
  private static final String NOT_COMPARED = "not-compared";

  private final Invocation call;

  private Consent(Invocation call) {
    this.call = call;
  }

  static void addFlags(CommandSpec command) {
    List<String> risks =
        Stream.concat(Stream.of(Risk.Kind.values()).map(Consent::word), Stream.of(NOT_COMPARED))
            .toList();
    command
        .addOption(
            Flags.text(APPROVAL, "DIGEST", "Make exactly the changes with this approval, or none.")
                .build())
        .addOption(
            Flags.choice(ACCEPT, "RISK", "Don't ask, and accept these risks: ", risks)
                .type(String[].class)
                .splitRegex(",")
                .build());
  }

  /** Adds the flags of a command that changes a deployed cluster without a file. */
  static void addFlagsForOperation(CommandSpec command) {
    addFlags(command);
    command.addOption(Results.explain());
    TargetFlags.addLimit(command);
  }

  private static String word(Risk.Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the consent of a call, unless its flags contradict each other. */
  static Consent of(Invocation call) {
    List<String> given =
        Stream.of(APPROVAL, RiskApproval.FLAG, ACCEPT)
            .filter(flag -> call.parsed().hasMatchedOption(flag))
            .toList();
    if (given.size() > 1) {
      throw new CommandException(
          "An approval accepts the risks of its diff, and no others.",
          "leave out " + String.join(" or ", given));
    }
    return new Consent(call);
  }

  /**
   * Prints changes, and returns the approval with which to make them. It is empty if there is
   * nothing to change. Throws if they have no consent.
   */
  Optional<String> to(Changes changes) {
    Results.print(call, changes);
    // A repeated job finds its changes made, and its approval outdated.
    if (ExitCode.of(changes) == ExitCode.SUCCESS) {
      return Optional.empty();
    }
    String approval = call.text(APPROVAL).orElseGet(() -> approve(changes));
    if (approval.isBlank()) {
      throw new CommandException(
          APPROVAL + " is empty; nothing was changed.",
          "review the diff, and pass " + APPROVAL + " " + changes.summary().approval());
    }
    return Optional.of(approval);
  }

  /** Returns the approval of changes that the person at the terminal or the flags accept. */
  private String approve(Changes changes) {
    if (ExitCode.of(changes) == ExitCode.FAILURE) {
      throw new CommandException(
          "The changes would be refused; nothing was changed.", "correct what the diff lists");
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
      ask();
    } else if (!changes.summary().approved()) {
      requireAccepted(changes.summary(), call.texts(ACCEPT));
    }
    return changes.summary().approval();
  }

  private void ask() {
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
