package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.dsl.Sentence;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.KafkaPermissions;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that a running plaintext cluster becomes a secured one and back, while a client writes. */
@Tag("cluster")
@Order(5)
class SecurityMigrationClusterTest {
  @RegisterExtension final RealCluster real = RealCluster.connect();

  @Test
  @Repeat
  void revertsSingleNode() throws Exception {
    ClusterSpec plaintext =
        cluster(real.registerNamespace("from-tls"))
            .kraft()
            .kafka(kafka -> kafka.brokers(1).storage(persistent("1Gi")))
            .expose(nodePortPerBroker())
            .build();
    ClusterSpec secured =
        cluster(plaintext)
            .secured(security ->
                security
                    .plaintext("external", "clients move to plaintext")
                    .user("all", user -> user.authentication(Authentication.NONE).admin(true)))
            .build();
    try (KubernetesDeployment kafka = real.target().deploy(secured);
        Ledger ledger = Ledger.open(kafka)) {
      ledger.awaitMore(10);
      revert(plaintext);
      ledger.awaitMore(10);
      ledger.check();
    }
  }

  @Test
  @Repeat
  void migratesCombinedNodes() throws Exception {
    migrate(cluster("to-tls").kraft().kafka(kafka -> kafka.brokers(3).storage(persistent("1Gi"))));
  }

  @Test
  @Repeat
  void migratesWithZooKeeper() throws Exception {
    migrate(cluster("to-tls-zk").zookeeper(3).kafka(2));
  }

  @Test
  @Repeat
  void migratesControllersOfKafka4WithoutVolumes() throws Exception {
    migrate(cluster("to-tls-4").kraft(3).kafka(kafka -> kafka.brokers(2).version("4.3.1")));
  }

  private void migrate(Sentence nodes) throws Exception {
    ClusterSpec plaintext =
        cluster(ephemeralByDefault(nodes.build()))
            .kafka(kafka -> kafka.topic("payments"))
            .expose(nodePortPerBroker())
            .build();
    ClusterSpec secured =
        cluster(plaintext)
            .secured(security ->
                security
                    .plaintext("external", "clients move to TLS")
                    .user(
                        "former",
                        user ->
                            user.authentication(Authentication.NONE)
                                .produce("slipway-ledger-*")
                                .consume("slipway-ledger-*"))
                    .user("billing", user -> user.produce("payments")))
            .build();
    real.registerNamespace(plaintext.name());
    KubernetesTarget target = real.target();
    try (KubernetesDeployment kafka = target.deploy(plaintext);
        Ledger ledger = Ledger.open(kafka)) {
      assertThat(target.diff(secured).toString())
          .contains("4 more times, one node at a time, until they use TLS");
      assertThatThrownBy(() -> killedInThirdStage(target).deploy(secured))
          .isInstanceOf(IllegalCallerException.class);

      try (KubernetesDeployment attached = target.attach(secured.name());
          KubernetesDeployment migrated = target.deploy(attached.plan().spec())) {
        migrated.verify(Until.LIMIT).orThrow();
        KafkaPermissions.assertWritesOnly("payments", migrated.clientSettings("billing"));
      }
      assertThat(target.diff(secured).changes()).isEmpty();
      ledger.awaitMore(10);

      revert(plaintext);
      ledger.awaitMore(10);
      ledger.check();
    }
  }

  /**
   * Returns a target that ends a deployment when only one node has restarted in the third stage.
   */
  private static KubernetesTarget killedInThirdStage(KubernetesTarget target) {
    AtomicBoolean begun = new AtomicBoolean();
    AtomicInteger restarts = new AtomicInteger();
    return target.progress(event -> {
      begun.compareAndSet(false, event.message().startsWith("stage 2 "));
      if (begun.get()
          && event.phase().equals("restart")
          && !event.message().contains(" waits: ")
          && restarts.incrementAndGet() == 2) {
        throw new IllegalCallerException("killed");
      }
    });
  }

  private void revert(ClusterSpec plaintext) {
    try (KubernetesDeployment reverted = real.target().deploy(plaintext)) {
      reverted.verify(Until.LIMIT).orThrow();
    }
    assertThat(real.client().secrets().inNamespace(plaintext.name()).list().getItems()).isEmpty();
  }
}
