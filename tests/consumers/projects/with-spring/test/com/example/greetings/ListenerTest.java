package com.example.greetings;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.greetings.GreetingsApplication.Greetings;
import dev.slipway.spring.SlipwayKafka;
import dev.slipway.testkit.TestClient;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Has another context than {@link GreetingsTest}, with the same cluster and the same group. */
@SpringBootTest(properties = "spring.kafka.consumer.properties.bootstrap.servers=kafka.invalid:9092")
@SlipwayKafka(topics = "greetings", brokerProperties = "listeners=PLAINTEXT://localhost:0")
class ListenerTest {
  @Test
  void receivesOnlyItsGreeting(@Autowired Greetings greetings, TestClient kafka) {
    kafka.topic("greetings").send("hello listener");

    kafka.awaitNoLag("greetings", "greetings");
    assertThat(greetings.received()).containsExactly("hello listener");
  }
}
