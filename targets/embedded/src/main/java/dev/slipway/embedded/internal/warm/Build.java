package dev.slipway.embedded.internal.warm;

import dev.slipway.core.internal.system.ContinuousIntegration;
import dev.slipway.embedded.internal.folder.ProcessIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A build that has a warm server of its own, which ends with it.
 *
 * @param pid the id of its process
 * @param ids the values that distinguish it from other builds with that id
 */
public record Build(long pid, List<String> ids) {
  /** The time for which the server of a build waits for the next run. */
  public static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

  private static final List<String> BUILD_FILES =
      List.of(
          "pom.xml", "build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts");

  /**
   * Returns the build of this JVM if no server may outlive it: in CI, and if the server would have
   * open files in the project.
   *
   * @param folders the folders in which the server has open files
   */
  public static Optional<Build> ofThisJvm(List<Path> folders) {
    if (!ContinuousIntegration.isJob(System.getenv())
        && !isInProject(Path.of("").toAbsolutePath(), folders)) {
      return Optional.empty();
    }
    ProcessHandle process = process();
    List<String> ids = new ArrayList<>(ContinuousIntegration.jobIds(System.getenv()));
    ids.add(ProcessIdentity.of(process).line());
    return Optional.of(new Build(process.pid(), ids));
  }

  /** Checks whether a folder is in a project that contains the working folder. */
  static boolean isInProject(Path working, List<Path> folders) {
    for (Path parent = working; parent != null; parent = parent.getParent()) {
      for (Path folder : folders) {
        if (folder.startsWith(parent) && hasBuildFile(parent)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean hasBuildFile(Path folder) {
    for (String name : BUILD_FILES) {
      if (Files.exists(folder.resolve(name))) {
        return true;
      }
    }
    return false;
  }

  /** Returns the nearest JVM above this one, such as Maven's; without one, the parent process. */
  private static ProcessHandle process() {
    ProcessHandle self = ProcessHandle.current();
    return Stream.iterate(self.parent(), Optional::isPresent, child -> child.get().parent())
        .flatMap(Optional::stream)
        .filter(above -> above.info().command().orElse("").matches(".*\\bjavaw?(\\.exe)?"))
        .findFirst()
        .or(self::parent)
        .orElse(self);
  }
}
