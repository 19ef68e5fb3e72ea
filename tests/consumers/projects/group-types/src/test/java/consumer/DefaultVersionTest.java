package consumer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.target.Deployment;
import dev.slipway.spring.SlipwayKafka;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;

@SpringBootTest(classes = DefaultVersionTest.Empty.class)
@SlipwayKafka
class DefaultVersionTest {
  @Configuration
  static class Empty {}

  @Test
  void getsKafkaFour(Deployment kafka) {
    assertThat(kafka.plan().spec().kafka().version()).isEqualTo("4.3.1");
  }
}
