package dev.slipway.it.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.tools.attach.VirtualMachine;
import dev.slipway.connect.KafkaConnect;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.embedded.internal.bundle.ServerBundle;
import dev.slipway.embedded.internal.process.ClassDataArchive;
import dev.slipway.registry.SchemaRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the class-data archives of Kafka Connect and of the schema registry. */
@Tag("thorough")
class ServiceArchivesTest {

  /** The plug-in has a damaged copy of a class of the archive. */
  @Test
  void connectUsesArchiveBesidePlugins(@TempDir Path temp) throws Throwable {
    Path archive = archive(KafkaConnect.class);
    Path jar = Files.createDirectories(temp.resolve("plugins")).resolve("damaged.jar");
    try (ZipOutputStream plugin = new ZipOutputStream(Files.newOutputStream(jar))) {
      plugin.putNextEntry(new ZipEntry("com/fasterxml/jackson/databind/ObjectMapper.class"));
      plugin.write(0);
    }

    try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(ServiceUses.CLUSTER)) {
      ServiceUses.connect(kafka, temp, log -> assertMaps(log, archive));
    }

    assertThat(archive(KafkaConnect.class)).isEqualTo(archive);
  }

  /** The class path of the registry is too long for a command line. */
  @Test
  void registryUsesArchive() throws Throwable {
    Path archive = archive(SchemaRegistry.class);

    ServiceUses.registry(log -> assertMaps(log, archive));
  }

  @Test
  void usesNoArchiveIfTurnedOff() throws Exception {
    archive(SchemaRegistry.class);
    Properties before = (Properties) System.getProperties().clone();
    System.setProperty("slipway.archive", "off");
    try (SchemaRegistry registry = SchemaRegistry.start()) {
      assertThat(Jvm.of(registry.log()).options()).doesNotContain("SharedArchiveFile");
    } finally {
      System.setProperties(before);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {KafkaConnect.class, SchemaRegistry.class})
  void listsOnlyClassesOfServerJars(Class<?> service) throws IOException {
    ServerBundle bundle = ServerBundle.unpackBeside(service);
    Set<String> known = new HashSet<>();
    for (Path file : bundle.classPath()) {
      try (JarFile jar = new JarFile(file.toFile())) {
        jar.stream().forEach(entry -> known.add(entry.getName().replace(".class", "")));
      }
    }

    List<String> listed =
        Files.readAllLines(bundle.classList()).stream()
            .map(line -> line.replaceFirst(" .*", ""))
            .filter(line -> line.matches("(io|org/apache|org/eclipse|dev/slipway)/.*"))
            .toList();

    assertThat(listed).hasSizeGreaterThan(1_000);
    assertThat(listed.stream().filter(name -> !known.contains(name)))
        .as("classes that the jars lack; if the servers have changed, use \"-Dclasses.update\"")
        .isEmpty();
  }

  private static Path archive(Class<?> service) {
    return ClassDataArchive.of(ServerBundle.unpackBeside(service)).make();
  }

  private static void assertMaps(Path log, Path archive) throws Exception {
    Jvm jvm = Jvm.of(log);
    assertThat(jvm.options()).contains("-XX:SharedArchiveFile=" + archive);
    assertThat(jvm.mode())
        .as("the mode of a JVM that has accepted its archive")
        .contains("sharing");
  }

  private record Jvm(String options, String mode) {
    /** Inspects the JVM that writes a log file. */
    static Jvm of(Path log) throws Exception {
      String processes = Files.readString(log.resolveSibling(".slipway-processes"));
      VirtualMachine jvm = VirtualMachine.attach(processes.split("\\D", 2)[0]);
      try {
        return new Jvm(
            jvm.getAgentProperties().getProperty("sun.jvm.args"),
            jvm.getSystemProperties().getProperty("java.vm.info"));
      } finally {
        jvm.detach();
      }
    }
  }
}
