package dev.slipway.cli;

import dev.slipway.core.problem.ProvisioningException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.ServiceConfigurationError;
import java.util.stream.Stream;

/**
 * Prints failures with their messages and fixes. Causes are left out, since they can have secrets.
 */
final class Failures {
  private Failures() {}

  static ExitCode print(Throwable failure, PrintWriter err) {
    if (failure instanceof ProvisioningException known) {
      err.println("error [" + known.code() + "]: " + message(known));

      return ExitCode.ofFailure(known.isRetryable());
    }
    if (failure instanceof CommandException) {
      err.println("error: " + message(failure));
    } else if (failure instanceof IllegalArgumentException
        || failure instanceof IllegalStateException
        || failure instanceof UncheckedIOException) {
      err.println("error: " + message(failure));
    } else if (failure instanceof ServiceConfigurationError || failure instanceof LinkageError) {
      err.println(
          "error: A class can't be loaded: "
              + failure
              + "\n  fix: put each plug-in and its libraries into the folder of --plugins");
    } else {
      err.println(
          "error: An unexpected "
              + failure.getClass().getName()
              + Stream.of(failure.getStackTrace())
                  .findFirst()
                  .map(frame -> " in " + frame.getClassName())
                  .orElse("")
              + "\n  fix: report it to the authors of Slipway or of the plug-in");
    }
    return ExitCode.FAILURE;
  }

  private static String message(Throwable failure) {
    return String.valueOf(failure.getMessage());
  }
}
