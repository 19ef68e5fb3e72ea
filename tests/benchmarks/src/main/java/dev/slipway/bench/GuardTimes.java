package dev.slipway.bench;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures the check with which a broker on Kubernetes starts, beside the start itself. The broker
 * is the last one in sync for 2,000 topics of an embedded cluster. Each check has a new JVM.
 */
final class GuardTimes {

  private static final int TOPICS = 2_000;
  private static final int LAST = 2;
  private static final int SMALL_BATCHES = 200_000;

  private final EmbeddedDeployment kafka;
  private final Path files;
  private final Path logs;
  private final int runs;
  private final Medians seconds = new Medians();

  private GuardTimes(EmbeddedDeployment kafka, Path files, Path logs, int runs) {
    this.kafka = kafka;
    this.files = files;
    this.logs = logs;
    this.runs = runs;
  }

  static void measure(int runs) throws Exception {
    ClusterSpec spec =
        cluster("bench-guard")
            .kraft(1)
            .kafka(kafka -> {
              kafka
                  .brokers(3)
                  .setting("min.insync.replicas", "1")
                  .resources(size -> size.heap("1Gi"));
              IntStream.range(0, TOPICS)
                  .forEach(i -> kafka.topic("orders-" + i, topic -> topic.partitions(1)));
            })
            .build();
    Path files = Files.createTempDirectory("bench-guard");
    try (EmbeddedDeployment kafka =
        EmbeddedTarget.create()
            .oneProcessPerNode()
            .readyWithin(Duration.ofMinutes(15))
            .deploy(spec)) {
      Path logs;
      try (Admin admin = Admin.create(kafka.clientSettings())) {
        logs =
            Path.of(
                admin
                    .describeLogDirs(List.of(LAST))
                    .allDescriptions()
                    .get()
                    .values()
                    .iterator()
                    .next()
                    .keySet()
                    .iterator()
                    .next());
      }
      new GuardTimes(kafka, files, logs, runs).run();
    } finally {
      try (Stream<Path> written = Files.list(files)) {
        for (Path file : written.toList()) {
          Files.delete(file);
        }
      }
      Files.delete(files);
    }
  }

  private void run() throws Exception {
    writeFiles();
    write(TOPICS, number -> "orders-" + number);
    stopInTurn(() -> kafka.broker(LAST).stop());
    check("check after a clean stop");
    start("start after a clean stop");
    stopInTurn(() -> {
      // No other replica has these records, so the volume may lose some.
      write(SMALL_BATCHES, number -> "orders-0");
      kafka.broker(LAST).kill();
    });
    check("check after a kill");
    try (RandomAccessFile segment =
        new RandomAccessFile(logs.resolve("orders-0-0/00000000000000000000.log").toFile(), "rw")) {
      segment.setLength(segment.length() - 100_000);
    }
    check("check with an index beyond its log");
    start("start after a kill");
    seconds.print();
  }

  private void writeFiles() throws IOException {
    String[] addresses = kafka.bootstrapServers().split(",", -1);
    for (int id = 0; id < addresses.length; id++) {
      Files.write(
          files.resolve("broker-" + id + ".properties"),
          List.of(
              "node.id=" + id,
              "process.roles=broker",
              "log.dirs=" + logs,
              "inter.broker.listener.name=INTERNAL",
              "listener.security.protocol.map=INTERNAL:PLAINTEXT",
              "listeners=INTERNAL://" + addresses[id],
              "advertised.listeners=INTERNAL://" + addresses[id]));
    }
    Files.write(files.resolve("brokers-with-data"), List.of("broker-0", "broker-1", "broker-2"));
  }

  /** Writes records, each in a batch of its own. */
  private void write(int count, IntFunction<String> topic) {
    Map<String, Object> settings = new HashMap<>(kafka.clientSettings());
    settings.put("batch.size", 0);
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      List<Future<RecordMetadata>> sent =
          IntStream.range(0, count)
              .mapToObj(
                  number -> producer.send(new ProducerRecord<>(topic.apply(number), new byte[100])))
              .toList();
      for (Future<RecordMetadata> acknowledgement : sent) {
        acknowledgement.get();
      }
    } catch (ExecutionException | InterruptedException e) {
      throw new IllegalStateException("A record was not acknowledged.", e);
    }
  }

  private void stopInTurn(Runnable endOfLast) throws Exception {
    kafka.broker(0).stop();
    kafka.broker(1).stop();
    endOfLast.run();
    kafka.broker(0).start();
    kafka.broker(1).start();
    try (Admin admin = Admin.create(kafka.clientSettings())) {
      Until.met(() -> admin.describeCluster().nodes().get().size() == 2);
    }
  }

  private void start(String variant) {
    long begin = System.nanoTime();
    kafka.broker(LAST).start();
    seconds.add(variant, begin);
  }

  private void check(String variant) throws Exception {
    // The first run lets the other brokers finish their start.
    for (int run = 0; run <= runs; run++) {
      long begin = System.nanoTime();
      Process check =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
                  "-cp",
                  System.getProperty("java.class.path"),
                  Check.class.getName(),
                  files.resolve("broker-" + LAST + ".properties").toString(),
                  files.resolve("marker").toString())
              .redirectErrorStream(true)
              .start();
      String output = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (!output.strip().endsWith(", and starts")) {
        throw new IllegalStateException(output + " (expected: a start after the comparison)");
      }
      if (run > 0) {
        seconds.add(variant, begin);
      }
    }
  }

  /** The agent in a JVM without a broker. */
  static final class Check {

    private Check() {}

    /** Runs the agent with the broker's file and the agent's marker. */
    public static void main(String[] arguments) throws ReflectiveOperationException {
      System.setProperty("sun.java.command", "kafka.Kafka " + arguments[0]);
      Class.forName("dev.slipway.kubernetes.internal.agent.CatchUpAgent")
          .getMethod("premain", String.class)
          .invoke(null, arguments[1]);
      Runtime.getRuntime().halt(0);
    }
  }
}
