package dev.slipway.node.internal.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.junit.jupiter.api.Test;

class ClusterResetTest {
  /** Tests an exception in the form in which the client wraps it for each member. */
  @Test
  void treatsUnknownMemberAsRemoved() {
    assertThat(ClusterReset.haveLeft(refused(new UnknownMemberIdException("not aware")))).isTrue();
    assertThat(ClusterReset.haveLeft(refused(new CoordinatorNotAvailableException("loading"))))
        .isFalse();
  }

  @Test
  void treatsGroupWithoutMembersAsEmpty() {
    assertThat(ClusterReset.haveLeft(new IllegalArgumentException("no members to remove")))
        .isTrue();
  }

  private static KafkaException refused(Exception reason) {
    return new KafkaException("Encounter exception when trying to remove a member", reason);
  }
}
