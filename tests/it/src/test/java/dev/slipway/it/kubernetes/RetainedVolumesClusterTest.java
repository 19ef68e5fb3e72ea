package dev.slipway.it.kubernetes;

import static dev.slipway.core.model.StorageSpec.persistent;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests volumes that outlast their pods or their namespace. */
@Tag("cluster")
@Repeat
class RetainedVolumesClusterTest {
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

  /** Follows the steps of docs/loss.md for the retained volumes of a deleted namespace. */
  @Test
  void keepsRecordsAndClusterId() throws Exception {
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

      real.createNamespace("retained");
      patch(
          client.namespaces().withName(name),
          "{'metadata':{'labels':{'%s':'%s'}}}".formatted(Labels.CLUSTER, name));
      patch(volume, "{'spec':{'claimRef':{'uid':null,'resourceVersion':null}}}");
      assertThat(refusal()).contains(former.getSpec().getVolumeName() + " is reserved");
      client
          .resource(
              new PersistentVolumeClaimBuilder()
                  .withNewMetadata()
                  .withNamespace(name)
                  .withName(former.getMetadata().getName())
                  .endMetadata()
                  .withSpec(former.getSpec())
                  .build())
          .create();
      String commands = refusal().replace("CLUSTER_ID", id);
      assertThat(client.configMaps().inNamespace(name).withLabel(Labels.CLUSTER).list().getItems())
          .isEmpty();
      patch(
          claim,
          "{'metadata':{'annotations':%s,'labels':%s}}"
              .formatted(arguments(commands, "annotate"), arguments(commands, "label")));

      try (KubernetesDeployment kafka = real.target().deploy(spec)) {
        assertThat(kafka.plan().clusterId()).contains(id);
        assertThat(write(kafka)).isEqualTo(1);
        kafka.verify(Until.LIMIT).orThrow();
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

  /** Returns the keys and values of a command of kubectl as an object. */
  private static String arguments(String commands, String verb) {
    String command =
        Pattern.compile("kubectl " + verb + "[^&\\n]*")
            .matcher(commands)
            .results()
            .findFirst()
            .orElseThrow()
            .group();
    return Pattern.compile("'([^=']+)=([^']*)'")
        .matcher(command)
        .results()
        .map(entry -> "'" + entry.group(1) + "':'" + entry.group(2) + "'")
        .collect(Collectors.joining(",", "{", "}"));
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
