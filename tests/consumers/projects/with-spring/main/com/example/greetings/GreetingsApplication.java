package com.example.greetings;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@SpringBootApplication
public class GreetingsApplication {
  public static void main(String[] args) {
    SpringApplication.run(GreetingsApplication.class, args);
  }

  /** Sends greetings and collects the received ones. */
  @Component
  static class Greetings {
    private final KafkaTemplate<String, String> kafka;
    private final List<String> received = new CopyOnWriteArrayList<>();

    Greetings(KafkaTemplate<String, String> kafka) {
      this.kafka = kafka;
    }

    void greet(String name) {
      kafka.send("greetings", "hello " + name);
    }

    @KafkaListener(topics = "greetings", groupId = "${greetings.group:greetings}")
    void receive(String greeting) {
      received.add(greeting);
    }

    List<String> received() {
      return List.copyOf(received);
    }
  }
}
