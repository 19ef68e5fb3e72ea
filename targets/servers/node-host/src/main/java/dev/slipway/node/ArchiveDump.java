package dev.slipway.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/**
 * Creates the class-data archive of child JVMs. It runs in a process of its own, which continues
 * after the JVM that started it, and ends by itself.
 *
 * <p>An archive is written under another name, tested, and then renamed, so that other processes
 * never see a partly written one. Its name ends with the checksum of its contents. The file lock
 * ends with this process. Partly written files are deleted by the next process.
 */
final class ArchiveDump {

  private static final Duration LIMIT = Duration.ofMinutes(5);

  /** The exit codes of a process that was ended by SIGINT, SIGKILL or SIGTERM. */
  private static final Set<Integer> ENDED_BY_OTHERS = Set.of(130, 137, 143);

  private final Path folder;
  private final String name;
  private final Path java;
  private final Path classList;
  private final List<String> jvmOptions;
  private final Duration limit;

  ArchiveDump(
      Path folder,
      String name,
      Path java,
      Path classList,
      List<String> jvmOptions,
      Duration limit) {
    this.limit = limit;
    this.folder = folder;
    this.name = name;
    this.java = java;
    this.classList = classList;
    this.jvmOptions = jvmOptions;
  }

  /**
   * Creates an archive, {@code <name>-<CRC-32>.jsa}, unless it exists. The exit code is 0 if it
   * exists at the end. If the JVM could not create it, the output of the JVM is in {@code
   * <name>.failed}. A JVM that ran out of time or was killed leaves no such file.
   *
   * @param args first {@code wait}, or a duration. With {@code wait}, the program waits for another
   *     process that is creating the archive. With a duration, it ends if there is such a process;
   *     else it begins when the requesting JVM has ended, or after this duration. Further
   *     arguments: the process id of that JVM; an existing folder for archives of this JDK; the
   *     name; the program {@code java}; the list of classes; and the options of the JVM that will
   *     use the archive, including its class path
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    ArchiveDump dump =
        new ArchiveDump(
            Path.of(args[2]),
            args[3],
            Path.of(args[4]),
            Path.of(args[5]),
            List.of(args).subList(6, args.length),
            LIMIT);
    boolean isThere =
        args[0].equals("wait")
            ? dump.waitForOthers()
            : dump.leaveToOthers(Long.parseLong(args[1]), Duration.parse(args[0]));
    System.exit(isThere ? 0 : 1);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The lock lives as long as its channel.
  private boolean waitForOthers() throws IOException, InterruptedException {
    try (FileChannel lock = lockFile()) {
      lock.lock();
      return run();
    }
  }

  private boolean leaveToOthers(long requester, Duration delay)
      throws IOException, InterruptedException {
    try (FileChannel lock = lockFile()) {
      if (lock.tryLock() == null) {
        return false;
      }
      ProcessHandle.of(requester)
          .ifPresent(jvm ->
              jvm.onExit().completeOnTimeout(jvm, delay.toMillis(), TimeUnit.MILLISECONDS).join());
      return run();
    }
  }

  private FileChannel lockFile() throws IOException {
    return FileChannel.open(
        folder.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  boolean run() throws IOException, InterruptedException {
    delete("*.part");
    return isThere() || make();
  }

  private boolean isThere() throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, name + "-*.jsa")) {
      return files.iterator().hasNext();
    }
  }

  private boolean make() throws IOException, InterruptedException {
    Path part = part("jsa");
    Path output = part("log");
    try {
      Result result =
          runJava(output, "-Xshare:dump", "-XX:SharedClassListFile=" + classList, sharing(part));
      if (result == Result.SUCCEEDED) {
        // The JVM makes it read-only, and Windows deletes no such file.
        result =
            part.toFile().setWritable(true)
                ? runJava(output, "-Xshare:on", sharing(part), "-version")
                : Result.FAILED;
      }
      if (result == Result.SUCCEEDED) {
        publish(part);
        return true;
      }
      Path failure = folder.resolve(name + ".failed");
      if (result == Result.FAILED) {
        Files.move(output, failure, StandardCopyOption.REPLACE_EXISTING);
      } else {
        Files.deleteIfExists(failure);
      }
      return false;
    } finally {
      Files.deleteIfExists(part);
      Files.deleteIfExists(output);
    }
  }

  private void publish(Path part) throws IOException {
    CRC32 checksum = new CRC32();
    try (InputStream in = new CheckedInputStream(Files.newInputStream(part), checksum)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    // These files belong to jars that have been replaced.
    delete("*.{jsa,failed}");
    Files.move(
        part,
        folder.resolve("%s-%08x.jsa".formatted(name, checksum.getValue())),
        StandardCopyOption.ATOMIC_MOVE);
  }

  /**
   * Returns the name of a temporary file. It has the id of this process, since a JVM of a killed
   * process may still be writing to its own file.
   */
  private Path part(String kind) {
    return folder.resolve("%d.%s.part".formatted(ProcessHandle.current().pid(), kind));
  }

  private void delete(String leftovers) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, leftovers)) {
      for (Path file : files) {
        Files.deleteIfExists(file);
      }
    }
  }

  private static String sharing(Path file) {
    return "-XX:SharedArchiveFile=" + file;
  }

  private Result runJava(Path output, String... options) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(java.toString());
    command.addAll(jvmOptions);
    command.addAll(List.of(options));
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
            .start();
    Thread ending = new Thread(process::destroyForcibly);
    Runtime.getRuntime().addShutdownHook(ending);
    try {
      if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)
          || ENDED_BY_OTHERS.contains(process.exitValue())) {
        return Result.UNFINISHED;
      }
      return process.exitValue() == 0 ? Result.SUCCEEDED : Result.FAILED;
    } finally {
      process.destroyForcibly();
      Runtime.getRuntime().removeShutdownHook(ending);
    }
  }

  private enum Result {
    SUCCEEDED,
    FAILED,
    UNFINISHED
  }
}
