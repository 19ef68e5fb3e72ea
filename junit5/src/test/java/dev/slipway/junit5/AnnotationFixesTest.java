package dev.slipway.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the errors of the annotation. */
class AnnotationFixesTest {
  @Test
  void namesFixesThatAnnotationHas() {
    assertThat(
            JupiterRunner.failures(
                JupiterRunner.run(Map.of("slipway.target", "embedded"), WrongSetting.class)))
        .singleElement()
        .extracting(Throwable::getMessage)
        .asString()
        .contains("change brokerSettings, or with a ClusterExtension: ");
  }

  @SlipwayCluster(brokerSettings = "listeners=PLAINTEXT://:9092")
  static class WrongSetting {
    @Test
    void runs() {}
  }
}
