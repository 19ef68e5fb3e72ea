package dev.slipway.core.internal.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ConfigurationPropertyTest {
  private static final Path DOCUMENTATION = Path.of("../docs/test-settings.md");

  @Test
  void isDocumented() throws IOException {
    assertThat(Files.readAllLines(DOCUMENTATION).stream().filter(line -> line.startsWith("| `")))
        .containsExactlyElementsOf(
            ConfigurationProperty.all().stream()
                .map(property ->
                    "| `%s` | `%s` | %s | %s |"
                        .formatted(
                            property.name(),
                            ConfigurationProperty.variable(property.name()),
                            property.description(),
                            property.defaultValue().equals("")
                                ? "none"
                                : "`" + property.defaultValue() + "`"))
                .toList());
  }
}
