package dev.slipway.it.embedded;

import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.testing.Repeat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that ZooKeeper servers recover when some lose their data while all are down. One start
 * order is tested, and all of them with the group {@code soak}.
 */
@Tag("thorough")
class ZooKeeperDataLossTest {
  private EmbeddedDeployment kafka;

  @BeforeEach
  void deploy() {
    kafka =
        Layout.PROCESS_PER_NODE
            .target()
            .deploy(ShortSessionTimeout.cluster("loss", 3, 1, more -> {}));
  }

  @AfterEach
  void close() {
    if (kafka != null) {
      kafka.close();
    }
  }

  static Stream<Arguments> startOrders() {
    return Permutations.pairs(List.of(1, 2, 3));
  }

  /**
   * Tests the loss of the first server's data, when the second server lacks changes that only the
   * third one has.
   */
  @ParameterizedTest
  @MethodSource("startOrders")
  void losesNoRecordWhenOneServerLosesData(List<Integer> servers, List<Integer> order)
      throws Exception {
    kafka.server(servers.get(1)).kill();
    try (Ledger ledger = Ledger.open(kafka)) {
      ledger.awaitMore(50);

      killAllAndDeleteData(servers.subList(0, 1));
      order.forEach(server -> kafka.server(server).start());

      restartBrokerAndCheck(ledger);
    }
  }

  /**
   * Tests the loss of the data of the first two servers, one of which is exempt from the
   * validation.
   */
  @ParameterizedTest
  @MethodSource("startOrders")
  @Repeat
  void losesNoRecordWhenTwoServersLoseData(List<Integer> servers, List<Integer> order)
      throws Exception {
    try (Ledger ledger = Ledger.open(kafka)) {
      ledger.awaitMore(50);

      killAllAndDeleteData(servers.subList(0, 2));
      Files.writeString(folder(servers.get(0)).resolve("initialize"), "");
      order.forEach(server -> kafka.server(server).start());

      restartBrokerAndCheck(ledger);
    }
  }

  private void killAllAndDeleteData(List<Integer> lost) throws IOException {
    List.of(1, 2, 3).forEach(server -> kafka.server(server).kill());
    for (int server : lost) {
      try (Stream<Path> data = Files.walk(folder(server).resolve("version-2"))) {
        for (Path file : data.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  private Path folder(int server) {
    return Path.of(kafka.plan().servers().get(server - 1).dataDir());
  }

  /**
   * Restarts the broker, which has to find the topics that ZooKeeper stores, and checks that no
   * record is lost.
   */
  private void restartBrokerAndCheck(Ledger ledger) throws InterruptedException {
    kafka.broker(0).kill();
    kafka.broker(0).start();
    ledger.awaitMore(50);
    ledger.check();
  }
}
