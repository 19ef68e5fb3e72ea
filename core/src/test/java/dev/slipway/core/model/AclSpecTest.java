package dev.slipway.core.model;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AclSpecTest {
  @ParameterizedTest
  @ValueSource(strings = {"*", "orders"})
  void refusesNamesOfClusterThatKafkaRefuses(String name) {
    AclSpec.Builder acl =
        AclSpec.builder()
            .resource(AclSpec.Resource.CLUSTER)
            .name(name)
            .allow(AclSpec.Operation.DESCRIBE);

    assertThatThrownBy(acl::build).hasMessageEndingWith("(expected: the name kafka-cluster)");
  }
}
