package dev.slipway.kubernetes.internal.call.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BrokerListenersTest {
  private static BrokerListeners brokerListeners(
      String bound, String protocols, String advertised) {
    Map<String, String> settings =
        Map.of(
            "listeners",
            bound,
            "listener.security.protocol.map",
            protocols,
            "advertised.listeners",
            advertised);
    return BrokerListeners.of(key -> Optional.ofNullable(settings.get(key))).orElseThrow();
  }

  private static final BrokerListeners OLD =
      brokerListeners(
          "CLIENT://:9092,OLD://:9094",
          "CLIENT:PLAINTEXT,OLD:PLAINTEXT",
          "CLIENT://b:9092,OLD://[fd00::1]:31000");

  @Test
  void parsesWrittenSettings() {
    assertThat(BrokerListeners.of(key -> Optional.ofNullable(OLD.settings().get(key))))
        .contains(OLD);
    assertThat(OLD.ports()).isEqualTo(Map.of("CLIENT", 9_092, "OLD", 9_094));
    assertThat(OLD.advertised()).containsEntry("OLD", "[fd00::1]:31000");
    assertThat(OLD).hasToString("CLIENT://b:9092,OLD://[fd00::1]:31000");
  }

  @Test
  void returnsEmptyWithoutRequiredSetting() {
    assertThat(BrokerListeners.of(key -> Optional.of(key).filter("listeners"::equals))).isEmpty();
  }

  @Test
  void keepsOldListenersOnDifferentPorts() {
    BrokerListeners next =
        brokerListeners(
            "CLIENT://:9092,NEW://:9095",
            "CLIENT:PLAINTEXT,NEW:PLAINTEXT",
            "CLIENT://b:9092,NEW://h:1");

    assertThat(next.beside(OLD).ports())
        .isEqualTo(Map.of("CLIENT", 9_092, "NEW", 9_095, "OLD", 9_094));
    assertThat(next.beside(OLD).protocols()).containsKeys("CLIENT", "NEW", "OLD");
    assertThat(next.beside(OLD).advertised())
        .containsEntry("OLD", "[fd00::1]:31000")
        .containsEntry("NEW", "h:1");
  }

  @Test
  void removesOldListenerWithConflictingPort() {
    BrokerListeners next =
        brokerListeners(
            "CLIENT://:9092,NEW://:9094",
            "CLIENT:PLAINTEXT,NEW:PLAINTEXT",
            "CLIENT://b:9092,NEW://h:1");

    assertThat(next.beside(OLD)).isEqualTo(next);
  }
}
