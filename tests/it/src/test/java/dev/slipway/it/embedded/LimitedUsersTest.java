package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.model.AclSpec.Operation;
import dev.slipway.core.model.Authentication;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.KafkaPermissions;
import dev.slipway.testing.OtherJvm;
import dev.slipway.testing.Until;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.tools.TopicCommand;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.core.KafkaAdmin;

/** Tests that ordinary applications work as users that are no administrators. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("thorough")
class LimitedUsersTest {
  private EmbeddedDeployment kafka;

  @BeforeAll
  void deploy() {
    kafka =
        cluster("limited")
            .kraft()
            .kafka(brokers ->
                brokers
                    .brokers(1)
                    .topic("orders")
                    .topic("payments")
                    .topic("pay-secret")
                    .topic("salaries"))
            .expose("scram", nodePortPerBroker())
            .secured(security ->
                security
                    .listener("scram", Authentication.SCRAM_SHA_512)
                    .user(
                        "Order_Totals",
                        user ->
                            user.streamsApplication("totals").consume("orders").produce("payments"))
                    .user("client", user -> user.produce("payments"))
                    .user(
                        "jane@example.com",
                        user ->
                            user.produce("pay*")
                                .acl(acl -> acl.topic("pay*").allow(Operation.DESCRIBE_CONFIGS))
                                .acl(acl ->
                                    acl.topic("pay-secret").deny(Operation.ALL).host("127.0.0.1"))
                                .acl(acl ->
                                    acl.topic("payments").deny(Operation.ALL).host("192.0.2.1")))
                    .user(
                        "spring",
                        user ->
                            user.produce("invoices")
                                .acl(acl ->
                                    acl.topic("invoices")
                                        .allow(
                                            Operation.DESCRIBE_CONFIGS,
                                            Operation.ALTER,
                                            Operation.ALTER_CONFIGS))))
            .deployTo(EmbeddedTarget.create());
  }

  @AfterAll
  void close() {
    kafka.close();
  }

  @Test
  void streamsPurgesItsRepartitionTopic(@TempDir Path state) throws Exception {
    StreamsBuilder topology = new StreamsBuilder();
    topology.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
        .repartition(Repartitioned.with(Serdes.String(), Serdes.String()).withName("keys"))
        .to("payments");
    Map<String, Object> settings = kafka.clientSettingsAs("Order_Totals");
    settings.putAll(
        Map.of(
            "application.id",
            "totals",
            "processing.guarantee",
            "exactly_once_v2",
            "repartition.purge.interval.ms",
            100,
            "state.dir",
            state.toString()));
    TopicPartition repartition = new TopicPartition("totals-keys-repartition", 0);

    try (KafkaStreams streams = new KafkaStreams(topology.build(), new StreamsConfig(settings));
        KafkaProducer<String, String> producer = producer(kafka.clientSettings());
        Admin admin = Admin.create(kafka.clientSettings())) {
      streams.start();
      Until.met(() -> streams.state() == KafkaStreams.State.RUNNING);
      Until.met(() -> {
        producer.send(new ProducerRecord<>("orders", "key", "tea")).get();
        return admin
                .listOffsets(Map.of(repartition, OffsetSpec.earliest()))
                .partitionResult(repartition)
                .get()
                .offset()
            > 0;
      });
      assertThat(streams.state()).isEqualTo(KafkaStreams.State.RUNNING);
    }
    KafkaPermissions.assertWritesOnly("payments", kafka.clientSettingsAs("Order_Totals"));
  }

  @Test
  void kafkaTopicsDescribesTopicOfUser(@TempDir Path folder) throws Exception {
    Properties settings = kafka.clientProperties("jane@example.com");
    try (Writer file = Files.newBufferedWriter(folder.resolve("client.properties"))) {
      settings.store(file, null);
    }

    try (OtherJvm tool =
        OtherJvm.of(
            TopicCommand.class,
            List.of(),
            "--describe",
            "--topic",
            "payments",
            "--bootstrap-server",
            settings.getProperty("bootstrap.servers"),
            "--command-config",
            folder.resolve("client.properties"))) {
      assertThat(tool.line()).contains("Topic: payments", "PartitionCount: 1");
    }
  }

  @Test
  void springChangesItsTopic() throws Exception {
    KafkaAdmin spring = new KafkaAdmin(kafka.clientSettingsAs("spring"));
    spring.setModifyTopicConfigs(true);
    spring.createOrModifyTopics(TopicBuilder.name("invoices").partitions(1).replicas(1).build());

    try (Admin admin = Admin.create(kafka.clientSettings())) {
      new TopicWriter(KafkaRequests.of(admin)).awaitLeaders(TopicReader.partitions("invoices", 1));
      spring.createOrModifyTopics(
          TopicBuilder.name("invoices")
              .partitions(3)
              .replicas(1)
              .config("retention.ms", "86400000")
              .build());

      new TopicWriter(KafkaRequests.of(admin)).awaitLeaders(TopicReader.partitions("invoices", 3));
      ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "invoices");
      Until.met(() ->
          admin.describeConfigs(List.of(topic)).all().get().values().stream()
              .allMatch(config -> config.get("retention.ms").value().equals("86400000")));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"client", "scram"})
  void deniesOperationForOneHostOnly(String listener) throws Exception {
    Map<String, Object> jane = kafka.clientSettingsAs("jane@example.com", listener);

    KafkaPermissions.assertWritesOnly("payments", jane);
    try (KafkaProducer<String, String> producer = producer(jane)) {
      assertThatThrownBy(() -> producer.send(new ProducerRecord<>("pay-secret", "tea")).get())
          .hasCauseInstanceOf(TopicAuthorizationException.class);
    }
  }

  @Test
  void refusesNameOfUserAndListener() throws Exception {
    assertThatThrownBy(() -> kafka.clientSettings("client"))
        .hasMessageContaining("both a user and a listener");
    assertThatThrownBy(() -> kafka.clientProperties("client"))
        .hasMessageContaining("clientSettingsAs");
    KafkaPermissions.assertWritesOnly("payments", kafka.clientSettingsAs("client"));
  }

  private static KafkaProducer<String, String> producer(Map<String, Object> settings) {
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }
}
