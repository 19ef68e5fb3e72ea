package dev.slipway.kubernetes.internal.agent;

import java.time.Duration;

/**
 * The state of the volume of a broker that has served before, as far as it is known before the
 * start.
 */
public enum VolumeState {
  /** The volume has no data. */
  EMPTY("WARN", "a new volume"),
  /** The volume lacks records that another replica knows as committed. */
  OUTDATED("WARN", "an outdated volume"),
  /** The broker has crashed, or the volume is a copy from the time when it ran. */
  NOT_SHUT_DOWN("INFO", "a volume without a clean shutdown"),
  /** The broker was shut down when it last used the volume. */
  SHUT_DOWN("INFO", "a volume with a clean shutdown");

  /** The time in which other brokers start. After a crash of all, each waits for this long. */
  static final Duration MAX_WAIT_FOR_OTHERS = Duration.ofSeconds(30);

  private final String level;
  private final String text;

  VolumeState(String level, String text) {
    this.level = level;
    this.text = text;
  }

  /** Checks whether the broker goes on waiting for other brokers that are down. */
  boolean waitsAfter(Duration waited) {
    return this == NOT_SHUT_DOWN ? waited.compareTo(MAX_WAIT_FOR_OTHERS) < 0 : this != SHUT_DOWN;
  }

  /** Returns a line of the log. Deployments read it, also those of other versions. */
  String line(String action) {
    return line(level, action);
  }

  String line(String otherLevel, String action) {
    return otherLevel + " This broker has " + text + ", and " + action;
  }
}
