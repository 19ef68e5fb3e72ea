package dev.slipway.it.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.dsl.Sentence;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedNode;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.NestedJars;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarInputStream;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the lists of classes that class-data archives are made of. After a change of servers they
 * are rewritten by {@code mvn verify -pl tests/it -am -Dgroups=thorough -Dtest=ServerClassesTest
 * "-Dsurefire.failIfNoSpecifiedTests=false" "-Dclasses.update"}.
 */
@Tag("thorough")
class ServerClassesTest {
  /** Lines to leave out: comments, and classes of class loaders that exist in one run only. */
  private static final String IGNORED_LINES =
      "#.*|jdk/proxy[0-9]+/.*|.*[$]Proxy[0-9]+|.* source: .*";

  /** A bundle of server jars. */
  @SuppressWarnings("ImmutableEnumChecker") // the list is immutable
  enum Bundle {
    KAFKA_3("3.9.2", "kafka-3.9", MetadataMode.ZOOKEEPER, MetadataMode.BROKERS),
    KAFKA_4("4.3.1", "kafka-4.3", MetadataMode.BROKERS);

    private final String version;
    private final String module;
    private final List<MetadataMode> modes;

    Bundle(String version, String module, MetadataMode... modes) {
      this.version = version;
      this.module = module;
      this.modes = List.of(modes);
    }

    Path list() {
      return ServerClassesTest.list(module);
    }
  }

  @ParameterizedTest
  @EnumSource
  @EnabledIfSystemProperty(named = "classes.update", matches = ".*")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "replaces java by a script for /bin/sh")
  void updatesClassLists(Bundle bundle, @TempDir Path temp) throws Throwable {
    Set<String> loaded = new TreeSet<>();
    for (MetadataMode mode : bundle.modes) {
      for (boolean secured : List.of(false, true)) {
        loaded.addAll(
            loadedBy(
                temp,
                () ->
                    runCluster(
                        bundle.version, mode, secured, temp.resolve("data-of-" + mode + secured))));
      }
    }
    Files.write(bundle.list(), loaded, StandardCharsets.UTF_8);
  }

  @Test
  @EnabledIfSystemProperty(named = "classes.update", matches = ".*")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "replaces java by a script for /bin/sh")
  void updatesClassListsOfServices(@TempDir Path temp) throws Throwable {
    Properties before = (Properties) System.getProperties().clone();
    System.setProperty("slipway.archive", "off");
    try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(ServiceUses.CLUSTER)) {
      Files.write(
          list("connect"), loadedBy(temp, () -> ServiceUses.connect(kafka, temp, server -> {})));
      Files.write(
          list("schema-registry"), loadedBy(temp, () -> ServiceUses.registry(server -> {})));
    } finally {
      System.setProperties(before);
    }
  }

  private static Path list(String module) {
    return Path.of("../../targets/servers", module, "src", "build", "classes.lst");
  }

  /** Returns the lines of the class list of the child JVM that a task launches. */
  private static Set<String> loadedBy(Path temp, Executable task) throws Throwable {
    Path list = temp.resolve("loaded.lst");
    // Child processes take nothing from the environment except the Java home of their parent.
    Path java = Files.createDirectories(temp.resolve("bin")).resolve("java");
    String home = System.getProperty("java.home");
    Files.writeString(
        java,
        "#!/bin/sh\nexec '%s/bin/java' -Xshare:off -XX:DumpLoadedClassList='%s' \"$@\"\n"
            .formatted(home, list));
    assertThat(java.toFile().setExecutable(true)).isTrue();
    System.setProperty("java.home", temp.toString());
    try {
      task.execute();
    } finally {
      System.setProperty("java.home", home);
    }
    // The last line of a killed JVM may be incomplete.
    String lines = Files.readString(list);
    return lines
        .substring(0, lines.lastIndexOf('\n'))
        .lines()
        .filter(line -> !line.matches(IGNORED_LINES))
        // The id of a class differs in each run.
        .map(line -> line.replaceFirst(" id: [0-9]+$", ""))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Writes a record in a transaction and reads it with a group, as most tests do. Then stops the
   * nodes regularly, since a killed JVM loses the part of the list that it hasn't written yet.
   */
  private static void runCluster(String version, MetadataMode mode, boolean secured, Path data)
      throws Exception {
    Sentence cluster =
        mode.begin("classes", 3)
            .kafka(brokers -> brokers.brokers(3).version(version).topic("topic"));
    EmbeddedDeployment kafka =
        EmbeddedTarget.create()
            .withoutArchive()
            .dataIn(data)
            .deploy(
                (secured
                        ? cluster.secured(
                            security -> security.user("writer", user -> user.produce("topic")))
                        : cluster)
                    .build());
    Map<String, Object> settings = new HashMap<>(kafka.clientSettings());
    settings.put("transactional.id", "writer");
    try (kafka;
        KafkaProducer<String, String> producer =
            Clients.producer(kafka.bootstrapServers(), settings)) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("topic", "value")).get();
      producer.commitTransaction();
      if (!secured) {
        Clients.read(kafka.bootstrapServers(), "topic", 1);
      }
      List<EmbeddedNode> brokersFirst = new ArrayList<>(kafka.nodes());
      Collections.reverse(brokersFirst);
      brokersFirst.forEach(EmbeddedNode::stop);
    }
  }

  @ParameterizedTest
  @EnumSource
  void listsOnlyClassesOfServerJars(Bundle bundle) throws IOException {
    Set<String> known = new TreeSet<>();
    NestedJars jars = new NestedJars(bundle.version);
    for (String name : jars.names()) {
      try (JarInputStream jar = new JarInputStream(jars.open(name))) {
        for (JarEntry entry = jar.getNextJarEntry(); entry != null; entry = jar.getNextJarEntry()) {
          known.add(entry.getName().replace(".class", ""));
        }
      }
    }

    List<String> listed =
        Files.readAllLines(bundle.list()).stream()
            .map(line -> line.replaceFirst(" .*", ""))
            .filter(line -> line.matches("(kafka|scala|org/apache|dev/slipway)/.*"))
            .toList();

    assertThat(listed).hasSizeGreaterThan(2_000);
    assertThat(known)
        .as("classes of the server jars; if the servers have changed, use \"-Dclasses.update\"")
        .containsAll(listed);
  }
}
