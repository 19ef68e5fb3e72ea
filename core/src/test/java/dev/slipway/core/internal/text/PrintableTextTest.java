package dev.slipway.core.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrintableTextTest {
  @ParameterizedTest
  @CsvSource({
    "3.9.2\u200b, 3.9.2\\u200b",
    "3.9.2\u00a0x, 3.9.2\\u00a0x",
    "\ufeff3, \\ufeff3",
    "a\u0085b\u2028c, a\\u0085b\\u2028c",
    "\ud83d\ude80\udb40\udc41, \ud83d\ude80\\udb40\\udc41",
    "C:\\Käse 鮪 e\u0301, C:\\Käse 鮪 e\u0301"
  })
  void escapesOnlyInvisibleCharacters(String text, String shown) {
    assertThat(PrintableText.of(text)).isEqualTo(shown);
  }

  @Test
  void escapesLineBreaksAndControlCharacters() {
    assertThat(PrintableText.of("one\r\n\ttwo\0")).isEqualTo("one\\r\\n\\ttwo\\u0000");
  }

  @Test
  void truncatesLongText() {
    assertThat(PrintableText.of("a".repeat(199) + "\ud83d\ude80" + "b".repeat(1_000)))
        .isEqualTo("a".repeat(199) + "... (1201 characters)");
    assertThat(PrintableText.of("a".repeat(200))).isEqualTo("a".repeat(200));
  }

  @Test
  void hidesSecrets() {
    assertThat(PrintableText.ofSetting("ssl.key.password", "hunter2")).isEqualTo(Secrets.MASK);
    assertThat(PrintableText.ofSetting("log.dirs", "/a\n")).isEqualTo("/a\\n");
  }
}
