package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.backup.BackupStore;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lets an update end while a call waits for the Lease. The call has to act on its result. */
@Tag("api-server")
class WaitingCallsSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private static final String RETENTION = "retention.ms";
  private static final String MONTH = "2592000000";
  private static final String FOURTH = "shop-broker-3";

  private final Simulation simulation = Simulation.start(API.client());
  private final KafkaModel kafka = simulation.kafka;
  private final String namespace = simulation.namespace;
  private final ClusterSpec spec = Layout.DEDICATED.spec(namespace);
  private final ClusterSpec larger = Pair.MORE_BROKERS.after.apply(spec);
  private final Tenants tenants = new Tenants(simulation);
  private final KubernetesTarget other = new Caller(simulation).target;
  private final Caller caller = new Caller(simulation);

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  /** Runs a call that begins while an update holds the Lease, and returns its failure. */
  private Optional<RuntimeException> afterUpdate(
      UnaryOperator<ClusterSpec> update, Consumer<KubernetesTarget> call) throws Exception {
    simulation.judgeOnlyBy(() -> {});
    CompletableFuture<Future<Optional<RuntimeException>>> waiting = new CompletableFuture<>();
    other.update(
        Layout.CLUSTER,
        namespace,
        stored -> {
          waiting.complete(caller.begin(call));
          simulation
              .lease()
              .waitUntilCondition(
                  lease ->
                      !lease
                          .getMetadata()
                          .getAnnotations()
                          .getOrDefault("slipway.dev/waiting", "")
                          .isEmpty(),
                  Until.LIMIT.toSeconds(),
                  TimeUnit.SECONDS);
          return update.apply(stored);
        },
        Risk.Kind.values());
    return waiting.get().get();
  }

  private Consumer<KubernetesTarget> attached(Consumer<KubernetesDeployment> work) {
    return target -> {
      try (KubernetesDeployment cluster = target.attach(Layout.CLUSTER, namespace)) {
        work.accept(cluster);
      }
    };
  }

  private static ClusterSpec withFewerBrokers(ClusterSpec stored) {
    return cluster(stored).kafka(kafka -> kafka.brokers(3)).build();
  }

  private static ClusterSpec withLongerRetention(ClusterSpec stored) {
    return stored.editTopic("orders", topic -> topic.setting(RETENTION, MONTH));
  }

  private Map<String, String> settings(String topic) {
    return Objects.requireNonNull(kafka.topics.get(topic)).settings;
  }

  @Test
  void deploysAgainstUpdatedSpecification() throws Exception {
    other.deploy(spec).close();

    assertThat(
            afterUpdate(
                WaitingCallsSimulationTest::withLongerRetention, own -> own.deploy(spec).close()))
        .isEmpty();

    // Against the former specification, the longer retention would be one that was set by hand.
    assertThat(settings("orders")).containsEntry(RETENTION, "3600000");
  }

  @Test
  @Repeat
  void refusesApprovalFromBeforeUpdate() throws Exception {
    other.deploy(spec).close();
    ClusterSpec next = spec.editTopic("added", topic -> {});
    String approval = other.diff(next).summary().approval();

    assertThat(
            afterUpdate(
                    WaitingCallsSimulationTest::withLongerRetention,
                    own -> own.deployApproved(next, approval).close())
                .orElseThrow())
        .satisfies(hasCode(FailureCode.NOT_APPROVED));

    assertThat(settings("orders")).containsEntry(RETENTION, MONTH);
    assertThat(kafka.topics).doesNotContainKey("added");
  }

  @Test
  @Repeat
  void updatesResultOfUpdate() throws Exception {
    other.deploy(spec).close();

    assertThat(
            afterUpdate(
                WaitingCallsSimulationTest::withLongerRetention,
                own ->
                    own.update(
                        Layout.CLUSTER, namespace, all -> all.editTopic("added", topic -> {}))))
        .isEmpty();

    assertThat(tenants.stored())
        .isEqualTo(withLongerRetention(spec).editTopic("added", topic -> {}));
  }

  @Test
  @Repeat
  void deletesTopicThatUpdateHasAdded() throws Exception {
    other.deploy(spec).close();

    assertThat(
            afterUpdate(
                all -> all.editTopic("added", topic -> {}),
                own -> own.deleteTopics(Layout.CLUSTER, namespace, List.of("added"))))
        .isEmpty();

    assertThat(tenants.stored()).isEqualTo(spec);
    assertThat(kafka.topics).doesNotContainKey("added");
  }

  @Test
  @Repeat
  void recordsUpdatedRetentionOnKeptClaim() throws Exception {
    other.deploy(spec).close();

    assertThat(
            afterUpdate(
                all -> all.editTopic("orders", topic -> topic.setting(RETENTION, "60000")),
                attached(KubernetesDeployment::delete)))
        .isEmpty();

    // The record of the former hour would make this a request to shorten the retention.
    simulation.change("a change by hand", () -> settings("orders").put(RETENTION, MONTH));
    other.deploy(spec.editTopic("orders", topic -> topic.setting(RETENTION, "60000"))).close();
    assertThat(settings("orders")).containsEntry(RETENTION, MONTH);
  }

  @Test
  @Repeat
  void deletesBrokerThatUpdateHasAdded() throws Exception {
    other.deploy(spec).close();
    List<Pod> seen = new CopyOnWriteArrayList<>();
    caller.before(
        "statefulsets/shop-controller",
        () -> seen.addAll(API.client().pods().inNamespace(namespace).list().getItems()));

    assertThat(
            afterUpdate(Pair.MORE_BROKERS.after, attached(KubernetesDeployment::deleteWithVolumes)))
        .isEmpty();

    assertThat(seen)
        .as("the pods when the quorum ends")
        .extracting(pod -> pod.getMetadata().getName())
        .isNotEmpty()
        .doesNotContain(FOURTH);
    assertThat(caller.writes).contains("persistentvolumeclaims/data-" + FOURTH);
  }

  @Test
  @Repeat
  void rebalancesOverRemainingBrokers() throws Exception {
    other.deploy(larger).close();

    // With the former plan, the call would miss the fourth broker.
    assertThat(
            afterUpdate(
                WaitingCallsSimulationTest::withFewerBrokers,
                attached(KubernetesDeployment::rebalance)))
        .isEmpty();
  }

  @Test
  @Repeat
  void electsBrokerThatUpdateHasAdded() throws Exception {
    other.deploy(spec).close();
    List<String> recovered = new CopyOnWriteArrayList<>();
    // The first write after the wait takes the Lease.
    Runnable loseLeader =
        () -> simulation.change("the last replica in sync is lost", this::loseLastReplica);

    assertThat(
            afterUpdate(
                all -> {
                  caller.before("leases/shop-slipway", loseLeader);
                  return Pair.MORE_BROKERS.after.apply(all);
                },
                attached(cluster -> recovered.addAll(cluster.recoverPartitions()))))
        .isEmpty();

    assertThat(recovered).containsExactly("audit-0");
    assertThat(Objects.requireNonNull(kafka.topics.get("audit")).partitions.get(0).leader)
        .isEqualTo(3);
  }

  /** Leaves a partition without a replica in sync. The fourth broker has most of its records. */
  private void loseLastReplica() {
    TopicModel.Partition partition =
        Objects.requireNonNull(kafka.topics.get("audit")).partitions.get(0);
    partition.replicas.clear();
    partition.replicas.addAll(List.of(0, 3));
    partition.inSync.addAll(List.of(0, 1, 3));
    partition.lose(0);
    partition.lose(3);
    partition.inSync.clear();
    partition.leader = -1;
  }

  @ParameterizedTest
  @ValueSource(strings = {"stop", "kill", "start"})
  @Repeat
  void leavesNodeThatUpdateHasRemoved(String method) throws Exception {
    other.deploy(larger).close();
    Consumer<ClusterNode> change =
        method.equals("stop")
            ? ClusterNode::stop
            : method.equals("kill") ? ClusterNode::kill : ClusterNode::start;

    assertThat(
            afterUpdate(
                    WaitingCallsSimulationTest::withFewerBrokers,
                    attached(cluster -> change.accept(cluster.broker(3))))
                .orElseThrow())
        .satisfies(hasCode(FailureCode.NOT_FOUND))
        .hasMessageContaining("has removed the node " + FOURTH);

    assertThat(caller.writes).allMatch(write -> write.startsWith("leases/"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Repeat
  void keepsCertificatesOfUpdatedUsers(boolean renews) throws Exception {
    tenants.deploy();
    List<String> progress = new CopyOnWriteArrayList<>();

    assertThat(
            afterUpdate(
                all -> all.withoutUser("red"),
                own -> {
                  KubernetesTarget reporting = own.progress(event -> progress.add(event.message()));
                  if (renews) {
                    attached(KubernetesDeployment::renewCertificates).accept(reporting);
                  } else {
                    reporting.maintain(Layout.CLUSTER, namespace);
                  }
                }))
        .isEmpty();

    assertThat(progress)
        .as("the former plan has a user without its Secret")
        .isNotEmpty()
        .noneMatch(line -> line.contains("shop-user-red"));
  }

  @Test
  void restoresWithUpdatedPlan() throws Exception {
    tenants.deploy();

    BackupStore backup = ModelBackup.of(simulation);

    assertThat(
            afterUpdate(
                all -> {
                  caller.before("leases/shop-slipway", caller.reads::clear);
                  return all.withoutUser("red");
                },
                attached(cluster -> cluster.restore().from(backup))))
        .isEmpty();

    assertThat(caller.reads)
        .as("the reads under the Lease")
        .anyMatch(read -> read.endsWith("/configmaps/shop-slipway"));
    assertThat(kafka.acls).noneMatch(acl -> acl.entry().principal().equals("User:red"));
  }

  @Test
  @Repeat
  void followsNoAddressOverUpdatedState() throws Exception {
    other.deploy(Pair.TO_LOAD_BALANCERS.after.apply(Layout.ZOOKEEPER.spec(namespace))).close();
    List<String> progress = new CopyOnWriteArrayList<>();
    try (KubernetesDeployment following =
        caller
            .target
            .progress(event -> progress.add(event.message()))
            .attach(Layout.CLUSTER, namespace)) {
      assertThat(
              afterUpdate(
                  all -> all.editTopic("added", topic -> {}),
                  own -> {
                    simulation.change("a load balancer gets another address", this::replaceAddress);
                    following.follow();
                  }))
          .isEmpty();

      Until.met(() ->
          caller.writes.contains("kafka/incrementalAlterConfigs")
              && simulation.lease().get() == null);
    }

    assertThat(tenants.stored().kafka().topics()).extracting(TopicSpec::name).contains("added");
    assertThat(progress).noneMatch(line -> line.contains("retrying"));
  }

  private void replaceAddress() {
    Service service =
        API.client().services().inNamespace(namespace).list().getItems().stream()
            .filter(one ->
                one.getSpec().getType().equals("LoadBalancer")
                    && one.getMetadata().getName().contains("0"))
            .findFirst()
            .orElseThrow();
    API.client()
        .resource(service)
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"status\":{\"loadBalancer\":{\"ingress\":[{\"ip\":\"198.51.100.200\"}]}}}");
    simulation.kubernetes.observe("services", service.getMetadata().getName());
  }
}
