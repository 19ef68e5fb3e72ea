package dev.slipway.embedded.internal.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuickChecksumTest {
  @TempDir Path folder;

  @Test
  void noticesChangeOfFileThatWasRead() throws IOException {
    Path file = Files.writeString(folder.resolve("server.jar"), "whole");
    long whole = QuickChecksum.of(Files.setLastModifiedTime(file, FileTime.fromMillis(0)));

    assertThat(QuickChecksum.of(file)).isEqualTo(whole);
    assertThat(QuickChecksum.of(Files.writeString(file, "other"))).isNotEqualTo(whole);
  }

  @Test
  void noticesChangeWithinResolutionOfFileTimes() throws IOException {
    Path file = Files.writeString(folder.resolve("server.jar"), "whole");
    FileTime time = FileTime.from(Files.getLastModifiedTime(file).toInstant().plusSeconds(3600));
    long whole = QuickChecksum.of(Files.setLastModifiedTime(file, time));

    Files.setLastModifiedTime(Files.writeString(file, "other"), time);

    assertThat(QuickChecksum.of(file)).isNotEqualTo(whole);
  }
}
