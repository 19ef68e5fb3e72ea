package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.change.Summary;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests changes that fail and are taken back, and the repair of damaged clusters. */
@Tag("api-server")
class IncidentsSimulationTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final KubernetesModel kubernetes = simulation.kubernetes;
  private final KafkaModel kafka = simulation.kafka;
  private final List<String> messages = new CopyOnWriteArrayList<>();
  private final KubernetesTarget target =
      new Caller(simulation, LIMIT).target.progress(event -> messages.add(event.message()));

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    try (simulation) {
      simulation.assertNoViolations(messages);
    }
  }

  @Test
  void keepsRetentionAfterLostRequest() {
    ClusterSpec day =
        deploy(
            Pair.setting(
                Pair.ADDED_RETENTION.before.apply(spec(Layout.COMBINED)),
                "log.retention.ms",
                "86400000"));
    ClusterSpec month = Pair.setting(day, "log.retention.ms", "2592000000");
    ClusterSpec longer = Pair.setting(day, "log.retention.ms", "5184000000");
    Caller counting = new Caller(simulation);
    counting.target.deploy(month).close();
    simulation.expect(month, longer);
    Caller caller =
        new Caller(
            simulation,
            new Fault(
                Fault.Kind.LOST_REQUEST,
                counting.writes.indexOf("kafka/incrementalAlterConfigs") + 1),
            first -> {});

    caller.target.deploy(longer).close();

    assertThat(caller.isHit()).isTrue();
    assertThat(kubernetes.restarted).isEmpty();
  }

  @Test
  void keepsRetentionUntilTopicIsCompacted() {
    ClusterSpec before = deploy(Pair.ADDED_RETENTION.before.apply(spec(Layout.COMBINED)));
    ClusterSpec after = Pair.COMPACTION.after.apply(Pair.ADDED_RETENTION.after.apply(before));
    simulation.expect(before, after);

    deploy(after);
    assertThat(ClusterState.of(simulation).topics().get("audit"))
        .containsKey("cleanup.policy")
        .doesNotContainKey("retention.ms");
    deploy(before);
  }

  @Test
  void changesThreadsInSteps() {
    ClusterSpec spec = deploy(spec(Layout.COMBINED));

    deploy(Pair.setting(spec, KafkaModel.FETCHERS, "7"));
    assertThat(ClusterState.of(simulation).settings()).containsEntry(KafkaModel.FETCHERS, "7");
    deploy(spec);

    assertThat(ClusterState.of(simulation).settings()).doesNotContainKey(KafkaModel.FETCHERS);
    assertThat(kubernetes.restarted).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Repeat
  void stopsOneBrokerWithBadBuffer(boolean hasDynamicValue) {
    ClusterSpec good = deploy(Pair.BUFFER.after.apply(spec(Layout.COMBINED)));
    ClusterSpec bad = Pair.setting(good, KafkaModel.CLEANER_BUFFER, "536870912");
    simulation.expect(good, bad);
    if (hasDynamicValue) {
      simulation.change(
          "an earlier version has set it",
          () -> kafka.dynamic("").put(KafkaModel.CLEANER_BUFFER, "67108864"));
    }

    killWhen(bad, () -> !kubernetes.crashed.isEmpty());
    messages.clear();
    killWhen(bad, () -> hasMessage("CrashLoopBackOff"));
    deploy(good);

    assertThat(Set.copyOf(kubernetes.restarted)).hasSize(1);
    assertThat(target.diff(good).isEmpty()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  @Repeat
  void restoresQuorumAfterTemplateThatNeverStarts(Layout layout) {
    ClusterSpec good = deploy(spec(layout));
    ClusterSpec bad = withCpuOfVoters(good, layout, "500");
    simulation.expect(good, bad);
    killWhen(bad, () -> !kubernetes.restarted.isEmpty());
    simulation.change("another voter loses its pod", () -> kubernetes.removePod(layout.voter(1)));
    simulation.settle();

    deploy(good);

    assertThat(kubernetes.restarted).containsOnly(layout.voter(0), layout.voter(1));
    assertThat(target.diff(good).isEmpty()).isTrue();
  }

  @Test
  void repairsBrokerWhileAnotherIsDown() {
    ClusterSpec good = deploy(spec(Layout.ZOOKEEPER));
    ClusterSpec bad =
        cluster(good)
            .kafka(brokers -> brokers.resources(resources -> resources.cpu("500")))
            .build();
    simulation.expect(good, bad);
    killWhen(bad, () -> !kubernetes.restarted.isEmpty());
    simulation.change("a Kubernetes node fails", () -> kubernetes.failNode("shop-broker-2"));

    killWhen(good, () -> kafka.broker(1).isPresent());

    assertThat(kubernetes.restarted).containsExactly("shop-broker-1", "shop-broker-1");
  }

  @Test
  void restartsQuorumWhileBrokerIsDown() {
    ClusterSpec spec = deploy(spec(Layout.ZOOKEEPER));
    Condition.BROKER_DOWN.begin(simulation, Layout.ZOOKEEPER);

    killWhen(withCpuOfVoters(spec, Layout.ZOOKEEPER, "1"), () -> kubernetes.restarted.size() == 4);

    assertThat(kubernetes.restarted)
        .endsWith("shop-zookeeper-0", "shop-zookeeper-1", "shop-zookeeper-2");
  }

  @ParameterizedTest
  @EnumSource(names = {"ZOOKEEPER", "COMBINED"})
  @Repeat
  void restartsLaggingBrokerFirst(Layout layout) {
    ClusterSpec spec = deploy(spec(layout));
    Condition.READY_BROKER_LAGS.begin(simulation, layout);
    String lagging = kafka.lagging.iterator().next();
    simulation.checkAfterEachEvent(() -> kafka.lagging.removeAll(kubernetes.restarted));

    deploy(Pair.STATIC_SETTINGS.after.apply(spec));

    assertThat(kubernetes.restarted)
        .hasSize(3)
        .startsWith(lagging)
        .endsWith(layout == Layout.COMBINED ? "shop-broker-2" : "shop-broker-0");
  }

  @ParameterizedTest
  @EnumSource
  void restartsLaggingVoterFirst(Layout layout) {
    ClusterSpec spec = deploy(spec(layout));
    Condition.READY_VOTER_LAGS.begin(simulation, layout);

    deploy(withCpuOfVoters(spec, layout, "1"));

    assertThat(kubernetes.restarted)
        .containsExactly(layout.voter(1), layout.voter(0), layout.voter(2));
  }

  @Test
  void restartsUnreadyBrokersInTurnWhileKafkaUsesThem() {
    ClusterSpec spec = deploy(spec(Layout.DEDICATED));
    simulation.change(
        "two brokers are too busy for their probes",
        () -> List.of("shop-broker-0", "shop-broker-1").forEach(kubernetes::failProbe));
    simulation.checkAfterEachEvent(
        () -> simulation.require(kafka.brokers().size() >= 2, "two brokers are down"));

    deploy(Pair.STATIC_SETTINGS.after.apply(spec));

    assertThat(kubernetes.restarted).contains("shop-broker-0", "shop-broker-1");
  }

  @Test
  void copiesOnlyReplicaOfUnreadyBrokerBeforeItsRestart() {
    ClusterSpec spec = deploy(withoutVolumesOfBrokers());
    simulation
        .admin()
        .createTopics(
            List.of(
                new NewTopic("single", Map.of(0, List.of(1)))
                    .configs(Map.of(KafkaModel.MINIMUM, "1"))));
    simulation.change("a broker is busy", () -> kubernetes.failProbe("shop-broker-1"));
    Caller caller = new Caller(simulation);

    caller.target.deploy(withCpuOfVoters(spec, Layout.COMBINED, "1")).close();

    assertThat(caller.writes.indexOf("kafka/alterPartitionReassignments"))
        .isBetween(0, caller.writes.indexOf("pods/shop-broker-1"));
  }

  @Test
  @Repeat
  void restartsNoBrokerWithoutVolumeThatMayRecover() {
    ClusterSpec spec = deploy(withoutVolumesOfBrokers());
    simulation.judgeOnlyBy(() -> {});
    simulation.change(
        "all brokers are busy",
        () ->
            IntStream.range(0, 3)
                .forEach(id -> kubernetes.failProbeAfterLongRun("shop-broker-" + id)));

    assertThatThrownBy(() ->
            target
                .readyWithin(Duration.ofSeconds(3))
                .deploy(withCpuOfVoters(spec, Layout.COMBINED, "1")))
        .isInstanceOf(NotReadyException.class);

    assertThat(kubernetes.restarted).isEmpty();
  }

  private ClusterSpec withoutVolumesOfBrokers() {
    return cluster(spec(Layout.DEDICATED))
        .kafka(brokers -> brokers.storage(StorageSpec.ephemeral()))
        .build();
  }

  @Test
  @Repeat
  void awaitsLogRecoveryAfterEarlierCrashes() {
    ClusterSpec spec = deploy(spec(Layout.ZOOKEEPER));
    simulation.change(
        "a broker recovers after three crashes",
        () -> {
          kubernetes.starting.put("shop-broker-1", "INFO Recovering unflushed segment 0");
          IntStream.range(0, 3).forEach(crash -> kubernetes.restartContainer("shop-broker-1"));
        });

    killWhen(
        Pair.STATIC_SETTINGS.after.apply(spec),
        () -> hasMessage("is loading its log segments") || !kubernetes.restarted.isEmpty());

    assertThat(kubernetes.restarted).isEmpty();
  }

  @Test
  void repairsFullDisksByLargerSize() {
    ClusterSpec spec = deploy(spec(Layout.DEDICATED));
    simulation.change(
        "two disks are full",
        () -> {
          kubernetes.full.addAll(List.of("shop-broker-0", "shop-broker-1"));
          kubernetes.full.forEach(kubernetes::crash);
        });

    deploy(Pair.LARGER_VOLUMES.after.apply(spec));

    assertThat(kubernetes.restarted).containsExactlyInAnyOrder("shop-broker-0", "shop-broker-1");
    assertThatThrownBy(() -> deploy(spec))
        .hasMessageContainingAll("from 2Gi", "fix: keep the deployed storage");
  }

  @Test
  void lowersSizeThatProviderRefuses() {
    ClusterSpec spec = deploy(spec(Layout.COMBINED));
    simulation.change("the provider refuses", () -> kubernetes.growsVolumes = false);
    messages.clear();
    killWhen(
        cluster(spec).kafka(brokers -> brokers.storage(StorageSpec.persistent("900Ti"))).build(),
        () -> hasMessage("all topics exist"));

    target
        .progress(event -> {
          if (event.phase().equals("volumes")) {
            simulation.change("it accepts", () -> kubernetes.growsVolumes = true);
          }
        })
        .deploy(Pair.LARGER_VOLUMES.after.apply(spec))
        .close();

    assertThat(kubernetes.claims.values())
        .extracting(claim -> String.valueOf(claim.getStatus().getCapacity().get("storage")))
        .containsOnly("2Gi");
  }

  @Test
  void keepsRecordsAfterLossOfLastReplicaInSync() {
    ClusterSpec spec = deploy(spec(Layout.DEDICATED));
    simulation.change(
        "the brokers stop in turn",
        () -> {
          kubernetes.removePod("shop-broker-0");
          kubernetes.removePod("shop-broker-1");
          kubernetes.loseVolume("shop-broker-2");
        });
    simulation.settle();

    assertThatThrownBy(() -> deploy(spec))
        .hasMessageContainingAll("audit-0", "recoverPartitions()");
    try (KubernetesDeployment running = target.attach(Layout.CLUSTER, simulation.namespace)) {
      assertThat(running.diagnose().losses())
          .singleElement()
          .asString()
          .contains("shop-broker-2", "audit-0", "recoverPartitions()");
      simulation.change("the longest replica is down", () -> kubernetes.failNode("shop-broker-1"));
      assertThatThrownBy(running::recoverPartitions)
          .hasMessageContainingAll("broker 1", "no leader was elected")
          .hasMessageNotContaining("delete");
      Condition.end(simulation);
      simulation.settle();
      assertThat(running.recoverPartitions()).contains("audit-0", "orders-2");
    }
    deploy(spec);

    assertThat(kafka.partitions()).allMatch(partition -> partition.inSync.size() == 3);
  }

  @Test
  void holdsBackOutdatedCopyWhoseNetworkComesLate() {
    ClusterSpec spec = deploy(spec(Layout.ZOOKEEPER));
    simulation.change(
        "the brokers stop in turn, and the last one gets a copy",
        () -> {
          kafka
              .partitions()
              .forEach(partition -> partition.append(Instant.now().toEpochMilli(), "key", "value"));
          kubernetes.pending.add("shop-broker-2");
          List.of("shop-broker-0", "shop-broker-1", "shop-broker-2").forEach(kubernetes::removePod);
          kafka.restoreCopy("shop-broker-2");
          kafka.networkDelays.put("shop-broker-2", 60);
        });
    simulation.settle();
    Condition.end(simulation);
    simulation.settle();

    try (KubernetesDeployment running = target.attach(Layout.CLUSTER, simulation.namespace)) {
      assertThat(running.diagnose().losses())
          .singleElement()
          .asString()
          .contains("outdated volumes", "audit-0");
      assertThat(running.recoverPartitions()).contains("audit-0");
    }
    deploy(spec);

    assertThat(kafka.partitions()).allMatch(partition -> partition.records().size() == 1);
  }

  @Test
  @Repeat
  void warnsOfPartitionsWithoutLeader() {
    ClusterSpec spec = deploy(spec(Layout.COMBINED));
    simulation.admin().createTopics(List.of(new NewTopic("stranded", Map.of(0, List.of(7)))));

    deploy(spec);

    assertThat(messages)
        .anySatisfy(message -> assertThat(message).contains("no leader", "stranded-0"));
  }

  @Test
  void comparesClusterWithoutState() {
    ClusterSpec spec = deploy(spec(Layout.COMBINED));
    API.client().configMaps().inNamespace(simulation.namespace).withName("shop-slipway").delete();

    Summary summary = target.diff(Pair.TOPICS.after.apply(spec)).summary();

    assertThat(summary.has(Risk.Kind.IRREVERSIBLE)).isTrue();
    assertThat(summary.kept()).as("the former retention is unknown").hasSize(1);
    assertThat(summary.notCompared())
        .singleElement()
        .asString()
        .contains("shop-slipway is missing");
    assertThatThrownBy(() -> deploy(spec(Layout.DEDICATED)))
        .hasMessageContainingAll("process.roles", "nothing was changed");
    assertThatThrownBy(() -> deploy(Pair.UPGRADE.before.apply(spec)))
        .hasMessageContainingAll("3.9", "nothing was changed");
    deploy(spec);
    assertThat(kubernetes.restarted).isEmpty();
  }

  @Test
  void refusesShorterDefaultWhileNoTopicCanBeProtected() {
    ClusterSpec spec = deploy(Pair.RETENTION_TO_TOPIC.before.apply(spec(Layout.COMBINED)));
    simulation.change(
        "all brokers stop",
        () -> {
          IntStream.range(0, 3).forEach(id -> kubernetes.pending.add("shop-broker-" + id));
          kubernetes.pending.forEach(kubernetes::removePod);
        });

    assertThatThrownBy(() -> deploy(Pair.RETENTION_TO_TOPIC.after.apply(spec)))
        .hasMessageContainingAll("audit", "retention.ms", "nothing was changed");
  }

  @Test
  void stopsAtFirstBrokerWithUnnamedProtocol() {
    ClusterSpec spec = deploy(Pair.IMAGE.before.apply(spec(Layout.ZOOKEEPER)));
    // The model reads the version from this tag, and Slipway doesn't.
    ClusterSpec newer =
        cluster(spec).kafka(brokers -> brokers.image("example.com/kafka:3.9x")).build();
    simulation.expect(spec, newer);

    assertThatThrownBy(() -> deploy(newer)).hasMessageContaining("protocol 3.9");
    deploy(spec);

    assertThat(kubernetes.restarted).containsExactly("shop-broker-1", "shop-broker-1");
  }

  @Test
  void namesTopicsThatRestartsInterrupt() {
    ClusterSpec spec = deploy(spec(Layout.COMBINED));
    ClusterSpec restarting = Pair.STATIC_SETTINGS.after.apply(spec);
    assertThat(target.diff(restarting).summary().risks()).isEmpty();
    simulation
        .admin()
        .createTopics(
            List.of(
                new NewTopic("strict", 1, (short) 3).configs(Map.of(KafkaModel.MINIMUM, "3")),
                new NewTopic("single", 1, (short) 1)));

    assertThat(target.diff(restarting).summary().risks())
        .singleElement()
        .asString()
        .contains(
            "interrupts clients",
            "single (1 replica)",
            "strict (3 replicas, min.insync.replicas 3)");
    assertThat(target.diff(spec).summary().risks()).isEmpty();
  }

  @Test
  void rollsMigrationBackAtOnceIfControllersHaveFailed() {
    ClusterSpec base = spec(Layout.ZOOKEEPER);
    Pair.ROLLBACK.prepare(simulation, base);
    simulation.change(
        "most controllers fail",
        () -> List.of("shop-controller-0", "shop-controller-1").forEach(kubernetes::failNode));
    simulation.settle();

    assertThat(phases(target.discardMetadataDifferences().diff(base)))
        .isEqualTo(phases(target.diff(base)) - 1);
  }

  private static long phases(Changes changes) {
    return changes.steps().stream().filter(step -> step.kind() == Step.Kind.MIGRATE).count();
  }

  private ClusterSpec spec(Layout layout) {
    return layout.spec(simulation.namespace);
  }

  static ClusterSpec withCpuOfVoters(ClusterSpec spec, Layout layout, String cpu) {
    return switch (layout) {
      case ZOOKEEPER ->
          cluster(spec)
              .zookeeper(servers -> servers.resources(resources -> resources.cpu(cpu)))
              .build();
      case DEDICATED ->
          cluster(spec)
              .kraft(controllers -> controllers.resources(resources -> resources.cpu(cpu)))
              .build();
      case COMBINED ->
          cluster(spec)
              .kafka(brokers -> brokers.resources(resources -> resources.cpu(cpu)))
              .build();
    };
  }

  private ClusterSpec deploy(ClusterSpec spec) {
    target.deploy(spec).close();
    return spec;
  }

  private boolean hasMessage(String text) {
    return messages.stream().anyMatch(message -> message.contains(text));
  }

  /** Begins a deployment that can't end, and kills it when it has reached a state. */
  private void killWhen(ClusterSpec spec, BooleanSupplier state) {
    Caller caller = new Caller(simulation, LIMIT);
    Future<?> call =
        caller.begin(
            own -> own.progress(event -> messages.add(event.message())).deploy(spec).close());
    Deadline.never()
        .until(Duration.ofMillis(10), () -> call.isDone() || simulation.read(state::getAsBoolean));
    assertThat(simulation.read(state::getAsBoolean)).as("the state after %s", messages).isTrue();
    simulation.change("the caller is killed", caller::kill);
    call.cancel(true);
    simulation.expireLease();
    simulation.settle();
  }
}
