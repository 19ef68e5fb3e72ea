package dev.slipway.kubernetes.internal.engine.testrun;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamespaceUseTest {
  private static final Instant NOW = Instant.parse("2030-01-01T12:00:00Z");
  private static final String SIX_HOURS_AGO = "2030-01-01T06:00:00Z";
  private static final String EARLIER = "2030-01-01T05:59:59Z";

  private static ObjectMeta namespace(Map<String, String> annotations) {
    return new ObjectMetaBuilder()
        .withCreationTimestamp("2030-01-01T00:00:00Z")
        .withAnnotations(annotations)
        .build();
  }

  private static NamespaceUse use(Map<String, String> annotations) {
    return NamespaceUse.of(namespace(annotations), Optional.of(NOW), "here", id -> id == 1);
  }

  @ParameterizedTest
  @CsvSource({
    SIX_HOURS_AGO + "," + SIX_HOURS_AGO + ", IN_USE",
    EARLIER + "," + EARLIER + ", ABANDONED",
    // The last run had no heartbeat.
    SIX_HOURS_AGO + ", '', IN_USE",
    EARLIER + ", 2030-01-01T01:00:00Z, UNKNOWN",
    "yesterday, yesterday, UNKNOWN"
  })
  void followsHeartbeat(String used, String heartbeat, NamespaceUse expected) {
    assertThat(use(Map.of(NamespaceUse.USED, used, NamespaceUse.HEARTBEAT, heartbeat)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"here, 1, IN_USE", "here, 2, ABANDONED", "there, 2, UNKNOWN", "here, two, UNKNOWN"})
  void followsProcessOnSameMachine(String host, String process, NamespaceUse expected) {
    assertThat(use(Map.of(NamespaceUse.HOST, host, NamespaceUse.PROCESS, process)))
        .isEqualTo(expected);
  }

  @Test
  void countsFromCreationOnlyIfRunHasHeartbeat() {
    assertThat(use(Map.of(NamespaceUse.RENEWED, "true"))).isEqualTo(NamespaceUse.ABANDONED);
    assertThat(use(Map.of())).isEqualTo(NamespaceUse.UNKNOWN);
  }

  @Test
  void abandonsNothingByAgeWithoutTimeOfApiServer() {
    ObjectMeta old = namespace(Map.of(NamespaceUse.RENEWED, "true"));

    assertThat(NamespaceUse.of(old, Optional.empty(), "here", id -> false))
        .isEqualTo(NamespaceUse.UNKNOWN);
  }
}
