package dev.slipway.bench;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.internal.system.FileTree;
import dev.slipway.kubernetes.KubernetesResources;
import dev.slipway.testing.NestedJars;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Measures a scrape of one broker with 2,000 topics: with all default metrics, and without those
 * for Strimzi's dashboards. Both rule files run in turn in the same JVM. Needs the ports 19092 to
 * 19094.
 */
public final class ScrapeBenchmark {
  private static final int TOPICS = 2_000;
  private static final int SCRAPES = 5;
  private static final Map<String, Object> CLIENT =
      Map.of(
          "bootstrap.servers",
          "127.0.0.1:19092",
          "default.api.timeout.ms",
          300_000,
          "request.timeout.ms",
          100_000);

  private ScrapeBenchmark() {}

  /** Runs the benchmark. The first argument is the number of runs. */
  public static void main(String[] arguments) throws Exception {
    ConfigMap files =
        KubernetesResources.manifests(
                cluster().kraft().kafka(1).monitoring(all -> {}).build(), "1.34")
            .objects()
            .stream()
            .filter(object -> object.getMetadata().getName().endsWith("-jmx-exporter"))
            .map(ConfigMap.class::cast)
            .findFirst()
            .orElseThrow();
    String all = Objects.requireNonNull(files.getData().get("rules.yml"));
    String fewer = all.replaceAll("(?m)^(?!.*not under Strimzi).* # needs no restart\n", "");
    Path folder = Files.createTempDirectory("scrape");
    Path rules = Files.writeString(folder.resolve("rules.yml"), all);
    Path agent =
        Files.write(
            folder.resolve("agent.jar"),
            Base64.getDecoder().decode(files.getBinaryData().get("agent.jar")));
    Process broker = start(folder, "-javaagent:" + agent + "=127.0.0.1:19094:" + rules);
    try {
      fill();
      List<Double> ofFewer = new ArrayList<>();
      List<Double> ofAll = new ArrayList<>();
      for (int run = 0; run < Integer.parseInt(arguments[0]); run++) {
        ofFewer.add(measure(rules, fewer));
        ofAll.add(measure(rules, all));
        System.out.printf("%.2f and %.2f s%n", ofFewer.get(run), ofAll.get(run));
      }
      System.out.printf("ratio %.2f (goal: 2)%n", Medians.median(ofAll) / Medians.median(ofFewer));
    } finally {
      broker.destroyForcibly().waitFor();
      FileTree.delete(folder);
    }
  }

  private static Process start(Path folder, String agent) throws IOException {
    Path libraries = Files.createDirectory(folder.resolve("libs"));
    NestedJars jars = new NestedJars("3.9.2");
    for (String name : jars.names()) {
      try (InputStream jar = jars.open(name)) {
        Files.copy(jar, libraries.resolve(name));
      }
    }
    Path data = Files.createDirectory(folder.resolve("data"));
    Files.writeString(
        data.resolve("meta.properties"),
        "version=1\ncluster.id=Y2x1c3Rlci1vZi1vbmUtMQ\nnode.id=0\n");
    Path settings =
        Files.writeString(
            folder.resolve("server.properties"),
            """
            process.roles=broker,controller
            node.id=0
            controller.quorum.voters=0@127.0.0.1:19093
            controller.listener.names=CONTROLLER
            listeners=PLAINTEXT://127.0.0.1:19092,CONTROLLER://127.0.0.1:19093
            log.dirs=data
            """);
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx1g",
            agent,
            "-cp",
            "libs/*",
            "kafka.Kafka",
            settings.toString())
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  /** Creates the topics, and writes and reads each, since Kafka creates beans at the first use. */
  private static void fill() throws InterruptedException, ExecutionException {
    List<TopicPartition> partitions =
        IntStream.range(0, TOPICS).mapToObj(i -> new TopicPartition("topic-" + i, 0)).toList();
    try (Admin admin = Admin.create(CLIENT);
        var producer = new KafkaProducer<>(CLIENT, new StringSerializer(), new StringSerializer());
        var consumer =
            new KafkaConsumer<>(CLIENT, new StringDeserializer(), new StringDeserializer())) {
      admin
          .createTopics(
              partitions.stream().map(one -> new NewTopic(one.topic(), 1, (short) 1)).toList())
          .all()
          .get();
      for (TopicPartition partition : partitions) {
        producer.send(new ProducerRecord<>(partition.topic(), "record")).get();
      }
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      for (int read = 0; read < TOPICS; ) {
        read += consumer.poll(Duration.ofSeconds(1)).count();
      }
    }
  }

  /** Returns the median seconds of a scrape. The first one loads the rules, and doesn't count. */
  private static double measure(Path file, String rules) throws IOException {
    Files.writeString(file, rules);
    List<Double> seconds = new ArrayList<>();
    for (int i = 0; i <= SCRAPES; i++) {
      long begin = System.nanoTime();
      try (InputStream metrics =
          URI.create("http://127.0.0.1:19094/metrics").toURL().openStream()) {
        metrics.transferTo(OutputStream.nullOutputStream());
      }
      seconds.add((System.nanoTime() - begin) / 1e9);
    }
    return Medians.median(seconds.subList(1, seconds.size()));
  }
}
