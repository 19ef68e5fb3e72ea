package dev.slipway.core.internal.text;

/**
 * The format of the component {@code expectation} of the public records {@code Problem}, {@code
 * MeshFinding} and {@code Obstacle}. Plug-ins create these records, and services store them. They
 * have no component for the form of the text, so its last character is part of their contract.
 */
public final class Expectations {
  private Expectations() {}

  /** Checks whether the text consists of sentences, and is no expected value. */
  public static boolean isDescription(String expectation) {
    return expectation.endsWith(".") && !expectation.endsWith("...");
  }
}
