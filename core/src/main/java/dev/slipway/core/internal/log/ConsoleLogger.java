package dev.slipway.core.internal.log;

import java.text.MessageFormat;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/** Prints warnings and errors on the {@link BuildConsole}, without stack traces. */
record ConsoleLogger(String name) implements System.Logger {
  @Override
  public String getName() {
    return name;
  }

  @Override
  public boolean isLoggable(Level level) {
    return level == Level.WARNING || level == Level.ERROR;
  }

  @Override
  public void log(
      Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable cause) {
    if (isLoggable(level)) {
      BuildConsole.println(
          "Slipway warning: " + message + (cause == null ? "" : " (" + cause + ")"));
    }
  }

  @Override
  public void log(
      Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... arguments) {
    if (isLoggable(level)) {
      boolean isPlain = arguments == null || arguments.length == 0;
      log(level, isPlain ? format : MessageFormat.format(format, arguments), (Throwable) null);
    }
  }
}
