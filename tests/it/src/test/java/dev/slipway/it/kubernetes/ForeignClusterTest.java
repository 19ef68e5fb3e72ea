package dev.slipway.it.kubernetes;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Until;
import dev.slipway.verify.existing.ClusterDescription;
import dev.slipway.verify.existing.ExistingCluster;
import dev.slipway.verify.existing.Twin;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the reader, the verifier and the twin with a cluster that Kafka's own scripts have started.
 */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ForeignClusterTest {
  private static final Map<String, String> PASSWORDS =
      Map.of("admin", "admin-2718", "billing", "billing-3141", "audit", "audit-1618");
  private static final int USERS = 9100;
  private static final int SWAPPED = 9200;
  private static final int LOST = 9300;

  private final RealCluster real = RealCluster.connect();
  private String host = "";

  @BeforeAll
  void startBrokers() throws Exception {
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withName("kafka")
            .withNamespace(real.createNamespace("foreign"))
            .endMetadata()
            .withNewSpec()
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .addNewContainer()
            .withName("kafka")
            .withImage("apache/kafka:3.9.2")
            .withCommand(
                "bash", "-c", Files.readString(Path.of("src/test/resources/foreign/start.sh")))
            .addNewEnv()
            .withName("LOG_DIR")
            .withValue("/tmp/logs")
            .endEnv()
            .addNewEnv()
            .withName("KAFKA_HEAP_OPTS")
            .withValue("-Xmx400m")
            .endEnv()
            .addNewEnv()
            .withName("KAFKA_JVM_PERFORMANCE_OPTS")
            .withValue("-XX:TieredStopAtLevel=1 -XX:+UseSerialGC")
            .endEnv()
            .addNewEnv()
            .withName("POD_IP")
            .withNewValueFrom()
            .withNewFieldRef()
            .withFieldPath("status.podIP")
            .endFieldRef()
            .endValueFrom()
            .endEnv()
            .withNewReadinessProbe()
            .withNewTcpSocket()
            .withNewPort(USERS + 2)
            .endTcpSocket()
            .withPeriodSeconds(1)
            .endReadinessProbe()
            .endContainer()
            .endSpec()
            .build();
    // The ServiceAccount of a new namespace is created a moment later.
    Until.met(() ->
        real.client().serviceAccounts().inNamespace("foreign").withName("default").get() != null);
    real.client().resource(pod).create();
    host = real.client().resource(pod).waitUntilReady(15, TimeUnit.MINUTES).getStatus().getPodIP();
    try (Admin admin = Admin.create(settings("admin", USERS))) {
      Until.met(() -> admin.describeCluster().nodes().get().size() == 3);
      admin
          .createTopics(
              List.of(
                  new NewTopic("pay-in", 3, (short) 3),
                  new NewTopic("pay-salaries", 1, (short) 2),
                  new NewTopic("other", 1, (short) 1),
                  new NewTopic("pay-accounts", 2, (short) 3)
                      .configs(Map.of("cleanup.policy", "compact"))))
          .all()
          .get();
      admin
          .alterClientQuotas(
              List.of(
                  new ClientQuotaAlteration(
                      new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.USER, null)),
                      List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 2_000_000.0)))))
          .all()
          .get();
      List<AclBinding> acls =
          List.of(
              acl(
                  "billing",
                  ResourceType.TOPIC,
                  "pay-",
                  PatternType.PREFIXED,
                  AclOperation.WRITE,
                  AclPermissionType.ALLOW),
              acl(
                  "billing",
                  ResourceType.TOPIC,
                  "pay-salaries",
                  PatternType.LITERAL,
                  AclOperation.WRITE,
                  AclPermissionType.DENY),
              acl(
                  "*",
                  ResourceType.TOPIC,
                  "*",
                  PatternType.LITERAL,
                  AclOperation.DESCRIBE,
                  AclPermissionType.ALLOW),
              acl(
                  "audit",
                  ResourceType.TOPIC,
                  "*",
                  PatternType.LITERAL,
                  AclOperation.DESCRIBE_CONFIGS,
                  AclPermissionType.ALLOW),
              acl(
                  "audit",
                  ResourceType.CLUSTER,
                  "kafka-cluster",
                  PatternType.LITERAL,
                  AclOperation.DESCRIBE,
                  AclPermissionType.ALLOW),
              acl(
                  "audit",
                  ResourceType.CLUSTER,
                  "kafka-cluster",
                  PatternType.LITERAL,
                  AclOperation.DESCRIBE_CONFIGS,
                  AclPermissionType.ALLOW));
      admin.createAcls(acls).all().get();
      for (String topic : List.of("pay-in", "pay-accounts")) {
        new TopicWriter(KafkaRequests.of(admin)).awaitLeaders(TopicReader.partitions(topic, 2));
      }
      Until.met(() ->
          as("audit", USERS).read().omissions().stream()
              .noneMatch(line -> line.contains("can't be read")));
    }
  }

  @AfterAll
  void deleteBrokers() {
    real.close();
  }

  private static AclBinding acl(
      String user,
      ResourceType type,
      String name,
      PatternType pattern,
      AclOperation operation,
      AclPermissionType permission) {
    return new AclBinding(
        new ResourcePattern(type, name, pattern),
        new AccessControlEntry("User:" + user, "*", operation, permission));
  }

  private Map<String, Object> settings(String user, int port) {
    return Map.of(
        "bootstrap.servers",
        host + ":" + port,
        "security.protocol",
        "SASL_PLAINTEXT",
        "sasl.mechanism",
        "PLAIN",
        "sasl.jaas.config",
        "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\" password=\"%s\";"
            .formatted(user, PASSWORDS.get(user)));
  }

  private ExistingCluster as(String user, int port) {
    return ExistingCluster.of(settings(user, port)).named("production");
  }

  @Test
  void startsTwinThatRespondsAlike(@TempDir Path temp) throws Exception {
    ExistingCluster production = as("audit", USERS);
    ClusterDescription read = production.read();
    Path file = temp.resolve("production.json");
    read.writeTo(file);

    assertThat(read.brokers())
        .extracting(broker -> broker.id() + " " + broker.rack().orElseThrow())
        .containsExactly("101 zone-0", "205 zone-1", "307 zone-2");
    assertThat(read.features()).containsEntry("metadata.version", 21);
    assertThat(read.toString()).contains("gaps", "super.users");
    assertThat(production.differencesFrom(file)).isEmpty();
    try (EmbeddedDeployment twin =
        Twin.of(file).deployTo(EmbeddedTarget.create().readyWithin(Until.LIMIT))) {
      assertThat(responses(twin.clientSettingsAs("billing")))
          .isEqualTo(responses(settings("billing", USERS)))
          .containsExactly(
              "done",
              "TopicAuthorizationException",
              "TopicAuthorizationException",
              "InvalidRecordException",
              "RecordTooLargeException",
              "TopicAuthorizationException",
              "ClusterAuthorizationException");
      ClusterSpec copy = ExistingCluster.of(twin.clientSettingsAs("audit")).read().spec();
      assertThat(copy.kafka().topics()).hasSize(4).isEqualTo(read.spec().kafka().topics());
      assertThat(copy.security().orElseThrow().quotas()).hasSize(1);
      assertThat(copy.security()).isEqualTo(read.spec().security());
      assertThat(Files.readString(file)).doesNotContain(PASSWORDS.values());
      try (Stream<Path> files = Files.walk(twin.folder())) {
        for (Path written :
            files
                .filter(Files::isRegularFile)
                .filter(one -> !one.toString().endsWith("index"))
                .toList()) {
          assertThat(Files.readString(written, StandardCharsets.ISO_8859_1))
              .doesNotContain(PASSWORDS.values());
        }
      }
    }
  }

  /** Returns what Kafka responds to the requests of an application. */
  private static List<String> responses(Map<String, Object> settings) throws InterruptedException {
    List<String> responses = new ArrayList<>();
    for (ProducerRecord<String, String> record :
        List.of(
            new ProducerRecord<String, String>("pay-in", "tea"),
            new ProducerRecord<String, String>("pay-salaries", "more"),
            new ProducerRecord<String, String>("other", "tea"),
            new ProducerRecord<String, String>("pay-accounts", "without a key"),
            new ProducerRecord<String, String>("pay-in", "x".repeat(60_000)))) {
      try (KafkaProducer<String, String> producer =
          new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
        responses.add(outcome(producer.send(record)));
      }
    }
    try (Admin admin = Admin.create(settings)) {
      responses.add(outcome(admin.deleteTopics(List.of("pay-in")).all()));
      responses.add(outcome(admin.describeAcls(AclBindingFilter.ANY).values()));
    }
    return responses;
  }

  private static String outcome(Future<?> response) throws InterruptedException {
    try {
      response.get();
      return "done";
    } catch (ExecutionException e) {
      return Objects.requireNonNull(e.getCause()).getClass().getSimpleName();
    }
  }

  @Test
  void listsWhatUserMayNotRead() {
    ClusterDescription read = as("billing", USERS).read();

    assertThat(read.spec().kafka().topics()).hasSize(4);
    assertThat(read.spec().security()).isPresent();
    assertThat(as("billing", USERS).differencesFrom(read.spec()))
        .isNotEmpty()
        .allMatch(line -> line.contains("can't be read"));
    assertThat(read.omissions())
        .contains(
            "ACLs can't be read (ClusterAuthorizationException)",
            "settings of brokers can't be read (ClusterAuthorizationException): 101, 205, 307");
    assertThat(as("billing", USERS).verify().orThrow().notes())
        .singleElement()
        .asString()
        .contains("DESCRIBE_CONFIGS");
  }

  @Test
  void reportsRefusedCredentials() {
    ExistingCluster unknown = as("unknown", USERS);

    assertThatThrownBy(unknown::read)
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.KAFKA_REFUSED));
    assertThat(unknown.verify().failures())
        .singleElement()
        .asString()
        .contains("SaslAuthenticationException");
  }

  @Test
  void namesBrokersWhoseAddressLeadsToAnother() {
    assertThat(as("audit", USERS).verify().orThrow().results()).hasSize(4);
    assertThat(as("audit", SWAPPED).verify().failures())
        .extracting(failure -> failure.subject() + ": " + failure.seen())
        .containsExactly(
            "broker 205: broker 307 at " + host + ":9202",
            "broker 307: broker 205 at " + host + ":9201");
  }

  @Test
  void namesBrokersWhoseAddressCannotBeReached() {
    Until.expected(
        Duration.ofSeconds(10),
        limit -> as("audit", LOST).within(limit).verify(),
        report ->
            assertThat(report.failures())
                .extracting(ProbeResult::subject)
                .containsExactly("broker 101", "broker 205", "broker 307"));
  }
}
