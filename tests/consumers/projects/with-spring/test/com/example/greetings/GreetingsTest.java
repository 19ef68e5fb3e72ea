package com.example.greetings;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.greetings.GreetingsApplication.Greetings;
import dev.slipway.junit5.TopicName;
import dev.slipway.spring.SlipwayKafka;
import dev.slipway.testkit.TestTopic;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
@SlipwayKafka(topics = "greetings")
class GreetingsTest {
  @Autowired private Greetings greetings;

  @Test
  void sendsGreeting(@TopicName("greetings") TestTopic<String, String> topic) {
    greetings.greet("world");

    assertThat(topic.awaitExactly(1).get(0).value()).isEqualTo("hello world");
  }
}
