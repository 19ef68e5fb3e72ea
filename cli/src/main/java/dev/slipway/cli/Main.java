package dev.slipway.cli;

/** The entry point of the command {@code slipway}. */
public final class Main {
  private Main() {}

  /**
   * Runs the command, and ends the JVM with its exit code.
   *
   * @param arguments the arguments that {@code slipway --help} describes
   */
  public static void main(String[] arguments) {
    Cancellation cancellation = Cancellation.onShutdown();
    ExitCode code;
    try {
      code = new SlipwayCommand(StandardStreams.standard(), cancellation).run(arguments);
    } finally {
      cancellation.finish();
    }
    System.exit(code.number());
  }
}
