package dev.slipway.embedded.internal.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.KafkaSpec;
import dev.slipway.embedded.OtherJvm;
import dev.slipway.embedded.PrepareArchive;
import dev.slipway.embedded.Until;
import dev.slipway.embedded.internal.bundle.ServerBundle;
import dev.slipway.testing.Repeat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("thorough")
class ClassDataArchiveTest {

  @TempDir static Path cache;
  @TempDir static Path backup;

  private static ServerBundle bundle;
  private static ClassDataArchive archive;
  private static Path file;

  /** Creates the archive with two JVMs at the same time: one creates it, the other waits. */
  @BeforeAll
  static void prepare() throws IOException {
    try (OtherJvm one = OtherJvm.running(PrepareArchive.class, cache);
        OtherJvm another = OtherJvm.running(PrepareArchive.class, cache)) {
      file = Path.of(one.line());
      assertThat(another.line()).isEqualTo(file.toString());
    }
    bundle =
        ServerBundle.unpack(
            ClassDataArchiveTest.class.getClassLoader(),
            KafkaSpec.DEFAULT_VERSION,
            Optional.of(cache));
    archive = ClassDataArchive.of(bundle);
    assertThat(files()).containsExactly(file);
    Files.copy(file, backup.resolve("whole"));
  }

  @BeforeEach
  void restore() throws IOException {
    for (Path left : files()) {
      deleteReadOnly(left);
    }
    Files.copy(backup.resolve("whole"), file);
  }

  @Test
  void containsClassesOfCluster(@TempDir Path temp) throws Exception {
    Path log = temp.resolve("loaded");
    try (TestCluster cluster =
        TestCluster.prepare(temp, TestCluster.Layout.ONE_JVM, bundle, 3, 3)
            .with(archive.jvmOptions())
            .with(List.of("-Xlog:class+load:file=" + log))
            .up()) {
      cluster.awaitQuorum();
    }

    // The JVM doesn't archive the classes that it generates for Scala's lambdas, since these are
    // serializable.
    List<String> loaded =
        Files.readAllLines(log).stream().filter(line -> !line.contains("Lambda")).toList();
    long shared = loaded.stream().filter(line -> line.contains("shared objects file")).count();
    assertThat(shared / (double) loaded.size())
        .as(
            "share of %d classes; if the servers have changed, use \"-Dclasses.update\"",
            loaded.size())
        .isGreaterThan(0.95);
  }

  /** The kinds of damage to an archive. */
  enum Damage {
    TRUNCATED {
      @Override
      void applyTo(Path file) throws IOException {
        try (FileChannel channel = writable(file)) {
          channel.truncate(channel.size() / 2);
        }
      }
    },
    FLIPPED {
      @Override
      void applyTo(Path file) throws IOException {
        try (FileChannel channel = writable(file)) {
          for (long at = channel.size() / 20; at < channel.size(); at += channel.size() / 20) {
            channel.write(ByteBuffer.wrap(new byte[] {85, 85, 85, 85, 85, 85, 85, 85}), at);
          }
        }
      }
    },
    ZEROED {
      @Override
      void applyTo(Path file) throws IOException {
        try (FileChannel channel = writable(file)) {
          channel.write(ByteBuffer.allocate(Math.toIntExact(channel.size())), 0);
        }
      }
    },
    OVERWRITTEN {
      @Override
      void applyTo(Path file) throws IOException {
        try (FileChannel channel = writable(file)) {
          channel.truncate(0);
          channel.write(ByteBuffer.wrap(new byte[] {'n', 'o'}));
        }
      }
    },
    JARS_CHANGED {
      @Override
      void applyTo(Path file) throws IOException {
        Path jar = bundle.classPath().get(0);
        FileTime time = Files.getLastModifiedTime(jar);
        Files.setLastModifiedTime(jar, FileTime.fromMillis(time.toMillis() + 5_000));
      }
    };

    abstract void applyTo(Path file) throws IOException;

    private static FileChannel writable(Path file) throws IOException {
      assertThat(file.toFile().setWritable(true)).isTrue();
      return FileChannel.open(file, StandardOpenOption.WRITE);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"TRUNCATED", "JARS_CHANGED"})
  void startsNodesWithDamagedArchive(Damage damage, @TempDir Path temp) throws Exception {
    assertNodesStartAfter(damage, temp);
  }

  @Repeat
  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"TRUNCATED", "JARS_CHANGED"})
  void startsNodesWithOtherwiseDamagedArchive(Damage damage, @TempDir Path temp) throws Exception {
    assertNodesStartAfter(damage, temp);
  }

  private static void assertNodesStartAfter(Damage damage, Path temp) throws Exception {
    Path jar = bundle.classPath().get(0);
    FileTime time = Files.getLastModifiedTime(jar);
    damage.applyTo(file);
    try (TestCluster cluster =
        TestCluster.prepare(temp, TestCluster.Layout.JVM_PER_NODE, bundle, 1, 1)
            .with(ClassDataArchive.of(bundle).jvmOptions())
            .up()) {
      cluster.awaitQuorum();

      assertThat(cluster.failures).isEmpty();
      assertThat(ClassDataArchive.of(bundle).jvmOptions()).isEmpty();
    } finally {
      Files.setLastModifiedTime(jar, time);
    }
  }

  @Repeat
  @Test
  void startsNodesAfterJarsChanged(@TempDir Path temp) throws Exception {
    List<String> before = archive.jvmOptions();
    Path jar = bundle.classPath().get(0);
    FileTime time = Files.getLastModifiedTime(jar);
    Damage.JARS_CHANGED.applyTo(file);
    try (TestCluster cluster =
        TestCluster.prepare(temp, TestCluster.Layout.JVM_PER_NODE, bundle, 1, 1)
            .with(before)
            .up()) {
      cluster.awaitQuorum();

      assertThat(cluster.failures).isEmpty();
    } finally {
      Files.setLastModifiedTime(jar, time);
    }
  }

  @Repeat
  @Test
  void replacesDamagedArchive() throws Exception {
    Damage.FLIPPED.applyTo(file);
    Files.writeString(archive.folder().resolve("1.jsa.part"), "half");
    Files.writeString(archive.folder().resolve("0123456789abcdef-00000000.jsa"), "of other jars");

    Path created = archive.make();

    assertThat(files()).containsExactly(created);
    assertThat(archive.jvmOptions()).contains("-XX:SharedArchiveFile=" + created);
  }

  @Test
  @Repeat
  void ignoresPartialArchiveOfKilledJvm() throws Exception {
    deleteReadOnly(file);
    try (OtherJvm creator = OtherJvm.running(PrepareArchive.class, cache)) {
      Until.met(() -> files().stream().anyMatch(ClassDataArchiveTest::isPartial));
      // The file exists before the JVM that writes it.
      Until.met(() -> creator.processTree().size() == 3);
      List<ProcessHandle> processTree = creator.processTree();
      processTree.forEach(ProcessHandle::destroyForcibly);
      OtherJvm.awaitEndOf(processTree);
    }

    assertThat(files()).isNotEmpty().allMatch(ClassDataArchiveTest::isPartial);
    assertThat(archive.jvmOptions()).isEmpty();
  }

  @Repeat
  @Test
  void createsArchiveInBackground() throws Exception {
    deleteReadOnly(file);

    archive.makeInBackground(Duration.ZERO, /* niceness= */ 0);
    archive.makeInBackground(Duration.ZERO, /* niceness= */ 0);

    Until.met(() -> !archive.jvmOptions().isEmpty());
  }

  @Test
  @Repeat
  void createsArchiveAfterRequestingJvmExited() throws Exception {
    deleteReadOnly(file);
    try (OtherJvm requester = OtherJvm.running(ArchiveProgram.class, cache, Duration.ofDays(1))) {
      assertThat(requester.line()).isEqualTo("launched");
      assertThat(requester.processTree())
          .as("a child would delay the exit")
          .hasSize(OS.WINDOWS.isCurrentOs() ? 2 : 1);
      assertThat(files()).isEmpty();
    }

    Until.met(() -> !archive.jvmOptions().isEmpty());
  }

  @Test
  void returnsNoOptionsIfFolderIsNotWritable(@TempDir Path temp) throws IOException {
    ServerBundle readOnly =
        ServerBundle.unpack(
            ClassDataArchiveTest.class.getClassLoader(),
            KafkaSpec.DEFAULT_VERSION,
            Optional.of(temp));
    Files.writeString(readOnly.classList().resolveSibling("archives"), "no folder");
    ClassDataArchive none = ClassDataArchive.of(readOnly);

    none.makeInBackground();

    assertThat(none.jvmOptions()).isEmpty();
    assertThatThrownBy(none::make)
        .hasMessageContaining("No class-data archive could be created in " + none.folder());
  }

  @Test
  void reportsJvmErrorAndDoesNotRetry(@TempDir Path temp) throws IOException {
    ServerBundle bad =
        ServerBundle.unpack(
            ClassDataArchiveTest.class.getClassLoader(),
            KafkaSpec.DEFAULT_VERSION,
            Optional.of(temp));
    Files.delete(bad.classList());
    ClassDataArchive none = ClassDataArchive.of(bad);

    assertThatThrownBy(none::make).hasMessageContaining("Loading classlist");

    none.makeInBackground();
    assertThat(none.folder()).isDirectoryNotContaining("glob:**.part");
  }

  private static boolean isPartial(Path file) {
    return file.toString().endsWith(".part");
  }

  private static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(file.resolveSibling(""))) {
      return files.filter(one -> !one.endsWith(".lock")).toList();
    }
  }

  /** Deletes a file that Windows protects, since the JVM has made it read-only. */
  private static void deleteReadOnly(Path path) throws IOException {
    assertThat(path.toFile().setWritable(true)).isTrue();
    Files.delete(path);
  }
}
