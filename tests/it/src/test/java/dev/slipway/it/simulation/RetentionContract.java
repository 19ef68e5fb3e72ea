package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.admin.internal.request.BrokerReader;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.admin.ClusterAdmin.SettingInForce;
import dev.slipway.core.internal.change.RetentionUnits;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.testing.Until;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Compares the records that real brokers keep with those that the model keeps. */
final class RetentionContract {

  /** Its brokers give each record a segment, and clean at once. Their files keep 100 days. */
  static final ClusterSpec SPEC =
      cluster("contract")
          .kraft(1)
          .kafka(kafka ->
              kafka
                  .brokers(2)
                  .setting("log.retention.hours", "24")
                  .setting("log.retention.minutes", "144000")
                  .setting("log.roll.ms", "1000")
                  .setting("log.initial.task.delay.ms", "0")
                  .setting("log.retention.check.interval.ms", "200")
                  .setting("log.cleaner.backoff.ms", "200")
                  .setting("log.cleaner.min.cleanable.ratio", "0.01"))
          .build();

  private static final List<Integer> AGES_IN_DAYS = List.of(120, 45, 10, 3, 0);
  private static final List<String> KEYS = List.of("a", "b", "a", "c", "d");
  private static final String VALUE = "x".repeat(10_000);

  private final Deployment real;
  private final Admin admin;
  private final KafkaModel model;
  private int topics;

  private RetentionContract(Deployment real, Admin admin, KafkaModel model) {
    this.real = real;
    this.admin = admin;
    this.model = model;
  }

  /** Adds one layer of settings after another, and compares the records after each. */
  static void check(Deployment real, KafkaModel model) throws Exception {
    while (model.step()) {
      // The brokers register.
    }
    try (Admin admin = Admin.create(real.clientSettings())) {
      RetentionContract contract = new RetentionContract(real, admin, model);
      contract.compare(Map.of());
      contract.set("", "log.retention.ms", days(30));
      contract.compare(Map.of());
      contract.set("1", "log.retention.ms", days(60));
      contract.compare(Map.of());
      contract.compare(Map.of("retention.ms", days(5)));
      contract.compare(Map.of("retention.ms", "-1", "retention.bytes", "25000"));
      contract.compare(Map.of("cleanup.policy", "compact"));
      // A compaction would merge the segments, so that old records stay longer.
      contract.compare(
          Map.of(
              "cleanup.policy",
              "compact,delete",
              "retention.ms",
              days(5),
              "min.compaction.lag.ms",
              days(365)));
      contract.set("0", "log.retention.bytes", "15000");
      contract.compare(Map.of());
      contract.set("", "log.cleanup.policy", "compact");
      contract.compare(Map.of());
    }
  }

  private static String days(int count) {
    return Long.toString(count * Dice.DAY);
  }

  /** Sets a dynamic setting of one broker, or of all with the empty id. */
  private void set(String broker, String name, String value) throws Exception {
    model.dynamic(broker).put(name, value);
    admin
        .incrementalAlterConfigs(
            Map.of(
                new ConfigResource(ConfigResource.Type.BROKER, broker), Condition.set(name, value)))
        .all()
        .get();
    for (String id : broker.isEmpty() ? List.of("0", "1") : List.of(broker)) {
      ConfigResource one = new ConfigResource(ConfigResource.Type.BROKER, id);
      Until.met(() ->
          value.equals(
              Objects.requireNonNull(admin.describeConfigs(List.of(one)).all().get().get(one))
                  .get(name)
                  .value()));
    }
  }

  /** Writes the records to a new topic with a partition on each broker, and reads what stays. */
  private void compare(Map<String, String> settings) throws Exception {
    String topic = "topic-" + topics++;
    admin
        .createTopics(
            List.of(new NewTopic(topic, Map.of(0, List.of(0), 1, List.of(1))).configs(settings)))
        .all()
        .get();
    List<StoredRecord> log = new ArrayList<>();
    for (int days : AGES_IN_DAYS) {
      long time = Instant.now().toEpochMilli() - days * Dice.DAY;
      log.add(new StoredRecord(log.size(), time, KEYS.get(log.size()), VALUE));
    }
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            real.clientSettings(), new StringSerializer(), new StringSerializer())) {
      for (StoredRecord one : log) {
        for (int partition = 0; partition < 2; partition++) {
          producer
              .send(new ProducerRecord<>(topic, partition, one.timestamp(), one.key(), one.value()))
              .get();
        }
      }
    }
    assertThat(
            units(
                ModelAdmin.of(
                    model, (name, writes, request) -> request.apply(ModelAdmin.Outcome.RESPONSE))))
        .isEqualTo(units(admin));
    assertThat(model.brokers()).hasSize(2);
    for (ServerProcess broker : model.brokers()) {
      Cleanup cleanup = Cleanup.of(model.settings(broker), settings);
      List<StoredRecord> expired = cleanup.expired(log);
      List<Long> expected =
          log.stream().filter(one -> !expired.contains(one)).map(StoredRecord::offset).toList();
      // Otherwise, a broker that hasn't cleaned yet would pass.
      assertThat(expired).isNotEmpty();
      assertThat(
              Deadline.adaptive(Duration.ofSeconds(30))
                  .poll(
                      Duration.ofMillis(100),
                      () -> offsets(new TopicPartition(topic, broker.id())),
                      expected::equals))
          .as("%s on broker %d with %s", topic, broker.id(), cleanup)
          .isEqualTo(expected);
    }
  }

  /** Returns what the brokers report of their retention, in all units. */
  private static Map<Integer, Map<String, SettingInForce>> units(Admin brokers) {
    return new BrokerReader(KafkaRequests.of(brokers))
        .settings(RetentionUnits.NAMES, List.of(0, 1));
  }

  private List<Long> offsets(TopicPartition partition) throws Exception {
    Map<String, Object> settings = real.clientSettings();
    settings.putAll(Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", "10"));
    List<Long> offsets = new ArrayList<>();
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(partition));
      Until.met(() -> {
        consumer.poll(Duration.ofMillis(100)).forEach(one -> offsets.add(one.offset()));
        return consumer.position(partition) == AGES_IN_DAYS.size();
      });
    }
    return offsets;
  }
}
