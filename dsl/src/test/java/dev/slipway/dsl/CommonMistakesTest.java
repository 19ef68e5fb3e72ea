package dev.slipway.dsl;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.existing;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.planning.Planner;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests input that users of other tools report in public issues and forums. Each is refused or
 * causes a warning, and the message contains the correct input.
 *
 * @see <a href="https://github.com/strimzi/strimzi-kafka-operator/issues/3727">Strimzi: heap as the
 *     JVM writes it</a>
 * @see <a href="https://github.com/sentry-kubernetes/charts/issues/1351">Sentry: a heap above the
 *     memory of the pod</a>
 * @see <a href="https://github.com/bitnami/charts/issues/17497">Bitnami: numbers with an
 *     underscore</a>
 * @see <a href="https://github.com/bitnami/bitnami-docker-kafka/issues/200">Bitnami: settings by
 *     names of environment variables</a>
 * @see <a href="https://github.com/dpkp/kafka-python/issues/961">kafka-python: a slash in the name
 *     of a topic</a>
 * @see <a href="https://github.com/michelin/ns4kafka/issues/63">ns4kafka: topics whose names
 *     collide</a>
 * @see <a href="https://github.com/microcks/microcks/issues/371">Microcks: underscores in names of
 *     Kubernetes objects</a>
 */
class CommonMistakesTest {
  private static Arguments brokers(String expected, Consumer<KafkaSpec.Builder> more) {
    return mistake(
        expected,
        () ->
            cluster("orders")
                .zookeeper(3)
                .kafka(kafka -> {
                  kafka.brokers(3);
                  more.accept(kafka);
                })
                .build());
  }

  private static Arguments resources(String expected, Consumer<ResourcesSpec.Builder> resources) {
    return brokers(expected, kafka -> kafka.resources(resources));
  }

  private static Arguments setting(String expected, String name, String value) {
    return brokers(expected, kafka -> kafka.setting(name, value));
  }

  private static Arguments host(String expected, String host) {
    return mistake(
        expected,
        () ->
            cluster("orders").zookeeper(3).kafka(3).expose(nodePortPerBroker().host(host)).build());
  }

  private static Arguments zooKeeper(String expected, String connect) {
    return mistake(expected, () -> cluster("orders").zookeeper(existing(connect)).kafka(3).build());
  }

  private static Arguments mistake(String expected, Supplier<ClusterSpec> spec) {
    return Arguments.of(expected, spec);
  }

  static Stream<Arguments> mistakes() {
    return Stream.of(
        resources("as in 8192Mi", resources -> resources.heap("8192m")),
        resources("as in 2Gi", resources -> resources.heap("-Xmx2g")),
        resources("as in 512Mi", resources -> resources.memory("512 MB")),
        resources("at least 64Mi less", resources -> resources.heap("1Gi").memory("768Mi")),
        resources("as in 2, 1.5 or 500m", resources -> resources.cpu("1 core")),
        brokers("as in 10Gi", kafka -> kafka.storage(persistent("10gb"))),
        setting("_1073741824 (expected: an integer", "log.retention.bytes", "_1073741824"),
        setting("7d (expected: a 32-bit integer", "log.retention.hours", "7d"),
        setting("\"168\" (expected: a 32-bit integer", "log.retention.hours", "\"168\""),
        setting("use log.retention.minutes", "KAFKA_LOG_RETENTION_MINUTES", "5"),
        setting("use message.max.bytes", "KAFKA_CFG_MAX_MESSAGE_BYTES", "16777216"),
        setting("use log.retention.hours", "log.retention.hours=100", ""),
        setting("use expose(...)", "advertised_listeners", "PLAINTEXT://a:9092"),
        setting("one broker restarts", "transaction.state.log.min.isr", "3"),
        brokers("letters, digits, dots", kafka -> kafka.topic("sensors/temperature")),
        brokers(
            "treats dots and underscores as equal",
            kafka -> kafka.topic("eu.cards").topic("eu_cards")),
        brokers("numbers and dots", kafka -> kafka.version("3.9.2-debian-12-r0")),
        brokers("numbers and dots", kafka -> kafka.version("latest")),
        brokers(
            "a reference such as", kafka -> kafka.image("https://docker.io/apache/kafka:3.9.2")),
        mistake("a DNS label", () -> cluster("my_cluster").zookeeper(3).kafka(3).build()),
        mistake("a DNS label", () -> cluster("Orders").zookeeper(3).kafka(3).build()),
        host("without scheme and port", "https://kafka.example.com:443/"),
        host("a DNS name or an address", "${HOST_IP}"),
        host("each client connects to its own computer", "localhost"),
        zooKeeper("the second argument of existing", "zk-0:2181/kafka,zk-1:2181/kafka"),
        zooKeeper("use host:port for every server", "zookeeper"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void reportsCorrectInput(String expected, Supplier<ClusterSpec> spec) {
    assertThat(problems(spec)).contains(expected);
  }

  private static String problems(Supplier<ClusterSpec> spec) {
    try {
      return Planner.plan(spec.get(), KubernetesFacts.builder().build()).warnings().toString();
    } catch (RuntimeException refused) {
      return String.valueOf(refused.getMessage());
    }
  }
}
