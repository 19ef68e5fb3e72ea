package dev.slipway.bench;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.model.KafkaSpec;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Measures the time from the launch of a JVM to its first record, with the default version of Kafka
 * from the server artifact and from the folder in {@code SLIPWAY_SERVERS}, in turn.
 */
public final class FolderBenchmark {
  private static final String VARIABLE = "SLIPWAY_SERVERS";
  private static final String PREPARE = "prepare";
  private static final String START = "start";

  private FolderBenchmark() {}

  /** Runs the benchmark. The argument is the number of runs of each variant. */
  public static void main(String[] arguments)
      throws IOException, InterruptedException, ExecutionException {
    switch (arguments[0]) {
      case PREPARE -> System.out.println(EmbeddedTarget.create().prepareArchive());
      case START -> start();
      default -> compare(Integer.parseInt(arguments[0]));
    }
  }

  private static void compare(int runs) throws IOException, InterruptedException {
    String folder =
        Objects.requireNonNull(
            System.getenv(VARIABLE),
            VARIABLE
                + ": not set (expected: a folder with Kafka "
                + KafkaSpec.DEFAULT_VERSION
                + ")");
    child(PREPARE, "");
    child(PREPARE, folder);
    List<Double> ofArtifact = new ArrayList<>();
    List<Double> ofFolder = new ArrayList<>();
    for (int run = 0; run < runs; run++) {
      ofArtifact.add(Double.valueOf(child(START, "")));
      ofFolder.add(Double.valueOf(child(START, folder)));
    }
    System.out.printf(
        "artifact %s s, folder %s s; ratio of the medians %.2f%n",
        ofArtifact, ofFolder, Medians.median(ofFolder) / Medians.median(ofArtifact));
  }

  private static String child(String action, String folder)
      throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                FolderBenchmark.class.getName(),
                action)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().put(VARIABLE, folder);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(action + " with '" + folder + "' ended with " + process.exitValue());
    }
    return output.strip();
  }

  private static void start() throws InterruptedException, ExecutionException {
    try (EmbeddedDeployment kafka =
            EmbeddedTarget.create()
                .withoutWarmStart()
                .deploy(
                    cluster("bench")
                        .kraft()
                        .kafka(brokers -> brokers.brokers(3).topic("orders"))
                        .build());
        KafkaProducer<String, String> producer =
            Clients.producer(kafka.bootstrapServers(), Map.of())) {
      producer.send(new ProducerRecord<>("orders", "value")).get();
      System.out.println(ManagementFactory.getRuntimeMXBean().getUptime() / 1000.0);
    }
  }
}
