package dev.slipway.core.plan;

import dev.slipway.core.internal.text.Secrets;

/**
 * One line of a configuration file.
 *
 * @param key the name of the setting
 * @param value the value of the setting
 * @param origin the source of the value
 * @param reason the reason for the value; empty if the user has set it
 */
public record PlannedSetting(String key, String value, Origin origin, String reason) {
  /** The source of a setting's value. */
  public enum Origin {
    /** A value from Slipway that the cluster needs. The user can't change it. */
    TOPOLOGY,
    /** A default from Slipway that depends on the size of the cluster. The user can override it. */
    DEFAULT,
    /** A default from the target. The user can override it. */
    TARGET,
    /** A value from the user. */
    USER
  }

  /** Returns {@code key=value}, with a masked value if it is secret. */
  @Override
  public String toString() {
    return key + "=" + Secrets.masked(key, value);
  }
}
