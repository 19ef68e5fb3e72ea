package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestCluster;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests thousands of topics and hundreds of users, with a small heap for the caller. */
@Tag("cluster")
@Isolated
class LargeClusterTest {
  private static final String NAME = "large";

  @RegisterExtension private final RealCluster real = RealCluster.connect();

  @Test
  @Repeat
  void deploysChangesAndVerifiesWithSmallHeap(@TempDir Path temp) throws Exception {
    real.registerNamespace(NAME);
    Path output = temp.resolve("output");
    Process caller =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+ExitOnOutOfMemoryError",
                "-Djava.util.logging.config.file=src/test/logging.properties",
                "-cp",
                System.getProperty("java.class.path"),
                Caller.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(caller.waitFor(30, TimeUnit.MINUTES)).isTrue();
    } finally {
      caller.destroyForcibly();
    }

    assertThat(caller.exitValue()).as(Files.readString(output)).isZero();
  }

  /** The program that deploys. */
  static final class Caller {
    private Caller() {}

    private static String topic(int number) {
      return "shop.orders.region-" + number % 50 + ".events-" + number;
    }

    private static ClusterSpec spec() {
      return ephemeralByDefault(
          cluster(NAME)
              .kraft(1)
              .kafka(kafka -> {
                kafka
                    .brokers(3)
                    .zonesAsRacks()
                    .placement(placement -> placement.spread(SpreadSpec.overZones(3)));
                IntStream.range(0, 2_000)
                    .forEach(number ->
                        kafka.topic(
                            topic(number),
                            topic ->
                                topic
                                    .partitions(2)
                                    .setting("retention.ms", "86400000")
                                    .setting("cleanup.policy", "delete")
                                    .setting("max.message.bytes", "2000000")));
              })
              .secured(security -> {
                security.listener("client", Authentication.SCRAM_SHA_512);
                IntStream.range(0, 500)
                    .forEach(number ->
                        security.user(
                            "service-" + number,
                            user ->
                                IntStream.range(0, 10)
                                    .forEach(i -> user.produce(topic(3 * number + i)))));
              })
              .build());
    }

    public static void main(String[] arguments) {
      try (KubernetesClient client = TestCluster.clientBuilder().build()) {
        KubernetesTarget target = RealCluster.target(client).progress(System.out::println);
        target.deploy(spec()).close();
        ClusterSpec next =
            cluster(spec())
                .kafka(kafka -> kafka.topic(topic(7), topic -> topic.partitions(3)))
                .secured(security -> security.user("service-7", user -> user.consume(topic(7))))
                .build();
        assertThat(target.diff(next).explain())
            .contains("partitions 2 → 3", "allow READ")
            .hasSizeLessThan(10_000);
        target.deploy(next).close();
        assertThat(target.diff(next).isEmpty()).isTrue();
        try (KubernetesDeployment kafka = target.attach(NAME)) {
          kafka.verify(Until.LIMIT).orThrow();
        }
      }
    }
  }
}
