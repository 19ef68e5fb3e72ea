package com.example.greetings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.spring.SlipwayKafka;
import dev.slipway.testkit.TestTopic;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
@SlipwayKafka(topics = "greetings")
class FailingTest {
  @Test
  void expectsAnotherGreeting(TestTopic<String, String> topic) {
    topic.send("hello");

    assertThat(topic.awaitExactly(1).get(0).value()).isEqualTo("goodbye");
  }
}
