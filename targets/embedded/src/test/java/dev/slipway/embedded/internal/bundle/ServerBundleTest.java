package dev.slipway.embedded.internal.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.version.ServerArtifacts;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.embedded.OtherJvm;
import dev.slipway.embedded.TestBundle;
import dev.slipway.embedded.internal.folder.UserTempFolder;
import dev.slipway.embedded.internal.process.TestCluster;
import dev.slipway.testing.Repeat;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerBundleTest {

  private static final String HOME = Path.of("/home/me").toAbsolutePath().toString();
  private static final ClassLoader LOADER = ServerBundleTest.class.getClassLoader();

  @Tag("thorough")
  @Test
  void unpacksOnceForConcurrentThreadsAndProcesses(@TempDir Path cache) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(4);
    List<OtherJvm> others = new ArrayList<>();
    try {
      for (int i = 0; i < 3; i++) {
        others.add(OtherJvm.running(BundleProgram.class, cache));
      }
      Callable<ServerBundle> unpack =
          () -> ServerBundle.unpack(LOADER, KafkaSpec.DEFAULT_VERSION, Optional.of(cache));
      List<ServerBundle> bundles = new ArrayList<>();
      for (Future<ServerBundle> bundle : threads.invokeAll(Collections.nCopies(4, unpack))) {
        bundles.add(bundle.get());
      }

      assertThat(bundles).containsOnly(bundles.get(0));
      for (OtherJvm other : others) {
        assertThat(other.line()).isEqualTo(bundles.get(0).classPath().toString());
      }
      assertComplete(bundles.get(0));
    } finally {
      threads.shutdownNow();
      others.forEach(OtherJvm::close);
    }
  }

  @Test
  void returnsVersionsMainClassAndJars() {
    ServerBundle bundle = TestBundle.get();

    assertThat(bundle.versions().kafka()).isEqualTo("3.9.2");
    assertThat(bundle.versions().zookeeper()).isEqualTo("3.9.7");
    assertThat(bundle.mainClass()).isEqualTo("dev.slipway.node.NodeHost");
    assertThat(bundle.classPath()).isNotEmpty().isSorted().allMatch(Files::isRegularFile);
  }

  /** Tests versions that no artifact has exactly, such as 3.9.2 and 3.8.1. */
  @Test
  void selectsNewestPatchOfSameMinorVersion(@TempDir Path temp) throws IOException {
    List<URL> artifacts = new ArrayList<>();
    for (String version : List.of("3.9.9", "3.9.10", "4.3.1")) {
      Path index = temp.resolve(version).resolve(version + "/index.tsv");
      Files.createDirectories(index.getParent());
      Files.writeString(index, "some.jar\t1\t0\t0\n");
      Path properties =
          temp.resolve(version)
              .resolve(ServerArtifacts.DESCRIPTORS.get(version.startsWith("4") ? 1 : 0));
      Files.createDirectories(properties.getParent());
      Files.writeString(
          properties,
          "kafka.version=%1$s\ndigest=%1$s\nmain.class=Main\nfolder=%1$s\nindex=%1$s/index.tsv\n"
              .formatted(version));
      artifacts.add(temp.resolve(version).toUri().toURL());
    }
    try (URLClassLoader loader =
        new URLClassLoader(artifacts.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      assertThat(ServerBundle.versions(loader, "3.9.2").kafka()).isEqualTo("3.9.10");
      assertThat(ServerBundle.versions(loader, "3.9.9").kafka()).isEqualTo("3.9.9");
      assertThat(ServerBundle.versions(loader, "3.8.1").kafka()).isEqualTo("4.3.1");
    }
  }

  @Tag("thorough")
  @Test
  void repairsDamagedAndPartialFiles(@TempDir Path cache) throws IOException {
    ServerBundle bundle =
        ServerBundle.unpack(LOADER, KafkaSpec.DEFAULT_VERSION, Optional.of(cache));
    Path folder = cache.resolve(bundle.versions().digest());
    Files.writeString(bundle.classPath().get(0), "cut short");
    Files.delete(bundle.classPath().get(1));
    Files.writeString(folder.resolve("kafka.jar.123.1.part"), "half");

    ServerBundle repaired =
        ServerBundle.unpack(LOADER, KafkaSpec.DEFAULT_VERSION, Optional.of(cache));

    assertThat(repaired).isEqualTo(bundle);
    assertComplete(repaired);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "has no read-only folders")
  void writesNothingToACacheThatIsComplete(@TempDir Path cache) throws IOException {
    ServerBundle bundle =
        ServerBundle.unpack(LOADER, KafkaSpec.DEFAULT_VERSION, Optional.of(cache));
    Path folder = cache.resolve(bundle.versions().digest());
    // The superuser may write to the folder anyway, so the test compares the times, too.
    assertThat(folder.toFile().setWritable(false)).isTrue();
    Map<String, Object> before = times(folder);
    try {
      assertThat(ServerBundle.unpack(LOADER, KafkaSpec.DEFAULT_VERSION, Optional.of(cache)))
          .isEqualTo(bundle);
      assertThat(times(folder)).isEqualTo(before);
    } finally {
      assertThat(folder.toFile().setWritable(true)).isTrue();
    }
  }

  @Test
  void fallsBackToTheTemporaryFolder(@TempDir Path temp) throws IOException {
    Path noFolder = Files.writeString(temp.resolve("file"), "x").resolve("cache");
    UserTempFolder fallback = UserTempFolder.in(temp, "tester");

    ServerBundle bundle =
        ServerBundle.unpack(LOADER, KafkaSpec.DEFAULT_VERSION, Optional.of(noFolder), fallback);

    assertThat(bundle.classPath()).isNotEmpty().allMatch(jar -> jar.startsWith(fallback.path()));
    assertComplete(bundle);
  }

  @Test
  void refusesAnArtifactThatIsDamaged(@TempDir Path cache) throws IOException {
    BundleDescriptor found = BundleDescriptor.find(LOADER, KafkaSpec.DEFAULT_VERSION);
    BundleDescriptor.Entry first = found.entries().get(0);
    BundleDescriptor other =
        new BundleDescriptor(
            found.digest(),
            found.kafkaVersion(),
            found.zookeeperVersion(),
            found.mainClass(),
            found.folder(),
            List.of(new BundleDescriptor.Entry(first.name(), first.size(), first.crc32() ^ 1)));

    assertThatThrownBy(() -> new BundleCache(cache, other, LOADER::getResourceAsStream).fill())
        .isInstanceOf(IOException.class)
        .hasMessageContaining(
            "%s: CRC-32 %08x (expected: %08x)"
                .formatted(first.name(), first.crc32(), first.crc32() ^ 1));
    assertThat(cache.resolve(found.digest()).resolve(first.name())).doesNotExist();
  }

  @Test
  void namesTheMissingArtifact(@TempDir Path cache) {
    assertThatThrownBy(() ->
            ServerBundle.unpack(
                ClassLoader.getPlatformClassLoader(),
                KafkaSpec.DEFAULT_VERSION,
                Optional.of(cache)))
        .hasMessageContaining("dev.slipway:slipway-kafka-server-3.9");
  }

  @Test
  void followsTheXdgSpecification() {
    Path ofHome = Path.of(HOME, ".cache/slipway/servers");

    assertThat(ServerBundle.defaultCache(Map.of(), HOME)).contains(ofHome);
    assertThat(ServerBundle.defaultCache(Map.of("XDG_CACHE_HOME", HOME + "/c"), HOME))
        .contains(Path.of(HOME, "c/slipway/servers"));
    assertThat(ServerBundle.defaultCache(Map.of("XDG_CACHE_HOME", "relative"), HOME))
        .contains(ofHome);
  }

  @Test
  void ignoresInvalidUserHome() {
    assertThat(ServerBundle.defaultCache(Map.of(), "?")).isEmpty();
    assertThat(ServerBundle.defaultCache(Map.of("HOME", HOME), "?"))
        .contains(Path.of(HOME, ".cache/slipway/servers"));
    assertThat(ServerBundle.defaultCache(Map.of("HOME", HOME), "/home/\u0000"))
        .contains(Path.of(HOME, ".cache/slipway/servers"));
  }

  /**
   * Tests files after a crash of the computer. They have the right size, but zeros instead of
   * blocks that weren't written.
   */
  @Tag("thorough")
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "can't replace a jar that is in use")
  void repairsZeroedJarsInUse(@TempDir Path temp) throws Exception {
    assertRepairsJarsInUse(0.5, temp);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.9})
  @Repeat
  @Tag("thorough")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "can't replace a jar that is in use")
  void repairsJarsZeroedFromOtherOffsets(double from, @TempDir Path temp) throws Exception {
    assertRepairsJarsInUse(from, temp);
  }

  private static void assertRepairsJarsInUse(double from, Path temp) throws Exception {
    ServerBundle bundle =
        ServerBundle.unpack(LOADER, KafkaSpec.DEFAULT_VERSION, Optional.of(temp.resolve("cache")));
    try (TestCluster cluster =
        TestCluster.prepare(temp, TestCluster.Layout.ONE_JVM, bundle, 1, 1).up()) {
      for (Path jar : bundle.classPath()) {
        Path zeroed = temp.resolve("zeroed");
        byte[] content = Files.readAllBytes(jar);
        Arrays.fill(content, (int) (from * content.length), content.length, (byte) 0);
        Files.write(zeroed, content);
        Files.move(zeroed, jar, StandardCopyOption.REPLACE_EXISTING);
      }
      try (OtherJvm other = OtherJvm.running(BundleProgram.class, temp.resolve("cache"))) {
        assertThat(
                ServerBundle.unpack(
                    LOADER, KafkaSpec.DEFAULT_VERSION, Optional.of(temp.resolve("cache"))))
            .isEqualTo(bundle);
        assertThat(other.line()).isEqualTo(bundle.classPath().toString());
      }

      cluster.createTopics(new TopicPlan("orders", 1, 1, true, Map.of()));
      assertThat(cluster.failures).isEmpty();
    }
    try (TestCluster next =
        TestCluster.prepare(temp, TestCluster.Layout.ONE_JVM, bundle, 1, 1).up()) {
      assertThat(next.failures).isEmpty();
    }
    assertComplete(bundle);
  }

  /** Tests the permissions of the cache. In an image, another user may have filled it. */
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "compares POSIX permissions")
  void createsJarsWithDefaultPermissions(@TempDir Path temp) throws IOException {
    ServerBundle bundle = ServerBundle.unpack(LOADER, KafkaSpec.DEFAULT_VERSION, Optional.of(temp));
    Path plain = Files.writeString(temp.resolve("plain"), "x");

    assertThat(bundle.classPath())
        .isNotEmpty()
        .allSatisfy(jar ->
            assertThat(Files.getPosixFilePermissions(jar))
                .isEqualTo(Files.getPosixFilePermissions(plain)));
  }

  @Test
  void reportsUnwritableFolders(@TempDir Path temp) throws IOException {
    Path file = Files.writeString(temp.resolve("file"), "x");
    UserTempFolder fallback = UserTempFolder.in(temp.resolve("missing"), "tester");

    assertThatThrownBy(() ->
            ServerBundle.unpack(
                LOADER, KafkaSpec.DEFAULT_VERSION, Optional.of(file.resolve("cache")), fallback))
        .hasMessageContaining(fallback.path() + ": does not exist")
        .hasMessageContaining(file.resolve("cache").toString())
        .hasMessageContaining("cacheIn(...)");
  }

  private static void assertComplete(ServerBundle bundle) throws IOException {
    Map<String, Long> expected = new TreeMap<>();
    BundleDescriptor.find(LOADER, KafkaSpec.DEFAULT_VERSION)
        .entries()
        .forEach(entry -> expected.put(entry.name(), entry.size()));
    Map<String, Long> found = new TreeMap<>();
    Path folder = bundle.classPath().get(0).resolveSibling("");
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(file -> !file.endsWith(".lock")).toList()) {
        found.put(file.getFileName().toString(), Files.size(file));
      }
    }
    assertThat(found).isEqualTo(expected);
  }

  private static Map<String, Object> times(Path folder) throws IOException {
    Map<String, Object> times = new TreeMap<>();
    times.put(".", Files.getLastModifiedTime(folder));
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        times.put(file.toString(), Files.getLastModifiedTime(file));
      }
    }
    return times;
  }
}
