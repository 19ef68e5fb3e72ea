package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.portForward;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.OriginSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.junit5.As;
import dev.slipway.junit5.ClusterExtension;
import dev.slipway.junit5.Sharing;
import dev.slipway.mesh.istio.Istio;
import dev.slipway.testing.Clients;
import dev.slipway.testing.KafkaPermissions;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import dev.slipway.verify.existing.ClusterDescription;
import dev.slipway.verify.existing.ExistingCluster;
import dev.slipway.verify.existing.Twin;
import java.io.ByteArrayOutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.tools.ToolProvider;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests reading clusters, printing their specifications, and their twins. */
@Tag("thorough")
class TwinTest {
  private final EmbeddedTarget target = EmbeddedTarget.create();

  @ParameterizedTest
  @CsvSource({"1, 6", "2, 20", "3, 600"})
  void readsPrintsAndCompilesGeneratedSpecification(long seed, int acls, @TempDir Path temp)
      throws Exception {
    readPrintAndCompile(new GeneratedSpecs(seed).next(acls), temp);
  }

  @Test
  @Repeat
  void readsPrintsAndCompilesMoreAclsThanOneClassCanHave(@TempDir Path temp) throws Exception {
    readPrintAndCompile(new GeneratedSpecs(4).next(8_000), temp);
  }

  private void readPrintAndCompile(ClusterSpec spec, Path temp) throws Exception {
    // Only copied users may have names that look like placeholders.
    try (EmbeddedDeployment kafka =
        target.deploy(spec.toBuilder().origin(OriginSpec.builder().build()).build())) {
      ExistingCluster existing = ExistingCluster.of(kafka.clientSettings()).named(spec.name());
      ClusterDescription read = existing.read();
      SecuritySpec wanted = spec.security().orElseThrow();
      SecuritySpec found = read.spec().security().orElseThrow();

      assertThat(read.spec().quorum()).isEqualTo(spec.quorum());
      assertThat(read.brokers().get(0).id()).isEqualTo(kafka.plan().brokerIds().get(0));
      assertThat(read.spec().kafka().settings()).containsAllEntriesOf(spec.kafka().settings());
      assertThat(read.spec().kafka().topics())
          .containsExactlyInAnyOrderElementsOf(spec.kafka().topics());
      assertThat(Set.copyOf(AclPlan.of(found))).isEqualTo(Set.copyOf(AclPlan.of(wanted)));
      assertThat(found.acls()).isEqualTo(wanted.acls());
      assertThat(found.quotas()).containsExactlyInAnyOrderElementsOf(wanted.quotas());
      assertThat(compile(read.toJava("com.example.Production"), temp)).isEqualTo(read.spec());
      read.writeTo(temp.resolve("stored/production.json"));
      assertThat(existing.differencesFrom(temp.resolve("stored/production.json"))).isEmpty();
    }
  }

  private static Object compile(String source, Path folder) throws Exception {
    Path file =
        Files.writeString(folder.resolve("Production.java"), source, StandardCharsets.US_ASCII);
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                errors,
                errors,
                "-proc:none",
                "-nowarn",
                "-d",
                folder.toString(),
                "-cp",
                System.getProperty("java.class.path"),
                file.toString());
    assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {folder.toUri().toURL()}, TwinTest.class.getClassLoader())) {
      return loader.loadClass("com.example.Production").getMethod("spec").invoke(null);
    }
  }

  @Test
  void reducesClusterCopiesNamedRecordsAndReportsDifferences(@TempDir Path temp) throws Exception {
    try (EmbeddedDeployment production =
            cluster("production")
                .zookeeper(1)
                .kafka(kafka ->
                    kafka
                        .brokers(2)
                        .setting("num.io.threads", "3")
                        .setting("log.retention.hours", "9")
                        .topic("countries", topic -> topic.partitions(2))
                        .topic("salaries"))
                .deployTo(target);
        KafkaProducer<String, String> producer =
            Clients.producer(production.bootstrapServers(), Map.of());
        Admin admin = Admin.create(production.clientSettings())) {
      for (int number = 0; number < 10; number++) {
        producer
            .send(
                new ProducerRecord<>("countries", number == 0 ? 0 : 1, "key", "country-" + number))
            .get();
      }
      producer.send(new ProducerRecord<>("salaries", "secret")).get();
      ExistingCluster existing =
          ExistingCluster.of(production.clientSettings()).named("production");
      ClusterDescription read = existing.read();
      Twin twin = Twin.of(read.spec()).brokersUpTo(1);

      assertThat(compile(read.toJava("com.example.Production"), temp)).isEqualTo(read.spec());
      assertThat(twin.spec().kafka().settings())
          .containsEntry("log.retention.hours", "9")
          .doesNotContainKey("num.io.threads");
      assertThat(twin.toString())
          .contains(
              "1 broker runs in place of 2",
              "Kafka 3.9.2 runs in place of 3.9.0",
              "replicas of topics are reduced: countries, salaries");
      try (EmbeddedDeployment copy = twin.deployTo(target);
          KafkaConsumer<String, String> consumer =
              Clients.consumer(copy.bootstrapServers(), "reader")) {
        assertThatThrownBy(() -> existing.copyRecords(copy, 4, "countries", "missing"))
            .hasMessageStartingWith("topic missing: 0 partitions");
        assertThat(existing.copyRecords(copy, 4, "countries")).isEqualTo(4);

        List<String> values = new ArrayList<>();
        consumer.assign(TopicReader.partitions("countries", 2));
        Until.met(() -> {
          consumer
              .poll(Duration.ofMillis(100))
              .forEach(record -> values.add(record.partition() + " " + record.value()));
          return values.size() >= 4;
        });
        assertThat(values)
            .containsExactlyInAnyOrder("0 country-0", "1 country-7", "1 country-8", "1 country-9");
        assertThat(consumer.endOffsets(TopicReader.partitions("salaries", 1))).containsValue(0L);
      }

      admin.createTopics(List.of(new NewTopic("late", 1, (short) 1))).all().get();
      admin.createPartitions(Map.of("countries", NewPartitions.increaseTo(3))).all().get();
      List<String> differences =
          List.of(
              "topic countries, partitions: 3 in the cluster, 2 in the specification",
              "topic late: only in the cluster");
      Until.met(() -> existing.differencesFrom(read.spec()).equals(differences));
    }
  }

  @Test
  void copiesRecordsAndNotOffsets() throws Exception {
    try (EmbeddedDeployment production =
            cluster("gaps")
                .kraft()
                .kafka(kafka -> kafka.brokers(1).topic("payments", topic -> topic.partitions(2)))
                .deployTo(target);
        KafkaProducer<String, String> producer =
            Clients.producer(production.bootstrapServers(), Map.of("transactional.id", "till"))) {
      producer.initTransactions();
      for (int number = 0; number < 40; number++) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("payments", number < 2 ? 0 : 1, "key", "value")).get();
        if (number < 30) {
          producer.commitTransaction();
        } else {
          producer.abortTransaction();
        }
      }
      ExistingCluster existing = ExistingCluster.of(production.clientSettings());

      assertThat(existing.copyRecords(production, 1_000, "payments")).isEqualTo(30);
      assertThat(existing.copyRecords(production, 20, "payments")).isEqualTo(20);
    }
  }

  @Test
  void keepsOpenResourcesAndPlaintextListener() throws Exception {
    ClusterSpec original =
        cluster("open")
            .kraft()
            .kafka(kafka ->
                kafka
                    .brokers(1)
                    .topic("clicks")
                    .topic("orders")
                    .setting("allow.everyone.if.no.acl.found", "true"))
            .expose(portForward())
            .secured(security ->
                security
                    .plaintext("client", "old clients")
                    .user("billing", user -> user.produce("orders")))
            .build();
    try (EmbeddedDeployment twin = Twin.of(original).deployTo(target);
        Admin billing = Admin.create(twin.clientSettingsAs("billing"))) {
      twin.verify().orThrow();
      ClusterDescription read =
          ExistingCluster.of(Map.of("bootstrap.servers", twin.bootstrapServers("client"))).read();

      assertThat(billing.listTopics().names().get()).contains("clicks", "orders");
      assertThat(read.spec().kafka().topics())
          .extracting(TopicSpec::name)
          .containsExactly("clicks");
      assertThat(read.spec().kafka().settings())
          .containsEntry("allow.everyone.if.no.acl.found", "true");
      assertThat(
              Twin.of(read.spec()).spec().security().orElseThrow().listener("client").plaintext())
          .isPresent();
      assertThat(
              Planner.problems(
                  Twin.of(read.spec()).spec(), KubernetesFacts.builder().clusterId("any").build()))
          .anyMatch(problem ->
              problem.code() == ProblemCode.ORIGIN_DIFFERS
                  && problem.value().endsWith("if they exist: orders"));
    }
  }

  @Test
  void namesJaasSettingWithoutItsValue() {
    ExistingCluster existing =
        ExistingCluster.of(
            Map.of(
                "bootstrap.servers",
                "127.0.0.1:1",
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.jaas.config",
                "Module required hunter2"));

    assertThatThrownBy(existing::read)
        .hasMessageContaining("sasl.jaas.config can't be parsed")
        .hasMessageNotContaining("hunter2")
        .hasNoCause();
  }

  /** Tests the extension with the twin of a specification for Kubernetes. */
  @Nested
  class InExtension {
    @RegisterExtension
    static final ClusterExtension TWIN =
        ClusterExtension.of(
                Twin.of(
                    cluster("orders")
                        .kraft(3)
                        .kafka(kafka ->
                            kafka
                                .brokers(1)
                                .storage(persistent("100Gi"))
                                .topic("payments")
                                .topic("salaries"))
                        .mesh(Istio.istio())
                        .secured(security ->
                            security
                                .user("billing", user -> user.produce("payments"))
                                .user(
                                    "audit",
                                    user ->
                                        user.consume("salaries")
                                            .acl(acl ->
                                                acl.group("audit").allow(AclSpec.Operation.ALL))))
                        .build()))
            .sharedBy(Sharing.CLASS);

    @Test
    void hasPermissionsOfOriginal(Deployment twin) throws Exception {
      KafkaPermissions.assertWritesOnly("payments", twin.clientSettingsAs("billing"));
    }

    @Test
    void injectsConsumerThatJoinsGroupOfItsUser(
        Producer<String, String> producer, @As("audit") Consumer<String, String> audit)
        throws Exception {
      producer.send(new ProducerRecord<>("salaries", "march")).get();
      audit.subscribe(List.of("salaries"));

      assertThat(audit.poll(Until.LIMIT))
          .extracting(ConsumerRecord::value)
          .containsExactly("march");
      assertThat(audit.groupMetadata().groupId()).isEqualTo("audit");
    }
  }
}
