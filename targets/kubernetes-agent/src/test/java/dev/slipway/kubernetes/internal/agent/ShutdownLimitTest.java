package dev.slipway.kubernetes.internal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShutdownLimitTest {

  @ParameterizedTest
  @CsvSource({
    "java.util.concurrent.CompletableFuture.get kafka.server.BrokerServer.shutdown, 120, 60",
    "java.util.concurrent.CompletableFuture.get kafka.server.KafkaServer.controlledShutdown, 600, 300",
    "java.lang.Thread.sleep kafka.server.KafkaServer.doControlledShutdown$1, 20, 10",
    "java.util.concurrent.locks.Condition.awaitNanos kafka.zookeeper.ZooKeeperClient.$anonfun$waitUntilConnected$3, 600, 10",
    "java.util.concurrent.locks.Condition.awaitNanos kafka.zookeeper.ZooKeeperClient.waitUntilConnected, 8, 4",
    // Kafka doesn't continue safely after an interrupt in these places.
    "java.util.concurrent.locks.ReentrantLock.lock kafka.zookeeper.ZooKeeperClient.waitUntilConnected, 120, -1",
    "java.util.concurrent.CompletableFuture.get kafka.log.LogManager.shutdown kafka.server.BrokerServer.shutdown, 120, -1",
    "java.lang.Thread.sleep kafka.server.BrokerServer.shutdown, 120, -1",
    "sun.nio.ch.EPoll.wait kafka.server.KafkaServer.doControlledShutdown$1, 120, -1",
    "java.lang.Thread.join kafka.server.KafkaServer.doControlledShutdown$1, 120, -1",
    "java.lang.Thread.run, 120, -1"
  })
  void endsOnlyWaitsForOtherNodes(String methods, int grace, int expected) {
    StackTraceElement[] stack =
        Stream.of(("jdk.internal.misc.Unsafe.park " + methods).split(" "))
            .map(name ->
                new StackTraceElement(
                    name.substring(0, name.lastIndexOf('.')),
                    name.substring(name.lastIndexOf('.') + 1),
                    null,
                    0))
            .toArray(StackTraceElement[]::new);

    assertThat(
            Stream.iterate(0, second -> second <= grace, second -> second + 1)
                .filter(second ->
                    ShutdownLimit.isOverdue(
                        stack, Duration.ofSeconds(second), Duration.ofSeconds(grace)))
                .findFirst()
                .orElse(-1))
        .isEqualTo(expected);
  }
}
