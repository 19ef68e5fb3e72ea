package dev.slipway.cli;

import dev.slipway.kubernetes.change.Summary;
import picocli.CommandLine.Model.OptionSpec;

/** The flag with which a pipeline needs an approval only for a diff with a risk. */
final class RiskApproval {
  static final String FLAG = "--approval-for-risks";

  private RiskApproval() {}

  static OptionSpec option() {
    return Flags.text(
            FLAG,
            "DIGEST",
            "Fail if the diff has a risk and this is not its approval. It may be empty.")
        .build();
  }

  /** Checks whether changes have a risk that no interrupted call has had approved. */
  static boolean isNeeded(Summary summary) {
    return (!summary.risks().isEmpty() || !summary.notCompared().isEmpty()) && !summary.approved();
  }

  /** Returns the value of the flag for changes that need it. */
  static String given(String value, Summary summary) {
    if (value.isBlank()) {
      throw refusal(summary);
    }
    return value;
  }

  /** Throws if a call has the flag, and the changes need another approval. */
  static void require(Invocation call, Summary summary) {
    if (isNeeded(summary)
        && call.text(FLAG).filter(value -> !value.strip().equals(summary.approval())).isPresent()) {
      throw refusal(summary);
    }
  }

  private static CommandException refusal(Summary summary) {
    return new CommandException(
        "The diff has risks, and " + FLAG + " is not its approval; nothing was changed.",
        "review the diff, and pass "
            + FLAG
            + " "
            + summary.approval()
            + ". In a pipeline, commit that value as the approval");
  }
}
