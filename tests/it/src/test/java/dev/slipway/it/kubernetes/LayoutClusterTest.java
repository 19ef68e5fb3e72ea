package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.it.plan.Layouts;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestGroup;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests clusters whose ids, names, folders, users, ports and labels are not the defaults. */
@Tag("cluster")
@Order(2)
class LayoutClusterTest {
  @RegisterExtension final RealCluster real = RealCluster.connect();

  @Test
  @Repeat
  void scalesVerifiesStopsBacksUpAndMigrates(@TempDir Path folder) throws Exception {
    ClusterSpec two =
        cluster(real.registerNamespace("layout"))
            .zookeeper(
                servers -> servers.servers(1).storage(persistent("1Gi")).layout(Layouts::ofServers))
            .kafka(kafka ->
                kafka
                    .brokers(2)
                    .storage(persistent("1Gi"))
                    .layout(Layouts::ofBrokers)
                    .setting("default.replication.factor", "1")
                    .setting("offsets.topic.replication.factor", "1")
                    .setting("offsets.topic.num.partitions", "2")
                    .setting("transaction.state.log.replication.factor", "1"))
            .expose(nodePortPerBroker())
            .build();
    ClusterSpec one = cluster(two).kafka(kafka -> kafka.brokers(1)).build();
    try (KubernetesDeployment kafka = real.target().deploy(two);
        Ledger ledger = Ledger.open(kafka)) {
      kafka.broker(101).stop();
      kafka.broker(101).start();
      assertThat(kafka.verify(Until.LIMIT).orThrow().results())
          .extracting(ProbeResult::subject)
          .contains("EXTERNAL of broker 100", "EXTERNAL of broker 101");
      assertThat(real.target().diff(two).isEmpty()).isTrue();
      assertThatThrownBy(
              () -> real.target().diff(cluster(two).kafka(brokers -> brokers.firstId(200)).build()))
          .hasMessageContaining("[PLAN-111] kafka.layout");

      real.target().deleteEmptiedVolumes().deploy(one).close();
      ledger.awaitMore(10);
      ledger.check();
      Until.met(() ->
          real.client()
                  .persistentVolumeClaims()
                  .inNamespace("layout")
                  .withName("data-store-1")
                  .get()
              == null);
      assertThat(kafka.backup().to(folder).records()).isGreaterThanOrEqualTo(ledger.size());

      ClusterSpec kraft =
          cluster(one)
              .kraft(controllers ->
                  controllers
                      .controllers(1)
                      .storage(persistent("1Gi"))
                      .layout(Layouts::ofControllers))
              .build();
      if (TestGroup.REPEAT.isSelected()) {
        assertThat(real.target().rehearse(kraft).failures()).isEmpty();
      }
      try (KubernetesDeployment migrated = real.target().deploy(kraft)) {
        ledger.check(migrated);
        migrated.verify(Until.LIMIT).orThrow();
        assertThat(migrated.controller(7).name()).isEqualTo("quorum-0");
      }
    }
  }

  @Test
  @Repeat
  void keepsAnyClusterIdAndRefusesVolumesOfAnotherLayout() {
    String namespace = real.createNamespace("any-id");
    String id = "@shop: $(POD_NAME) \\=1";
    // A new cluster takes the id and the kind of quorum from a claim that has outlived another one.
    real.client()
        .resource(
            new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName("former")
                .addToLabels(Labels.CLUSTER, namespace)
                .addToLabels(Labels.COMPONENT, "controller")
                .addToAnnotations(InternalLabels.CLUSTER_ID, id)
                .addToAnnotations(InternalLabels.QUORUM, InternalLabels.DYNAMIC)
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withNewResources()
                .addToRequests("storage", new Quantity("1Mi"))
                .endResources()
                .endSpec()
                .build())
        .create();
    ClusterSpec spec =
        ephemeralByDefault(
            cluster(namespace)
                .kraft(1)
                .kafka(
                    kafka -> kafka.brokers(1).storage(persistent("1Gi")).layout(Layouts::ofBrokers))
                .secured()
                .inExistingNamespace(namespace)
                .build());

    try (KubernetesDeployment kafka = real.target().deploy(spec)) {
      kafka.broker(100).stop();
      kafka.broker(100).start();
      assertThat(kafka.plan().clusterId()).contains(id);
      kafka.verify(Until.LIMIT).orThrow();
      kafka.delete();
    }

    assertThatThrownBy(() ->
            cluster(spec)
                .kafka(kafka -> kafka.layout(layout -> layout.dataFolder("logs")))
                .deployTo(real.target()))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.DATA_AT_RISK))
        .hasMessageContainingAll("data-store-0", "layout");
  }
}
