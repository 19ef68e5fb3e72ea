package dev.slipway.it.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.Maven;
import java.nio.file.Files;
import java.nio.file.Path;

/** Folders with the jars of further versions of Kafka. */
public final class KafkaFolders {
  private static final Path SERVERS = Path.of("target", "kafka-servers").toAbsolutePath();

  private KafkaFolders() {}

  /** Returns the folder of a version, after Maven has copied its jars once. */
  public static synchronized Path of(String version) throws Exception {
    Path folder = SERVERS.resolve(version);
    if (Files.notExists(folder)) {
      Path work =
          Files.createDirectories(SERVERS.resolveSibling("kafka-servers-work").resolve(version));
      Path log = work.resolve("build.log");
      Path pom =
          Files.writeString(
              work.resolve("pom.xml"),
              """
              <project>
                <modelVersion>4.0.0</modelVersion>
                <groupId>test</groupId><artifactId>servers</artifactId><version>1</version>
                <dependencies>
                  <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>%s</version></dependency>
                </dependencies>
              </project>
              """
                  .formatted(version));
      Process maven =
          new ProcessBuilder(
                  Maven.program(),
                  "-B",
                  "-f",
                  pom.toString(),
                  "org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies")
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      assertThat(maven.waitFor()).as(Files.readString(log)).isZero();
      Files.createDirectories(SERVERS);
      Files.move(work.resolve("target/dependency"), folder);
    }
    return folder;
  }
}
