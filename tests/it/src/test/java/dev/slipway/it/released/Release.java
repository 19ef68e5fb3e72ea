package dev.slipway.it.released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A released commit, whose stored files are frozen among the resources. */
public enum Release {
  FIRST("cbee35fc"),
  SECOND("96d3dd9f"),
  THIRD("0b777082"),
  FOURTH("9d6b7584"),
  FIFTH("ef088c69"),
  SIXTH("f4ef7505"),
  SEVENTH("84e02193");

  private final String commit;

  Release(String commit) {
    this.commit = commit;
  }

  /** Returns a frozen file or folder. */
  public Path resolve(String path) {
    return Path.of("src/test/resources/released", commit, path);
  }

  /** Returns the files of a frozen folder, sorted by name. */
  public List<Path> files(String folder) {
    try (Stream<Path> files = Files.list(resolve(folder))) {
      return files.sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException("folder: " + resolve(folder) + " (expected: readable)", e);
    }
  }

  @Override
  public String toString() {
    return commit;
  }
}
