package dev.slipway.core.internal.configuration;

import dev.slipway.core.internal.log.SystemLoggers;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the settings of a test run and of a user. The first of these sources that has a value is
 * used:
 *
 * <ol>
 *   <li>a configuration parameter of JUnit, such as {@code slipway.target}
 *   <li>a system property of the same name
 *   <li>an environment variable, such as {@code SLIPWAY_TARGET}
 *   <li>the user's file, {@code ~/.config/slipway/slipway.properties}
 * </ol>
 *
 * <p>Blanks around a value are ignored, and so is an empty value. Each unknown name is logged once,
 * as a warning.
 */
public final class RunSettings {
  private static final Set<String> WARNINGS = ConcurrentHashMap.newKeySet();

  /** Matches blanks and invisible characters, which text copied from web pages may contain. */
  private static final Pattern SURROUNDING_BLANKS =
      Pattern.compile("^[\\s\\p{Z}\\p{Cf}]+|[\\s\\p{Z}\\p{Cf}]+$");

  private final Function<String, Optional<String>> run;
  private final Map<String, String> environment;
  private final UserFile file;

  RunSettings(
      Function<String, Optional<String>> run, Map<String, String> environment, UserFile file) {
    this.run = run;
    this.environment = environment;
    this.file = file;
  }

  /**
   * Reads the configuration of this process, outside of JUnit.
   *
   * @throws IllegalArgumentException if the user's file can't be read
   */
  public static RunSettings ofProcess() {
    return ofTestRun(name -> Optional.ofNullable(System.getProperty(name)));
  }

  /**
   * Reads the configuration of a test run.
   *
   * @param parameters returns the configuration parameter of a name, otherwise the system property,
   *     as JUnit does
   * @throws IllegalArgumentException if the user's file can't be read
   */
  public static RunSettings ofTestRun(Function<String, Optional<String>> parameters) {
    Map<String, String> environment = System.getenv();
    UserFile file = UserFile.read(environment, System.getProperty("user.home", ""));
    RunSettings configuration = new RunSettings(parameters, environment, file);
    log(configuration.warnings(System.getProperties().stringPropertyNames()));
    return configuration;
  }

  /**
   * Logs a warning for each unknown name that begins with {@code slipway.}.
   *
   * @param place the source of the names, for the message
   * @param names the names of all properties in this source
   */
  public void warnOfUnknown(String place, Set<String> names) {
    log(unknown().among(place, names));
  }

  private static void log(Stream<String> warnings) {
    warnings
        .filter(WARNINGS::add)
        .forEach(warning ->
            SystemLoggers.of(RunSettings.class).log(System.Logger.Level.WARNING, warning));
  }

  private UnknownProperties unknown() {
    return new UnknownProperties(value(ConfigurationProperty.TARGET));
  }

  Stream<String> warnings(Set<String> systemProperties) {
    UnknownProperties unknown = unknown();
    return Stream.of(
            unknown.among("system property", systemProperties),
            unknown.amongVariables(environment.keySet()),
            unknown.in(file))
        .flatMap(warnings -> warnings);
  }

  /**
   * Returns the value of a property, from the first source that has one, otherwise the default.
   *
   * @throws IllegalArgumentException if the value is invalid
   */
  public <T> T value(ConfigurationProperty<T> property) {
    return valueOfRun(property).or(() -> valueOfUser(property)).orElseGet(property::defaultValue);
  }

  /**
   * Returns the value that is set for this run: by a parameter, a system property or an environment
   * variable.
   *
   * @throws IllegalArgumentException if the value is invalid
   */
  public <T> Optional<T> valueOfRun(ConfigurationProperty<T> property) {
    return ofRun(property.name()).map(found -> found.as(property));
  }

  /**
   * Returns the value that is set in the user's file, for all runs.
   *
   * @throws IllegalArgumentException if the value is invalid
   */
  public <T> Optional<T> valueOfUser(ConfigurationProperty<T> property) {
    return ofUser(property.name()).map(found -> found.as(property));
  }

  /**
   * Returns the text that is set for a name. The name may be one that only a target defines.
   *
   * @throws IllegalArgumentException if Slipway defines this property and the value is invalid
   */
  public Optional<String> text(String name) {
    Optional<Found> text = ofRun(name).or(() -> ofUser(name));
    text.ifPresent(found ->
        ConfigurationProperty.all().stream()
            .filter(property -> property.name().equals(name))
            .forEach(found::as));
    return text.map(Found::text);
  }

  private Optional<Found> ofRun(String name) {
    String variable = ConfigurationProperty.variable(name);
    return found(name, run.apply(name))
        .or(() -> found(variable, Optional.ofNullable(environment.get(variable))));
  }

  private Optional<Found> ofUser(String name) {
    return found(file.path() + ": " + name, Optional.ofNullable(file.properties().get(name)));
  }

  private static Optional<Found> found(String place, Optional<String> text) {
    String trimmed = text.isPresent() ? SURROUNDING_BLANKS.matcher(text.get()).replaceAll("") : "";
    return trimmed.isEmpty() ? Optional.empty() : Optional.of(new Found(place, trimmed));
  }

  /** A value and its source. */
  private record Found(String place, String text) {
    <T> T as(ConfigurationProperty<T> property) {
      return property.parsed(place, text);
    }
  }
}
