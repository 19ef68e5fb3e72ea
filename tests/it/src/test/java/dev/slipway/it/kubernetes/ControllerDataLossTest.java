package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.it.embedded.FreePorts;
import dev.slipway.it.embedded.Permutations;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.internal.render.image.DataValidation;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that controllers recover when some lose their volumes while all are down. One start order
 * is tested, and all of them with the group {@code soak}.
 */
@Tag("thorough")
@Repeat
@EnabledOnOs(value = OS.LINUX, disabledReason = "runs the scripts of pods, and sends signals")
class ControllerDataLossTest {
  private static final String BROKER = "loss-broker-0";

  /**
   * Longer timeouts: on a busy computer, no election ends within the defaults of one and two
   * seconds.
   */
  private static final Map<String, String> LONG_TIMEOUTS =
      Map.of(
          "controller.quorum.election.timeout.ms", "6000",
          "controller.quorum.fetch.timeout.ms", "6000",
          "controller.quorum.request.timeout.ms", "6000");

  private PodProcesses kafka;

  @RegisterExtension final PodProcessesExtension pods = new PodProcessesExtension();

  @BeforeEach
  void start(@TempDir Path temp) throws Exception {
    kafka =
        pods.create(
            cluster("loss")
                .kraft(quorum ->
                    quorum.controllers(3).storage(persistent("1Gi")).settings(LONG_TIMEOUTS))
                .kafka(brokers -> brokers.brokers(1).version("3.9.2").storage(persistent("1Gi")))
                .build(),
            temp);
    for (int controller = 0; controller < 3; controller++) {
      kafka.start(name(controller));
    }
    kafka.awaitQuorum(name(0));
    kafka.start(BROKER);
    try (Admin admin = admin()) {
      Until.met(() ->
          admin.describeMetadataQuorum().quorumInfo().get().voters().stream()
              .allMatch(voter -> voter.logEndOffset() > 0));
    }
    // A deployment does the same once the quorum is ready.
    kafka.write("loss-controller", DataValidation.EXEMPT, "");
  }

  private Admin admin() {
    Map<String, Object> settings = new HashMap<>(kafka.clientSettings());
    settings.put("default.api.timeout.ms", (int) Until.LIMIT.toMillis());
    return Admin.create(settings);
  }

  private static String name(int controller) {
    return "loss-controller-" + controller;
  }

  static Stream<Arguments> startOrders() {
    return Permutations.pairs(List.of(0, 1, 2));
  }

  /**
   * Tests the loss of the first controller's data, when the second controller lacks changes that
   * only the third one has.
   */
  @ParameterizedTest
  @MethodSource("startOrders")
  void losesNoRecordWhenOneControllerLosesData(List<Integer> nodes, List<Integer> order)
      throws Exception {
    kafka.kill(name(nodes.get(1)));
    try (Ledger ledger = Ledger.open(kafka)) {
      ledger.awaitMore(50);

      restart(nodes.subList(0, 1), order);

      restartBrokerAndCheck(ledger);
    }
  }

  /**
   * Tests the loss of the data of the first two controllers. One of them gets back the directory id
   * that may vote.
   */
  @ParameterizedTest
  @MethodSource("startOrders")
  void losesNoRecordWhenTwoControllersLoseData(List<Integer> nodes, List<Integer> order)
      throws Exception {
    try (Ledger ledger = Ledger.open(kafka)) {
      ledger.awaitMore(50);
      int readmitted = nodes.get(0);
      String member = directoryId(readmitted);

      restart(nodes.subList(0, 2), order);
      assertThat(directoryId(readmitted)).isNotEqualTo(member);
      kafka.kill(name(readmitted));
      Path metaProperties = metaProperties(readmitted);
      Files.writeString(
          metaProperties,
          Files.readString(metaProperties).replaceAll("(?m)^directory\\.id=.*", member));
      kafka.start(name(readmitted));

      restartBrokerAndCheck(ledger);
    }
  }

  /** Restarts the controllers in this order. Each starts when the previous one listens. */
  private void restart(List<Integer> lost, List<Integer> order) throws Exception {
    for (int controller = 0; controller < 3; controller++) {
      kafka.kill(name(controller));
    }
    for (int controller : lost) {
      kafka.killAndDeleteData(name(controller));
    }
    for (int controller : order) {
      kafka.start(name(controller));
      int port = kafka.port(controller);
      Until.met(() -> !FreePorts.isFree(port) && Files.exists(metaProperties(controller)));
    }
  }

  private Path metaProperties(int controller) {
    return kafka.data(name(controller)).resolve("meta.properties");
  }

  private String directoryId(int controller) throws IOException {
    return Files.readAllLines(metaProperties(controller)).stream()
        .filter(line -> line.startsWith("directory.id="))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Restarts the broker and checks that no record is lost. A starting broker discards partitions
   * that the metadata lacks. The election comes first, since the ledger limits the time without a
   * broker.
   */
  private void restartBrokerAndCheck(Ledger ledger) throws Exception {
    try (Admin admin = admin()) {
      admin.describeMetadataQuorum().quorumInfo().get();
    }
    kafka.kill(BROKER);
    kafka.start(BROKER);
    ledger.awaitMore(50);
    ledger.check();
  }
}
