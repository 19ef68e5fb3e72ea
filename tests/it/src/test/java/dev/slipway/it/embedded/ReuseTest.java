package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests reused clusters, whose runs each get a new cluster at the same address. */
@Tag("thorough")
class ReuseTest {
  private static final EmbeddedTarget REUSED = EmbeddedTarget.create().reused();

  /** A name that no other test and no earlier run of this test uses. */
  private final String name = "reuse-" + UUID.randomUUID().toString().substring(0, 8);

  private ClusterSpec spec =
      cluster(name).zookeeper(1).kafka(kafka -> kafka.brokers(2).topic("own")).build();

  private boolean isUsed;

  private EmbeddedDeployment deploy() {
    isUsed = true;
    return REUSED.deploy(spec);
  }

  @AfterEach
  void deleteCluster() {
    if (isUsed) {
      REUSED.deploy(spec).delete();
    }
  }

  /** Tests a cluster in the warm server, and two that need a JVM of their own. */
  @ParameterizedTest
  @ValueSource(strings = {"default", "heap", "secured"})
  void givesNextRunNewClusterAtSameAddress(String kind) throws Exception {
    if (kind.equals("heap")) {
      spec =
          cluster(name)
              .kraft()
              .kafka(k -> k.brokers(1).topic("own").resources(r -> r.heap("256Mi")))
              .build();
    } else if (kind.equals("secured")) {
      spec = cluster(name).kraft().kafka(k -> k.brokers(1).topic("own")).secured().build();
    }
    String address;
    try (EmbeddedDeployment kafka = deploy();
        Admin admin = Admin.create(kafka.clientSettings())) {
      address = kafka.bootstrapServers();
      admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
    }

    try (EmbeddedDeployment kafka = deploy();
        Admin admin = Admin.create(kafka.clientSettings())) {
      assertThat(kafka.isReused()).isTrue();
      assertThat(kafka.bootstrapServers()).isEqualTo(address);
      assertThat(admin.listTopics().names().get()).containsExactly("own");
      kafka.verify().orThrow();
    }
  }

  /** Tests a client that outlives its run, and connects to the cluster that waits. */
  @Test
  @Repeat
  void discardsClusterThatFormerClientHasUsed() throws Exception {
    EmbeddedDeployment run = deploy();
    String address = run.bootstrapServers();
    try (Admin admin = Clients.admin(address);
        KafkaConsumer<String, String> left = Clients.consumer(address, "left-polling")) {
      run.close();
      left.subscribe(List.of("own"));
      Until.met(() -> {
        left.poll(Duration.ofMillis(100));
        return !admin.listConsumerGroups().all().get().isEmpty();
      });
    }

    try (EmbeddedDeployment kafka = deploy();
        Admin admin = Clients.admin(address)) {
      assertThat(kafka.bootstrapServers()).isEqualTo(address);
      assertThat(admin.listConsumerGroups().all().get()).isEmpty();
    }
  }

  @Test
  void givesOverlappingRunItsOwnCluster() throws Exception {
    String address;
    try (EmbeddedDeployment kafka = deploy();
        EmbeddedDeployment other = deploy()) {
      address = kafka.bootstrapServers();
      assertThat(other.bootstrapServers()).isNotEqualTo(address);
      Clients.write(other.bootstrapServers(), "own", "of the other");
      other.broker(1).stop();
      Clients.write(address, "own", "one");
      assertThat(Clients.read(address, "own", 1)).containsExactly("one");
    }

    try (EmbeddedDeployment kafka = deploy()) {
      assertThat(kafka.bootstrapServers()).isEqualTo(address);
    }
  }

  @Test
  @Repeat
  void survivesInterruptedThread() throws Exception {
    try (EmbeddedDeployment kafka = deploy()) {
      Thread.currentThread().interrupt();

      assertThatThrownBy(this::deploy)
          .isInstanceOf(NotReadyException.class)
          .satisfies(hasCode(FailureCode.INTERRUPTED));
      assertThatThrownBy(() -> kafka.broker(1).stop())
          .isInstanceOf(NotReadyException.class)
          .satisfies(hasCode(FailureCode.INTERRUPTED));

      assertThat(Thread.interrupted()).isTrue();
      Until.met(() -> kafka.broker(1).state() == ClusterNode.State.STOPPED);
      kafka.broker(1).start();
      kafka.verify().orThrow();
    }
  }

  @Test
  void doesNotReuseClusterWithNamedPorts() {
    ClusterSpec named =
        cluster(name)
            .zookeeper(1)
            .kafka(1)
            .expose(nodePortPerBroker().from(FreePorts.base(1)))
            .build();

    try (EmbeddedDeployment kafka = REUSED.deploy(named)) {
      assertThat(kafka.isReused()).isFalse();
    }
  }

  @Test
  void refusesOptionsThatPreventSharing(@TempDir Path data) {
    assertThatThrownBy(REUSED::oneProcessPerNode)
        .hasMessage(
            "reused() can't be combined with oneProcessPerNode(), since the warm server has the cluster.\n  fix: remove reused()");
    assertThatThrownBy(() -> REUSED.dataIn(data))
        .hasMessageStartingWith("reused() can't be combined with dataIn(" + data);
    assertThatThrownBy(() -> EmbeddedTarget.create().reused(Duration.ZERO))
        .hasMessage("idle timeout of reused(...): 0 s (expected: positive)");
  }
}
