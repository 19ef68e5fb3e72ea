package dev.slipway.embedded.internal.process;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.embedded.internal.bundle.QuickChecksum;
import dev.slipway.embedded.internal.bundle.ServerBundle;
import dev.slipway.embedded.internal.folder.IoErrorMessage;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The class-data archive of a server bundle. It has the classes of the servers in the memory layout
 * of the JVM, so that child JVMs map them instead of reading, parsing and verifying each class.
 *
 * <p>The archive is beside the jars, in a folder for the JDK build. Its name depends on the
 * attributes of the jars that the JVM compares. Without an archive a child starts normally. A
 * damaged archive is not used, since a JVM crashes when it maps a truncated file.
 */
public final class ClassDataArchive {

  private static final Logger LOG = Loggers.of(ClassDataArchive.class);

  /**
   * The JVM options that an archive depends on. The garbage collector is among them because the
   * archive has objects.
   */
  private static final List<String> SHARED_OPTIONS = List.of("-XX:+UseSerialGC", "-Xmx512m");

  private static final Duration NEXT_ATTEMPT = Duration.ofDays(1);

  /**
   * The time after which an archive is created in the background, so that the first tests of a JVM
   * have all processors.
   */
  private static final Duration DELAY = Duration.ofSeconds(10);

  private static final String DUMP = "dev.slipway.node.ArchiveDump";

  private static final Pattern CHECKSUM = Pattern.compile(".*-([0-9a-f]{8})\\.jsa");

  /** The archives that this JVM has begun to create. One attempt is enough. */
  private static final Set<Path> BEGUN_HERE = ConcurrentHashMap.newKeySet();

  private final ServerBundle bundle;
  private final Path folder;
  private final String name;

  private ClassDataArchive(ServerBundle bundle, Path folder, String name) {
    this.bundle = bundle;
    this.folder = folder;
    this.name = name;
  }

  /** Returns the archive for child JVMs with this JVM's JDK. It may not exist yet. */
  public static ClassDataArchive of(ServerBundle bundle) {
    Path archives = bundle.classList().resolveSibling("archives");
    return new ClassDataArchive(bundle, archives.resolve(key(jdk())), key(jars(bundle)));
  }

  private static Stream<String> jdk() {
    return Stream.concat(
        Stream.of(
                "java.home",
                "java.vm.name",
                "java.vm.vendor",
                "java.vm.version",
                "java.runtime.version",
                "os.name",
                "os.arch")
            .map(System::getProperty),
        SHARED_OPTIONS.stream());
  }

  /**
   * Returns the attributes that the JVM compares: path, size and modification time of each jar, the
   * time in seconds.
   */
  private static Stream<String> jars(ServerBundle bundle) {
    return bundle.classPath().stream()
        .map(jar -> {
          try {
            return "%s %d %d"
                .formatted(jar, Files.size(jar), Files.getLastModifiedTime(jar).toMillis() / 1000);
          } catch (IOException e) {
            throw new UncheckedIOException(
                "The server jar " + jar + " can't be read: " + IoErrorMessage.of(e), e);
          }
        });
  }

  private static String key(Stream<String> parts) {
    return QuickChecksum.of(parts.collect(Collectors.joining("\n")));
  }

  Path folder() {
    return folder;
  }

  /** Returns the JVM options for using the archive; empty if it does not exist or is damaged. */
  public List<String> jvmOptions() {
    if (!isPossible()) {
      return List.of();
    }
    return find()
        .map(file ->
            Stream.concat(
                    inPlace().stream(), Stream.of("-Xshare:auto", "-XX:SharedArchiveFile=" + file))
                .toList())
        .orElse(List.of());
  }

  /**
   * Returns the option for mapping the archive at its preferred address. Its pointers then need no
   * change, which would take a fifth of the child's processor time and a copy of each page. By
   * default the JVM chooses a random address, as a protection against attacks.
   */
  private static List<String> inPlace() {
    return ChildLaunch.diagnostic("-XX:ArchiveRelocationMode=0");
  }

  /**
   * Checks whether an archive can be used. The JVM does not support paths that contain the path
   * separator.
   */
  private boolean isPossible() {
    return ClassPathOption.isPlain(bundle.classPath());
  }

  /** Returns the archive if it exists. A damaged archive is deleted. */
  private Optional<Path> find() {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, name + "-*.jsa")) {
      for (Path file : files) {
        if (isWhole(file)) {
          return Optional.of(file);
        }
        LOG.warn(
            "The class-data archive {} is damaged, so Slipway deletes it. Servers start more slowly until there is a new archive.",
            file);
        Files.deleteIfExists(file);
      }
    } catch (NoSuchFileException notYet) {
      // No archive has been created on this machine yet.
    } catch (IOException e) {
      LOG.warn(
          "The class-data archive in {} cannot be read ({}). Servers start more slowly without the archive.",
          folder,
          IoErrorMessage.of(e));
    }
    return Optional.empty();
  }

  private static boolean isWhole(Path file) throws IOException {
    Matcher expected = CHECKSUM.matcher(file.getFileName().toString());
    return expected.matches()
        && QuickChecksum.of(file) == Long.parseLong(expected.group(1), QuickChecksum.HEXADECIMAL);
  }

  /**
   * Creates the archive in a process of the lowest priority, which ends by itself; no other process
   * waits for it. The work begins when this JVM has ended, or after ten seconds. Does nothing if
   * the archive exists, another process is creating it, or an attempt has failed within the last
   * day.
   */
  public void makeInBackground() {
    makeInBackground(DELAY, /* niceness= */ 19);
  }

  /**
   * Creates the archive as {@link #makeInBackground()} does.
   *
   * @param delay the time after which the work begins if this JVM has not ended before
   * @param niceness the priority of the process, from 0 to 19. With 19, it makes almost no progress
   *     while other programs use all processors
   */
  void makeInBackground(Duration delay, int niceness) {
    if (!isPossible() || isThere() || hasFailedLately() || !BEGUN_HERE.add(folder.resolve(name))) {
      return;
    }
    try {
      ProcessBuilder dump = dump(delay.toString());
      LOG.info("Creating a class-data archive in {}: later starts will be faster", folder);
      DetachedProcess.start(dump, "nice -n " + niceness, ProcessBuilder.Redirect.DISCARD);
    } catch (IOException e) {
      LOG.debug("No class-data archive could be created; servers start without it", e);
    }
  }

  private boolean isThere() {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, name + "-*.jsa")) {
      return files.iterator().hasNext();
    } catch (IOException notYet) {
      return false;
    }
  }

  /**
   * Creates the archive, unless it exists, and waits for it.
   *
   * @throws IllegalStateException if the JVM could not create one
   */
  public Path make() {
    if (!isPossible()) {
      throw new IllegalStateException(
          "No class-data archive can be created in %s, because the path contains '%s'.\n  fix: set another folder with cacheIn(...)"
              .formatted(folder, File.pathSeparator));
    }
    Optional<Path> whole = find();
    if (whole.isPresent()) {
      return whole.get();
    }
    try {
      dump("wait")
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start()
          .waitFor();
      return find().orElseThrow(this::notMade);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "No class-data archive could be created in %s: %s"
              .formatted(folder, IoErrorMessage.of(e)),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(
          "The thread was interrupted while creating the class-data archive in " + folder, e);
    }
  }

  private IllegalStateException notMade() {
    String cause;
    try {
      cause = "; output of the JVM: " + Files.readString(failure());
    } catch (IOException e) {
      cause =
          ", since the JVM was killed or needed more than five minutes.\n  fix: try again when the machine is less busy";
    }
    return new IllegalStateException("No class-data archive could be created in " + folder + cause);
  }

  /**
   * Checks whether an attempt has failed within the last day. Later another attempt makes sense,
   * since the cause may have been a full disk.
   */
  private boolean hasFailedLately() {
    try {
      return Files.getLastModifiedTime(failure())
          .toInstant()
          .isAfter(Instant.now().minus(NEXT_ATTEMPT));
    } catch (IOException hasNot) {
      return false;
    }
  }

  private Path failure() {
    return folder.resolve(name + ".failed");
  }

  /**
   * Prepares the folder, and returns the command that creates the archive in it. Its program is
   * part of the server jars, so it has their class path too.
   */
  private ProcessBuilder dump(String turn) throws IOException {
    Files.createDirectories(folder);
    String classPath = ClassPathOption.of(bundle.classPath(), folder, Path.of(name + ".classpath"));
    List<String> command = new ArrayList<>();
    command.add(ChildLaunch.java().toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx32m"));
    command.addAll(List.of("-cp", classPath, DUMP));
    command.addAll(List.of(turn, Long.toString(ProcessHandle.current().pid())));
    command.addAll(List.of(folder.toString(), name, ChildLaunch.java().toString()));
    command.add(bundle.classList().toString());
    command.addAll(SHARED_OPTIONS);
    command.addAll(List.of("-cp", classPath));
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    ChildLaunch.restrictEnvironment(builder);
    return builder;
  }
}
