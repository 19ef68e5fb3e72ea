package dev.slipway.core.internal.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserFileTest {
  private static final String TEXT = "# für alle Läufe\r\nslipway.reuse = true\r\n";

  private final Path home;
  private final Path file;

  UserFileTest(@TempDir Path home) throws IOException {
    this.home = home;
    this.file = home.resolve(".config/slipway/slipway.properties");
    Files.createDirectories(file.getParent());
  }

  private UserFile read(Map<String, String> environment) {
    return UserFile.read(environment, home.toString());
  }

  /** Tests different encodings, including those of editors and shells on Windows. */
  @ParameterizedTest
  @CsvSource({
    "UTF-8, ''",
    "UTF-8, '\uFEFF'",
    "UTF-16LE, '\uFEFF'",
    "UTF-16BE, '\uFEFF'",
    "UTF-16LE, ''",
    "UTF-16BE, ''",
    "windows-1252, ''",
  })
  void readsEveryEncoding(Charset charset, String mark) throws IOException {
    Files.write(file, (mark + TEXT).getBytes(charset));

    assertThat(read(Map.of()).properties()).isEqualTo(Map.of("slipway.reuse", "true"));
  }

  @Test
  void locatesFileByEnvironment() throws IOException {
    Files.writeString(file, TEXT);

    assertThat(read(Map.of("XDG_CONFIG_HOME", home + "/none")).properties()).isEmpty();
    assertThat(read(Map.of("XDG_CONFIG_HOME", home + "/.config")).properties()).isNotEmpty();
    assertThat(read(Map.of("XDG_CONFIG_HOME", "relative")).properties()).isNotEmpty();
    assertThat(UserFile.read(Map.of("HOME", home.toString()), "?").properties()).isNotEmpty();
    assertThat(UserFile.read(Map.of(), "?").properties()).isEmpty();
  }

  @Test
  void reportsPathOfUnreadableFile() throws IOException {
    Files.writeString(file, "slipway.k3s.image=C:\\users\\me");
    assertThatThrownBy(() -> read(Map.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(file + ": Malformed \\uxxxx encoding. (expected: \\\\ for each backslash)");

    Files.delete(file);
    Files.createDirectory(file);
    assertThatThrownBy(() -> read(Map.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(file + ": can't be read: ");
  }
}
