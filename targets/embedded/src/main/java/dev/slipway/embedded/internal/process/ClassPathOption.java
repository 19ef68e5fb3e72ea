package dev.slipway.embedded.internal.process;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;

/**
 * Formats a class path for {@code java -cp}. If the paths are too long together, the result is an
 * argument file. If a path contains the path separator, it is a jar without classes whose manifest
 * lists them.
 */
final class ClassPathOption {

  /**
   * The longest class path that is passed directly. Linux allows 128 KiB in one argument
   * (execve(2)), Windows 32767 characters in all arguments, which have it twice when an archive is
   * created.
   */
  private static final int MAX_LENGTH = 15_000;

  private ClassPathOption() {}

  /**
   * Checks whether the class path can be passed without a manifest, which class-data archives
   * require.
   */
  static boolean isPlain(List<Path> classPath) {
    return classPath.stream().noneMatch(path -> path.toString().contains(File.pathSeparator));
  }

  private static String plain(List<Path> classPath) {
    return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  /**
   * Returns the value of the option for a JVM with the given working folder.
   *
   * @param name the name of the file that is written to that folder if necessary
   */
  static String of(List<Path> classPath, Path workingFolder, Path name) throws IOException {
    if (isPlain(classPath)) {
      String plain = plain(classPath);
      return plain.length() <= MAX_LENGTH ? plain : argumentFile(plain, workingFolder, name);
    }
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest
        .getMainAttributes()
        .put(
            Attributes.Name.CLASS_PATH,
            classPath.stream()
                .map(path -> path.toUri().toASCIIString())
                .collect(Collectors.joining(" ")));
    Path jar = workingFolder.resolve(name);
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
      out.finish();
    }
    // The path is relative, since that of the working folder may contain the separator too.
    return name.toString();
  }

  /** Writes one argument into a file, at once, since another JVM may read the same file. */
  private static String argumentFile(String argument, Path workingFolder, Path name)
      throws IOException {
    String escaped =
        argument
            .replace("\\", "\\\\")
            .replace("\"", "\\\"")
            .replace("\n", "\\n")
            .replace("\r", "\\r");
    Path file = workingFolder.resolve(name);
    Path draft = Path.of(file + "." + ThreadLocalRandom.current().nextLong());
    Files.writeString(
        draft,
        '"' + escaped + '"',
        Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8")));
    try {
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      // Windows doesn't replace a file that is being read.
      if (Files.notExists(file) || Files.mismatch(draft, file) >= 0) {
        throw e;
      }
    } finally {
      Files.deleteIfExists(draft);
    }
    return "@" + name;
  }
}
