package dev.slipway.core.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MetadataQuorum;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumChangeTest {
  private static final KraftSpec CONTROLLERS = KraftSpec.builder().controllers(1).build();
  private static final ClusterSpec ZOOKEEPER = of(ZooKeeperSpec.builder().servers(1).build());

  private static ClusterSpec of(MetadataQuorum quorum) {
    return ClusterSpec.builder().quorum(quorum).kafka(kafka -> kafka.brokers(1)).build();
  }

  private static boolean isRefused(ClusterSpec deployed, ClusterSpec next) {
    return Planner.problems(
            next, KubernetesFacts.builder().clusterId("any").deployed(deployed).build())
        .stream()
        .anyMatch(problem -> problem.code() == ProblemCode.KEEPER_CHANGED);
  }

  private static ClusterSpec inOwnNamespace(ClusterSpec spec) {
    return spec.toBuilder()
        .namespaces(NamespacesSpec.of("zookeeper", spec.namespaces().kafka()))
        .build();
  }

  @Test
  void refusesEachOtherPlaceOfMetadata() {
    List<ClusterSpec> specs =
        List.of(
            ZOOKEEPER,
            inOwnNamespace(ZOOKEEPER),
            of(ZooKeeperSpec.builder().servers(1).chroot("/a").build()),
            of(new ExistingZooKeeper("zk:2181", "")),
            of(new ExistingZooKeeper("zk:2181", "/a")),
            of(CONTROLLERS),
            of(new CombinedKraft()));

    for (ClusterSpec deployed : specs) {
      assertThat(specs).filteredOn(next -> !isRefused(deployed, next)).containsExactly(deployed);
    }
  }

  @ParameterizedTest
  @CsvSource({"FINALIZATION, false", "KRAFT_BROKERS, true"})
  void acceptsControllersAfterMigration(MigrationSpec.Phase phase, boolean expected) {
    ClusterSpec deployed =
        inOwnNamespace(ZOOKEEPER).toBuilder()
            .migration(new MigrationSpec(CONTROLLERS, phase))
            .build();

    assertThat(isRefused(deployed, of(CONTROLLERS))).isEqualTo(expected);
  }

  @Test
  void namesBothPlaces() {
    assertThat(
            Planner.problems(
                    of(CONTROLLERS),
                    KubernetesFacts.builder()
                        .clusterId("any")
                        .deployed(of(new CombinedKraft()))
                        .build())
                .toString())
        .contains("in brokers that are controllers", "to dedicated controllers");
    assertThat(
            Planner.problems(
                    of(new ExistingZooKeeper("zk:2181", "/a")),
                    KubernetesFacts.builder().deployed(ZOOKEEPER).build())
                .toString())
        .contains("in ZooKeeper servers.", "ZooKeeper below /a");
  }

  @ParameterizedTest
  @CsvSource({
    "3.9.0, , ",
    "3.8.1, , kafka.version",
    "3.9.2, 3.8, kafka.settings[inter.broker.protocol.version]"
  })
  void refusesVersionThatCantReadMetadata(
      String version, @Nullable String protocol, @Nullable String place) {
    ClusterSpec next =
        ZOOKEEPER.toBuilder()
            .kafka(kafka ->
                kafka
                    .version(version)
                    .settings(protocol == null ? Map.of() : Map.of(ProtocolSetting.NAME, protocol)))
            .build();
    String value = protocol == null ? version : protocol;

    assertThat(Planner.problems(next, KubernetesFacts.builder().deployed(ZOOKEEPER).build()))
        .filteredOn(problem -> problem.code() == ProblemCode.VERSION_BEFORE_DATA)
        .allMatch(problem ->
            problem.value().equals(value) && problem.toString().contains("to " + value + ", since"))
        .map(Problem::place)
        .isEqualTo(Stream.ofNullable(place).toList());
  }
}
