package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.dsl.Slipway;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.ManagedCluster;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestGroup;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs generated cases of the simulation. {@code "-Dsimulation.seeds=17,4"} runs the cases with
 * these seeds in place of the usual ones.
 */
@Tag("api-server")
class SimulationTest {
  private static final int SEEDS = 4;
  private static final int MORE_SEEDS = TestGroup.SOAK.isSelected() ? 100 : 40;
  private static final long PAIRS = Stream.of(Pair.values()).filter(Pair::hasFormerSpec).count();

  private static final List<Pair> PAUSED = List.of(Pair.values());

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private static final Cases CASES = new Cases(API::client);

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @TestFactory
  Stream<DynamicTest> makesEachKindOfChange() {
    return tests(
        Cases.all().stream()
            .filter(one ->
                one.condition() == Condition.HEALTHY && one.layout() == one.pair().usualLayout()));
  }

  /** Runs the cases that have shown faults. */
  @TestFactory
  @Repeat
  Stream<DynamicTest> keepsInvariantsInFormerFailures() {
    return tests(
        Stream.of(
            new Case(Pair.TO_LOAD_BALANCERS, Layout.DEDICATED, Condition.NO_ADDRESSES, Fault.NONE),
            new Case(
                Pair.SECURED_TO_LOAD_BALANCERS,
                Layout.ZOOKEEPER,
                Condition.DEAD_ADDRESSES,
                Fault.NONE),
            new Case(Pair.MORE_BROKERS, Layout.DEDICATED, Condition.CHANGED_BY_HAND, Fault.NONE),
            new Case(Pair.TO_NODE_PORTS, Layout.COMBINED, Condition.CHANGED_BY_HAND, Fault.NONE),
            new Case(Pair.TOPICS, Layout.COMBINED, Condition.BROKER_LAGS, Fault.NONE),
            new Case(Pair.DYNAMIC_SETTINGS, Layout.COMBINED, Condition.BROKER_DOWN, Fault.NONE),
            new Case(Pair.USERS, Layout.ZOOKEEPER, Condition.BROKER_DOWN, Fault.NONE),
            new Case(Pair.IMAGE, Layout.ZOOKEEPER, Condition.HEALTHY, Fault.NONE),
            new Case(Pair.DURABILITY_TO_TOPIC, Layout.COMBINED, Condition.BROKER_DOWN, Fault.NONE),
            new Case(
                Pair.ADDED_RETENTION,
                Layout.COMBINED,
                Condition.CONTAINER_RESTARTS,
                Fault.NONE,
                Course.TAKEN_BACK),
            new Case(
                Pair.TOPICS,
                Layout.COMBINED,
                Condition.HEALTHY,
                new Fault(Fault.Kind.SECOND_CALLER, 1))));
  }

  @Test
  @Repeat
  void takesBackChangeThatIsKilledAfterNewPartitions() {
    Case one =
        new Case(
            Pair.SECURED_TO_LOAD_BALANCERS, Layout.ZOOKEEPER, Condition.BROKER_LAGS, Fault.NONE);

    CASES.run(CASES.killedAfterLast("kafka/createPartitions", one).with(Course.TAKEN_BACK));
  }

  @Test
  @Repeat
  void continuesMigrationThatIsKilledAfterFinalization() {
    Case one = new Case(Pair.MIGRATION, Layout.ZOOKEEPER, Condition.HEALTHY, Fault.NONE);

    // A migration is finalized before it writes to the claims.
    CASES.run(CASES.killedBeforeFirst("persistentvolumeclaims/", one));
  }

  @Test
  @Repeat
  void continuesMoveThatIsKilledAfterLastPod() {
    Case one = new Case(Pair.OTHER_VOLUMES, Layout.COMBINED, Condition.HEALTHY, Fault.NONE);
    CASES.run(CASES.killedAfterLast("pods/", one));
  }

  @Test
  @Repeat
  void continuesChangeThatIsKilledAfterRemovalOfSettings() {
    Case one = new Case(Pair.REMOVED_SETTINGS, Layout.DEDICATED, Condition.HEALTHY, Fault.NONE);

    CASES.run(CASES.killedAfterLast("kafka/incrementalAlterConfigs", one));
  }

  @TestFactory
  Stream<DynamicTest> keepsInvariantsWithFaults() {
    String chosen = System.getProperty("simulation.seeds", "");
    return seeds(
        chosen.isEmpty()
            ? LongStream.range(0, SEEDS)
            : Stream.of(chosen.split(",", -1)).mapToLong(Long::parseLong));
  }

  @TestFactory
  @Repeat
  Stream<DynamicTest> keepsInvariantsInEachCondition() {
    return tests(Cases.all().stream().filter(one -> one.layout() == one.pair().usualLayout()));
  }

  @TestFactory
  @Repeat
  Stream<DynamicTest> keepsInvariantsInOtherLayouts() {
    // The conditions take turns, since the usual layouts have each of them.
    List<Case> all =
        Cases.all().stream().filter(one -> one.layout() != one.pair().usualLayout()).toList();
    return Stream.concat(
        tests(
            all.stream()
                .filter(one ->
                    one.condition() == Condition.HEALTHY
                        || all.indexOf(one) % 3 == 0
                        || TestGroup.SOAK.isSelected())),
        seeds(
            LongStream.range(
                Cases.FIRST_SEED_OF_ALL_LAYOUTS, Cases.FIRST_SEED_OF_ALL_LAYOUTS + MORE_SEEDS)));
  }

  @TestFactory
  @Repeat
  Stream<DynamicTest> keepsInvariantsWithMoreFaults() {
    return seeds(LongStream.range(SEEDS, MORE_SEEDS));
  }

  @TestFactory
  Stream<DynamicTest> takesBackKilledChanges() {
    return waysBack(LongStream.range(0, SEEDS));
  }

  @TestFactory
  @Repeat
  Stream<DynamicTest> takesBackEachKindOfKilledChange() {
    return waysBack(LongStream.range(SEEDS, 3 * PAIRS));
  }

  /** Tests a setting whose deletion keeps the records only after the restarts that are left. */
  @Test
  @Repeat
  void announcesDeletedRetentionOfTopicAfterKill() {
    CASES.run(
        new Case(
            Pair.RETENTION_TO_TOPIC,
            Layout.ZOOKEEPER,
            Condition.HEALTHY,
            new Fault(Fault.Kind.KILL, 9),
            Course.BACKWARDS));
  }

  @TestFactory
  Stream<DynamicTest> writesNothingAfterPause() {
    return pauses(
        Stream.of(Pair.DYNAMIC_SETTINGS, Pair.USERS, Pair.DELETION).mapToLong(PAUSED::indexOf));
  }

  @TestFactory
  @Repeat
  Stream<DynamicTest> writesNothingAfterPauseInEachKindOfChange() {
    return pauses(LongStream.range(PAUSED.size(), 2L * PAUSED.size()));
  }

  private static Stream<DynamicTest> pauses(LongStream seeds) {
    return seeds.mapToObj(seed -> dynamicTest("pause " + seed, () -> CASES.runPaused(seed)));
  }

  private static Stream<DynamicTest> waysBack(LongStream seeds) {
    return seeds.mapToObj(seed -> dynamicTest("way back " + seed, () -> CASES.runBack(seed)));
  }

  private static Stream<DynamicTest> tests(Stream<Case> cases) {
    return cases.map(one -> dynamicTest(one.toString(), () -> CASES.run(one)));
  }

  private static Stream<DynamicTest> seeds(LongStream seeds) {
    return seeds.mapToObj(seed -> dynamicTest("seed " + seed, () -> CASES.run(seed)));
  }

  @Test
  @Repeat
  void comparesLargeClusterWithReadsOfSmallOne() {
    List<String> small = readsOfComparison(1);
    List<String> large = readsOfComparison(30);

    assertThat(large).hasSameSizeAs(small);
    assertThat(large)
        .filteredOn(read -> read.contains("/secrets?") && !read.contains("fieldSelector"))
        .hasSize(1);
  }

  /**
   * Returns the reads of a deployment without a change. Each user has 20 topics without settings.
   */
  private static List<String> readsOfComparison(int users) {
    try (Simulation simulation = Simulation.start(API.client())) {
      ClusterSpec spec =
          Slipway.cluster(Layout.COMBINED.spec(simulation.namespace))
              .kafka(
                  kafka -> IntStream.range(0, 20 * users).forEach(i -> kafka.topic("topic-" + i)))
              .secured(security -> {
                security.listener("client", Authentication.SCRAM_SHA_512);
                IntStream.range(0, users)
                    .forEach(i -> security.user("user-" + i, user -> user.produce("orders")));
              })
              .build();
      new Caller(simulation).target.deploy(spec).close();
      Caller again = new Caller(simulation);
      again.target.deploy(spec).close();
      return again.reads;
    }
  }

  @Test
  @Repeat
  void logsInOnlyWithPasswordsThatMayHaveChanged() {
    try (Simulation simulation = Simulation.start(API.client())) {
      KubernetesTarget target = new Caller(simulation).target;
      ClusterSpec spec =
          Slipway.cluster(Layout.COMBINED.spec(simulation.namespace))
              .secured(security -> {
                security.listener("client", Authentication.SCRAM_SHA_512);
                IntStream.range(0, 20)
                    .forEach(i -> security.user("user-" + i, user -> user.produce("orders")));
              })
              .build();
      target.deploy(spec).close();
      int logins = simulation.logins;
      String password = simulation.kafka.passwords.get("user-7");

      assertThat(target.diff(spec).isEmpty()).isTrue();
      target.deploy(spec).close();
      assertThat(simulation.logins).isEqualTo(logins);

      simulation.change(
          "a password is set with Kafka's tools",
          () -> {
            simulation.kafka.passwords.put("user-7", "by hand");
            simulation.kafka.iterations.put("user-7", 4096);
          });
      assertThat(target.diff(spec).explain()).contains("user-7").doesNotContain("user-8");
      assertThat(simulation.logins).isEqualTo(logins + 1);
      target.deploy(spec).close();
      assertThat(simulation.kafka.passwords).containsEntry("user-7", password);
    }
  }

  @Test
  @Repeat
  void listsClusterWithUnfinishedDeployment() {
    try (Simulation simulation = Simulation.start(API.client())) {
      KubernetesTarget target = new Caller(simulation).target;
      ClusterSpec spec = Layout.COMBINED.spec(simulation.namespace);
      target.deploy(spec).close();
      assertThat(target.clusters())
          .contains(
              new ManagedCluster(
                  "shop", simulation.namespace, Optional.of(spec.kafka().version()), false));

      ClusterSpec larger = Slipway.cluster(spec).kafka(4).build();
      simulation.kubernetes.pending.add("shop-broker-3");
      assertThatThrownBy(() -> target.readyWithin(Duration.ofSeconds(3)).deploy(larger))
          .isInstanceOf(ProvisioningException.class);
      assertThat(target.clusters(simulation.namespace))
          .singleElement()
          .matches(ManagedCluster::isUnfinished);
    }
  }

  @Test
  void namesWhatIsNotCompared() {
    try (Simulation simulation = Simulation.start(API.client())) {
      KubernetesTarget target = new Caller(simulation).target;
      ClusterSpec spec = Layout.COMBINED.spec(simulation.namespace);
      target.deploy(spec).close();
      assertThat(target.diff(spec).summary().notCompared()).isEmpty();

      Condition.BROKER_LAGS.begin(simulation, Layout.COMBINED);
      Changes changes = target.diff(spec);
      assertThat(changes.summary().notCompared())
          .singleElement()
          .asString()
          .contains("shop-broker-1");
      assertThat(changes.toString()).contains("Not compared, ").doesNotContain("nothing to change");
      assertThat(changes.toHtml()).doesNotContain("Nothing to change");

      simulation.change(
          "all brokers stop",
          () ->
              IntStream.range(0, 3)
                  .forEach(id -> {
                    simulation.kubernetes.pending.add("shop-broker-" + id);
                    simulation.kubernetes.removePod("shop-broker-" + id);
                  }));
      simulation.settle();
      assertThatThrownBy(() -> target.deployApproved(spec, changes.summary().approval()))
          .hasMessageContaining("not compared: topics, settings and users")
          .isInstanceOf(ApplyException.class)
          .satisfies(hasCode(FailureCode.NOT_APPROVED));
    }
  }

  @Test
  void refusesFirstDeploymentWithOtherPatch() {
    try (Simulation simulation = Simulation.start(API.client())) {
      ClusterSpec spec = Layout.COMBINED.spec(simulation.namespace);
      Function<String, KubernetesTarget> patching =
          team ->
              new Caller(simulation)
                  .target.patched(
                      Patches.none()
                          .patch(
                              StatefulSet.class,
                              "shop-broker",
                              set ->
                                  set.edit()
                                      .editMetadata()
                                      .addToLabels("team", team)
                                      .endMetadata()
                                      .build()));
      String approval = patching.apply("a").diff(spec).summary().approval();

      assertThatThrownBy(() -> patching.apply("b").deployApproved(spec, approval))
          .hasMessageContainingAll(approval, "since the diff", "this call changed nothing")
          .isInstanceOf(ApplyException.class)
          .satisfies(hasCode(FailureCode.NOT_APPROVED));
      patching.apply("a").deployApproved(spec, approval).close();
    }
  }

  @Test
  void deletesEarlySettingsThatNextSpecificationLacks() throws Exception {
    try (Simulation simulation = Simulation.start(API.client())) {
      ClusterSpec spec =
          Pair.TO_LOAD_BALANCERS.before.apply(Layout.COMBINED.spec(simulation.namespace));
      new Caller(simulation).target.deploy(spec).close();
      ClusterState before = ClusterState.of(simulation);
      Condition.NO_ADDRESSES.begin(simulation, Layout.COMBINED);
      ClusterSpec other =
          cluster(Pair.TO_LOAD_BALANCERS.after.apply(spec))
              .kafka(kafka ->
                  kafka
                      .setting("num.replica.fetchers", "2")
                      .topic(
                          "audit",
                          topic ->
                              topic
                                  .partitions(1)
                                  .setting("retention.ms", "-1")
                                  .setting("retention.bytes", "1000000"))
                      .topic("invoices", topic -> topic.setting("cleanup.policy", "compact")))
              .build();

      simulation.expect(spec, other);
      Caller waiting = new Caller(simulation);
      Future<?> call = waiting.begin(target -> target.deploy(other).close());
      Until.met(() -> ClusterState.of(simulation).topics().containsKey("invoices"));
      simulation.change("the caller is killed", waiting::kill);
      call.cancel(true);
      simulation.expireLease();
      assertThat(ClusterState.of(simulation).settings()).containsKey("num.replica.fetchers");

      KubernetesTarget target = new Caller(simulation).target;
      assertThat(target.diff(spec).explain())
          .contains("retention.bytes 1000000 → (none)", "delete num.replica.fetchers (before: 2)");
      target.deploy(spec).close();
      ClusterState after = ClusterState.of(simulation);
      assertThat(after.topics().remove("invoices")).containsEntry("cleanup.policy", "compact");
      assertThat(after).isEqualTo(before);
    }
  }

  @Test
  void keepsOldAddressesWithKraftOrRefuses() {
    try (Simulation simulation = Simulation.start(API.client())) {
      KubernetesTarget target =
          new Caller(simulation).target.keepOldListenersFor(Duration.ofMillis(200));
      ClusterSpec base = Layout.COMBINED.spec(simulation.namespace);
      List<Endpoint> old;
      try (KubernetesDeployment first = target.deploy(Pair.TO_LOAD_BALANCERS.before.apply(base))) {
        old =
            Stream.of(first.bootstrapServers("external").split(",", -1))
                .map(Endpoint::parse)
                .toList();
      }

      assertThatThrownBy(() -> target.deploy(base))
          .isInstanceOf(ApplyException.class)
          .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE));

      List<Optional<String>> whileKept = new ArrayList<>();
      target
          .progress(event -> {
            if (event.message().startsWith("old listeners and ports stay open")) {
              old.forEach(
                  address -> whileKept.add(simulation.read(() -> simulation.listenerAt(address))));
            }
          })
          .deploy(Pair.TO_LOAD_BALANCERS.after.apply(base))
          .close();
      assertThat(whileKept).hasSize(3).containsOnly(Optional.of("EXTERNAL"));
      assertThat(simulation.listenerAt(old.get(0))).isEmpty();
    }
  }

  @Test
  @Repeat
  void warnsOfPrivateLoadBalancerOfNewCluster() throws Exception {
    try (Simulation simulation = Simulation.start(API.client())) {
      ClusterSpec spec =
          cluster(Layout.ZOOKEEPER.spec(simulation.namespace))
              .expose(loadBalancerPerBroker().openToAll())
              .build();
      simulation.kubernetes.forwardsConnections = false;
      simulation.kubernetes.assignsAddresses = false;
      List<String> messages = new CopyOnWriteArrayList<>();

      Future<Optional<RuntimeException>> call =
          new Caller(simulation)
              .begin(target ->
                  target
                      .readyWithin(Duration.ofSeconds(40))
                      .progress(event -> messages.add(event.message()))
                      .deploy(spec)
                      .close());
      Until.met(() -> messages.contains("all pods are ready") || call.isDone());
      simulation.change("addresses", () -> simulation.kubernetes.assignsAddresses = true);

      assertThat(call.get()).isEmpty();
      assertThat(messages)
          .filteredOn(message -> message.contains("load balancer is private"))
          .hasSize(3);
    }
  }

  @Test
  void stopsAfterFirstRestartIfNewListenerIsUnreachable() throws Exception {
    try (Simulation simulation = Simulation.start(API.client())) {
      ClusterSpec base = Layout.COMBINED.spec(simulation.namespace);
      new Caller(simulation).target.deploy(Pair.TO_LOAD_BALANCERS.before.apply(base)).close();
      Condition.DEAD_ADDRESSES.begin(simulation, Layout.COMBINED);

      Future<Optional<RuntimeException>> call =
          new Caller(simulation)
              .begin(target ->
                  target
                      .deploy(
                          cluster(base)
                              .expose("partners", loadBalancerPerBroker().openToAll())
                              .build())
                      .close());
      Until.met(() -> call.isDone() || simulation.read(() -> simulation.refusedConnections > 3));

      assertThat(simulation.read(() -> simulation.kubernetes.restarted.size())).isEqualTo(1);
      Condition.end(simulation);
      assertThat(call.get()).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource
  void removesDeadBrokerUnlessItHasOnlyReplica(Layout layout) {
    try (Simulation simulation = Simulation.start(API.client())) {
      KubernetesTarget target = new Caller(simulation).target;
      ClusterSpec three = layout.spec(simulation.namespace);
      target.deploy(Pair.FEWER_BROKERS.before.apply(three)).close();
      simulation
          .admin()
          .createTopics(List.of(new NewTopic("single", Map.of(0, List.of(3), 1, List.of(0)))));
      simulation.change(
          "the last broker is lost",
          () -> {
            simulation.kubernetes.pending.add("shop-broker-3");
            simulation.kubernetes.removePod("shop-broker-3");
          });
      simulation.settle();

      // The pod of a lost Kubernetes node stays when it is deleted.
      API.client()
          .pods()
          .inNamespace(simulation.namespace)
          .withName("shop-broker-3")
          .edit(pod ->
              pod.edit().editMetadata().addToFinalizers("example.com/node").endMetadata().build());

      assertThatThrownBy(() -> target.deploy(three))
          .hasMessageContaining("lost with them: single-0 (")
          .isInstanceOf(ApplyException.class)
          .satisfies(hasCode(FailureCode.DATA_AT_RISK));
      simulation.change("its topic is deleted", () -> simulation.kafka.topics.remove("single"));
      target.deploy(three).close();

      assertThat(
              simulation.kafka.topics.values().stream().flatMap(topic -> topic.partitions.stream()))
          .isNotEmpty()
          .allSatisfy(partition -> assertThat(partition.inSync).containsExactly(0, 1, 2));
      assertThat(target.diff(three).isEmpty()).isTrue();
    }
  }

  @Test
  void startsBrokersThatControllerNeedsToVote() {
    try (Simulation simulation = Simulation.start(API.client())) {
      simulation.kafka.lagging.add("shop-controller-1");
      simulation.checkAfterEachEvent(() -> {
        if (!simulation.kafka.brokers().isEmpty()) {
          simulation.kafka.lagging.clear();
        }
      });

      new Caller(simulation).target.deploy(Layout.DEDICATED.spec(simulation.namespace)).close();

      assertThat(simulation.kafka.lagging).isEmpty();
    }
  }

  @Test
  @Repeat
  void requiresSpreadOnlyOfPodsWithNewVolumes() {
    try (Simulation simulation = Simulation.start(API.client())) {
      KubernetesTarget target = new Caller(simulation).target;
      ClusterSpec three =
          cluster(Layout.COMBINED.spec(simulation.namespace))
              .kafka(
                  kafka -> kafka.placement(placement -> placement.spread(SpreadSpec.overZones(3))))
              .build();
      ClusterSpec four = Pair.MORE_BROKERS.after.apply(three);
      IntFunction<List<String>> spread =
          broker ->
              API
                  .client()
                  .pods()
                  .inNamespace(simulation.namespace)
                  .withName("shop-broker-" + broker)
                  .get()
                  .getSpec()
                  .getTopologySpreadConstraints()
                  .stream()
                  .map(TopologySpreadConstraint::getWhenUnsatisfiable)
                  .toList();

      target.deploy(three).close();
      assertThat(spread.apply(0)).containsExactly("DoNotSchedule");
      assertThat(target.manifests(three).toYaml())
          .contains("ScheduleAnyway")
          .doesNotContain("DoNotSchedule");
      assertThat(target.diff(three).isEmpty()).isTrue();
      assertThat(simulation.kubernetes.restarted).isEmpty();

      target.deploy(Pair.STATIC_SETTINGS.after.apply(four)).close();
      assertThat(spread.apply(0)).containsExactly("ScheduleAnyway");
      assertThat(spread.apply(3)).containsExactly("DoNotSchedule");
      assertThat(target.diff(Pair.STATIC_SETTINGS.after.apply(four)).isEmpty()).isTrue();
    }
  }

  @Test
  @Repeat
  void maintainsAfterDeployment() throws Exception {
    try (Simulation simulation = Simulation.start(API.client())) {
      ClusterSpec spec = Layout.COMBINED.spec(simulation.namespace);
      new Caller(simulation).target.deploy(spec).close();
      Condition.BROKER_DOWN.begin(simulation, Layout.COMBINED);
      Caller deploying = new Caller(simulation);
      Future<Optional<RuntimeException>> deployment =
          deploying.begin(target -> target.deploy(spec).close());
      Until.met(() -> simulation.read(() -> !deploying.writes.isEmpty()));

      AtomicBoolean hasWaited = new AtomicBoolean();
      Changes changes =
          new Caller(simulation)
              .target
              .progress(event -> {
                hasWaited.compareAndSet(false, event.phase().equals("lease"));
                Condition.end(simulation);
              })
              .maintain(Layout.CLUSTER, simulation.namespace);

      assertThat(hasWaited).isTrue();
      assertThat(changes.isEmpty()).isTrue();
      assertThat(deployment.get()).isEmpty();
    }
  }
}
