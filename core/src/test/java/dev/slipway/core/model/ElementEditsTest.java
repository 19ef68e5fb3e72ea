package dev.slipway.core.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ElementEditsTest {
  private final ClusterSpec plain =
      ClusterSpec.builder()
          .kraft(kraft -> kraft.controllers(1))
          .kafka(kafka ->
              kafka
                  .brokers(1)
                  .topic(
                      "ledger",
                      topic ->
                          topic.setting("cleanup.policy", "compact").setting("retention.ms", "5"))
                  .topic("orders"))
          .build();
  private final ClusterSpec secured =
      plain.toBuilder()
          .security(security -> security.user("billing", user -> user.produce("orders")))
          .build();

  @Test
  void keepsOtherOptionsAndPositionOfTopic() {
    assertThat(
            plain
                .editTopic("ledger", topic -> topic.partitions(2).setting("retention.ms", "-1"))
                .kafka()
                .topics())
        .containsExactly(
            TopicSpec.builder()
                .name("ledger")
                .partitions(2)
                .setting("cleanup.policy", "compact")
                .setting("retention.ms", "-1")
                .build(),
            TopicSpec.of("orders"));
  }

  @Test
  void addsPermissionOnce() {
    ClusterSpec once = secured.editUser("billing", user -> user.consume("ledger"));

    assertThat(once.security().orElseThrow().users())
        .containsExactly(
            UserSpec.builder().name("billing").produce("orders").consume("ledger").build());
    assertThat(once.editUser("billing", user -> user.consume("ledger"))).isEqualTo(once);
  }

  @Test
  void removesWhatWasAdded() {
    ClusterSpec more = secured.editTopic("new", topic -> {}).editUser("new", user -> {});

    assertThat(more.kafka().topics()).hasSize(3);
    assertThat(more.security().orElseThrow().users()).hasSize(2);
    assertThat(more.withoutTopic("new").withoutUser("new")).isEqualTo(secured);
    assertThat(plain.withoutTopic("missing").withoutUser("missing")).isEqualTo(plain);
  }

  @Test
  void neitherSecuresNorRenames() {
    assertThatThrownBy(() -> plain.editUser("billing", user -> {}))
        .hasMessageContaining("isn't secured");
    assertThatThrownBy(() -> plain.editTopic("ledger", topic -> topic.name("orders")))
        .hasMessageContaining("can't be renamed");
  }
}
