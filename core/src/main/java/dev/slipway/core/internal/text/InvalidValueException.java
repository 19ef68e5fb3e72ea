package dev.slipway.core.internal.text;

import org.jspecify.annotations.Nullable;

/**
 * An exception for a value that a part of a specification refuses. Its message is {@code name:
 * value (expected: …)}. The reader of documents reports the same parts at the value's path.
 */
public final class InvalidValueException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final String name;
  private final String value;
  private final String expectation;

  /**
   * Creates an exception without a cause.
   *
   * @param name the name of the option
   * @param value the printable value
   */
  public InvalidValueException(String name, Object value, String expectation) {
    this(name, value, expectation, null);
  }

  public InvalidValueException(
      String name, Object value, String expectation, @Nullable Throwable cause) {
    super(name + ": " + value + " (expected: " + expectation + ")", cause);
    this.name = name;
    this.value = value.toString();
    this.expectation = expectation;
  }

  public String name() {
    return name;
  }

  public String value() {
    return value;
  }

  public String expectation() {
    return expectation;
  }
}
