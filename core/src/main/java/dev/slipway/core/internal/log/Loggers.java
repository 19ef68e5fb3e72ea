package dev.slipway.core.internal.log;

import java.io.PrintStream;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.helpers.SubstituteLogger;

/**
 * Provides the SLF4J loggers of Slipway. If SLF4J has no provider that it accepts, their warnings
 * and errors go to the {@link BuildConsole}.
 */
public final class Loggers {
  static {
    if (Slf4jProviders.PRESENT.isEmpty()) {
      initializeQuietly();
    }
  }

  private Loggers() {}

  /** Initializes SLF4J, which Kafka's clients would otherwise do with three warnings. */
  public static void initialize() {
    LoggerFactory.getILoggerFactory();
  }

  /** Returns the logger of a class. */
  public static Logger of(Class<?> type) {
    return of(type.getName());
  }

  /** Returns the logger with a name. */
  public static Logger of(String name) {
    Logger logger = LoggerFactory.getLogger(name);
    // SLF4J returns a substitute while another thread initializes it.
    if (Slf4jProviders.PRESENT.isUsable()
        || !(logger instanceof NOPLogger || logger instanceof SubstituteLogger)) {
      return logger;
    }
    // SLF4J 1.7 and 2.0 have no common base class for loggers that isn't deprecated.
    return (Logger)
        Proxy.newProxyInstance(
            Logger.class.getClassLoader(),
            new Class<?>[] {Logger.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("warn") || method.getName().equals("error")) {
                print(name, method, arguments);
                return null;
              }
              return method.invoke(NOPLogger.NOP_LOGGER, arguments);
            });
  }

  private static void print(String logger, Method method, Object[] arguments) {
    Object[] values =
        method.isVarArgs()
            ? (Object[]) arguments[1]
            : Arrays.copyOfRange(arguments, 1, arguments.length);
    FormattingTuple message = MessageFormatter.arrayFormat(String.valueOf(arguments[0]), values);
    new ConsoleLogger(logger)
        .log(System.Logger.Level.WARNING, message.getMessage(), message.getThrowable());
  }

  /** Drops SLF4J's lines about the missing provider. Version 1.7 has no setting for that. */
  private static void initializeQuietly() {
    PrintStream original = System.err;
    System.setErr(
        new PrintStream(original, true) {
          @Override
          public void println(@Nullable String line) {
            if (line == null || !line.startsWith("SLF4J")) {
              original.println(line);
            }
          }
        });
    try {
      LoggerFactory.getILoggerFactory();
    } finally {
      System.setErr(original);
    }
  }
}
