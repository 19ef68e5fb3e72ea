package dev.slipway.kubernetes.internal.step.listener;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.kubernetes.internal.step.listener.ListenerMetadata.Answer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ListenerMetadataTest {
  private static final Map<Integer, String> PLANNED = Map.of(0, "a:9092", 1, "b:9092");

  @Test
  void findsNoDifferencesForPlannedAddresses() {
    assertThat(ListenerMetadata.differences(List.of(new Answer("CLIENT", PLANNED, PLANNED))))
        .contains(Map.of());
  }

  @Test
  void reportsChangedAddressAndMissingBroker() {
    assertThat(
            ListenerMetadata.differences(
                List.of(new Answer("CLIENT", PLANNED, Map.of(0, "a:9093")))))
        .contains(
            Map.of(
                0, "CLIENT is a:9093 (expected: a:9092)",
                1, "CLIENT is not advertised (expected: b:9092)"));
  }

  /** Tests a broker that doesn't respond. It may be slow and still have the planned addresses. */
  @Test
  void returnsNothingWhileBrokerDoesNotRespond() {
    assertThat(
            ListenerMetadata.differences(
                List.of(
                    new Answer("CLIENT", PLANNED, PLANNED),
                    new Answer("EXTERNAL", PLANNED, Map.of()))))
        .isEmpty();
  }
}
