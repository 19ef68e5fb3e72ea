package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.admin.internal.client.KafkaAdmin;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.admin.ClusterAdmin.SettingInForce;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Takes one cluster through failures between Slipway and Kubernetes, while a client writes. */
@Tag("cluster")
@Order(1)
class BadDaysClusterTest {
  private static final String NAME = "bad-days";
  private static final String ZONE = "topology.kubernetes.io/zone";

  /** The label of the Kubernetes nodes that this cluster can use. So no other test loses a zone. */
  private static final String AVAILABLE = "slipway.test/bad-days";

  /**
   * The size of a follower's fetch. It holds one record of the slow move, but many batches of the
   * ledger. With one batch in each fetch, a follower on a busy machine would never catch up.
   */
  private static final int FETCH_BYTES = 16_000;

  @RegisterExtension private final RealCluster real = RealCluster.connect();

  private static ClusterSpec spec(int brokers, int requests) {
    return cluster(NAME)
        .kraft(kraft ->
            kraft
                .controllers(3)
                .storage(persistent("1Gi"))
                .resources(resources -> resources.heap("192Mi")))
        .kafka(kafka ->
            kafka
                .brokers(brokers)
                .version("3.9.2")
                .storage(persistent("1Gi"))
                .resources(resources -> resources.heap("320Mi"))
                .placement(placement ->
                    placement.spread(SpreadSpec.overZones(3)).nodeSelector(AVAILABLE, "true"))
                .setting("auto.leader.rebalance.enable", "false")
                .setting("replica.fetch.max.bytes", Integer.toString(FETCH_BYTES))
                .setting("queued.max.requests", Integer.toString(requests)))
        .expose(loadBalancerPerBroker().openToAll())
        .monitoring(monitoring -> {})
        .build();
  }

  @Test
  void losesNoRecord(@TempDir Path folder) throws Exception {
    real.registerNamespace(NAME);
    List<String> nodes =
        real.client().nodes().list().getItems().stream()
            .map(node -> node.getMetadata().getName())
            .toList();
    nodes.forEach(node -> setAvailable(node, true));
    try (KubernetesDeployment kafka = real.target().deploy(spec(4, 500));
        Ledger ledger = Ledger.open(kafka);
        Admin admin = Admin.create(kafka.clientSettings())) {
      assertThat(real.target().diff(spec(4, 500)).isEmpty()).isTrue();
      restartsBrokerWhileOtherZoneIsDown(admin, ledger);
      allowsNoEvictionWhileControllerObserves(admin);
      removesBrokerWithoutVolume(admin);
      ledger.awaitMore(100);
      replacesNodeOfBroker();
      ledger.awaitMore(100);
      continuesKilledRestart(folder, admin);
      restartsOnlyNamedBroker();
      ledger.awaitMore(100);
      takesBackRetentionAfterRestartOfContainer(admin);
      ledger.awaitMore(100);
      ledger.check();
    } finally {
      nodes.forEach(node -> setAvailable(node, false));
    }
  }

  private void restartsOnlyNamedBroker() {
    String named = pod("broker-1").get().getMetadata().getUid();
    String other = pod("broker-0").get().getMetadata().getUid();
    String node = NAME + "-broker-1";
    String approval = real.target().diffRestart(NAME, NAME, node).summary().approval();

    real.target().restartApproved(NAME, NAME, approval, node);

    assertThat(isNew(pod("broker-1"), named)).isTrue();
    assertThat(isNew(pod("broker-0"), other)).isFalse();
  }

  /** Restarts a broker of the fullest zone, which also waits for a replica that is being added. */
  private void restartsBrokerWhileOtherZoneIsDown(Admin admin, Ledger ledger) throws Exception {
    Map<String, List<Integer>> brokers =
        IntStream.range(0, 4)
            .boxed()
            .collect(
                Collectors.groupingBy(id -> pod("broker-" + id).get().getSpec().getNodeName()));
    assertThat(brokers.values()).extracting(List::size).containsExactlyInAnyOrder(2, 1, 1);
    List<Integer> pair =
        brokers.values().stream().filter(ids -> ids.size() == 2).findFirst().orElseThrow();
    // The volume of broker 0 must stay free to move to another Kubernetes node.
    int lost = IntStream.range(1, 4).filter(id -> !pair.contains(id)).findFirst().orElseThrow();
    PodResource victim = pod("broker-" + lost);
    String lostNode = victim.get().getSpec().getNodeName();
    keepVolumeInZone("broker-" + lost, lostNode);
    beginSlowMove(admin, pair.get(1), pair.get(0));

    setAvailable(lostNode, false);
    String killed = victim.get().getMetadata().getUid();
    victim.withGracePeriod(1).delete();
    Until.met(() -> isNew(victim, killed));
    Until.met(() -> admin.describeCluster().nodes().get().size() == 3);
    PodResource survivor = pod("broker-" + pair.get(0));
    String former = survivor.get().getMetadata().getUid();
    survivor.delete();

    Until.met(() -> isNew(survivor, former) && survivor.isReady());
    assertThat(admin.listPartitionReassignments().reassignments().get()).hasSize(1);
    assertThat(metric(pair.get(1), "kafka_server_replicamanager_reassigningpartitions"))
        .isEqualTo(1);
    ledger.awaitMore(100);
    assertThat(victim.get().getSpec().getNodeName()).isNull();

    setAvailable(lostNode, true);
    Until.met(victim::isReady);
    admin.deleteTopics(List.of("moving", "throttled")).all().get();
  }

  /** Restricts the volume of a broker to the zone of a Kubernetes node, as a cloud does. */
  private void keepVolumeInZone(String broker, String node) {
    String zone = real.client().nodes().withName(node).get().getMetadata().getLabels().get(ZONE);
    real.client()
        .persistentVolumes()
        .withName(claim(broker).get().getSpec().getVolumeName())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            """
            {"spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [
              {"matchExpressions": [{"key": "%s", "operator": "In", "values": ["%s"]}]}]}}}}
            """
                .formatted(ZONE, zone));
  }

  private void beginSlowMove(Admin admin, int from, int to) throws Exception {
    admin
        .createTopics(
            List.of(
                new NewTopic("moving", Map.of(0, List.of(from)))
                    .configs(
                        Map.of(
                            "min.insync.replicas",
                            "1",
                            "leader.replication.throttled.replicas",
                            "*")),
                new NewTopic("throttled", Map.of(0, List.of(from, to)))
                    .configs(
                        Map.of(
                            "min.insync.replicas",
                            "1",
                            "follower.replication.throttled.replicas",
                            "*"))))
        .all()
        .get();
    admin
        .incrementalAlterConfigs(
            Map.of(
                new ConfigResource(ConfigResource.Type.BROKER, ""),
                List.of(
                    new AlterConfigOp(
                        new ConfigEntry("leader.replication.throttled.rate", "1"),
                        AlterConfigOp.OpType.SET))))
        .all()
        .get();
    try (KubernetesDeployment kafka = real.target().attach(NAME);
        KafkaProducer<String, String> producer =
            new KafkaProducer<>(
                kafka.clientSettings(), new StringSerializer(), new StringSerializer())) {
      for (int record = 0; record < 100; record++) {
        producer.send(new ProducerRecord<>("moving", "x".repeat(FETCH_BYTES))).get();
      }
      // The rate covers only the last seconds, in which a busy follower may have fetched nothing.
      Until.met(() -> {
        producer.send(new ProducerRecord<>("throttled", "x")).get();
        return metric(to, "kafka_server_followerreplication_byte_rate") > 0;
      });
    }
    admin
        .alterPartitionReassignments(
            Map.of(
                new TopicPartition("moving", 0),
                Optional.of(new NewPartitionReassignment(List.of(from, to)))))
        .all()
        .get();
  }

  private void allowsNoEvictionWhileControllerObserves(Admin admin) throws Exception {
    String former = pod("controller-1").get().getMetadata().getUid();
    claim("controller-1").delete();
    pod("controller-1").delete();
    PodEvents.await(real.client(), NAME, NAME + "-controller-1", former, "it doesn't vote");
    Until.met(() ->
        admin.describeMetadataQuorum().quorumInfo().get().observers().stream()
            .anyMatch(observer -> observer.replicaId() == 10_001));

    assertThat(pod("controller-1").isReady()).isFalse();
    assertThat(pod("controller-0").evict()).isFalse();
    real.target().deploy(spec(4, 500)).close();
    assertThat(pod("controller-1").isReady()).isTrue();
  }

  private void removesBrokerWithoutVolume(Admin admin) throws Exception {
    List<String> nodes =
        real.client().nodes().list().getItems().stream()
            .map(node -> node.getMetadata().getName())
            .toList();
    nodes.forEach(node -> setAvailable(node, false));
    claim("broker-3").delete();
    pod("broker-3").delete();
    Until.met(() -> admin.describeCluster().nodes().get().size() == 3);

    changesLeadersOfDeadFollower(admin);
    real.target().deploy(spec(3, 500)).close();
    nodes.forEach(node -> setAvailable(node, true));
    assertThat(pod("broker-3").get()).isNull();
    Until.met(() ->
        SlowFollowers.partitions(admin)
            .allMatch(
                partition -> partition.isr().size() == 3 && partition.replicas().size() == 3));
  }

  /** Tests the remedy for a leader that adds no follower to the replicas in sync. */
  private static void changesLeadersOfDeadFollower(Admin admin) throws Exception {
    Predicate<TopicPartitionInfo> ofDead =
        partition ->
            partition.replicas().stream().anyMatch(node -> node.id() == 3)
                && partition.isr().size() == 2;
    Until.met(() -> SlowFollowers.partitions(admin).anyMatch(ofDead));
    List<TopicPartitionInfo> before = SlowFollowers.partitions(admin).toList();
    assertThat(new KafkaAdmin(KafkaRequests.of(admin)).changeLeadersOf(3))
        .isEqualTo(before.stream().filter(ofDead).count());
    Until.met(() -> {
      List<TopicPartitionInfo> after = SlowFollowers.partitions(admin).toList();
      return IntStream.range(0, before.size())
          .allMatch(i ->
              after.get(i).replicas().equals(before.get(i).replicas())
                  && ofDead.test(before.get(i))
                      != after.get(i).leader().equals(before.get(i).leader()));
    });
  }

  /** Drains the Kubernetes node of a broker, whose volume is then attached to another one. */
  private void replacesNodeOfBroker() throws Exception {
    PodResource broker = pod("broker-0");
    Pod former = broker.get();
    setAvailable(former.getSpec().getNodeName(), false);
    Until.met(broker::evict);
    Until.met(() -> isNew(broker, former.getMetadata().getUid()) && broker.isReady());
    assertThat(broker.get().getSpec().getNodeName()).isNotEqualTo(former.getSpec().getNodeName());
    assertThat(real.target().diff(spec(3, 500)).isEmpty()).isTrue();
  }

  /** Returns a metric of a broker. */
  private double metric(int broker, String name) throws Exception {
    URI metrics =
        URI.create(
            "http://" + pod("broker-" + broker).get().getStatus().getPodIP() + ":9404/metrics");
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofLines())
        .body()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .findFirst()
        .orElse(-1);
  }

  /** Returns the latest time at which a broker reports that an unfinished deployment began. */
  private double unfinished() throws Exception {
    double latest = -1;
    for (int broker = 0; broker < 3; broker++) {
      refreshFiles(broker);
      latest = Math.max(latest, metric(broker, "slipway_unfinished_deployment_timestamp_seconds"));
    }
    return latest;
  }

  private void continuesKilledRestart(Path folder, Admin admin) throws Exception {
    admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
    Until.met(
        () -> SlowFollowers.partitions(admin).allMatch(BadDaysClusterTest::hasPreferredLeader));
    Path file =
        Files.writeString(folder.resolve("spec.json"), SpecJson.create().write(spec(3, 400)));
    Path output = folder.resolve("output");

    Process program = ChangeProgram.start(file, "broker 2 of 3", output);

    assertThat(program.waitFor()).as(Files.readString(output)).isEqualTo(ChangeProgram.EXIT_CODE);
    assertThat(real.target().diff(spec(3, 400)).explain())
        .contains("queued.max.requests 500 → 400", "pods that restart: 2");
    Until.met(() -> unfinished() > 0);
    real.target().deploy(spec(3, 400)).close();
    Until.met(() -> unfinished() == 0);
    Until.met(
        () -> SlowFollowers.partitions(admin).allMatch(BadDaysClusterTest::hasPreferredLeader));
  }

  /** Takes back two dynamic settings, which one broker has read from its file meanwhile. */
  private void takesBackRetentionAfterRestartOfContainer(Admin admin) throws Exception {
    ClusterSpec former = spec(3, 400);
    real.target()
        .deploy(
            cluster(former)
                .kafka(kafka ->
                    kafka
                        .setting("log.retention.ms", "3600000")
                        .setting("num.replica.fetchers", "4"))
                .build())
        .close();
    PodResource broker = pod("broker-1");
    refreshFiles(1);
    new PodShell(real.client(), NAME, NAME + "-broker-1")
        .run(
            "until grep -q ^log.retention.ms /etc/slipway/$POD_NAME.properties; do sleep 0.2; done; kill 1");
    Until.met(() ->
        broker.get().getStatus().getContainerStatuses().get(0).getRestartCount() > 0
            && broker.isReady());
    Changes changes = real.target().diff(former);
    assertThat(changes.summary().restarts()).as(changes.toString()).isEqualTo(1);

    real.target().deployApproved(former, changes.summary().approval()).close();

    Until.met(() ->
        new KafkaAdmin(KafkaRequests.of(admin))
                .settings(List.of("log.retention.ms", "num.replica.fetchers"), List.of(0, 1, 2))
                .values()
                .stream()
                .allMatch(
                    Map.of("num.replica.fetchers", new SettingInForce("1", false, Optional.empty()))
                        ::equals));
    assertThat(real.target().diff(former).isEmpty()).isTrue();
  }

  /** Changes the pod of a broker, which makes the kubelet update its files at once. */
  private void refreshFiles(int broker) {
    pod("broker-" + broker)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"read\":\"" + UUID.randomUUID() + "\"}}}");
  }

  private static boolean hasPreferredLeader(TopicPartitionInfo partition) {
    return partition.replicas().get(0).equals(partition.leader());
  }

  private static boolean isNew(PodResource pod, String former) {
    return Optional.ofNullable(pod.get())
        .filter(now -> !now.getMetadata().getUid().equals(former))
        .isPresent();
  }

  private void setAvailable(String node, boolean isAvailable) {
    real.client()
        .nodes()
        .withName(node)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"labels\":{\"%s\":%s}}}"
                .formatted(AVAILABLE, isAvailable ? "\"true\"" : "null"));
  }

  private PodResource pod(String node) {
    return real.client().pods().inNamespace(NAME).withName(NAME + "-" + node);
  }

  private Resource<PersistentVolumeClaim> claim(String node) {
    return real.client()
        .persistentVolumeClaims()
        .inNamespace(NAME)
        .withName("data-" + NAME + "-" + node);
  }
}
