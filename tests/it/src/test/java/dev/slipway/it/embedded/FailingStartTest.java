package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that a failed start names the node, the cause and the last lines of its log, and leaves
 * nothing behind.
 */
@Tag("thorough")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class FailingStartTest {
  /** A limit that is longer than any test: the failure has to end the start earlier. */
  private static final Duration LONG = Duration.ofHours(1);

  private final Path temp;

  /** The processes of earlier test classes, such as a cluster that is shared for the session. */
  private final Set<ProcessHandle> others =
      ProcessHandle.current().children().collect(Collectors.toSet());

  FailingStartTest(@TempDir Path temp) {
    this.temp = temp;
  }

  @AfterEach
  void awaitNoChildProcesses() throws Exception {
    Until.met(() -> ProcessHandle.current().children().allMatch(others::contains));
  }

  @ParameterizedTest
  @EnumSource(Layout.class)
  void reportsBrokerWithInvalidConfiguration(Layout layout) {
    ClusterSpec spec =
        cluster("refusing")
            .zookeeper(1)
            .kafka(kafka ->
                kafka.brokers(2).setting("authorizer.class.name", "com.example.NoSuchClass"))
            .build();

    NotReadyException e = failure(layout.target().readyWithin(LONG), spec);

    assertThat(e).hasMessageContaining("Cluster 'refusing'");
    assertThat(e.failures())
        .isNotEmpty()
        .allSatisfy(failure -> {
          assertThat(failure.node()).startsWith("refusing-broker-");
          assertThat(failure.reason()).contains("com.example.NoSuchClass");
          assertThat(failure.lastLines()).isNotEmpty();
          assertThat(e.getMessage()).contains(failure.node(), failure.log());
          assertThat(Path.of(failure.log())).doesNotExist();
        });
  }

  /** Tests a start that fails so late that Kafka's shutdown fails too, with another error. */
  @Test
  void reportsFirstErrorOfKraftBroker() {
    ClusterSpec spec =
        cluster("refusing")
            .kraft()
            .kafka(kafka -> kafka.brokers(1).setting("metric.reporters", "com.example.NoReporter"))
            .build();

    NotReadyException e = failure(EmbeddedTarget.create().readyWithin(LONG), spec);

    assertThat(e.failures())
        .singleElement()
        .satisfies(failure -> assertThat(failure.reason()).contains("com.example.NoReporter"));
  }

  @Test
  void reportsServerWithInvalidConfiguration() {
    ClusterSpec spec =
        cluster("refusing")
            .zookeeper(zookeeper ->
                zookeeper
                    .servers(1)
                    .setting("metricsProvider.className", "com.example.NoSuchProvider"))
            .kafka(1)
            .build();

    NotReadyException e = failure(EmbeddedTarget.create().readyWithin(LONG), spec);

    assertThat(e.failures())
        .singleElement()
        .satisfies(failure -> {
          assertThat(failure.node()).isEqualTo("refusing-zookeeper-0");
          assertThat(failure.reason()).contains("com.example.NoSuchProvider");
        });
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "replaces java by a script for /bin/sh")
  void reportsServerWhosePortIsTaken() throws Exception {
    ClusterSpec spec = cluster("stolen").zookeeper(3).kafka(1).build();
    Path config = temp.resolve("data/stolen-zookeeper-0/zoo.cfg");
    // The port is taken after its reservation and before the server binds it: the server's JVM
    // waits for the file.
    Path portTaken = temp.resolve("stolen");
    CompletableFuture<ServerSocket> portHolder =
        CompletableFuture.supplyAsync(() -> takePort(config, "server.1", portTaken));
    String home = System.getProperty("java.home");
    System.setProperty("java.home", javaThatWaitsFor(portTaken, home).toString());

    NotReadyException e;
    try {
      e = failure(EmbeddedTarget.create().dataIn(temp.resolve("data")).readyWithin(LONG), spec);
    } finally {
      System.setProperty("java.home", home);
    }

    try (ServerSocket taken = portHolder.join()) {
      assertThat(e.failures())
          .singleElement()
          .satisfies(failure -> {
            assertThat(failure.node()).isEqualTo("stolen-zookeeper-0");
            assertThat(failure.reason()).contains(Integer.toString(taken.getLocalPort()));
            assertThat(failure.lastLines()).isNotEmpty();
            assertThat(Path.of(failure.log())).isNotEmptyFile();
          });
    }
  }

  @ParameterizedTest
  @EnumSource(Layout.class)
  void reportsNodesThatExceedTimeLimit(Layout layout) {
    ClusterSpec spec = cluster("slow").zookeeper(1).kafka(1).build();

    NotReadyException e = failure(layout.target().readyWithin(Duration.ofMillis(300)), spec);

    assertThat(e).hasMessageContainingAll("Cluster 'slow'", "300 ms");
    assertThat(e.failures())
        .extracting(NotReadyException.NodeFailure::node)
        .contains("slow-broker-0");
    assertThat(e.failures())
        .extracting(NotReadyException.NodeFailure::reason)
        .containsOnly("has not started yet");
  }

  private static NotReadyException failure(EmbeddedTarget target, ClusterSpec spec) {
    NotReadyException failure =
        catchThrowableOfType(
            NotReadyException.class,
            () -> {
              try (EmbeddedDeployment kafka = target.deploy(spec)) {
                throw new AssertionError("deployed: " + kafka);
              }
            });
    assertThat(failure).satisfies(hasCode(FailureCode.NODES_NOT_READY));
    return failure;
  }

  /** Creates a Java home whose {@code java} starts only once a file exists. */
  private Path javaThatWaitsFor(Path file, String home) throws IOException {
    Path java = Files.createDirectories(temp.resolve("jdk/bin")).resolve("java");
    Files.writeString(
        java,
        "#!/bin/sh\nwhile [ ! -e '%s' ]; do sleep 0.01; done\nexec '%s/bin/java' \"$@\"\n"
            .formatted(file, home));
    assertThat(java.toFile().setExecutable(true)).isTrue();
    return temp.resolve("jdk");
  }

  /** Listens on the election port of a server, then creates a file. */
  private static ServerSocket takePort(Path config, String server, Path done) {
    try {
      Properties settings = new Properties();
      Until.met(() -> {
        if (Files.exists(config)) {
          settings.load(Files.newBufferedReader(config));
        }
        return settings.containsKey(server);
      });
      List<String> member = List.of(settings.getProperty(server).split(":", -1));
      ServerSocket taken = FreePorts.listening(Integer.parseInt(member.get(member.size() - 1)));
      Files.createFile(done);
      return taken;
    } catch (Exception e) {
      throw new AssertionError("no port could be taken", e);
    }
  }
}
