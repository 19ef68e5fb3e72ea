package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.dsl.Slipway.serviceAccount;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.pods.StoppedContainer;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.dsl.LogWatch;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests clusters in an installed Open Service Mesh. The first test changes its MeshConfig. */
@Tag("osm")
@Execution(ExecutionMode.SAME_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OsmMeshTest {

  private static final String NAMESPACE = "kafka";
  private static final String TOPIC = "ledger";
  private static final String COMPLETE = "shut down completed";
  private static final String GIVEN_UP = "The controlled shutdown is given up";

  @RegisterExtension final RealCluster real = RealCluster.connect();

  @BeforeEach
  void awaitNamespaces() {
    List.of(NAMESPACE, "zookeeper")
        .forEach(name -> real.awaitNamespaceDeleted(real.registerNamespace(name)));
  }

  @Test
  @Order(1)
  void admitsOnlyAllowedClientsOfTheGuide() throws Exception {
    ClusterSpec spec =
        ephemeralByDefault(
            cluster()
                .zookeeper(zookeeper -> zookeeper.servers(3).chroot("/kafka-root"))
                .kafka(kafka ->
                    kafka
                        .brokers(3)
                        .topic("test")
                        .pod(pod -> pod.gracePeriod(Duration.ofSeconds(40))))
                .mesh(OSM.managingMeshConfig())
                .inNamespaces("zookeeper", NAMESPACE)
                .allow(serviceAccount("allowed", NAMESPACE))
                .build());
    try (KubernetesDeployment kafka = real.target().deploy(spec)) {
      ClientPod allowed = ClientPod.start(real.client(), serviceAccount("allowed", NAMESPACE));
      ClientPod refused = ClientPod.start(real.client(), serviceAccount("refused", NAMESPACE));
      allowed.awaitReady();
      refused.awaitReady();
      kafka.verify(Until.LIMIT).orThrow();

      Until.met(() -> allowed.canWrite("kafka-bootstrap:9092", "test"));
      assertThat(refused.canWrite("kafka-bootstrap:9092", "test")).isFalse();

      // A caller is killed after it has stopped a broker.
      Pod stopped = broker(0).get();
      broker(0)
          .patch(
              PatchContext.of(PatchType.STRATEGIC_MERGE),
              real.client()
                  .getKubernetesSerialization()
                  .asJson(
                      StoppedContainer.patch(
                          stopped, StoppedContainer.images(stopped).get(0), Instant.now())));
      awaitSuccessor(0, stopped);
      Verified.within(Until.LIMIT, kafka);

      try (Admin admin = Admin.create(kafka.clientSettings())) {
        assertThat(evict(admin.describeCluster().controller().get().id()))
            .contains(GIVEN_UP, COMPLETE);
      }
      Verified.within(Until.LIMIT, kafka);
    }
  }

  @Test
  @Order(2)
  void restartsAndDeletesTheSentence() throws Exception {
    ClusterSpec sentence =
        ephemeralByDefault(
            cluster().zookeeper(3).kafka(3).mesh(OSM).expose(nodePortPerBroker()).build());
    Traffic traffic;
    try (KubernetesDeployment kafka = real.target().deploy(sentence)) {
      assertThat(PlaintextProbes.of(kafka.verify(Until.LIMIT).orThrow()))
          .hasSize(5)
          .allMatch(PlaintextProbes::isRefused);
      assertThat(real.target().diff(sentence).changes()).isEmpty();
      real.target()
          .update("kafka", NAMESPACE, spec -> spec.editTopic(TOPIC, topic -> topic.partitions(6)));
      traffic = Traffic.start(kafka.bootstrapServers(), TOPIC);
    }
    traffic.awaitAcknowledged(10);

    List<Future<String>> restarted = followLogs();
    try (KubernetesDeployment kafka =
        real.target()
            .deploy(
                cluster(sentence)
                    .kafka(brokers ->
                        brokers
                            .topic(TOPIC, topic -> topic.partitions(6))
                            .resources(size -> size.heap("400Mi")))
                    .build())) {
      traffic.awaitAcknowledged(10);
      assertThat(traffic.lost(6)).isEmpty();
      for (Future<String> log : restarted) {
        assertThat(log.get(1, TimeUnit.MINUTES))
            .contains("Controlled shutdown request returned successfully", COMPLETE)
            .doesNotContain(GIVEN_UP);
      }

      List<Future<String>> deleted = followLogs();
      kafka.deleteWithVolumes();
      for (Future<String> log : deleted) {
        assertThat(log.get(1, TimeUnit.MINUTES)).contains(COMPLETE).doesNotContain(GIVEN_UP);
      }
    }
  }

  @Test
  @Order(3)
  void closesLogsOfEvictedKraftBroker() throws Exception {
    ClusterSpec spec =
        ephemeralByDefault(
            cluster()
                .kraft(1)
                .kafka(kafka ->
                    kafka
                        .brokers(1)
                        .version("4.3.1")
                        .pod(pod -> pod.gracePeriod(Duration.ofSeconds(40))))
                .mesh(OSM)
                .build());
    real.target().deploy(spec).close();

    assertThat(evict(0)).contains(GIVEN_UP, COMPLETE);
  }

  /** The sidecar starts after the broker, and two stopped brokers have no StatefulSet. */
  @Test
  @Order(4)
  void holdsBackOutdatedCopyWithCleanShutdown() throws Exception {
    ClusterSpec spec =
        cluster()
            .zookeeper(servers -> servers.servers(1).storage(persistent("1Gi")))
            .kafka(kafka ->
                kafka
                    .brokers(2)
                    .storage(persistent("1Gi"))
                    .topic(TOPIC, topic -> topic.partitions(1)))
            .mesh(OSM)
            .build();
    try (KubernetesDeployment kafka = real.target().deploy(spec)) {
      PodShell volume = mountVolumeOfBroker(1);
      kafka.broker(1).stop();
      volume.run("cd /volume && test -e logs/.kafka_cleanshutdown && cp -a logs copy");
      kafka.broker(1).start();
      Traffic traffic = Traffic.start(kafka.clientSettings(), TOPIC);
      traffic.awaitAcknowledged(30);
      traffic.stop();
      kafka.broker(0).stop();
      kafka.broker(1).stop();
      volume.run("cd /volume && rm -r logs && mv copy logs");

      kafka.broker(0).start();

      assertThatThrownBy(() -> real.target().deploy(spec))
          .hasMessageContainingAll("outdated volumes", TOPIC + "-0", "recoverPartitions()");
      assertThat(kafka.recoverPartitions()).contains(TOPIC + "-0");
      real.target().deploy(spec).close();
      assertThat(traffic.lost(1)).isEmpty();
    }
  }

  /** Starts a pod outside the mesh that has the volume of a broker in {@code /volume}. */
  private PodShell mountVolumeOfBroker(int ordinal) {
    Pod tools =
        new PodBuilder()
            .withNewMetadata()
            .withNamespace(NAMESPACE)
            .withName("volume")
            .addToAnnotations("openservicemesh.io/sidecar-injection", "disabled")
            .endMetadata()
            .withNewSpec()
            .withNodeName(broker(ordinal).get().getSpec().getNodeName())
            .addNewContainer()
            .withName("shell")
            .withImage(PodShell.IMAGE)
            .withCommand("sleep", "3600")
            .addNewVolumeMount()
            .withName("data")
            .withMountPath("/volume")
            .endVolumeMount()
            .endContainer()
            .addNewVolume()
            .withName("data")
            .withNewPersistentVolumeClaim("data-kafka-broker-" + ordinal, false)
            .endVolume()
            .endSpec()
            .build();
    real.client()
        .resource(real.client().resource(tools).create())
        .waitUntilReady(5, TimeUnit.MINUTES);
    return new PodShell(real.client(), NAMESPACE, "volume");
  }

  private PodResource broker(int ordinal) {
    return real.client().pods().inNamespace(NAMESPACE).withName("kafka-broker-" + ordinal);
  }

  /** Deletes the pod of a broker as Kubernetes does, and returns its whole log. */
  private String evict(int ordinal) throws Exception {
    Pod former = broker(ordinal).get();
    Future<String> log = followLog(ordinal);
    broker(ordinal).delete();
    awaitSuccessor(ordinal, former);
    return log.get(1, TimeUnit.MINUTES);
  }

  private void awaitSuccessor(int ordinal, Pod former) {
    broker(ordinal)
        .waitUntilCondition(
            pod ->
                pod != null
                    && !pod.getMetadata().getUid().equals(former.getMetadata().getUid())
                    && PodHealth.isReady(pod),
            5,
            TimeUnit.MINUTES);
  }

  private List<Future<String>> followLogs() {
    return IntStream.range(0, 3).mapToObj(this::followLog).toList();
  }

  /** Returns the log of a broker, once its container has ended. */
  private Future<String> followLog(int ordinal) {
    LogWatch watch = broker(ordinal).inContainer("broker").watchLog();
    FutureTask<String> log =
        new FutureTask<>(() -> {
          try (watch) {
            return new String(watch.getOutput().readAllBytes(), StandardCharsets.UTF_8);
          }
        });
    new Thread(log, "log of broker " + ordinal).start();
    return log;
  }
}
