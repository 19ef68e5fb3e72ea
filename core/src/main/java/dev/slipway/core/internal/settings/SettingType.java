package dev.slipway.core.internal.settings;

/** The type of a setting's value. */
public enum SettingType {
  /** {@code true} or {@code false}, in any case. */
  BOOLEAN,
  /** The name of a class on the server's class path. Slipway doesn't check it. */
  CLASS,
  /** A 64-bit floating point number. */
  DOUBLE,
  /** A 32-bit number. */
  INT,
  /** Texts separated by commas. */
  LIST,
  /** A 64-bit number. */
  LONG,
  /** A text that must not be shown. */
  PASSWORD,
  /** A 16-bit number. */
  SHORT,
  /** Any text. */
  STRING
}
