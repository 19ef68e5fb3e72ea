package dev.slipway.core.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class CopyBuilderTest {
  private static final ClusterSpec SPEC =
      ClusterSpec.builder()
          .name("orders")
          .zookeeper(zookeeper -> zookeeper.servers(3).chroot("/kafka"))
          .kafka(kafka -> kafka.brokers(3).topic("payments").topic("returns"))
          .build();

  @Test
  void changesAnExistingQuorumOfTheSameKind() {
    assertThat(SPEC.toBuilder().zookeeper(zookeeper -> zookeeper.servers(5)).build().quorum())
        .isEqualTo(ZooKeeperSpec.builder().servers(5).chroot("/kafka").build());
    assertThat(SPEC.toBuilder().kraft(kraft -> kraft.controllers(3)).build().quorum())
        .isEqualTo(KraftSpec.builder().controllers(3).build());
  }

  @Test
  void replacesOnlyExistingElementsOfSameName() {
    KafkaSpec copy =
        SPEC.kafka().toBuilder()
            .topic("payments", topic -> topic.partitions(2))
            .topic("payments", topic -> topic.partitions(3))
            .build();

    assertThat(copy.topics())
        .containsExactly(
            TopicSpec.builder().name("payments").partitions(2).build(),
            TopicSpec.of("returns"),
            TopicSpec.builder().name("payments").partitions(3).build());
  }

  @Test
  void derivesNamespaceFromNameUnlessSet() {
    ClusterSpec moved = SPEC.toBuilder().namespaces(NamespacesSpec.single("apps")).build();

    assertThat(SPEC.toBuilder().name("bills").build().namespaces())
        .isEqualTo(NamespacesSpec.single("bills"));
    assertThat(moved.toBuilder().name("bills").build().namespaces())
        .isEqualTo(NamespacesSpec.single("apps"));
  }

  @Test
  void addsElementsAfterTheFirstCallOfBuild() {
    KafkaSpec.Builder copy = SPEC.kafka().toBuilder();

    assertThat(copy.build()).isEqualTo(SPEC.kafka());
    assertThat(copy.topic("audit").build().topics())
        .containsExactly(TopicSpec.of("payments"), TopicSpec.of("returns"), TopicSpec.of("audit"));
  }

  @Test
  void throwsTheExceptionsOfTheGeneratedBuilder() {
    assertThatThrownBy(() -> SPEC.toBuilder().name("a").name("b"))
        .isExactlyInstanceOf(IllegalStateException.class)
        .hasMessage("Builder of ClusterSpec is strict, attribute is already set: name");
    assertThatThrownBy(() -> SPEC.toBuilder().kafka(kafka -> kafka.brokers(0)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("kafka.brokers");
  }

  @Test
  void comparesByIdentity() {
    ClusterSpec.Builder copy = SPEC.toBuilder();

    assertThat(List.of(SPEC.toBuilder(), copy).indexOf(copy)).isOne();
  }
}
