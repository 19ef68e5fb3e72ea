package dev.slipway.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFilesTest {
  @Test
  void usesSameNamesInEveryLocale(@TempDir Path folder) throws Exception {
    BackupFiles files = new BackupFiles(new FolderStore(folder));
    Locale own = Locale.getDefault();
    RecordFile written;
    try {
      // Uses a locale with digits of its own.
      Locale.setDefault(Locale.forLanguageTag("ar-EG"));
      written = files.write(0, part -> {}, () -> List.of("as it was"));
    } finally {
      Locale.setDefault(own);
    }

    assertThat(written.file()).isEqualTo("records-000000.bin");
    assertThat(files.parts()).containsExactly(written);
    assertThat(written.notes()).containsExactly("as it was");
  }
}
