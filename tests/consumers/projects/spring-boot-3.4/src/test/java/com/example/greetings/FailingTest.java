package com.example.greetings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;

import dev.slipway.spring.SlipwayKafka;
import dev.slipway.testkit.TestTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.core.KafkaAdmin;

@SpringBootTest
@SlipwayKafka(topics = "greetings")
class FailingTest {
  private static final KafkaAdmin MOCK = mock(KafkaAdmin.class);

  /** Registers the mock as a finished object, so that Spring doesn't call it. */
  @BeforeAll
  static void addMock(@Autowired ConfigurableApplicationContext context) {
    context.getBeanFactory().registerSingleton("mockedAdmin", MOCK);
  }

  @AfterAll
  static void summaryHasNotCalledMock() {
    verifyNoInteractions(MOCK);
  }

  @Test
  void expectsAnotherGreeting(TestTopic<String, String> topic) {
    topic.send("hello");

    assertThat(topic.awaitExactly(1).get(0).value()).isEqualTo("goodbye");
  }
}
