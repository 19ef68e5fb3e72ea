package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.it.embedded.MetadataMode;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests changes of clusters without volumes. A pod's data is lost when it ends, so another node
 * needs a copy first.
 */
@Tag("cluster")
class WithoutVolumesClusterTest {
  @RegisterExtension final RealCluster real = RealCluster.connect();

  private static ClusterSpec combinedBrokers(String name, int brokers) {
    return ephemeralByDefault(cluster(name).kraft().kafka(brokers).build());
  }

  /**
   * Tests scaling from one broker to three. The first broker restarts to get the addresses of the
   * others. The first deployment is killed when it has stored the new members of the quorum, before
   * any of them has joined.
   */
  @Test
  @Repeat
  void scalesFromOneToThreeWithoutRecordLoss() throws Exception {
    String name = real.registerNamespace("many-of-one");
    KubernetesTarget target = real.target();
    try (KubernetesDeployment one = target.deploy(combinedBrokers(name, 1));
        Ledger ledger = Ledger.open(one)) {
      ledger.awaitMore(50);
      KubernetesTarget killed =
          target.progress(event -> {
            if (event.message().contains("the quorum will have")) {
              throw new IllegalCallerException("killed");
            }
          });
      assertThatThrownBy(() -> killed.deploy(combinedBrokers(name, 3)))
          .isInstanceOf(IllegalCallerException.class);

      try (KubernetesDeployment three = target.deploy(combinedBrokers(name, 3))) {
        ledger.awaitMore(50);
        ledger.check();
        three.verify(Until.LIMIT).orThrow();
      }
    }
  }

  /**
   * Tests that topics have an additional replica while there are three brokers, and that writes
   * succeed with either number.
   */
  @ParameterizedTest
  @MethodSource("dev.slipway.it.embedded.MetadataMode#zooKeeper")
  @Repeat
  void adjustsReplicasToNumberOfBrokers(MetadataMode mode) throws Exception {
    String name = real.registerNamespace(mode.named("two-three-two"));
    KubernetesTarget target = real.target();
    ClusterSpec spec = ephemeralByDefault(mode.begin(name, 1).kafka(2).build());
    try (KubernetesDeployment kafka = target.deploy(spec);
        Ledger ledger = Ledger.open(kafka)) {
      ledger.awaitMore(50);

      target.deploy(cluster(spec).kafka(brokers -> brokers.brokers(3)).build()).close();
      ledger.awaitMore(50);
      target.deploy(spec).close();

      kafka.broker(0).stop();
      ledger.awaitMore(50);
      kafka.broker(0).start();
      ledger.check();
      assertThat(kafka.verify(Until.LIMIT).orThrow().notes()).isEmpty();
    }
  }

  /**
   * Tests that the only controller isn't restarted when a broker is added. Its restart would delete
   * every topic.
   */
  @Test
  @Repeat
  void keepsSingleControllerRunningAndRefusesDataLoss() throws Exception {
    String name = real.registerNamespace("one-who-knows");
    KubernetesTarget target = real.target();
    ClusterSpec spec = ephemeralByDefault(cluster(name).kraft(1).kafka(1).build());
    try (KubernetesDeployment kafka = target.deploy(spec);
        Ledger ledger = Ledger.open(kafka)) {
      ledger.awaitMore(50);

      target.deploy(cluster(spec).kafka(brokers -> brokers.brokers(2)).build()).close();

      ledger.awaitMore(50);
      assertThatThrownBy(() -> target.deploy(spec))
          .isInstanceOf(ApplyException.class)
          .satisfies(hasCode(FailureCode.DATA_AT_RISK))
          .hasMessageContaining("only remaining broker");
      ledger.awaitMore(50);
      ledger.check();
    }
  }

  /**
   * Tests that controllers leave the quorum only while all are running, since the remaining ones
   * may be needed for it.
   */
  @Test
  @Repeat
  void removesControllersOnlyWhileAllRun() throws Exception {
    String name = real.registerNamespace("stopped-leaves");
    KubernetesTarget target = real.target();
    ClusterSpec spec = ephemeralByDefault(cluster(name).kraft(3).kafka(2).build());
    try (KubernetesDeployment kafka = target.deploy(spec);
        Ledger ledger = Ledger.open(kafka)) {
      ledger.awaitMore(50);
      kafka.controller(10_000).stop();
      ClusterSpec fewer = cluster(spec).kraft(quorum -> quorum.controllers(1)).build();
      assertThatThrownBy(() -> target.deploy(fewer))
          .isInstanceOf(ApplyException.class)
          .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE))
          .hasMessageContaining("nodes of stopped-leaves-controller are stopped");

      kafka.controller(10_000).start();
      target.deploy(fewer).close();

      ledger.awaitMore(50);
      ledger.check();
    }
  }

  /**
   * Tests that a change doesn't restart the only server with the complete metadata while the others
   * are stopped. These start without data, so the deployment stops until one of them is exempt from
   * the validation.
   */
  @Test
  @Repeat
  void doesNotRestartLastServerWithData() throws Exception {
    String name = real.registerNamespace("survivors");
    KubernetesTarget target = real.target();
    ClusterSpec spec = ephemeralByDefault(cluster(name).zookeeper(3).kafka(1).build());
    try (KubernetesDeployment kafka = target.deploy(spec);
        Ledger ledger = Ledger.open(kafka)) {
      ledger.awaitMore(50);
      kafka.server(1).stop();
      kafka.server(2).stop();

      ClusterSpec changed =
          cluster(spec)
              .zookeeper(servers -> servers.setting("globalOutstandingLimit", "900"))
              .build();
      assertThatThrownBy(() -> target.deploy(changed))
          .isInstanceOf(NotReadyException.class)
          .satisfies(hasCode(FailureCode.NODES_NOT_READY))
          .hasMessageContaining("the data is on survivors-zookeeper-2");
      new PodShell(real.client(), name, name + "-zookeeper-0")
          .run("rm -f /data/zookeeper/version-2/*Epoch; touch /data/zookeeper/initialize; kill 1");
      target.deploy(changed).close();

      ledger.awaitMore(50);
      ledger.check();
      kafka.verify(Until.LIMIT).orThrow();
    }
  }
}
