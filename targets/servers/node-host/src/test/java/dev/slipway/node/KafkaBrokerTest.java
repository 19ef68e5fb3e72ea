package dev.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.Test;

class KafkaBrokerTest {
  @Test
  void retriesAfterExpiredOrConflictingSession() {
    assertThat(KafkaBroker.passes(new KeeperException.SessionExpiredException())).isTrue();
    assertThat(KafkaBroker.passes(new KeeperException.NodeExistsException())).isTrue();
    assertThat(KafkaBroker.passes(new KeeperException.NoAuthException())).isFalse();
    assertThat(KafkaBroker.passes(new IllegalArgumentException("no such setting"))).isFalse();
  }
}
