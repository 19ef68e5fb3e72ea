package com.example.greetings;

import com.example.greetings.GreetingsApplication.Greetings;
import dev.slipway.spring.SlipwayKafka;
import dev.slipway.testkit.TestClient;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
@SlipwayKafka(topics = "greetings")
class GreetingsTest {
  @Autowired private Greetings greetings;

  @Test
  void sendsGreeting(TestClient kafka) {
    greetings.greet("world");

    kafka.topic("greetings").await(record -> record.value().equals("hello world"));
  }
}
