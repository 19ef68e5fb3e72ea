package dev.slipway.core.internal.log;

/** Provides the loggers of classes that don't use SLF4J. */
public final class SystemLoggers {
  private SystemLoggers() {}

  /**
   * Returns the JDK's logger, which prints to {@code System.err} by default. Gradle hides that
   * stream, so a project without logging of its own gets a logger for Gradle's console.
   */
  public static System.Logger of(Class<?> type) {
    return BuildConsole.isOfGradle() && !Slf4jProviders.PRESENT.isUsable()
        ? new ConsoleLogger(type.getName())
        : System.getLogger(type.getName());
  }
}
