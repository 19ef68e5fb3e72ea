package dev.slipway.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeStorageTest {
  @Test
  void takesSizeAsPersistentVolume() {
    assertThat(KafkaSpec.builder().brokers(3).storage("20Gi").build().storage())
        .isEqualTo(StorageSpec.persistent("20Gi"));
  }
}
