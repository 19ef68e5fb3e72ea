package dev.slipway.core.internal.configuration;

import dev.slipway.core.internal.settings.NameSuggestion;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds names that no property has, and suggests the property that was probably meant.
 *
 * @param target the target of the run, which may define properties of its own
 */
record UnknownProperties(String target) {
  private static final Pattern PREFIX =
      Pattern.compile("^[\"']?(-D)?slipway[._-]", Pattern.CASE_INSENSITIVE);

  private static final List<String> KNOWN =
      ConfigurationProperty.all().stream().map(ConfigurationProperty::name).toList();

  /**
   * Returns a warning for each unknown name that begins like a property of Slipway. Other names are
   * ignored.
   */
  Stream<String> among(String place, Collection<String> names) {
    return names.stream()
        .filter(name -> PREFIX.matcher(name).find())
        .filter(this::isUnknown)
        .map(name -> warning(place + " " + name, nearest(name)));
  }

  /**
   * Returns a warning for each unknown environment variable with a name similar to a known one.
   * Other variables may belong to another program: Kubernetes sets {@code SLIPWAY_SERVICE_HOST} for
   * a Service {@code slipway}.
   */
  Stream<String> amongVariables(Collection<String> names) {
    List<String> known = KNOWN.stream().map(ConfigurationProperty::variable).toList();
    return names.stream()
        .filter(name -> PREFIX.matcher(name).find())
        .filter(name -> !known.contains(name))
        .flatMap(name ->
            nearest(name).map(ConfigurationProperty::variable).stream()
                .map(near -> warning("environment variable " + name, Optional.of(near))));
  }

  /**
   * Returns a warning for each unknown name in the user's file, which contains only properties of
   * Slipway.
   */
  Stream<String> in(UserFile file) {
    return file.properties().keySet().stream()
        .filter(this::isUnknown)
        .map(name -> warning(file.path() + ": " + name, nearest(name)));
  }

  private boolean isUnknown(String name) {
    String own = ConfigurationProperty.PREFIX + target + ".";
    boolean published = KNOWN.stream().anyMatch(known -> known.startsWith(own));
    return !KNOWN.contains(name) && (published || !name.startsWith(own));
  }

  private static Optional<String> nearest(String name) {
    // All names have the prefix, so it would make them look similar.
    return new NameSuggestion(
            KNOWN.stream()
                .map(known -> known.substring(ConfigurationProperty.PREFIX.length()))
                .toList())
        .to(PREFIX.matcher(name).replaceFirst(""))
        .map(near -> ConfigurationProperty.PREFIX + near);
  }

  private static String warning(String place, Optional<String> nearest) {
    return "%s: Slipway has no such property, and ignores it (expected: %s)"
        .formatted(place, nearest.orElse("one of " + String.join(", ", KNOWN)));
  }
}
