package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.KafkaPermissions;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests secured clusters: TLS, authentication by certificates, and permissions. */
class SecurityTest {
  private static ClusterSpec secured() {
    return cluster("secured")
        .zookeeper(3)
        .kafka(kafka -> kafka.brokers(2).topic("payments").topic("salaries"))
        .secured(security ->
            security.user(
                "checkout", user -> user.produce("payments").consume("pay*").group("checkout")))
        .build();
  }

  @Test
  @Tag("thorough")
  void securesEachKindOfListener() throws Exception {
    try (EmbeddedDeployment kafka =
        EmbeddedTarget.create().deploy(SecuredClusters.withEachListener("each"))) {
      SecuredClusters.assertEachListenerIsSecured(kafka);

      List<String> credentials = new ArrayList<>();
      StringBuilder visible = new StringBuilder(kafka.plan().describe() + kafka);
      try (Stream<Path> files = Files.walk(kafka.folder(), 2)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String text = Files.readString(file, StandardCharsets.ISO_8859_1);
          if (file.toString().matches(".*[.](pem|password|token)")) {
            credentials.add(text);
          } else {
            visible.append(text);
          }
        }
      }
      SecuredClusters.assertNotLeaked(credentials, visible.toString());
      if (!OS.WINDOWS.isCurrentOs()) {
        assertThat(Files.getPosixFilePermissions(kafka.folder().resolve("tls")))
            .isEqualTo(PosixFilePermissions.fromString("rwx------"));
      }
    }
  }

  @Test
  @Tag("thorough")
  @Repeat
  void reusesClusterWithZooKeeperAndPasswords() throws Exception {
    ClusterSpec spec =
        cluster("reused-secured")
            .zookeeper(1)
            .kafka(kafka -> kafka.brokers(1).topic("payments"))
            .secured(security ->
                security
                    .listener("client", Authentication.SCRAM_SHA_512)
                    .user("checkout", user -> user.produce("payments")))
            .build();
    EmbeddedTarget target = EmbeddedTarget.create().reused();
    String address;
    try (EmbeddedDeployment first = target.deploy(spec)) {
      address = first.bootstrapServers();
      send(first.clientSettings(), "payments");
    }
    EmbeddedDeployment second = target.deploy(spec);
    try {
      assertThat(second.bootstrapServers()).isEqualTo(address);
      KafkaPermissions.assertWritesOnly("payments", second.clientSettings("checkout"));
    } finally {
      second.delete();
    }
  }

  @Test
  @Tag("thorough")
  void permitsOnlyWhatIsSpecifiedWithZooKeeper() throws Exception {
    try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(secured())) {
      assertThat(kafka.verify().orThrow().results())
          .extracting(ProbeResult::probe)
          .contains("authentication");

      Map<String, Object> checkout = kafka.clientSettingsAs("checkout");
      send(checkout, "payments");
      assertThatThrownBy(() -> send(checkout, "salaries"))
          .isInstanceOf(ExecutionException.class)
          .hasCauseInstanceOf(TopicAuthorizationException.class);
      assertThatThrownBy(() -> kafka.clientSettingsAs("unknown"))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessage("user: unknown (expected: one of [checkout])");

      Map<String, Object> anonymous = kafka.clientSettings();
      anonymous.keySet().removeIf(setting -> setting.startsWith("ssl.keystore"));
      try (Admin admin = Admin.create(anonymous)) {
        assertThatThrownBy(() -> admin.listTopics().names().get())
            .hasCauseInstanceOf(SslAuthenticationException.class);
      }

      Endpoint server = kafka.plan().servers().get(0).client();
      assertThat(status(server, kafka, "slipway-node")).contains("Mode: ");
      assertThatThrownBy(() -> status(server, kafka, "checkout")).isInstanceOf(IOException.class);

      BigInteger renewed = kafka.renewCertificates().get("client");
      assertThat(SecuredClusters.serialNumbers(kafka, "client")).containsExactly(renewed, renewed);

      KafkaPermissions.allowAll(kafka.clientSettings(), "*");
      Until.expected(
          Duration.ofSeconds(10),
          kafka::verify,
          report -> assertThat(report.failures().toString()).contains("accepted: no permission"));
    }
  }

  /**
   * Tests a data folder whose next cluster has other permissions, and then none, with three
   * controllers and a process for each node.
   */
  @Test
  @Tag("thorough")
  @Repeat
  void replacePermissionsOfDataFolder(@TempDir Path folder) throws Exception {
    EmbeddedTarget target = EmbeddedTarget.create().oneProcessPerNode().dataIn(folder);
    ClusterSpec before =
        cluster("kept")
            .kraft(3)
            .kafka(kafka -> kafka.brokers(2).topic("payments"))
            .secured(security -> security.user("checkout", user -> user.produce("payments")))
            .build();
    try (EmbeddedDeployment kafka = target.deploy(before)) {
      send(kafka.clientSettingsAs("checkout"), "payments");
    }
    ClusterSpec after =
        ClusterSpec.builder()
            .name(before.name())
            .quorum(before.quorum())
            .kafka(before.kafka())
            .security(security -> security.user("checkout", user -> user.consume("payments")))
            .build();

    try (EmbeddedDeployment kafka = target.deploy(after)) {
      assertThatThrownBy(() -> send(kafka.clientSettingsAs("checkout"), "payments"))
          .hasCauseInstanceOf(AuthorizationException.class);
      assertThat(readable(kafka.clientSettingsAs("checkout"), "payments")).isEqualTo(1);
      kafka.broker(1).kill();
      kafka.broker(1).start();
      kafka.verify().orThrow();
    }
    ClusterSpec open =
        ClusterSpec.builder()
            .name(before.name())
            .quorum(before.quorum())
            .kafka(before.kafka())
            .build();
    try (EmbeddedDeployment kafka = target.deploy(open)) {
      send(kafka.clientSettings(), "payments");
    }
  }

  /** Requests the status of a ZooKeeper server with the certificate of a user. */
  private static String status(Endpoint server, EmbeddedDeployment kafka, String user)
      throws IOException {
    Path tls = kafka.folder().resolve("tls");
    try (Socket socket =
        Pem.context(
                Files.readString(tls.resolve("ca.crt")),
                Files.readString(tls.resolve(user + ".pem")))
            .getSocketFactory()
            .createSocket(server.host(), server.port())) {
      socket.getOutputStream().write("srvr".getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Returns the number of records that a user can read from a topic. */
  private static long readable(Map<String, Object> settings, String topic) {
    TopicPartition partition = new TopicPartition(topic, 0);
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(partition));
      consumer.seekToBeginning(List.of(partition));
      return consumer.poll(Until.LIMIT).count();
    }
  }

  private static void send(Map<String, Object> settings, String topic) throws Exception {
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(topic, "record")).get();
    }
  }

  @Test
  @Tag("thorough")
  void refusesRemovalOfUserThatWouldWidenPermissions(@TempDir Path folder) {
    EmbeddedTarget target = EmbeddedTarget.create().dataIn(folder);
    ClusterSpec implicit =
        cluster("widened")
            .kraft()
            .kafka(kafka -> kafka.brokers(1).version("4.3.1"))
            .allow(SecuredClusters.CHECKOUT)
            .secured()
            .build();
    cluster(implicit)
        .secured(security ->
            security.user(
                "checkout",
                user -> user.serviceAccount(SecuredClusters.CHECKOUT).produce("payments")))
        .deployTo(target)
        .close();

    assertThatThrownBy(() -> target.deploy(implicit))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("[PLAN-098] clients[secured-apps/checkout]");
  }

  @Test
  @Tag("thorough")
  void allowsUnlistedClientsOnlyIfMeantOrStored(@TempDir Path folder) {
    EmbeddedTarget target = EmbeddedTarget.create().dataIn(folder);
    ClusterSpec shared =
        cluster("shared")
            .kraft()
            .kafka(1)
            .secured(security ->
                security
                    .listener("client", Authentication.NONE)
                    .acl(acl -> acl.cluster().allow(AclSpec.Operation.DESCRIBE)))
            .build();

    assertThatThrownBy(() -> target.deploy(shared))
        .hasMessageContaining("[PLAN-154] security.acls");
    assertThat(folder).isEmptyDirectory();
    cluster(shared).secured(security -> security.allowUnlistedUsers(true)).deployTo(target).close();

    try (EmbeddedDeployment kafka = target.deploy(shared)) {
      assertThat(kafka.plan().warnings())
          .extracting(Problem::code)
          .contains(ProblemCode.ACL_OF_UNLISTED_USERS);
      kafka.verify(Until.LIMIT).orThrow();
    }
  }
}
