package dev.slipway.core.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.planning.Samples;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PlanJsonTest {
  private static final String SECRET = "swordfish";
  private static final PlanJson JSON = PlanJson.of(SpecJson.create());

  private static ClusterSpec.Builder cluster(int servers, int brokers) {
    return ClusterSpec.builder()
        .name("c")
        .zookeeper(zookeeper -> zookeeper.servers(servers))
        .kafka(kafka ->
            kafka
                .brokers(brokers)
                .setting("ssl.keystore.password", SECRET)
                .topic("t", topic -> topic.partitions(3).setting("retention.ms", "1000")));
  }

  private static ClusterPlan planned(ClusterSpec.Builder spec) {
    return Planner.plan(spec.build(), KubernetesFacts.builder().build());
  }

  private static Stream<ClusterPlan> plans() {
    ClusterSpec withZooKeeper = cluster(3, 3).build();
    ClusterSpec withControllers =
        withZooKeeper.toBuilder()
            .kraft(kraft -> kraft.controllers(3).setting("ssl.key.password", SECRET))
            .build();
    ClusterSpec withCombinedRoles = withZooKeeper.toBuilder().quorum(new CombinedKraft()).build();
    return Stream.of(
        planned(cluster(1, 1)),
        planned(cluster(2, 12)),
        planned(
            ClusterSpec.builder()
                .name("c")
                .quorum(new ExistingZooKeeper("zk-0.zk:2181,[2001:db8::1]:2182", "/teams"))
                .kafka(kafka -> kafka.brokers(3).setting("ssl.keystore.password", SECRET))),
        Planner.plan(withZooKeeper, loopback(withZooKeeper)),
        Planner.plan(withControllers, loopback(withControllers)),
        Planner.plan(withCombinedRoles, loopback(withCombinedRoles)));
  }

  private static LoopbackFacts loopback(ClusterSpec spec) {
    return LoopbackFacts.builder()
        .folder("/tmp/cluster")
        .ports(IntStream.range(40_000, 40_000 + LoopbackFacts.portsNeeded(spec)).boxed().toList())
        .kafkaVersion(KafkaSpec.DEFAULT_VERSION)
        .zookeeperVersion(ZooKeeperSpec.DEFAULT_VERSION)
        .build();
  }

  @ParameterizedTest
  @MethodSource("plans")
  void readsWrittenPlan(ClusterPlan plan) {
    assertThat(JSON.read(JSON.write(plan), plan.spec(), secretsOf(plan)))
        .isEqualTo(withoutWarnings(plan));
  }

  private static BiFunction<String, String, Optional<String>> secretsOf(ClusterPlan plan) {
    return (node, key) ->
        plan.nodes().stream()
            .filter(one -> one.name().equals(node))
            .flatMap(one -> one.config().value(key).stream())
            .findFirst();
  }

  @ParameterizedTest
  @MethodSource("plans")
  void omitsSecretsAndReadsThemMasked(ClusterPlan plan) {
    String document = JSON.write(plan);

    assertThat(document).doesNotContain(SECRET);
    assertThat(JSON.read(document, plan.spec(), (node, key) -> Optional.empty()).brokers())
        .isNotEmpty()
        .allSatisfy(broker ->
            assertThat(broker.config().value("ssl.keystore.password")).contains(Secrets.MASK));
  }

  private static ClusterPlan withoutWarnings(ClusterPlan plan) {
    return new ClusterPlan(
        plan.spec(),
        plan.target(),
        plan.workloads(),
        plan.quorum(),
        plan.brokers(),
        plan.listeners(),
        plan.entrances(),
        plan.topics(),
        plan.traffic(),
        plan.monitoring(),
        plan.mesh(),
        plan.notes(),
        List.of());
  }

  @Test
  void writesNoWarnings() {
    ClusterPlan warned = planned(cluster(2, 2));

    assertThat(warned.warnings()).isNotEmpty();
    assertThat(JSON.write(warned)).isEqualTo(JSON.write(withoutWarnings(warned)));
  }

  @Test
  void writesFewCharactersPerBroker() {
    int ten = JSON.write(planned(cluster(3, 10))).length();
    int twenty = JSON.write(planned(cluster(3, 20))).length();

    assertThat((twenty - ten) / 10).isLessThan(2_000);
  }

  @Test
  void refusesToWriteIncompletePlan() {
    ClusterPlan incomplete =
        Planner.plan(
            cluster(1, 1).listener(ListenerSpec.of(Samples.NODE_PORT)).build(), Samples.KUBERNETES);

    assertThatThrownBy(() -> JSON.write(incomplete))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageEndingWith(
            "since some addresses are not known yet.\n  fix: write the plan of the"
                + " finished deployment");
  }

  @Test
  void refusesOtherApiVersion() {
    ClusterPlan plan = planned(cluster(1, 1));
    String later = JSON.write(plan).replace(PlanJson.API_VERSION, "slipway.dev/plan-v9");

    assertThatThrownBy(() -> JSON.read(later, plan.spec(), secretsOf(plan)))
        .isInstanceOf(MalformedSpecException.class)
        .hasMessage("$.apiVersion: \"slipway.dev/plan-v9\" (expected: \"slipway.dev/plan-v1\")");
  }

  @Test
  void reportsUnknownPropertyWithoutSecrets() {
    ClusterPlan plan = planned(cluster(1, 1));
    String other = JSON.write(plan).replace("\"uid\":", "\"uidOfLater\":");

    assertThatThrownBy(() -> JSON.read(other, plan.spec(), secretsOf(plan)))
        .isInstanceOf(MalformedSpecException.class)
        .hasMessageStartingWith("$.plan.workloads[0].uidOfLater: unknown property")
        .message()
        .doesNotContain(SECRET);
  }
}
