package dev.slipway.core.internal.configuration;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The folders of a user for caches and configuration.
 *
 * @see <a href="https://specifications.freedesktop.org/basedir-spec/latest/">XDG Base Directory
 *     Specification</a>
 */
public final class UserFolder {
  private UserFolder() {}

  /**
   * Returns the folder that a variable such as {@code XDG_CACHE_HOME} names, or a folder of the
   * user's home. A relative path in the variable is ignored. The home of a user without an entry in
   * passwd is {@code ?}; then {@code HOME} is used.
   *
   * @param home the system property {@code user.home}
   * @param name the folder in the home, such as {@code .cache}
   * @return empty if the user has no home
   */
  public static Optional<Path> of(
      Map<String, String> environment, String home, String variable, String name) {
    return absolute(environment.getOrDefault(variable, ""))
        .or(() -> absolute(home).map(folder -> folder.resolve(name)))
        .or(() ->
            absolute(environment.getOrDefault("HOME", "")).map(folder -> folder.resolve(name)));
  }

  private static Optional<Path> absolute(String folder) {
    try {
      Path path = Path.of(folder);
      return path.isAbsolute() ? Optional.of(path) : Optional.empty();
    } catch (InvalidPathException notInThisLocale) {
      return Optional.empty();
    }
  }
}
