package dev.slipway.embedded.internal.process;

import dev.slipway.core.internal.configuration.ConfigurationProperty;
import dev.slipway.core.internal.configuration.RunSettings;
import java.util.Locale;

/** The use of the class-data archive of the servers at a start. */
public enum ClassDataArchiveMode {
  /** Uses an existing archive, and begins to create a missing one. */
  ON,
  /** Uses an existing archive, and never creates one. */
  PREPARED,
  /** Neither uses nor creates an archive. */
  OFF;

  /** Returns the configured mode. */
  public static ClassDataArchiveMode of(RunSettings configuration) {
    return valueOf(configuration.value(ConfigurationProperty.ARCHIVE).toUpperCase(Locale.ROOT));
  }

  public boolean uses() {
    return this != OFF;
  }

  public boolean makes() {
    return this == ON;
  }
}
