package dev.slipway.kubernetes.internal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Broker 1 starts, and its log of {@code ledger-0} ends at 100. Each list of brokers has one digit
 * for each.
 */
class GuardDecisionTest {

  private static final String KRAFT = "broker";
  private static final String COMBINED = "broker,controller";
  private static final String ZOOKEEPER = "";

  @TempDir private Path root;
  private final Others others = new Others();

  /**
   * The other nodes. By default, they run, and have the same records as the last replica in sync.
   */
  private static final class Others implements Peers {
    String registered = "02";
    String readable = "02";
    String failing = "";
    boolean hasNetwork = true;
    long committed = 100;
    List<PartitionState> partitions = List.of(ledger(-1, "1", "present"));
    String lastLeaders = "";
    boolean allowsUnclean;
    boolean knowsElections = true;

    @Override
    public Optional<ClusterView> cluster() {
      return readable.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new ClusterView(
                  ids(registered).stream().collect(Collectors.toMap(id -> id, id -> "host:1")),
                  partitions));
    }

    @Override
    public List<PartitionState> withElections(List<PartitionState> some) throws IOException {
      if (!knowsElections) {
        throw new IOException("timed out");
      }
      return some.stream().map(one -> one.withElection(ids(lastLeaders), allowsUnclean)).toList();
    }

    @Override
    public Map<String, LogPosition> highWatermarks(int broker, Map<String, Integer> likelyEpochs) {
      assertThat(broker).isNotEqualTo(1);
      return ids(readable).contains(broker)
          ? Map.of("ledger-0", OutdatedLeaderTest.at(committed))
          : Map.of();
    }

    @Override
    public Map<Integer, String> running() {
      return ids(failing).stream().collect(Collectors.toMap(id -> id, id -> "throttled"));
    }

    @Override
    public boolean hasNetwork() {
      return hasNetwork;
    }
  }

  private static List<Integer> ids(String digits) {
    return digits.chars().mapToObj(digit -> digit - '0').toList();
  }

  private static PartitionState ledger(int leader, String inSync, String topicId) {
    return new PartitionState("ledger", 0, Optional.of(topicId), leader, ids("012"), ids(inSync));
  }

  private GuardDecision decision(VolumeState state, String roles) throws IOException {
    LocalLogs logs = new LocalLogs(root.toString());
    if (state != VolumeState.EMPTY) {
      Path folder = Files.createDirectories(root.resolve("ledger-0"));
      Files.writeString(folder.resolve("00000000000000000100.log"), "");
      Files.writeString(folder.resolve("partition.metadata"), "topic_id: present");
    }
    if (state == VolumeState.SHUT_DOWN) {
      Files.writeString(root.resolve(".kafka_cleanshutdown"), "");
    }
    if (state == VolumeState.OUTDATED) {
      logs.markOutdated();
    }
    return new GuardDecision(1, roles, logs);
  }

  private String line(GuardDecision decision, int second) {
    return decision.line(decision.whyWait(others, Duration.ofSeconds(second)));
  }

  /** Returns the second at which the broker starts; -1 if it waits for ten minutes. */
  private int start(GuardDecision decision, int from) {
    return IntStream.range(from, 600)
        .filter(second -> decision.whyWait(others, Duration.ofSeconds(second)).isEmpty())
        .findFirst()
        .orElse(-1);
  }

  @ParameterizedTest
  @CsvSource({
    "EMPTY, -1, 1, '', false, true",
    "EMPTY, -1, 2, '', false, false",
    "EMPTY, -1, 2, '', true, true",
    "EMPTY, 0, 0, '', true, false",
    "EMPTY, -1, '', 2, false, false",
    "EMPTY, -1, '', '', false, true",
    "EMPTY, 1, 12, '', false, true",
    "SHUT_DOWN, 1, 12, '', true, false",
    "SHUT_DOWN, -1, 2, '', true, true",
    "SHUT_DOWN, -1, 2, '', false, false"
  })
  void waitsOnlyForPartitionsThatKafkaCouldGiveIt(
      VolumeState state,
      int leader,
      String inSync,
      String lastLeaders,
      boolean allowsUnclean,
      boolean waits)
      throws IOException {
    others.partitions = List.of(ledger(leader, inSync, "present"));
    others.lastLeaders = lastLeaders;
    others.allowsUnclean = allowsUnclean;
    others.committed = 101;

    assertThat(start(decision(state, KRAFT), 0)).isEqualTo(waits ? -1 : 0);
  }

  @Test
  void startsAtOnceAfterComparison() throws IOException {
    others.knowsElections = false;
    others.registered = "012";

    assertThat(line(decision(VolumeState.NOT_SHUT_DOWN, ZOOKEEPER), 0))
        .isEqualTo("INFO This broker has a volume without a clean shutdown, and starts");
    assertThat(line(decision(VolumeState.OUTDATED, KRAFT), 0))
        .endsWith("an outdated volume, and starts");
  }

  @Test
  void keepsEmptyBrokerFromLeading() throws IOException {
    GuardDecision decision = decision(VolumeState.EMPTY, KRAFT);

    assertThat(line(decision, 0))
        .endsWith("Kafka may make it the leader of 1 partitions, such as ledger-0");
    others.knowsElections = false;
    assertThat(line(decision, 1)).contains("waits: the partitions can't be read", "timed out");
    others.partitions = List.of(ledger(0, "0", "present"));
    others.registered = "012";
    assertThat(line(decision, 2)).endsWith("haven't noticed its end");
  }

  @ParameterizedTest
  @CsvSource({"SHUT_DOWN, 3", "NOT_SHUT_DOWN, 30", "OUTDATED, -1", "EMPTY, -1"})
  void startsUncheckedOnlyIfOthersAreKnownToBeDown(VolumeState state, int expected)
      throws IOException {
    GuardDecision decision = decision(state, KRAFT);
    others.readable = "";
    others.hasNetwork = false;
    assertThat(start(decision, 0)).isEqualTo(-1);
    assertThat(line(decision, 0)).contains("its own network may not be ready");
    others.hasNetwork = true;
    others.failing = "2";
    assertThat(start(decision, 0)).isEqualTo(-1);
    assertThat(line(decision, 0)).endsWith("return no metadata; broker 2: throttled");

    others.failing = "";

    assertThat(start(decision, 100)).isEqualTo(expected < 0 ? -1 : 100 + expected);
    assertThat(line(decision, 600))
        .startsWith("WARN")
        .endsWith(
            (expected < 0 ? "waits" : "without a comparison, since other brokers are down")
                + ": no other broker responds");
  }

  @Test
  void confirmsAgainAfterSignOfLife() throws IOException {
    GuardDecision decision = decision(VolumeState.NOT_SHUT_DOWN, KRAFT);
    others.readable = "";
    assertThat(line(decision, 0)).contains("waits");
    others.failing = "0";
    assertThat(line(decision, 40)).contains("waits");
    others.failing = "";

    assertThat(start(decision, 41)).isEqualTo(44);
  }

  @ParameterizedTest
  @CsvSource({
    "broker, 0, '', 3",
    "broker, 0, 2, -1",
    "broker, 02, '', -1",
    "'broker,controller', 02, '', 33",
    "'broker,controller', 02, 2, -1",
    "broker, 03, 3, 3"
  })
  void waitsForReplicaThatRunsButIsntCompared(
      String roles, String registered, String failing, int expected) throws IOException {
    others.readable = "0";
    others.registered = registered;
    others.failing = failing;

    assertThat(start(decision(VolumeState.SHUT_DOWN, roles), 0)).isEqualTo(expected);
  }

  @Test
  void remembersOutdatedVolumeInNextContainer() throws IOException {
    GuardDecision decision = decision(VolumeState.SHUT_DOWN, COMBINED);
    others.partitions = List.of(ledger(-1, "1", "later"));
    others.readable = "0";
    assertThat(line(decision, 0))
        .isEqualTo(
            "WARN This broker has an outdated volume, and waits: it lacks records of: ledger-0");

    others.readable = "";

    assertThat(decision.volume()).isEqualTo(VolumeState.OUTDATED);
    assertThat(start(decision(VolumeState.SHUT_DOWN, COMBINED), 0)).isEqualTo(-1);
  }

  @ParameterizedTest
  @CsvSource({
    "EMPTY, '', 0, 60",
    "SHUT_DOWN, '', 0, 60",
    "SHUT_DOWN, '', 1, 2",
    "EMPTY, '', 1, 2",
    "EMPTY, broker, 0, 0"
  })
  void doubtsIncompleteMetadataOfZooKeeper(
      VolumeState state, String roles, int partitions, int expected) throws IOException {
    others.partitions =
        Collections.nCopies(
            partitions, new PartitionState("other", 0, Optional.empty(), 0, ids("0"), ids("0")));

    assertThat(start(decision(state, roles), 100)).isEqualTo(100 + expected);
  }
}
