package dev.slipway.node.internal.line;

import java.util.concurrent.ExecutionException;

/** Describes an exception and its causes in one line. */
public final class FailureText {
  private FailureText() {}

  public static String of(Throwable failure) {
    Throwable first =
        failure instanceof ExecutionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    StringBuilder reason = new StringBuilder(described(first));
    for (Throwable cause = first.getCause(); cause != null; cause = cause.getCause()) {
      if (reason.indexOf(described(cause)) < 0) {
        reason.append(", caused by ").append(described(cause));
      }
    }
    return reason.toString();
  }

  private static String described(Throwable failure) {
    String message = failure.getMessage();
    String name = failure.getClass().getSimpleName();
    if (message == null) {
      return name;
    }
    return failure instanceof Described ? message : name + ": " + message;
  }

  /** An exception whose message is a complete description, so that its type is left out. */
  public static final class Described extends Exception {
    public Described(String reason) {
      super(reason);
    }
  }
}
