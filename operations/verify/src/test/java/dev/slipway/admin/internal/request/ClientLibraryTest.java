package dev.slipway.admin.internal.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.problem.OldLibraryException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientLibraryTest {
  @Test
  void returnsCreatedClient() {
    assertThat(ClientLibrary.<String>create(() -> "made")).isEqualTo("made");
  }

  @Test
  void refusesOldClientLibrary() {
    assertThatThrownBy(() -> ClientLibrary.requireRecent(String.class, () -> "3.0.2"))
        .isInstanceOf(OldLibraryException.class)
        .hasMessage(
            "org.apache.kafka:kafka-clients: 3.0.2 in an unknown location (expected:"
                + " 3.1.0 or later)\n  fix: use a later version of the library, which may"
                + " differ from the version of the brokers");
  }

  @ParameterizedTest
  @ValueSource(strings = {"docs/supported-versions.md", "docs/junit5.md"})
  void documentsMinimumVersion(String guide) {
    assertThat(Path.of("../..", guide))
        .content()
        .containsPattern("kafka-clients.*" + Pattern.quote(ClientLibrary.MIN_VERSION));
  }
}
