package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.plan.Endpoint;
import dev.slipway.dsl.Sentence;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testkit.TestClient;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests clusters that follow each other in one child JVM. Other tests would take its place. */
@Isolated
class WarmStartTest {
  private static final EmbeddedTarget TARGET = EmbeddedTarget.create();

  private static Sentence nodes(String kind) {
    return (kind.equals("ZooKeeper") ? cluster().zookeeper(1) : cluster().kraft())
        .kafka(brokers -> brokers.brokers(2).version(kind.equals("4.3") ? "4.3.1" : "3.9.2"));
  }

  /** Returns the first child JVM of a cluster. */
  private static ProcessHandle process(EmbeddedDeployment kafka) throws IOException {
    String record = Files.readAllLines(kafka.folder().resolve(".slipway-processes")).get(0);
    return ProcessHandle.of(Long.parseLong(record.split("\\D", 2)[0])).orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ZooKeeper", "4.3"})
  void showsNothingOfClusterBefore(String kind) throws Exception {
    ConfigResource brokers = new ConfigResource(ConfigResource.Type.BROKER, "");
    EmbeddedDeployment first = nodes(kind).deployTo(TARGET);
    ProcessHandle jvm = process(first);
    String id;
    try (first;
        Admin admin = Admin.create(first.clientSettings());
        TestClient client = TestClient.of(first)) {
      id = admin.describeCluster().clusterId().get();
      client.createTopic("earlier", 2).send("record");
      admin
          .incrementalAlterConfigs(
              Map.of(
                  brokers,
                  List.of(
                      new AlterConfigOp(
                          new ConfigEntry("log.retention.ms", "1234567"),
                          AlterConfigOp.OpType.SET))))
          .all()
          .get();
      first.broker(1).stop();
    }
    assertThat(first.folder()).doesNotExist();
    Endpoint address = Endpoint.parse(first.bootstrapServers().split(",", 2)[0]);
    assertThatThrownBy(() -> new Socket(address.host(), address.port()).close())
        .isInstanceOf(ConnectException.class);

    try (EmbeddedDeployment second = nodes(kind).deployTo(TARGET);
        Admin admin = Admin.create(second.clientSettings())) {
      first.close();

      assertThat(process(second)).isEqualTo(jvm);
      assertThat(admin.describeCluster().clusterId().get()).isNotEqualTo(id);
      assertThat(admin.listTopics().names().get()).isEmpty();
      assertThat(
              admin
                  .describeConfigs(List.of(brokers))
                  .values()
                  .values()
                  .iterator()
                  .next()
                  .get()
                  .get("log.retention.ms"))
          .isNull();
      second.verify().orThrow();
      assertThat(second.folder().resolve("kafka-host.log")).content().doesNotContain("earlier");
      assertThat(second.nodes())
          .allSatisfy(node -> assertThat(node.log()).content().doesNotContain("earlier-", id));
    }
  }

  @Test
  @Tag("thorough")
  void takesOtherJvmIfItMust() throws Exception {
    ProcessHandle jvm;
    try (EmbeddedDeployment kafka = nodes("ZooKeeper").deployTo(TARGET)) {
      jvm = process(kafka);
    }
    try (EmbeddedDeployment otherSettings =
        cluster()
            .zookeeper(servers -> servers.servers(1).setting("jute.maxbuffer", "2000000"))
            .kafka(2)
            .deployTo(TARGET)) {
      assertThat(process(otherSettings)).isNotEqualTo(jvm);
    }
    ProcessHandle own;
    try (EmbeddedDeployment cold = nodes("ZooKeeper").deployTo(TARGET.withoutWarmStart())) {
      own = process(cold);
    }
    assertThat(own).isNotEqualTo(jvm);
    assertThat(own.isAlive()).isFalse();

    jvm.destroyForcibly();
    jvm.onExit().get();

    try (EmbeddedDeployment afterKill = nodes("ZooKeeper").deployTo(TARGET)) {
      afterKill.verify().orThrow();
    }
  }

  @Test
  @Tag("thorough")
  void endsJvmOfPausedOrKilledNode() throws Exception {
    ProcessHandle paused;
    try (EmbeddedDeployment kafka = cluster().kraft().kafka(1).deployTo(TARGET)) {
      paused = process(kafka);
      kafka.broker(0).pause();
    }
    assertThat(paused.isAlive()).isFalse();

    try (EmbeddedDeployment kafka = cluster().kraft().kafka(1).deployTo(TARGET)) {
      kafka.broker(0).kill();
      kafka.broker(0).start();
      kafka.verify().orThrow();
    }
  }
}
