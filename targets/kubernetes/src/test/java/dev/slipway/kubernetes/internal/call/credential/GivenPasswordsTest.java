package dev.slipway.kubernetes.internal.call.credential;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GivenPasswordsTest {
  @Test
  void removesOnlyFinalLineBreaks() {
    assertThat(CredentialStore.password(" tü r \r\n\n")).isEqualTo(" tü r ");
    assertThat(CredentialStore.password("a\nb")).isEqualTo("a\nb");
    assertThat(GivenPasswords.defectOf(" tü r ")).isEmpty();
  }

  @Test
  void refusesWhatCannotBeUsedAsWritten() {
    assertThat(GivenPasswords.defectOf("a\nb")).contains("a line break");
    assertThat(GivenPasswords.defectOf("\uFEFFa")).contains("a byte order mark");
    assertThat(GivenPasswords.defectOf("\uFFFD\uFFFDa\0"))
        .contains("a character in another encoding");
  }
}
