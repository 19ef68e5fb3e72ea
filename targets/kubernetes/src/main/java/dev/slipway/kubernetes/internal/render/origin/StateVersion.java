package dev.slipway.kubernetes.internal.render.origin;

import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The version of Slipway that has written a stored state. An older version uses the state for as
 * long as it can read it, so that both can run side by side.
 */
public final class StateVersion {

  /** The annotation of the object with the state. Versions before it have written none. */
  public static final String ANNOTATION = "slipway.dev/written-by";

  /** The version of this library. */
  public static final String OWN = read();

  private StateVersion() {}

  static String read() {
    try (InputStream file = StateVersion.class.getResourceAsStream("version.txt")) {
      return file == null
          ? "unknown"
          : new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The resource version.txt of slipway-kubernetes can't be read.", e);
    }
  }

  /**
   * Returns the failure for a stored specification that can't be read.
   *
   * @param writer the value of the {@link #ANNOTATION}
   */
  public static ProvisioningException failure(
      StateLocation state, Optional<String> writer, MalformedSpecException malformed) {
    if (writer.isEmpty() || !isNewer(writer.get(), malformed)) {
      return malformed;
    }
    return new ApplyException(
        FailureCode.NEWER_STATE,
        ("%s %s/%s was written by a newer version of Slipway (%s), and this process (%s) can't read it; nothing was changed: %s"
                + "\n  fix: repeat the call from a process with the newer version. To return to this version, first remove that option with the newer one")
            .formatted(
                state.kind(),
                state.namespace(),
                state.name(),
                PrintableText.of(writer.get()),
                OWN,
                malformed.getMessage()),
        malformed);
  }

  /** Returns the failure for a state that uses features of a later version. */
  public static ApplyException unknownFeatures(StateLocation state, List<String> features) {
    return new ApplyException(
        FailureCode.NEWER_STATE,
        ("%s uses features of a newer version of Slipway, which this process (%s) doesn't know: %s; nothing was changed"
                + "\n  fix: repeat the call from a process with the newer version")
            .formatted(state, OWN, String.join(", ", features)));
  }

  /** Compares the versions. Of two builds with one number, the newer one knows further options. */
  private static boolean isNewer(String writer, MalformedSpecException malformed) {
    Optional<Integer> order = number(writer).flatMap(theirs -> number(OWN).map(theirs::compareTo));
    return order
        .map(Integer::signum)
        .filter(sign -> sign != 0)
        .map(sign -> sign == 1)
        .orElseGet(() -> malformed.getCause() instanceof UnrecognizedPropertyException);
  }

  private static Optional<Version> number(String version) {
    return Version.of(version.replaceFirst("-.*", ""));
  }
}
