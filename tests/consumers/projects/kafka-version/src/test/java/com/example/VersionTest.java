package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.slipway.core.target.Deployment;
import dev.slipway.junit5.SlipwayCluster;
import org.junit.jupiter.api.Test;

@SlipwayCluster(kraft = true)
class VersionTest {
  @Test
  void runsVersionOfBuild(Deployment kafka) {
    assertEquals("3.7.2", kafka.spec().kafka().version());
    kafka.verify().orThrow();
    assertThrows(ClassNotFoundException.class, () -> Class.forName("kafka.Kafka"));
  }
}
