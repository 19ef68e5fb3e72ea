package com.example.greetings;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.greetings.GreetingsApplication.Greetings;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.dsl.Slipway;
import dev.slipway.junit5.TopicName;
import dev.slipway.spring.SlipwayKafka;
import dev.slipway.testkit.TestClient;
import dev.slipway.testkit.TestTopic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;

/** Runs the application with TLS and SASL properties whose files and classes don't exist here. */
class ProductionPropertiesTest {
  /** Adds properties with the precedence of {@code application.properties}. */
  static class Production implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    @Override
    public void initialize(ConfigurableApplicationContext context) {
      Map<String, Object> properties = new HashMap<>();
      for (String client : List.of("", "consumer.", "admin.")) {
        Map.of(
                "security.protocol", "SASL_SSL",
                "properties.sasl.mechanism", "OAUTHBEARER",
                "properties.sasl.jaas.config", "com.example.CloudLoginModule required;",
                "properties.sasl.login.callback.handler.class", "com.example.CloudHandler",
                "ssl.trust-store-location", "classpath:production.p12",
                "ssl.trust-store-password", "${TRUST_STORE_PASSWORD}",
                "ssl.key-store-location", "file:production.p12",
                "ssl.key-password", "secret")
            .forEach((name, value) -> properties.put("spring.kafka." + client + name, value));
      }
      properties.put("spring.kafka.producer.ssl.bundle", "kafka");
      properties.put("spring.ssl.bundle.pem.kafka.truststore.certificate", "file:production.crt");
      properties.put("spring.ssl.bundle.pem.kafka.reload-on-update", "true");
      context
          .getEnvironment()
          .getPropertySources()
          .addLast(new MapPropertySource("production", properties));
    }
  }

  static class MutualTls implements Supplier<ClusterSpec> {
    @Override
    public ClusterSpec get() {
      return Slipway.cluster()
          .kraft()
          .kafka(kafka -> kafka.brokers(1).topic("greetings"))
          .secured()
          .build();
    }
  }

  @SpringBootTest
  @ContextConfiguration(initializers = Production.class)
  @DirtiesContext
  abstract static class RoundTrip {
    @Test
    void connectsAllClients(
        @Autowired Greetings greetings,
        @Autowired KafkaAdmin admin,
        @TopicName("greetings") TestTopic<String, String> topic,
        TestClient kafka) {
      greetings.greet("moon");

      assertThat(topic.awaitValues(1)).containsExactly("hello moon");
      kafka.awaitNoLag("greetings", "greetings");
      assertThat(greetings.received()).contains("hello moon");
      assertThat(admin.describeTopics("greetings")).containsOnlyKeys("greetings");
    }
  }

  @Nested
  @SlipwayKafka(topics = "greetings")
  class WithoutSecurity extends RoundTrip {}

  @Nested
  @SlipwayKafka(spec = MutualTls.class)
  class WithMutualTls extends RoundTrip {}

  @Nested
  @SlipwayKafka(spec = SecuredTest.Cluster.class, user = "greeter")
  class WithScram extends RoundTrip {}
}
