package dev.slipway.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.slipway.testkit.internal.KeyValues;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyValuesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "ssl.keystore.password=s3=cr:t",
        " ssl.keystore.password = s3=cr:t ",
        "ssl.keystore.password: s3=cr:t",
        "ssl.keystore.password:s3=cr:t",
      })
  void parsesPropertiesSyntax(String line) {
    assertThat(KeyValues.of(line)).containsOnly(entry("ssl.keystore.password", "s3=cr:t"));
  }

  @Test
  void parsesEmptyValue() {
    assertThat(KeyValues.of("ssl.endpoint.identification.algorithm="))
        .containsOnly(entry("ssl.endpoint.identification.algorithm", ""));
  }

  @ParameterizedTest
  @CsvSource({
    "ssl.keystore.password s3cret, ssl.keystore.password",
    "acks, acks",
    "=s3cret, without a name",
    "' : s3cret', without a name",
  })
  void hidesValueOfInvalidLine(String line, String shown) {
    assertThatThrownBy(() -> KeyValues.of(line))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("setting: " + shown + " (expected: key=value)");
  }
}
