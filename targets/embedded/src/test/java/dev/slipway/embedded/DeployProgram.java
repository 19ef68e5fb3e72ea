package dev.slipway.embedded;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.embedded.internal.process.ProtocolLine;
import dev.slipway.embedded.internal.process.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A user's program that deploys a cluster with compression on the broker, writes to it and prints
 * its folder. It closes the cluster when it reads a line or its input ends.
 */
final class DeployProgram {

  static final String DEFAULT_FOLDER = "-";

  private static final List<String> CODECS = List.of("snappy", "zstd", "lz4");

  private DeployProgram() {}

  public static void main(String[] args) throws Exception {
    EmbeddedTarget target = EmbeddedTarget.create();
    if (!args[0].equals(DEFAULT_FOLDER)) {
      target = target.cacheIn(Path.of(args[0]));
    }
    if (!args[1].equals(DEFAULT_FOLDER)) {
      target = target.dataIn(Path.of(args[1]));
    }
    try (EmbeddedDeployment kafka = target.deploy(spec())) {
      write(kafka.bootstrapServers());
      System.out.println(ProtocolLine.of("written", kafka.folder().toString()));
      awaitInput();
    } catch (RuntimeException e) {
      System.out.println(ProtocolLine.of("failed", e.toString()));
    }
  }

  private static void awaitInput() throws IOException {
    if (System.in.read() < 0) {
      System.err.println("closing, since the test has ended");
    }
  }

  private static ClusterSpec spec() {
    return ClusterSpec.builder()
        .name("odd")
        .zookeeper(zookeeper -> zookeeper.servers(1))
        .kafka(kafka -> {
          kafka.brokers(1);
          CODECS.forEach(
              codec -> kafka.topic(codec, topic -> topic.setting("compression.type", codec)));
        })
        .build();
  }

  private static void write(String bootstrap) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "acks", "all");
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (String codec : CODECS) {
        TestCluster.get(producer.send(new ProducerRecord<>(codec, codec.repeat(100))));
      }
    }
  }
}
