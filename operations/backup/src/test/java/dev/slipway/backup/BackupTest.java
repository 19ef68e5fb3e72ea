package dev.slipway.backup;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.backup.BackupProgress;
import dev.slipway.core.backup.BackupReport;
import dev.slipway.core.backup.BackupStore;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.BackupException;
import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.NestedJars;
import dev.slipway.testing.OtherJvm;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("thorough")
class BackupTest {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  @TempDir private Path folder;
  private Deployment source;

  @BeforeAll
  void createSource() throws Exception {
    source =
        EmbeddedTarget.create()
            .deploy(
                cluster("source")
                    .zookeeper(1)
                    .kafka(kafka -> kafka.brokers(2).setting("log.retention.ms", "-1"))
                    .build());
    try (Admin admin = Admin.create(source.clientSettings())) {
      admin
          .createTopics(
              List.of(
                  new NewTopic("orders", 2, (short) 2)
                      .configs(
                          Map.of(
                              "cleanup.policy",
                              "compact",
                              "min.insync.replicas",
                              "2",
                              // Kafka 4 requires at least one mebibyte.
                              "segment.bytes",
                              "100000")),
                  new NewTopic("pictures", 3, (short) 1)
                      .configs(Map.of("max.message.bytes", "3000000"))))
          .all()
          .get();
      writeTransactions();
      admin
          .alterConsumerGroupOffsets(
              "shop",
              Map.of(
                  ORDERS,
                  new OffsetAndMetadata(5, "after the abort"),
                  new TopicPartition("orders", 1),
                  new OffsetAndMetadata(0)))
          .all()
          .get();
    }
  }

  /**
   * Writes records in transactions. Control records and aborted records use up offsets at which
   * consumers get no record.
   */
  private void writeTransactions() throws Exception {
    Map<String, Object> settings = source.clientSettings();
    settings.put("transactional.id", "till");
    settings.put("max.request.size", 3_000_000);
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      ProducerRecord<byte[], byte[]> first = order("one", "paid", 1_000);
      first.headers().add("till", text("7")).add("nobody", null);
      send(producer, first);
      send(producer, order("two", null, 2_000));
      producer.commitTransaction();
      producer.beginTransaction();
      producer.send(order("three", "lost", 3_000)).get();
      producer.abortTransaction();
      producer.beginTransaction();
      send(producer, order("four", "in the year 2100", 4_102_444_800_000L));
      // This record is larger than the default limit of brokers.
      ProducerRecord<byte[], byte[]> largest =
          new ProducerRecord<>("pictures", 0, null, new byte[500_000]);
      largest.headers().add("exif", new byte[1_500_000]);
      send(producer, largest);
      byte[] picture = new byte[900_000];
      for (int i = 1; i < 90; i++) {
        new Random(i).nextBytes(picture);
        send(producer, new ProducerRecord<>("pictures", i % 3, null, picture.clone()));
      }
      producer.commitTransaction();
    }
  }

  private static void send(
      KafkaProducer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record) {
    // If sending fails, the commit fails, too.
    Future<RecordMetadata> unused = producer.send(record);
  }

  private static ProducerRecord<byte[], byte[]> order(
      String key, @Nullable String value, long timestamp) {
    return new ProducerRecord<>(
        "orders", 0, timestamp, text(key), value == null ? null : text(value));
  }

  private static byte[] text(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @AfterAll
  void close() {
    source.close();
  }

  @Test
  @Repeat
  void restoresIntoAnotherKafkaVersion() throws Exception {
    List<BackupProgress> reported = new ArrayList<>();

    BackupReport saved = source.backup().progress(reported::add).to(folder);

    assertThat(saved.topics()).isEqualTo(2);
    assertThat(saved.records()).isEqualTo(93);
    assertThat(saved.groups()).isEqualTo(1);
    assertThat(saved.notes())
        .contains(
            "settings of groups (KIP-848) are not backed up: that needs Kafka and kafka-clients 4.1 or later");
    assertThat(reported.get(reported.size() - 1))
        .asString()
        .startsWith("Copied records: 100 % (78 MiB) in ");
    assertThatThrownBy(() -> source.backup().to(folder))
        .isInstanceOf(BackupException.class)
        .hasMessageContaining("already has a finished backup");

    ClusterSpec newer =
        cluster("newer")
            .kraft()
            .kafka(k -> k.brokers(1).version("4.3.1").setting("log.retention.hours", "168"))
            .build();
    try (Deployment restored = EmbeddedTarget.create().deploy(newer);
        Admin admin = Admin.create(restored.clientSettings())) {
      FailingStore store = new FailingStore(folder);
      store.reads = 7;
      assertThatThrownBy(() -> restored.restore().from(store)).hasMessageContaining("unplugged");
      store.reads = Integer.MAX_VALUE;

      BackupReport report = restored.restore().from(store);

      assertThat(report.notes())
          .contains(
              "orders has replication factor 1 (in the backup: 2), since the cluster has fewer"
                  + " brokers")
          .anyMatch(note ->
              note.startsWith(
                  "orders was restored without segment.bytes=100000, which the cluster rejects: "));
      assertThat(restored.restore().differencesTo(store)).isEmpty();
      assertThat(admin.listConsumerGroupOffsets("shop").partitionsToOffsetAndMetadata().get())
          .containsEntry(ORDERS, new OffsetAndMetadata(2, "after the abort"))
          .hasSize(2);
      assertThat(setting(admin, "cleanup.policy")).isEqualTo("compact");
      assertThat(setting(admin, "min.insync.replicas")).isEqualTo("1");
      assertThat(setting(admin, "retention.ms"))
          .as("as configured for all brokers")
          .isEqualTo("-1");
      assertThatThrownBy(() -> restored.restore().from(folder))
          .isInstanceOf(BackupException.class)
          .hasMessageContaining(
              "the cluster already has records in orders, pictures;" + " nothing was changed");
      Clients.write(restored.bootstrapServers(), "pictures", "more");
      assertThat(restored.restore().differencesTo(store))
          .singleElement()
          .asString()
          .matches("pictures-[012]: 31 records \\(expected: 30\\)");
    }
  }

  /** Tests it with the clients of Kafka 4.3, in a separate JVM. */
  @Test
  @Repeat
  void includesGroupAndClientMetricsSettings(@TempDir Path another) throws Exception {
    Path clients = another.resolve("kafka-clients.jar");
    try (InputStream nested = new NestedJars("4.3.1").open("kafka-clients-4.3.1.jar")) {
      Files.copy(nested, clients);
    }
    try (OtherJvm program =
        OtherJvm.onClassPath(
            clients + File.pathSeparator + System.getProperty("java.class.path"),
            BackupProgram.class,
            List.of(),
            another.resolve("backup"))) {
      assertThat(program.line()).isEqualTo("notes of settings: []");
      assertThat(program.line()).isEqualTo("GROUP shop: {consumer.session.timeout.ms=50000}");
      assertThat(program.line())
          .isEqualTo("CLIENT_METRICS lag: {interval.ms=60000, metrics=org.apache.kafka.consumer.}");
    }
  }

  private static String setting(Admin admin, String key) throws Exception {
    ConfigResource orders = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
    return admin
        .describeConfigs(List.of(orders))
        .all()
        .get()
        .values()
        .iterator()
        .next()
        .get(key)
        .value();
  }

  @Test
  void resumesInterruptedBackup(@TempDir Path another) throws IOException {
    FailingStore store = new FailingStore(another);
    store.writes = 5;
    assertThatThrownBy(() -> source.backup().to(store))
        .isInstanceOf(BackupException.class)
        .hasMessageContaining("unplugged");
    assertThatThrownBy(() -> source.restore().from(another))
        .hasMessageContaining("has an unfinished backup of cluster")
        .hasMessageContaining("fix: repeat the backup to the same directory or store");
    int before = store.written;
    store.writes = Integer.MAX_VALUE;

    assertThat(source.backup().to(store).records()).isEqualTo(93);

    assertThat(store.written - before).as("the second part, its index, and the end").isEqualTo(3);
    assertThat(source.restore().differencesTo(store)).isEmpty();
    assertThat(BackupCheck.of(store, EmbeddedTarget.create()).records()).isEqualTo(93);

    try (RandomAccessFile part =
        new RandomAccessFile(another.resolve("records-000001.bin").toFile(), "rw")) {
      part.seek(1_000_000);
      int original = part.read();
      part.seek(1_000_000);
      part.write(original + 1);
    }
    assertThatThrownBy(() -> source.restore().from(another))
        .isInstanceOf(BackupException.class)
        .hasMessageContaining("is damaged: records-000001.bin has the checksum ");
  }

  @Test
  void skipsRecreatedTopic(@TempDir Path another) throws Exception {
    try (Admin admin = Admin.create(source.clientSettings())) {
      NewTopic recreated = new NewTopic("passing", 1, (short) 1);
      admin.createTopics(List.of(recreated)).all().get();
      Clients.write(source.bootstrapServers(), "passing", "one");
      FailingStore store = new FailingStore(another);
      store.writes = 1;
      assertThatThrownBy(() -> source.backup().to(store)).hasMessageContaining("unplugged");
      admin.deleteTopics(List.of("passing")).all().get();
      // The name can be used again once all brokers have deleted the topic.
      Until.met(() -> tryToCreate(admin, recreated));

      BackupReport report = source.backup().to(another);

      assertThat(report.records()).isEqualTo(93);
      assertThat(report.notes())
          .anyMatch(
              note -> note.startsWith("passing was created again after this backup had started: "));
      admin.deleteTopics(List.of("passing")).all().get();
      Until.met(() -> !admin.listTopics().names().get().contains("passing"));
    }
  }

  /**
   * Tests a compacted topic: Kafka may delete the previous value of a key while the backup is
   * written.
   */
  @Test
  void includesLastValuesAndReportsOpenTransactions(@TempDir Path another, @TempDir Path third)
      throws Exception {
    Map<String, Object> settings = source.clientSettings();
    settings.put("transactional.id", "counter");
    try (Admin admin = Admin.create(source.clientSettings());
        KafkaProducer<byte[], byte[]> producer =
            new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      NewTopic states =
          new NewTopic("states", 1, (short) 1).configs(Map.of("cleanup.policy", "compact"));
      admin.createTopics(List.of(states)).all().get();
      producer.initTransactions();
      producer.beginTransaction();
      send(producer, new ProducerRecord<>("states", text("stock"), text("7")));
      producer.commitTransaction();
      FailingStore store = new FailingStore(another);
      store.writes = 1;
      assertThatThrownBy(() -> source.backup().to(store)).hasMessageContaining("unplugged");
      producer.beginTransaction();
      send(producer, new ProducerRecord<>("states", text("stock"), text("6")));
      producer.commitTransaction();
      // The marker of a commit is written after the call has returned.
      TopicPartition stock = new TopicPartition("states", 0);
      Until.met(() ->
          admin
                  .listOffsets(
                      Map.of(stock, OffsetSpec.latest()),
                      new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                  .partitionResult(stock)
                  .get()
                  .offset()
              >= 4);

      assertThat(source.backup().to(another).records()).isEqualTo(95);

      assertThat(source.restore().differencesTo(new FolderStore(another))).isEmpty();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("states", text("stock"), text("5"))).get();
      assertThat(source.backup().to(third).notes())
          .contains("states-0: the backup lacks 1 offset from 4 on, since a transaction was open");
      producer.abortTransaction();
      admin.deleteTopics(List.of("states")).all().get();
      Until.met(() -> !admin.listTopics().names().get().contains("states"));
    }
  }

  private static boolean tryToCreate(Admin admin, NewTopic topic) throws InterruptedException {
    try {
      admin.createTopics(List.of(topic)).all().get();
      return true;
    } catch (ExecutionException e) {
      return false;
    }
  }

  @Test
  void refusesConcurrentBackup(@TempDir Path another) throws IOException {
    try (Closeable lock = new FolderStore(another).lock()) {
      assertThat(lock).isNotNull();
      assertThatThrownBy(() -> source.backup().to(another))
          .isInstanceOf(BackupException.class)
          .hasMessageContaining("another backup is being written there");
    }
  }

  /** A store that fails after a number of files, like an unplugged disk. */
  private static final class FailingStore implements BackupStore {
    private final BackupStore store;
    private int reads = Integer.MAX_VALUE;
    private int writes = Integer.MAX_VALUE;
    private int written;

    FailingStore(Path folder) {
      store = new FolderStore(folder);
    }

    @Override
    public Set<String> names() throws IOException {
      return store.names();
    }

    @Override
    public void write(String name, Content content) throws IOException {
      if (writes-- <= 0) {
        throw new IOException("unplugged");
      }
      store.write(name, content);
      written++;
    }

    @Override
    public InputStream read(String name) throws IOException {
      if (reads-- <= 0) {
        throw new IOException("unplugged");
      }
      return store.read(name);
    }
  }
}
