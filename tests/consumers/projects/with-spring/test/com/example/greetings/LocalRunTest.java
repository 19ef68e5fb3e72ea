package com.example.greetings;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.greetings.GreetingsApplication.Greetings;
import dev.slipway.core.target.Deployment;
import dev.slipway.testkit.TestClient;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts the application as {@code spring-boot:test-run} does. */
class LocalRunTest {
  @Test
  void runsWithClusterOfConfigurationClass() {
    try (ConfigurableApplicationContext application =
            SpringApplication.from(GreetingsApplication::main)
                .with(LocalGreetings.class)
                .run("--greetings.group=local")
                .getApplicationContext();
        TestClient kafka = TestClient.of(application.getBean(Deployment.class))) {
      application.getBean(Greetings.class).greet("stars");

      assertThat(kafka.topic("greetings").await(record -> record.value().endsWith("stars")).value())
          .isEqualTo("hello stars");
    }
  }
}
