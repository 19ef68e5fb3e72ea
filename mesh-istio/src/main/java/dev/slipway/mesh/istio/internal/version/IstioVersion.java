package dev.slipway.mesh.istio.internal.version;

import java.util.Optional;

/** Compares versions of Istio. */
public final class IstioVersion {
  private IstioVersion() {}

  /**
   * Checks whether a version is at least the given one.
   *
   * @param version a valid version, such as {@code 1.22} or {@code 1.22.3}
   * @return empty if the version is unspecified
   */
  public static Optional<Boolean> atLeast(Optional<String> version, int major, int minor) {
    return version.map(given -> {
      String[] parts = given.split("\\.", -1);
      int ownMajor = Integer.parseInt(parts[0]);
      return ownMajor > major || (ownMajor == major && Integer.parseInt(parts[1]) >= minor);
    });
  }
}
