package dev.slipway.kubernetes.internal.call.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PodNamesTest {
  @Test
  void tellsClaimsOfNodesWhoseNamesEndAlike() {
    assertThat(PodNames.isClaimOf("data-orders-broker-0", "orders-broker-0")).isTrue();
    assertThat(PodNames.isClaimOf("data-old-orders-broker-0", "orders-broker-0")).isFalse();
  }
}
