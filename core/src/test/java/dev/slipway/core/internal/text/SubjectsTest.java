package dev.slipway.core.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the subjects that OpenSSL 3.0 prints against the principals of their certificates. */
class SubjectsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "CN=billing,OU=billing+OU=apps,O=Acme | CN=billing,OU=apps+OU=billing,O=Acme",
        "CN=billing,OU=apps+OU=billing,O=Acme | CN=billing,OU=apps+OU=billing,O=Acme",
        "2.5.4.3=#0C0762696C6C696E67,2.5.4.17=#0C053130313135 | CN=billing,2.5.4.17=#0c053130313135"
      })
  void findsPrincipal(String printed, String principal) {
    assertThat(Principals.distinguishedName(printed)).contains(principal);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "C = DE, O = Acme, CN = billing | CN=billing,O=Acme,C=DE",
        "subject=CN = billing, O = Acme | O=Acme,CN=billing",
        "O = \"Acme, Inc.\", OU = apps + OU = billing, CN = b | CN=b,OU=apps+OU=billing,O=Acme\\, Inc.",
        "subject= /C=DE/O=Acme, Inc./CN=a/b | CN=a/b,O=Acme\\, Inc.,C=DE"
      })
  void respellsReversedSubject(String printed, String right) {
    assertThat(PrintedSubject.rightSpelling(printed)).contains(right);
  }

  @ParameterizedTest
  @ValueSource(strings = {"CN=billing,O=Acme", "CN=billing, O=Acme", "CN = billing", "/", "a = ,,"})
  void leavesOtherTexts(String text) {
    assertThat(PrintedSubject.rightSpelling(text)).isEmpty();
  }
}
