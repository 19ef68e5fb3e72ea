package dev.slipway.kubernetes.change;

import java.time.Duration;

/**
 * A progress message of a running deployment.
 *
 * @param phase the current phase of the deployment
 * @param message the event
 * @param elapsed the time since the deployment began
 */
public record Progress(String phase, String message, Duration elapsed) {
  /** Returns {@code [12345 ms] phase: message}. */
  @Override
  public String toString() {
    return "[" + elapsed.toMillis() + " ms] " + phase + ": " + message;
  }
}
