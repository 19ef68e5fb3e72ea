package dev.slipway.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.backup.BackupStore;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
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
}
