package dev.slipway.it.kubernetes;

import static dev.slipway.core.model.StorageSpec.persistent;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.testing.ManualShell;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests volumes that outlast their pods or their namespace. */
@Tag("cluster")
@Repeat
class RetainedVolumesClusterTest {
  private static final String PAGE = "retained-volumes.md";

  @RegisterExtension private final RealCluster real = RealCluster.connect();
  private final KubernetesClient client = real.client();
  private final String name = "retained";
  private final ClusterSpec spec =
      cluster(name)
          .kraft()
          .kafka(kafka ->
              kafka
                  .brokers(1)
                  .storage(persistent("1Gi"))
                  .topic("ledger", topic -> topic.partitions(1)))
          .build();

  /** Tests the README's specification, which names no storage, without its mesh. */
  @Test
  void keepsRecordsWhenAllPodsAreDeleted() throws Exception {
    String defaults = real.registerNamespace("all-pods");
    ClusterSpec sentence =
        cluster(defaults).zookeeper(3).kafka(3).expose(nodePortPerBroker()).build();
    try (KubernetesDeployment kafka = real.target().deploy(sentence);
        Ledger ledger = Ledger.open(kafka.clientSettings())) {
      ledger.awaitMore(500);
      ledger.check();
      List<Pod> pods = client.pods().inNamespace(defaults).list().getItems();
      assertThat(pods).hasSize(6);

      client.pods().inNamespace(defaults).delete();
      for (Pod former : pods) {
        client
            .resource(former)
            .waitUntilCondition(
                pod ->
                    pod != null
                        && !pod.getMetadata().getUid().equals(former.getMetadata().getUid())
                        && Readiness.isPodReady(pod),
                Until.LIMIT.toSeconds(),
                TimeUnit.SECONDS);
      }

      kafka.verify(Until.LIMIT).orThrow();
      ledger.check();
    }
  }

  /** Follows the runbook for the retained volumes of a deleted namespace. */
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "runs the commands with bash")
  void keepsRecordsAndClusterId(@TempDir Path folder) throws Exception {
    real.registerNamespace(name);
    String id;
    try (KubernetesDeployment kafka = real.target().deploy(spec)) {
      assertThat(write(kafka)).isZero();
      id = kafka.plan().clusterId().orElseThrow();
    }
    Resource<PersistentVolumeClaim> claim =
        client.persistentVolumeClaims().inNamespace(name).withName("data-" + name + "-broker-0");
    PersistentVolumeClaim former = claim.require();
    Resource<PersistentVolume> volume =
        client.persistentVolumes().withName(former.getSpec().getVolumeName());
    patch(volume, "{'spec':{'persistentVolumeReclaimPolicy':'Retain'}}");
    try {
      client.namespaces().withName(name).delete();
      real.awaitNamespaceDeleted(name);

      Files.writeString(folder.resolve(name + ".yaml"), SpecJson.create().writeYaml(spec));
      ManualShell manual =
          new ManualShell(folder)
              .replacing("orders", name)
              .replacing("(?<=pv |volumeName: )VOLUME", former.getSpec().getVolumeName())
              .replacing("STORAGE_CLASS", former.getSpec().getStorageClassName())
              .replacing("VOLUME_SIZE", "1Gi");
      Until.met(() -> volume.require().getStatus().getPhase().equals("Released"));
      manual.follow(PAGE, "Check");
      manual.follow(PAGE, "Step 1: Create the namespace");
      manual.follow(PAGE, "Step 2: Reserve the volumes");
      assertThat(refusal()).contains(former.getSpec().getVolumeName() + " is reserved");
      manual.follow(PAGE, "Step 3: Create the PVCs");
      String error = manual.follow(PAGE, "Step 4: Get the commands that record the cluster id");
      assertThat(client.configMaps().inNamespace(name).withLabel(Labels.CLUSTER).list().getItems())
          .isEmpty();
      assertThat(manual.follow(PAGE, "Step 5: Read the cluster id")).contains("cluster.id=" + id);
      manual.execute(commands(error).replace("CLUSTER_ID", id));
      manual.follow(PAGE, "Step 7: Apply the specification");

      try (KubernetesDeployment kafka = real.target().attach(name)) {
        assertThat(kafka.plan().clusterId()).contains(id);
        assertThat(write(kafka)).isEqualTo(1);
      }
    } finally {
      patch(volume, "{'spec':{'persistentVolumeReclaimPolicy':'Delete'}}");
      if (claim.get() == null) {
        // Kubernetes reclaims no volume that was never bound again.
        volume.delete();
      }
    }
  }

  private String refusal() {
    ApplyException refusal =
        catchThrowableOfType(ApplyException.class, () -> real.target().deploy(spec));
    assertThat(refusal.code()).isEqualTo(FailureCode.DATA_AT_RISK);
    return refusal.toString();
  }

  private static String commands(String error) {
    return Pattern.compile("kubectl annotate .*")
        .matcher(error)
        .results()
        .findFirst()
        .orElseThrow()
        .group();
  }

  private static void patch(Resource<?> object, String json) {
    object.patch(PatchContext.of(PatchType.JSON_MERGE), json.replace('\'', '"'));
  }

  private static long write(KubernetesDeployment kafka) throws Exception {
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            kafka.clientSettings(), new StringSerializer(), new StringSerializer())) {
      return producer.send(new ProducerRecord<>("ledger", "x")).get().offset();
    }
  }
}
