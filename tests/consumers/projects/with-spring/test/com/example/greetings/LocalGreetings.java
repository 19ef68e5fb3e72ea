package com.example.greetings;

import dev.slipway.spring.SlipwayKafka;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.context.TestConfiguration;

@TestConfiguration(proxyBeanMethods = false)
@SlipwayKafka(topics = "greetings")
class LocalGreetings {
  public static void main(String[] args) {
    SpringApplication.from(GreetingsApplication::main).with(LocalGreetings.class).run(args);
  }
}
