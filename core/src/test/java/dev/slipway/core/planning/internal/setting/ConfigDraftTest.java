package dev.slipway.core.planning.internal.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.plan.PlannedSetting;
import dev.slipway.core.plan.PlannedSetting.Origin;
import dev.slipway.core.planning.internal.setting.ConfigDraft.Awaited;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConfigDraftTest {
  private static final Awaited PENDING_ADDRESS =
      new Awaited("advertised.listeners", "OUT://node:<port>", List.of("out-0"), 0);

  private static PlannedSetting setting(String key, String value) {
    return new PlannedSetting(key, value, Origin.USER, "");
  }

  @Test
  void printsKnownSettingsAndMasksSecrets() {
    ConfigDraft draft =
        new ConfigDraft(
            "server.properties",
            List.of(setting("broker.id", "0"), setting("ssl.key.password", "hush")),
            List.of(PENDING_ADDRESS));

    assertThat(draft.value("broker.id")).contains("0");
    assertThat(draft.values()).containsOnlyKeys("broker.id", "ssl.key.password");
    assertThat(draft.whenKnown()).isEmpty();
    assertThat(draft)
        .hasToString(
            """
            # server.properties, not complete
            broker.id=0
            ssl.key.password=(hidden)
            # advertised.listeners=OUT://node:<port>, waits for the ports of [out-0]
            """);
  }

  @Test
  void listsPendingSettingsInFileOrder() {
    ConfigDraft draft =
        new ConfigDraft(
            "server.properties",
            List.of(setting("broker.id", "0"), setting("log.dirs", "/data")),
            List.of(new Awaited("advertised.listeners", "OUT://node:<port>", List.of(), 1)));

    assertThat(draft.described().settings())
        .extracting(PlannedSetting::key)
        .containsExactly("broker.id", "advertised.listeners", "log.dirs");
    assertThat(draft.described().value("advertised.listeners")).contains("OUT://node:<port>");
  }

  @Test
  void refusesDraftWithoutPendingSettings() {
    assertThatThrownBy(() -> new ConfigDraft("f", List.of(), List.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("The draft of f waits for no setting.");
  }

  @Test
  void refusesPendingSettingWithKnownValue() {
    assertThatThrownBy(() ->
            new ConfigDraft(
                "f",
                List.of(setting("advertised.listeners", "OUT://a:1")),
                List.of(PENDING_ADDRESS)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(
            "The draft of f waits for a setting that already has a value: [#"
                + " advertised.listeners");
  }
}
