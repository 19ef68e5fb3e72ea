package dev.slipway.core.planning.internal.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.model.KafkaSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OfficialImagesTest {
  @ParameterizedTest
  @CsvSource({
    "3.9.1,apache/kafka:3.9.1,true",
    "3.8,apache/kafka:3.8.1,true",
    "4.99,apache/kafka:4.99,false"
  })
  void usesNewestPatchReleaseOfMinorVersion(String version, String image, boolean published) {
    assertThat(OfficialImages.kafka(version)).isEqualTo(image);
    assertThat(OfficialImages.isPublished(image)).isEqualTo(published);
  }

  @Test
  void containsBundledKafkaVersions() {
    for (String known :
        new String[] {KafkaSpec.DEFAULT_VERSION, SettingsCatalog.kafkaBroker("4.3").version()}) {
      String minor = known.substring(0, known.lastIndexOf('.'));
      assertThat(OfficialImages.kafka(minor)).isEqualTo("apache/kafka:" + known);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"prom/prometheus:v2.42", "danielqsj/kafka-exporter:vlatest"})
  void reportsMinorVersionAsUnpublished(String image) {
    assertThat(OfficialImages.isPublished(image)).isFalse();
  }
}
