package dev.slipway.embedded.internal.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSpaceTest {
  private static final Path FOLDER = Path.of("tmp", "kafka-broker-0");
  private static final String FAILURE = "exit code 1: all log dirs have failed";
  private static final long ENOUGH = 1L << 40;

  @Test
  void reportsFullDiskWithFreeAndRequiredSpace() {
    assertThat(DiskSpace.explain(FAILURE, FOLDER, List.of(), 12_300))
        .isEqualTo(
            "the disk is full: %s has 12 KiB left (expected: at least 100Mi); %s"
                .formatted(FOLDER, FAILURE));
  }

  /** Tests messages of the operating system. With a quota, the disk may still have free space. */
  @Test
  void recognizesErrorsOfOperatingSystem() {
    assertThat(
            DiskSpace.explain(
                FAILURE, FOLDER, List.of("java.io.IOException: Disk quota exceeded"), ENOUGH))
        .startsWith("the disk is full: ");
    assertThat(DiskSpace.explain("No space left on device", FOLDER, List.of(), ENOUGH))
        .startsWith("the disk is full: ");
  }

  @Test
  void keepsOtherFailureMessages(@TempDir Path temp) {
    assertThat(DiskSpace.explain(FAILURE, FOLDER, List.of("Connection refused"), ENOUGH))
        .isEqualTo(FAILURE);
    assertThat(DiskSpace.explain(FAILURE, temp.resolve("missing"), List.of())).isEqualTo(FAILURE);
  }
}
