package dev.slipway.core.problem;

/**
 * An exception for a library on the class path that is too old for Slipway. The message contains
 * its version and location, and the oldest supported version.
 */
public final class OldLibraryException extends ProvisioningException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception for one library.
   *
   * @param artifact the Maven coordinates of the library, without a version
   * @param version the version on the class path
   * @param minVersion the oldest supported version
   * @param place the location of the library, such as the URL of its JAR file
   * @param fix says how to get a supported version
   */
  public OldLibraryException(
      String artifact, String version, String minVersion, String place, String fix) {
    super(
        artifact
            + ": "
            + version
            + " in "
            + place
            + " (expected: "
            + minVersion
            + " or later)\n  fix: "
            + fix);
  }

  @Override
  public FailureCode code() {
    return FailureCode.LIBRARY_MISSING;
  }
}
