package com.example.greetings;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.greetings.GreetingsApplication.Greetings;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.dsl.Slipway;
import dev.slipway.spring.SlipwayKafka;
import dev.slipway.testkit.TestClient;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mockito.Mock;
import org.mockito.Mockito;
import org.mockito.junit.jupiter.MockitoExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;

/** Runs the application as a limited user. Spring loads its context before any test begins. */
@SpringBootTest
@SlipwayKafka(spec = SecuredTest.Cluster.class, user = "greeter")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SecuredTest {
  static class Cluster implements Supplier<ClusterSpec> {
    @Override
    public ClusterSpec get() {
      return Slipway.cluster()
          .kraft()
          .kafka(kafka -> kafka.brokers(1).topic("greetings").topic("secrets"))
          .secured(
              security ->
                  security
                      .listener("client", Authentication.SCRAM_SHA_512)
                      .user(
                          "greeter",
                          user ->
                              user.produce("greetings").consume("greetings").group("greetings")))
          .build();
    }
  }

  @Autowired private Greetings greetings;

  @Test
  void receivesGreeting(TestClient kafka) {
    kafka.topic("greetings").send("hello sun");

    kafka.awaitNoLag("greetings", "greetings");
    assertThat(greetings.received()).contains("hello sun");
  }

  @Nested
  @ExtendWith(MockitoExtension.class)
  class Permissions {
    @Test
    void isRefusedOtherTopics(
        @Autowired KafkaTemplate<String, String> template, @Mock Producer<String, String> mock) {
      Assertions.assertThatThrownBy(() -> template.send("secrets", "tea").get())
          .hasRootCauseInstanceOf(TopicAuthorizationException.class);
      assertThat(Mockito.mockingDetails(mock).isMock()).isTrue();
    }
  }
}
