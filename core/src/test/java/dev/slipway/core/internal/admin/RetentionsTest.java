package dev.slipway.core.internal.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.admin.ClusterAdmin.SettingInForce;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionsTest {

  private static final String RETENTION = "retention.ms";
  private static final String OF_BROKERS = "log.retention.ms";
  private static final Subject AUDIT = new Subject.Topic("audit");

  /** Returns a broker whose file has two hours, and perhaps a value in milliseconds. */
  private static Map<String, SettingInForce> broker(
      String inForce, boolean isOwn, @Nullable String inFile) {
    return Map.of(
        OF_BROKERS,
        new SettingInForce(inForce, isOwn, Optional.ofNullable(inFile)),
        "log.retention.hours",
        new SettingInForce("168", false, Optional.of("2")));
  }

  private static String text(Delta effective) {
    return effective.before().orElseThrow() + " to " + effective.after().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retention.ms   | 1              | 2              | true
          retention.ms   | 2              | 1              | false
          retention.ms   | +1             | 1              | false
          retention.ms   | 1              | -1             | true
          retention.ms   | -1             | 1              | false
          retention.ms   | -1             | -2             | false
          retention.ms   | ${env:X}       | 1              | true
          retention.ms   | ${env:X}       | ${env:X}       | false
          cleanup.policy | compact        | delete         | true
          cleanup.policy | delete         | compact,delete | false
          cleanup.policy | compact,delete | compact        | true
          """)
  void findsStricterValues(String name, String value, String other, boolean expected) {
    assertThat(Retentions.isStricter(name, value, other)).isEqualTo(expected);
    assertThat(Retentions.deletesRecords(Delta.of(AUDIT, name, other, value))).isEqualTo(expected);
  }

  @Test
  void knowsSettingsByTheirLevel() {
    assertThat(Retentions.settingOf(AUDIT, RETENTION)).contains(RETENTION);
    assertThat(Retentions.settingOf(new Subject.Settings(), "log.cleaner.delete.retention.ms"))
        .contains("delete.retention.ms");
    assertThat(Retentions.settingOf(AUDIT, OF_BROKERS)).isEmpty();
    assertThat(Retentions.settingOf(new Subject.Settings(), RETENTION)).isEmpty();
    assertThat(Retentions.settingOf(new Subject.Options(), OF_BROKERS)).isEmpty();
    assertThat(Retentions.OF_BROKERS)
        .contains(OF_BROKERS, "log.retention.hours", "log.cleanup.policy");
  }

  @Test
  void ratesTopicOnBrokerThatLosesMost() {
    Retentions brokers =
        new Retentions(
            List.of(broker("7", false, null), broker("30", true, null), broker("9", true, null)));
    Supplier<Retentions> unread =
        () -> {
          throw new AssertionError("nothing is inherited");
        };

    assertThat(text(Retentions.ofTopic(Delta.of(AUDIT, RETENTION, null, 7), () -> brokers)))
        .isEqualTo("30 to 7");
    assertThat(text(Retentions.ofTopic(Delta.of(AUDIT, RETENTION, 8, null), () -> brokers)))
        .isEqualTo("8 to 7");
    assertThat(text(Retentions.ofTopic(Delta.of(AUDIT, RETENTION, 8, 3), unread)))
        .isEqualTo("8 to 3");
  }

  @ParameterizedTest
  @CsvSource({
    "30, false, 7, , 30 to 7, false",
    "30, false, , , 30 to 7200000, false",
    "30, false, 30, 5, 30 to 5, true",
    "30, true, 7, 5, 30 to 30, true"
  })
  void ratesDefaultThroughAllLayers(
      String inForce,
      boolean isOwn,
      @Nullable String inFile,
      @Nullable String value,
      String expected,
      boolean isFromFiles) {
    Retentions brokers = new Retentions(List.of(broker(inForce, isOwn, inFile)));

    assertThat(text(brokers.ofDefault(RETENTION, Optional.ofNullable(value)))).isEqualTo(expected);
    assertThat(brokers.isFromFiles(RETENTION)).isEqualTo(isFromFiles);
  }

  @Test
  void findsDefaultThatOwnValuesOfAllBrokersHide() {
    Map<String, SettingInForce> own = broker("30", true, null);

    assertThat(new Retentions(List.of(own, own)).isHidden(RETENTION)).isTrue();
    assertThat(new Retentions(List.of(own, own)).isHidden("retention.bytes")).isFalse();
    assertThat(new Retentions(List.of(own, broker("7", false, null))).isHidden(RETENTION))
        .isFalse();
  }
}
