package dev.slipway.it.windows;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.system.FileTree;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.it.embedded.KafkaFolders;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the errors for what doesn't work on Windows. */
@Tag("thorough")
@EnabledOnOs(value = OS.WINDOWS, disabledReason = "needs the file rules of Windows")
class WindowsRefusalsTest {
  @Test
  void refusesPauseAndKeepsFolder() throws Exception {
    try (EmbeddedDeployment kafka = cluster().kraft().kafka(1).deployTo(EmbeddedTarget.create())) {
      assertThatThrownBy(kafka.broker(0)::pause)
          .isInstanceOf(UnsupportedOperationException.class)
          .hasMessageContainingAll("kafka-broker-0 can't be paused", "networkFaults", "cut()");
      kafka.verify().orThrow();
      Path kept = Path.of(kafka.closeAndKeep());
      assertThat(kept.resolve("kafka-host.log")).content().doesNotContain("this log is in");
      FileTree.delete(kept);
    }
  }

  @Test
  void refusesOldKraft(@TempDir Path data) throws Exception {
    EmbeddedTarget target =
        EmbeddedTarget.create()
            .serversIn(KafkaFolders.of("3.5.2"))
            .defaultKafkaVersion("3.5.2")
            .dataIn(data);
    assertThatThrownBy(() -> cluster().kraft().kafka(3).deployTo(target))
        .hasMessage(
            "Kafka 3.5.2 can't run with KRaft on Windows (KAFKA-14273).\n  fix: use Kafka 3.6 or later, or run this version with ZooKeeper");
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void refusesUnknownClasses(@TempDir Path servers) throws Exception {
    try (Stream<Path> jars = Files.list(KafkaFolders.of("3.6.2"))) {
      for (Path jar : jars.toList()) {
        Files.copy(jar, servers.resolve(jar.getFileName()));
      }
    }
    try (FileSystem jar = FileSystems.newFileSystem(servers.resolve("kafka-storage-3.6.2.jar"))) {
      Files.delete(jar.getPath("org/apache/kafka/storage/internals/log/AbstractIndex.class"));
    }
    EmbeddedTarget target =
        EmbeddedTarget.create().serversIn(servers).defaultKafkaVersion("3.6.2").withoutArchive();
    assertThatThrownBy(() -> cluster().kraft().kafka(3).deployTo(target))
        .hasMessageStartingWith(
            "Slipway can't adapt Kafka 3.6.2 to Windows: it has no class org.apache.kafka.storage.internals.log.AbstractIndex.\n  fix:")
        .hasMessageContaining("slipway.windows-adaptation=false");
  }

  @Test
  void refusesNamesThatWindowsChanges(@TempDir Path temp) {
    assertThatThrownBy(() ->
            cluster()
                .kraft()
                .kafka(kafka -> kafka.brokers(1).topic("orders").topic("Orders"))
                .deployTo(EmbeddedTarget.create()))
        .hasMessageContaining("The topics orders and Orders would share their folders");
    Assumptions.assumeTrue(System.getProperty("sun.jnu.encoding", "").equals("Cp1252"));
    assertThatThrownBy(() ->
            cluster()
                .kraft()
                .kafka(1)
                .deployTo(EmbeddedTarget.create().dataIn(temp.resolve("данные"))))
        .hasMessageContainingAll("данные", "code page", "dataIn(...)");
  }
}
