package dev.slipway.it.kubernetes;

import static dev.slipway.core.model.StorageSpec.persistent;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.it.embedded.MigratedClusters.assertElectsLeaders;
import static dev.slipway.it.embedded.MigratedClusters.assertFilled;
import static dev.slipway.it.embedded.MigratedClusters.fill;
import static dev.slipway.it.embedded.MigratedClusters.reelect;
import static dev.slipway.it.embedded.MigratedClusters.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.slipway.core.migration.MetadataInventory.Kind;
import dev.slipway.core.migration.Rehearsal;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.plan.ControllerPlan;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.KafkaPermissions;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the migration of running clusters from ZooKeeper to KRaft, while a client writes. */
@Tag("cluster")
@Order(1)
@Repeat
class KraftMigrationClusterTest {
  @RegisterExtension final RealCluster real = RealCluster.connect();

  private ClusterSpec withZooKeeper(String name, int servers, int brokers) {
    return cluster(real.registerNamespace(name))
        .zookeeper(zookeeper -> zookeeper.servers(servers).storage(persistent("1Gi")))
        .kafka(kafka ->
            kafka
                .brokers(brokers)
                .setting("offsets.topic.num.partitions", "3")
                .storage(persistent("1Gi")))
        .expose(nodePortPerBroker())
        .build();
  }

  @Test
  void reachesKafka4InThreeDeployments() throws Exception {
    ClusterSpec zookeeper = withZooKeeper("to-kraft", 1, 2);
    ClusterSpec kraft = cluster(zookeeper).kraft(1).build();
    List<String> restarts = new CopyOnWriteArrayList<>();
    KubernetesTarget target =
        real.target()
            .progress(event -> {
              if (event.phase().equals("restart") && event.message().endsWith(" is stopping")) {
                restarts.add(event.message());
              }
            });
    try (KubernetesDeployment kafka = target.deploy(zookeeper);
        Ledger ledger = Ledger.open(kafka)) {
      fill(kafka, "before");
      Rehearsal rehearsal = target.rehearse(kraft);
      System.out.println(rehearsal);
      assertThat(rehearsal.failures()).isEmpty();
      assertThat(rehearsal.after()).contains(rehearsal.before());
      assertThat(rehearsal.before().of(Kind.QUOTAS)).hasSize(3);
      assertThat(target.diff(kraft).explain())
          .containsSubsequence(
              "phase CONTROLLERS",
              "phase DUAL_WRITE",
              "restart all brokers",
              "phase KRAFT_BROKERS",
              "a rollback is possible",
              "phase FINALIZATION",
              "no rollback",
              "remove ZooKeeper")
          .doesNotContain("restart Pod");

      target.holdBeforeFinalizing().deploy(kraft).close();
      assertThat(target.holdBeforeFinalizing().diff(kraft).changes()).isEmpty();
      try (KubernetesDeployment held = target.attach(kraft.name())) {
        held.verify(Until.LIMIT).orThrow();
        assertThatThrownBy(held::delete).hasMessageContaining("it migrates to KRaft");
      }
      interrupt(kraft, Phase.FINALIZATION, "restart", 1);
      target.deploy(kraft).close();
      assertThat(restarts).as("each broker twice, each controller once").hasSize(2 * 2 + 1);
      assertThat(target.diff(kraft).changes()).isEmpty();
      assertThat(real.client().pods().inNamespace(kraft.name()).list().getItems()).hasSize(2 + 1);

      try (KubernetesDeployment upgraded =
          target.deploy(cluster(kraft).kafka(brokers -> brokers.version("4.3.1")).build())) {
        upgraded.verify(Until.LIMIT).orThrow();
        assertFilled(upgraded, "before");
      }
      ledger.awaitMore(10);
      ledger.check();
    }
  }

  @Test
  void continuesAndRollsBackAfterInterruptionInEachPhase() throws Exception {
    ClusterSpec zookeeper = withZooKeeper("kraft-killed", 1, 2);
    ClusterSpec kraft = cluster(zookeeper).kraft(1).build();
    try (KubernetesDeployment kafka = real.target().deploy(zookeeper);
        Ledger ledger = Ledger.open(kafka)) {
      fill(kafka, "before");
      interrupt(kraft, Phase.CONTROLLERS, "apply", 1);
      real.target().deploy(zookeeper).close();
      interrupt(kraft, Phase.DUAL_WRITE, "restart", 2);
      real.target().deploy(zookeeper).close();
      interrupt(kraft, Phase.KRAFT_BROKERS, "restart", 2);
      fill(kafka, "during");
      interrupt(zookeeper, Phase.BROKER_ROLLBACK, "restart", 1);
      interrupt(zookeeper, Phase.CONTROLLER_REMOVAL, "restart", 2);
      assertRollsBack(zookeeper, "during");
      assertFilled(kafka, "before");
      ledger.awaitMore(10);
      ledger.check();
    }
  }

  @Test
  void finalizesSecuredClusterAndReusesItsVolumes() throws Exception {
    ClusterSpec zookeeper =
        cluster(withZooKeeper("kraft-tls", 3, 2))
            .inNamespaces(real.registerNamespace("kraft-tls-zk"), "kraft-tls")
            .secured(security -> security.user("billing", user -> user.produce("before")))
            .build();
    ClusterSpec kraft = cluster(zookeeper).kraft(3).build();
    try (KubernetesDeployment kafka = real.target().deploy(zookeeper);
        Ledger ledger = Ledger.open(kafka)) {
      fill(kafka, "before");
      interrupt(kraft, Phase.DUAL_WRITE, "restart", 2);
      interrupt(kraft, Phase.KRAFT_BROKERS, "restart", 2);
      interrupt(kraft, Phase.FINALIZATION, "restart", 1);
      assertThatThrownBy(() -> real.target().deploy(zookeeper))
          .hasMessageContaining("can't be rolled back");
      // This is between the removal of ZooKeeper and the storing of the new specification.
      interrupt(kraft, Phase.FINALIZATION, "migration", 2);
      try (KubernetesDeployment migrated = real.target().deploy(kraft)) {
        assertThat(real.client().secrets().inNamespace("kraft-tls-zk").list().getItems()).isEmpty();
        ledger.check();
        migrated.verify(Until.LIMIT).orThrow();
        kafka.delete();
        assertThat(real.client().pods().inNamespace(kraft.name()).list().getItems()).isEmpty();
      }
      try (KubernetesDeployment again = real.target().deploy(kraft)) {
        ledger.check(again);
        KafkaPermissions.assertWritesOnly("before", again.clientSettings("billing"));
      }
    }
  }

  @Test
  void rollsBackFromEachPhaseAfterTenElections() throws Exception {
    ClusterSpec zookeeper = withZooKeeper("kraft-back", 1, 2);
    ClusterSpec kraft = cluster(zookeeper).kraft(1).build();
    try (KubernetesDeployment kafka = real.target().deploy(zookeeper);
        Ledger ledger = Ledger.open(kafka)) {
      for (Phase phase : List.of(Phase.KRAFT_BROKERS, Phase.CONTROLLERS, Phase.DUAL_WRITE)) {
        try (KubernetesDeployment waiting =
            real.target().deploy(until(Phase.CONTROLLERS, zookeeper, kraft))) {
          reelect(waiting, 10);
        }
        String name = phase.name().toLowerCase(Locale.ROOT).replace('_', '-');
        real.target().deploy(until(phase, zookeeper, kraft)).close();
        fill(kafka, name);
        assertRollsBack(zookeeper, name);
      }
      ledger.awaitMore(10);
      ledger.check();
    }
  }

  @Test
  void rollsBackWithoutControllersOnlyOnRequest() throws Exception {
    ClusterSpec zookeeper = withZooKeeper("kraft-silent", 1, 2);
    try (KubernetesDeployment kafka = real.target().deploy(zookeeper);
        KubernetesDeployment held =
            real.target().holdBeforeFinalizing().deploy(cluster(zookeeper).kraft(1).build());
        Ledger ledger = Ledger.open(kafka)) {
      fill(kafka, "during");
      ledger.awaitMore(10);
      held.controller(ControllerPlan.FIRST_ID).stop();

      Until.expected(
          Duration.ofSeconds(10),
          limit -> catchThrowable(() -> real.target().readyWithin(limit).deploy(zookeeper).close()),
          failure ->
              assertThat(failure)
                  .hasMessageContainingAll(
                      "the rollback can't begin", "discardMetadataDifferences()"));

      try (KubernetesDeployment back =
          real.target().discardMetadataDifferences().deploy(zookeeper)) {
        assertThat(
                real.client()
                    .persistentVolumeClaims()
                    .inNamespace(zookeeper.name())
                    .list()
                    .getItems())
            .hasSize(back.nodes().size() + 1);
        assertFilled(back, "during");
        back.verify(Until.LIMIT).orThrow();
      }
      ledger.awaitMore(10);
      ledger.check();
    }
  }

  private void assertRollsBack(ClusterSpec zookeeper, String name) throws Exception {
    try (KubernetesDeployment back = real.target().deploy(zookeeper)) {
      assertThat(real.target().diff(zookeeper).changes()).isEmpty();
      assertThat(
              real.client()
                  .persistentVolumeClaims()
                  .inNamespace(zookeeper.name())
                  .list()
                  .getItems())
          .hasSize(back.nodes().size());
      assertFilled(back, name);
      assertElectsLeaders(back, name);
    }
  }

  /** Ends a deployment at a progress message of one kind, counted from the beginning of a phase. */
  private void interrupt(ClusterSpec spec, Phase phase, String kind, int count) {
    AtomicBoolean begun = new AtomicBoolean();
    AtomicInteger left = new AtomicInteger(count);
    KubernetesTarget target =
        real.target()
            .progress(event -> {
              if (begun.get()
                  && event.phase().equals(kind)
                  && !event.message().contains(" waits: ")
                  && left.decrementAndGet() == 0) {
                throw new IllegalCallerException("interrupted");
              }
              begun.compareAndSet(false, event.message().contains("phase " + phase + " begins"));
            });
    assertThatThrownBy(() -> target.deploy(spec)).isInstanceOf(IllegalCallerException.class);
  }
}
