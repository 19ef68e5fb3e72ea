package dev.slipway.core.internal.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaImageTest {
  @ParameterizedTest
  @CsvSource({
    "apache/kafka:4.3.1, 4.3",
    "example.com:5000/kafka:3.9.2-debian-12-r1, 3.9",
    "apache/kafka:3.8.1@sha256:4a, 3.8",
    "example.com/kafka:7.9.0,",
    "example.com/kafka:3.12.0,",
    "example.com:4000/kafka,",
    "kafka@sha256:39,"
  })
  void readsVersionOnlyFromTagsOfKafka(String image, String version) {
    assertThat(KafkaImage.version(image).map(Object::toString))
        .isEqualTo(Optional.ofNullable(version));
  }
}
