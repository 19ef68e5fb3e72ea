package dev.slipway.verify.existing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.SecuritySpec;
import org.junit.jupiter.api.Test;

class SpecDifferencesTest {
  private static final ClusterSpec RUNNING =
      spec("log.retention.ms", "7200000", "compact,delete", "12.5");

  private static ClusterSpec spec(String unit, String retention, String policy, String quota) {
    return ClusterSpec.builder()
        .quorum(new CombinedKraft())
        .kafka(kafka ->
            kafka
                .brokers(1)
                .setting(unit, retention)
                .topic("orders", topic -> topic.setting("cleanup.policy", policy)))
        .security(
            SecuritySpec.builder()
                .quota(
                    QuotaSpec.builder().clientId("shop").limit("request_percentage", quota).build())
                .build())
        .build();
  }

  @Test
  void ignoresSpellingAndUnit() {
    assertThat(
            SpecDifferences.between(
                spec("log.retention.hours", "02", "delete, compact", "12.50"), RUNNING))
        .isEmpty();
  }

  @Test
  void listsOtherValues() {
    assertThat(
            SpecDifferences.between(spec("log.retention.hours", "3", "compact", "12.5"), RUNNING))
        .containsExactly(
            "setting log.retention.hours: 3 only in the specification",
            "setting log.retention.ms: 7200000 only in the cluster",
            "topic orders, cleanup.policy: compact,delete in the cluster, compact in the specification");
  }
}
