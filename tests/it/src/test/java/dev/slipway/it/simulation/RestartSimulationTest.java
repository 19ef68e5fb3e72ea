package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.ephemeral;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.cli.CommandRun;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.Problem;
import dev.slipway.dsl.NeedsKafka;
import dev.slipway.dsl.NeedsQuorum;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Summary;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests restarts without a change. */
@Tag("api-server")
class RestartSimulationTest {
  private static final String SHOP = Layout.CLUSTER;
  private static final List<String> BROKERS =
      List.of("shop-broker-0", "shop-broker-1", "shop-broker-2");

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final String namespace = simulation.namespace;
  private final KafkaModel kafka = simulation.kafka;
  private final List<String> restarted = simulation.kubernetes.restarted;
  private final Caller caller = new Caller(simulation);
  private final KubernetesTarget target = caller.target;

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @ParameterizedTest
  @EnumSource(Layout.class)
  @Repeat
  void restartsAllNodesWithQuorumFirst(Layout layout) {
    ClusterSpec spec = deploy(layout.spec(namespace));
    List<String> nodes =
        target.status(SHOP, namespace).nodes().stream().map(node -> node.name()).toList();

    Changes preview = target.diffRestart(SHOP, namespace);
    assertThat(caller.writes).isEmpty();
    assertThat(preview.summary().restarts()).isEqualTo(nodes.size());
    assertThat(preview.summary().risks()).isEmpty();
    assertThat(preview.summary().notCompared()).isEmpty();
    assertThat(preview.toString())
        .contains("Restart 3 brokers, one at a time: a restart is requested");

    List<String> steps = new CopyOnWriteArrayList<>();
    Changes made =
        target
            .progress(event -> steps.add(event.message()))
            .restartApproved(SHOP, namespace, preview.summary().approval());

    assertThat(made).isEqualTo(preview);
    assertThat(steps)
        .filteredOn(text -> text.startsWith("step "))
        .singleElement()
        .asString()
        .startsWith("step 1 of 1");
    assertThat(restarted).containsExactlyInAnyOrderElementsOf(nodes);
    assertThat(restarted.subList(nodes.size() - 3, nodes.size())).hasSameElementsAs(BROKERS);
    assertThat(target.diff(spec).isEmpty()).isTrue();
    assertThatThrownBy(() -> target.restartApproved(SHOP, namespace, preview.summary().approval()))
        .satisfies(hasCode(FailureCode.NOT_APPROVED))
        .hasMessageContaining("review the changes again");
    assertThat(restarted).hasSameSizeAs(nodes);
  }

  @Test
  void restartsOneNodeAndLeavesHoldPatchesAndChangesByHand() {
    ClusterSpec spec = Layout.ZOOKEEPER.spec(namespace);
    KubernetesTarget patched =
        target.patched(
            Patches.none()
                .patch(
                    StatefulSet.class,
                    "shop-broker",
                    set ->
                        set.edit()
                            .editSpec()
                            .editTemplate()
                            .editSpec()
                            .withSchedulerName("other")
                            .endSpec()
                            .endTemplate()
                            .endSpec()
                            .build()));
    patched.deploy(Pair.UPGRADE.before.apply(spec)).close();
    patched.holdBeforeFinalizing().deploy(Pair.UPGRADE.after.apply(spec)).close();
    Condition.CHANGED_BY_HAND.begin(simulation, Layout.ZOOKEEPER);
    setForBrokers("min.insync.replicas", "1");
    simulation.admin().deleteTopics(List.of("audit"));
    patchBrokers(
        "{\"spec\":{\"template\":{\"metadata\":{\"annotations\":{\"kubectl.kubernetes.io/restartedAt\":\"now\"}}}}}");
    simulation.settle();
    ClusterState before = ClusterState.of(simulation);
    forget();

    Changes made = target.restart(SHOP, namespace, "shop-broker-1", "shop-broker-1");

    assertThat(made.changes())
        .extracting(Changes.Change::object)
        .containsExactly("Pod shop-broker-1");
    assertThat(restarted).containsExactly("shop-broker-1");
    assertThat(ClusterState.of(simulation)).isEqualTo(before);
    assertThat(
            simulation
                .client
                .pods()
                .inNamespace(namespace)
                .withName("shop-broker-1")
                .get()
                .getSpec()
                .getSchedulerName())
        .isEqualTo("other");
    assertThat(caller.writes)
        .filteredOn(write -> !write.startsWith("leases/") && !write.matches("kafka/elect.*"))
        .containsOnly("configmaps/shop-slipway", "pods/shop-broker-1");
    assertThat(target.status(SHOP, namespace).held()).isTrue();
  }

  @Test
  @Repeat
  void restartsAllNodesOfHeldMigration() {
    ClusterSpec spec = deploy(Layout.ZOOKEEPER.spec(namespace));
    ClusterSpec kraft = Pair.MIGRATION.after.apply(spec);
    simulation.expect(spec, kraft);
    target.holdBeforeFinalizing().deploy(kraft).close();
    forget();

    target.restart(SHOP, namespace);

    assertThat(restarted).hasSize(9).doesNotHaveDuplicates();
    assertThat(target.keepHold().diff(kraft).isEmpty()).isTrue();
    assertThat(target.status(SHOP, namespace).held()).isTrue();
  }

  @Test
  void restartsNodeThatIsDownButNoOther() {
    deploy(Layout.DEDICATED.spec(namespace));
    Condition.BROKER_DOWN.begin(simulation, Layout.DEDICATED);
    forget();

    assertThat(target.diffRestart(SHOP, namespace, "shop-broker-0").warnings())
        .extracting(Problem::value)
        .containsExactly("shop-broker-1");
    assertThatThrownBy(() ->
            target.readyWithin(Duration.ofSeconds(3)).restart(SHOP, namespace, "shop-broker-0"))
        .isInstanceOf(NotReadyException.class)
        .hasMessageContaining("shop-broker-1");
    assertThat(restarted).isEmpty();

    // The successor is pending too, so the repeated call replaces it again.
    for (int call = 1; call <= 2; call++) {
      assertThatThrownBy(() ->
              target.readyWithin(Duration.ofSeconds(3)).restart(SHOP, namespace, "shop-broker-1"))
          .isInstanceOf(NotReadyException.class);
      assertThat(caller.writes).filteredOn("pods/shop-broker-1"::equals).hasSize(call);
    }
    forget();

    caller.before("pods/shop-broker-1", () -> Condition.end(simulation));
    target.restart(SHOP, namespace, "shop-broker-0", "shop-broker-1");
    assertThat(caller.writes)
        .filteredOn(write -> write.startsWith("pods/"))
        .containsExactly("pods/shop-broker-1", "pods/shop-broker-0");

    // An earlier successor would outdate the approval, which is checked before the state is
    // written.
    simulation.settle();
    simulation.judgeOnlyBy(() -> {});
    simulation.change(
        "a pod is deleted, and has no successor yet",
        () -> {
          simulation.kubernetes.createsPods = false;
          simulation.kubernetes.removePod("shop-broker-2");
        });
    caller.before(
        "configmaps/shop-slipway",
        () -> simulation.change("pods", () -> simulation.kubernetes.createsPods = true));
    Changes withoutPod = target.diffRestart(SHOP, namespace, "shop-broker-2");
    assertThat(withoutPod.isEmpty()).isTrue();
    assertThat(withoutPod.warnings()).extracting(Problem::value).containsExactly("shop-broker-2");

    CommandRun run =
        CommandRun.of(target, "", List.of("restart", SHOP, "shop-broker-2", "-n", namespace));
    assertThat(run.out()).as("%s", run).contains("Cluster shop is ready.");
    assertThat(API.client().pods().inNamespace(namespace).withName("shop-broker-2").isReady())
        .isTrue();
  }

  @Test
  void excludesDeployment() {
    ClusterSpec spec = deploy(Layout.COMBINED.spec(namespace));
    KubernetesTarget other = new Caller(simulation).target;
    caller.before(
        "pods/shop-broker-0",
        () ->
            assertThatThrownBy(() -> other.deploy(Pair.STATIC_SETTINGS.after.apply(spec)))
                .satisfies(hasCode(FailureCode.CONCURRENT_CHANGE)));

    target.restart(SHOP, namespace, "shop-broker-0");

    assertThat(restarted).containsExactly("shop-broker-0");
  }

  @Test
  void refusesBadCallsBeforeAnyChange() {
    assertThatThrownBy(() -> target.restart(SHOP, namespace))
        .satisfies(hasCode(FailureCode.NOT_FOUND));
    ClusterSpec spec =
        deploy(
            cluster(Layout.COMBINED.spec(namespace))
                .kafka(brokers -> brokers.setting(KafkaModel.FETCHERS, "2"))
                .build());

    assertThatThrownBy(() -> target.restart(SHOP, namespace, "shop-broker-0", "0", "shop-broker-3"))
        .satisfies(hasCode(FailureCode.NOT_FOUND))
        .hasMessageContainingAll("'0'", "'shop-broker-3'", String.join(", ", BROKERS));
    assertThat(caller.writes).isEmpty();

    String approval = target.diffRestart(SHOP, namespace, "shop-broker-0").summary().approval();
    assertThatThrownBy(() -> target.restartApproved(SHOP, namespace, approval, "shop-broker-1"))
        .satisfies(hasCode(FailureCode.NOT_APPROVED));
    target.update(SHOP, namespace, stored -> stored.editTopic("refunds", topic -> {}));
    assertThatThrownBy(() -> target.restartApproved(SHOP, namespace, approval, "shop-broker-0"))
        .satisfies(hasCode(FailureCode.NOT_APPROVED));

    setForBrokers(KafkaModel.FETCHERS, "4");
    assertThat(target.diffRestart(SHOP, namespace).summary().restarts()).isEqualTo(3);
    setForBrokers(KafkaModel.FETCHERS, "8");
    assertRefused(FailureCode.DATA_AT_RISK, KafkaModel.FETCHERS + " is 8, and 2 in the files");

    Caller killed = new Caller(simulation);
    killed.before("statefulsets/shop-broker", killed::kill);
    awaitKill(killed, own -> own.deploy(Pair.STATIC_SETTINGS.after.apply(spec)).close());
    assertRefused(FailureCode.UNSUPPORTED_CHANGE, "unfinished");
    assertThat(restarted).isEmpty();
  }

  @Test
  void refusesRestartAfterWhichPodWouldNotReturn() {
    deploy(Layout.COMBINED.spec(namespace));
    simulation.judgeOnlyBy(() -> {});

    simulation.client.configMaps().inNamespace(namespace).withName("shop-broker").delete();
    assertRefused(FailureCode.UNSUPPORTED_CHANGE, "ConfigMap shop-broker is missing");
    patchBrokers("{\"spec\":{\"replicas\":4}}");
    assertRefused(FailureCode.UNSUPPORTED_CHANGE, "has 4 replicas instead of 3");
    brokers().withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
    assertRefused(FailureCode.UNSUPPORTED_CHANGE, "StatefulSet shop-broker is missing");
    assertThat(restarted).isEmpty();
  }

  @Test
  @Repeat
  void continuesApprovedRestartOfBrokersWithoutVolumesAfterKill() {
    ClusterSpec spec =
        deploy(
            cluster(Layout.DEDICATED.spec(namespace))
                .kafka(brokers ->
                    brokers
                        .storage(ephemeral())
                        .topic(
                            "single",
                            topic ->
                                topic
                                    .partitions(3)
                                    .replicas(1)
                                    .setting("min.insync.replicas", "1")))
                .build());
    TopicModel single = Objects.requireNonNull(kafka.topics.get("single"));
    simulation.change(
        "a client writes",
        () -> single.partitions.forEach(one -> one.append(Long.MAX_VALUE / 2, "key", "value")));
    ClusterState before = ClusterState.of(simulation);
    String[] nodes = BROKERS.toArray(String[]::new);
    Changes preview = target.diffRestart(SHOP, namespace, nodes);
    assertThat(preview.toString()).contains("single replicas are copied");
    String approval = preview.summary().approval();

    Caller copying = new Caller(simulation);
    copying.before("kafka/alterPartitionReassignments", copying::kill);
    awaitKill(
        copying,
        own ->
            own.throttleReplication(DataSize.mebibytes(50))
                .restartApproved(SHOP, namespace, approval, nodes));
    assertThat(target.diffRestart(SHOP, namespace, nodes).toString())
        .contains("Replication throttle");

    Caller killed = new Caller(simulation);
    for (String broker : BROKERS) {
      killed.before(
          "pods/" + broker,
          () -> {
            if (!restarted.isEmpty()) {
              killed.kill();
            }
          });
    }
    awaitKill(killed, own -> own.restartApproved(SHOP, namespace, approval, nodes));
    assertThat(restarted).hasSize(1);
    assertThat(target.diff(spec).toString()).contains("temporary second replicas are removed");

    Changes rest = target.diffRestart(SHOP, namespace, nodes);
    assertThat(rest.summary().restarts()).isEqualTo(2);
    assertThat(rest.summary().approved()).isTrue();
    assertThat(rest.summary().approval()).isEqualTo(approval);
    assertThat(rest.warnings()).extracting(Problem::value).isEqualTo(restarted);
    target.restartApproved(SHOP, namespace, approval, nodes);

    assertThat(restarted).containsExactlyInAnyOrderElementsOf(BROKERS);
    assertThat(ClusterState.of(simulation)).isEqualTo(before);
    assertThat(single.partitions).allSatisfy(one -> assertThat(one.records()).hasSize(1));
    assertThat(target.diff(spec).isEmpty()).isTrue();
    assertThat(target.diffRestart(SHOP, namespace, nodes).summary().restarts()).isEqualTo(3);
  }

  @Test
  void restoresLostPasswordsAfterKillButNoDeletedOne() {
    deploy(secured(Layout.COMBINED.spec(namespace)));
    simulation.change(
        "a password is deleted by hand, and brokers begin to lose passwords",
        () -> {
          kafka.passwords.remove("reports");
          kafka.losesPasswordsAtStart = true;
        });

    Caller killed = new Caller(simulation);
    killed.before("kafka/alterUserScramCredentials", killed::kill);
    awaitKill(killed, own -> own.restart(SHOP, namespace, "shop-broker-2"));
    ServerProcess broker = Objects.requireNonNull(kafka.running.get("shop-broker-2"));
    assertThat(broker.lostPasswords).contains("checkout");

    assertThat(target.diffRestart(SHOP, namespace, "shop-broker-2").toString())
        .contains("an earlier change was interrupted");
    target.restart(SHOP, namespace, "shop-broker-2");

    assertThat(restarted).containsExactly("shop-broker-2");
    assertThat(broker.lostPasswords).isEmpty();
    assertThat(kafka.passwords).containsKey("checkout").doesNotContainKey("reports");
  }

  @ParameterizedTest
  @EnumSource(Layout.class)
  @Repeat
  void namesLossOfOnlyNodeWithoutVolumeAndCreatesTopicsAndUsersAgain(Layout layout) {
    NeedsQuorum named = cluster(SHOP);
    NeedsKafka quorum =
        switch (layout) {
          case ZOOKEEPER -> named.zookeeper(servers -> servers.servers(1).storage(ephemeral()));
          case DEDICATED -> named.kraft(kraft -> kraft.controllers(1).storage(ephemeral()));
          case COMBINED -> named.kraft();
        };
    ClusterSpec spec =
        secured(
            quorum
                .kafka(brokers -> brokers.brokers(1).storage(ephemeral()).topic("orders"))
                .inNamespace(namespace)
                .build());
    simulation.judgeOnlyBy(() -> {});
    target.deploy(spec).close();
    ClusterState before = ClusterState.of(simulation);
    caller.before(
        "pods/" + layout.voter(0),
        () ->
            simulation.change(
                "the metadata ends with its pod",
                () -> {
                  kafka.topics.clear();
                  kafka.acls.clear();
                  kafka.passwords.clear();
                }));

    Summary summary = target.diffRestart(SHOP, namespace, layout.voter(0)).summary();
    assertThat(summary.risks())
        .extracting(Risk::kind)
        .contains(Risk.Kind.DELETES_DATA, Risk.Kind.INTERRUPTS_CLIENTS);
    target.restartApproved(SHOP, namespace, summary.approval(), layout.voter(0));

    assertThat(restarted)
        .hasSize(summary.restarts())
        .containsOnly(layout.voter(0), "shop-broker-0");
    assertThat(ClusterState.of(simulation).topics()).isEqualTo(before.topics());
    assertThat(ClusterState.of(simulation).users()).isEqualTo(before.users());
    assertThat(target.diff(spec).summary().restarts()).isZero();
  }

  private static ClusterSpec secured(ClusterSpec spec) {
    return cluster(spec)
        .expose(nodePortPerBroker())
        .secured(security ->
            security
                .listener("external", Authentication.SCRAM_SHA_512)
                .user("checkout", user -> user.produce("orders"))
                .user("reports", user -> user.produce("orders")))
        .build();
  }

  private void awaitKill(Caller killed, Consumer<KubernetesTarget> call) {
    assertThatThrownBy(() -> call.accept(killed.target)).isInstanceOf(RuntimeException.class);
    assertThat(killed.isKilled()).isTrue();
    simulation.expireLease();
    simulation.settle();
  }

  private void assertRefused(FailureCode code, String text) {
    assertThatThrownBy(() -> target.diffRestart(SHOP, namespace)).satisfies(hasCode(code));
    assertThatThrownBy(() -> target.restart(SHOP, namespace))
        .satisfies(hasCode(code))
        .hasMessageContaining(text);
  }

  private ClusterSpec deploy(ClusterSpec spec) {
    target.deploy(spec).close();
    simulation.settle();
    simulation.expect(spec, spec);
    forget();
    return spec;
  }

  private void forget() {
    caller.writes.clear();
    simulation.change("the restarts are counted anew", restarted::clear);
  }

  private void setForBrokers(String name, String value) {
    simulation
        .admin()
        .incrementalAlterConfigs(
            Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), Condition.set(name, value)));
    simulation.settle();
  }

  private Resource<StatefulSet> brokers() {
    return simulation.client.apps().statefulSets().inNamespace(namespace).withName("shop-broker");
  }

  private void patchBrokers(String patch) {
    brokers().patch(PatchContext.of(PatchType.JSON_MERGE), patch);
  }
}
