package com.example.greetings;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.dsl.MeshlessSentence;

/** The cluster of the tests, with the same version of Kafka as in production. */
final class GreetingsCluster {
  private static final String VERSION = System.getProperty("kafka.version", "3.9.2");

  private GreetingsCluster() {}

  static MeshlessSentence specification() {
    return (VERSION.startsWith("4.") ? cluster().kraft() : cluster().zookeeper(1))
        .kafka(kafka -> kafka.brokers(3).version(VERSION).topic("greetings"));
  }
}
