package consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.junit5.SlipwayCluster;
import dev.slipway.testkit.TestTopic;
import java.io.File;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@SlipwayCluster(zookeeper = 1, brokers = 1)
class OldLibrariesTest {
  @Test
  void keepsVersionsOfApplication() {
    assertEquals(
        List.of(
            "jackson-annotations-2.15.0.jar",
            "jackson-core-2.15.0.jar",
            "jackson-databind-2.15.0.jar",
            "kafka-clients-3.1.0.jar",
            "lz4-java-1.8.0.jar",
            "slf4j-api-1.7.30.jar",
            "snappy-java-1.1.8.4.jar",
            "zstd-jni-1.5.0-4.jar"),
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(jar -> new File(jar).getName())
            .filter(jar -> jar.matches("(jackson-(annotations|core|databind)|kafka-clients|lz4|slf4j|snappy|zstd)-.*"))
            .sorted()
            .toList());
  }

  @Test
  void worksWithThem(Deployment kafka, TestTopic<String, String> topic) {
    ClusterSpec spec = kafka.plan().spec();
    topic.send("tea");

    assertEquals(List.of("tea"), topic.awaitValues(1));
    assertEquals(spec, SpecJson.create().read(SpecJson.create().write(spec)));
    kafka.verify().orThrow();
  }
}
