package dev.slipway.it.kubernetes;

import static dev.slipway.core.model.StorageSpec.persistent;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.ManagedClusterStatus;
import dev.slipway.testing.ManualShell;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Follows the runbook for a claim that is being deleted, with the commands that Slipway prints. */
@Tag("cluster")
@Repeat
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "runs the commands with bash")
class TerminatingClaimsClusterTest {

  private static final String PAGE = "terminating-pvc.md";
  private static final TopicPartition LEDGER = new TopicPartition("ledger", 0);
  private static final List<String> RECORDS =
      IntStream.range(0, 300).mapToObj(Integer::toString).toList();

  @RegisterExtension private final RealCluster real = RealCluster.connect();
  private final KubernetesClient client = real.client();
  private final String name = real.registerNamespace("terminating");
  private final String pod = name + "-broker-0";
  private final Resource<PersistentVolumeClaim> claim =
      client.persistentVolumeClaims().inNamespace(name).withName("data-" + pod);

  @Test
  void savesVolumeAndGivesItUp(@TempDir Path folder) throws Exception {
    try (KubernetesDeployment kafka = real.target().deploy(spec("500"))) {
      write(kafka);
    }
    patch(claim, "{\"metadata\":{\"annotations\":{\"example.com/note\":\"Ann's \\\"$HOME\\\"\"}}}");
    PersistentVolumeClaim former = claim.require();
    Resource<PersistentVolume> volume =
        client.persistentVolumes().withName(former.getSpec().getVolumeName());
    ManualShell manual =
        new ManualShell(folder)
            .replacing("orders", name)
            .replacing("broker-1", "broker-0")
            .replacing("VOLUME", former.getSpec().getVolumeName());
    try {
      claim.delete();

      assertThatThrownBy(() -> real.target().deploy(spec("400")))
          .satisfies(hasCode(FailureCode.DATA_AT_RISK))
          .hasMessageContaining("nothing was changed");
      assertThat(status().phase()).isEqualTo(ManagedClusterStatus.Phase.DEGRADED);
      String advice = status().nodes().get(0).reason();
      try (KubernetesDeployment kafka = real.target().attach(name)) {
        assertThat(kafka.diagnose().toString()).contains(advice);
        // The volume stays while its pod runs.
        assertThat(read(kafka)).isEqualTo(RECORDS);
      }

      assertThat(manual.follow(PAGE, "Check")).contains(advice);
      manual.follow(PAGE, "Step 1: Protect all volumes");
      assertThat(volume.require().getSpec().getPersistentVolumeReclaimPolicy()).isEqualTo("Retain");
      manual.execute(
          advice
              .lines()
              .filter(line -> line.strip().startsWith("kubectl "))
              .collect(Collectors.joining("\n")));
      manual.follow(PAGE, "Step 3: Check the result");

      PersistentVolumeClaim saved = claim.require();
      assertThat(saved.getSpec().getVolumeName()).isEqualTo(former.getSpec().getVolumeName());
      assertThat(saved.getMetadata().getLabels()).isEqualTo(former.getMetadata().getLabels());
      assertThat(saved.getMetadata().getAnnotations())
          .containsEntry("example.com/note", "Ann's \"$HOME\"");
      assertThat(status().phase()).isEqualTo(ManagedClusterStatus.Phase.READY);
      assertThat(real.target().diff(spec("500")).steps()).isEmpty();
      try (KubernetesDeployment kafka = real.target().deploy(spec("400"))) {
        assertThat(kafka.diagnose().isHealthy()).isTrue();
        assertThat(read(kafka)).isEqualTo(RECORDS);
      }
    } finally {
      patch(volume, "{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Delete\"}}");
    }

    claim.delete();
    String advice = status().nodes().get(0).reason();
    assertThat(volume.require().getStatus().getPhase()).isEqualTo("Bound");

    assertThat(advice).endsWith(manual.commands(PAGE, "Give up a volume instead"));
    manual.follow(PAGE, "Give up a volume instead");

    // The volume ends with its pod.
    Until.met(() -> volume.get() == null);
  }

  private ClusterSpec spec(String queuedRequests) {
    return cluster(name)
        .kraft()
        .kafka(kafka ->
            kafka
                .brokers(1)
                .storage(persistent("1Gi"))
                .setting("queued.max.requests", queuedRequests)
                .topic(LEDGER.topic(), topic -> topic.partitions(1)))
        .build();
  }

  private ManagedClusterStatus status() {
    return real.target().status(name, name);
  }

  private static void patch(Resource<?> object, String json) {
    object.patch(PatchContext.of(PatchType.JSON_MERGE), json);
  }

  private static void write(KubernetesDeployment kafka) throws Exception {
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            kafka.clientSettings(), new StringSerializer(), new StringSerializer())) {
      for (String value : RECORDS) {
        producer.send(new ProducerRecord<>(LEDGER.topic(), value)).get();
      }
    }
  }

  private static List<String> read(KubernetesDeployment kafka) throws Exception {
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(
            kafka.clientSettings(), new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(LEDGER));
      consumer.seekToBeginning(List.of(LEDGER));
      long end = consumer.endOffsets(List.of(LEDGER)).getOrDefault(LEDGER, 0L);
      List<String> values = new ArrayList<>();
      Until.met(() -> {
        consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
        return consumer.position(LEDGER) >= end;
      });
      return values;
    }
  }
}
