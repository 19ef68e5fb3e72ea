package dev.slipway.verify.existing;

import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Writes a specification to a file, as JSON. */
final class SpecFile {

  private SpecFile() {}

  /** Writes under another name first, so that a failure leaves an existing file as it is. */
  static void write(ClusterSpec spec, Path file) {
    try {
      Path folder = Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
      Path aside =
          Files.writeString(
              folder.resolve(file.getFileName() + ".new"), SpecJson.create().write(spec) + "\n");
      Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "specification: " + file.toAbsolutePath() + " (expected: a writable file): " + e, e);
    }
  }
}
