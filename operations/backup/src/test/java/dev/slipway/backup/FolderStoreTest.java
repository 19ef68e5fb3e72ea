package dev.slipway.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.backup.BackupStore;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FolderStoreTest {
  @TempDir private Path folder;

  @Test
  void listsOnlyCompleteFiles() throws IOException {
    BackupStore store = new FolderStore(folder.resolve("not there"));
    assertThat(store.names()).isEmpty();
    store.write("whole", out -> out.write(1));

    assertThatThrownBy(() ->
            store.write(
                "whole",
                out -> {
                  out.write(new byte[1_000_000]);
                  throw new IOException("full");
                }))
        .hasMessage("full");

    assertThat(store.names()).containsExactly("whole");
    try (InputStream file = store.read("whole")) {
      assertThat(file.readAllBytes()).containsExactly(1);
    }
  }

  @Test
  void allowsOneWriterAtATime() throws IOException {
    BackupStore store = new FolderStore(folder);
    Closeable lock = store.lock();
    assertThatThrownBy(store::lock)
        .isInstanceOf(IOException.class)
        .hasMessage("another backup is being written there");

    lock.close();

    store.lock().close();
    assertThat(store.names()).isEmpty();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "It has no POSIX permissions.")
  void createsFolderForItsOwner() throws IOException {
    Path created = folder.resolve("backups/monday");

    new FolderStore(created).lock().close();

    assertThat(Files.getPosixFilePermissions(created))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void refusesFile() throws IOException {
    BackupStore store = new FolderStore(Files.createFile(folder.resolve("file")));

    assertThatThrownBy(store::lock).hasMessageContaining("fix: pass a directory");
    assertThatThrownBy(store::names).hasMessageContaining("fix: pass a directory");
  }
}
