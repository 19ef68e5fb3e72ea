package com.example.greetings;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.greetings.GreetingsApplication.Greetings;
import dev.slipway.junit5.ClusterExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/**
 * Starts a second Spring context while the first one is cached. Both use the same cluster, which
 * stays up longer than they do.
 */
@SpringBootTest(
    properties = {"spring.kafka.consumer.auto-offset-reset=earliest", "greetings.group=another"})
class AnotherContextTest {
  @RegisterExtension
  static ClusterExtension kafka = ClusterExtension.of(GreetingsCluster.specification());

  @DynamicPropertySource
  static void kafka(DynamicPropertyRegistry registry) {
    registry.add("spring.kafka.bootstrap-servers", kafka::bootstrapServers);
  }

  @Autowired private Greetings greetings;

  @Test
  void receivesSentGreeting() throws Exception {
    greetings.greet("moon");

    long end = System.nanoTime() + 180_000_000_000L;
    while (!greetings.received().contains("hello moon") && System.nanoTime() < end) {
      Thread.sleep(10);
    }
    assertThat(greetings.received()).contains("hello moon");
  }
}
