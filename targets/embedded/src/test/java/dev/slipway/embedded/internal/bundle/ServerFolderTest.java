package dev.slipway.embedded.internal.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerFolderTest {
  @TempDir Path folder;

  private static Path fill(Path folder, String version, String... more) throws IOException {
    Files.createDirectories(folder);
    for (String artifact :
        List.of(
            "_2.13",
            "-clients",
            "-metadata",
            "-raft",
            "-server-common",
            "-storage",
            "-server",
            "-group-coordinator")) {
      new ZipOutputStream(
              Files.newOutputStream(folder.resolve("kafka" + artifact + "-" + version + ".jar")))
          .close();
    }
    for (String jar :
        Stream.concat(Stream.of("scala-library-2.13.8", "metrics-core-2.2.0"), Stream.of(more))
            .toList()) {
      new ZipOutputStream(Files.newOutputStream(folder.resolve(jar + ".jar"))).close();
    }
    return folder;
  }

  private void assertRefused(String reason) {
    assertThatThrownBy(() -> ServerFolder.read(folder))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(folder.toString(), reason, "fix: ");
  }

  @Test
  void findsDistributionsAndCopiedDependencies() throws IOException {
    fill(folder.resolve("3.7.2"), "3.7.2", "slf4j-reload4j-1.7.36", "zookeeper-3.8.4");
    fill(folder.resolve("kafka_2.13-4.1.0/libs"), "4.1.0", "connect-api-4.1.0");

    assertThat(ServerFolder.read(folder))
        .extracting(ServerFolder::version)
        .containsExactly("3.7.2", "4.1.0");
    assertThat(ServerFolder.read(folder)).allSatisfy(one -> assertThat(one.jars()).hasSize(10));
    assertThat(ServerFolder.read(folder.resolve("kafka_2.13-4.1.0"))).hasSize(1);
    assertThat(ServerCatalog.of(List.of(folder)).kafkaVersions())
        .contains("3.7.2", "3.9.2", "4.1.0");
    assertThat(ServerCatalog.of(List.of(folder)).versions("3.7.0").kafka()).isEqualTo("3.7.2");
  }

  @Test
  void acceptsPluginsAndUnrelatedJars() throws IOException {
    fill(folder.resolve("3.7.2"), "3.7.2", "kafka-oauth-common-0.15.0");
    Files.createFile(folder.resolve("stray.jar"));
    Files.createFile(Files.createDirectory(folder.resolve("tools")).resolve("tool.jar"));

    assertThat(ServerFolder.read(folder))
        .extracting(ServerFolder::version)
        .containsExactly("3.7.2");
  }

  @Test
  void refusesTwoBuildsOfScala() throws IOException {
    fill(folder, "3.7.2", "kafka_2.12-3.7.2");
    assertRefused("kafka_2.12-3.7.2.jar and kafka_2.13-3.7.2.jar");
  }

  @Test
  void namesDamagedJar() throws IOException {
    Files.writeString(fill(folder, "3.7.2").resolve("kafka-metadata-3.7.2.jar"), "cut");

    assertThatThrownBy(ServerFolder.read(folder).get(0)::requireUsable)
        .hasMessageContainingAll("kafka-metadata-3.7.2.jar", "damaged");
  }

  @Test
  void refusesEmptyFolder() {
    assertRefused("no jars");
  }

  @Test
  void refusesMixedVersions() throws IOException {
    fill(folder, "3.7.2", "kafka-clients-3.9.2");
    assertRefused("3.7.2.jar and kafka-clients-3.9.2.jar");
  }

  @Test
  void refusesMissingJars() throws IOException {
    Files.delete(fill(folder, "3.7.2").resolve("kafka-raft-3.7.2.jar"));
    assertRefused("without kafka-raft-*.jar");
  }

  @Test
  void refusesOldKafka() throws IOException {
    fill(folder, "3.2.3");
    assertRefused("expected: 3.3 or later");
  }

  @Test
  void refusesServerForLaterJava() throws IOException {
    try (ZipOutputStream jar =
        new ZipOutputStream(
            Files.newOutputStream(fill(folder, "9.0.0").resolve("kafka_2.13-9.0.0.jar")))) {
      jar.putNextEntry(new ZipEntry("kafka/Kafka.class"));
      jar.write(new byte[] {0, 0, 0, 0, 0, 0, 0, 104});
    }

    assertThatThrownBy(ServerFolder.read(folder).get(0)::requireUsable)
        .hasMessageContaining("Java 60 or later for Kafka 9.0.0");
  }
}
