package dev.slipway.testkit.internal;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parser for settings in annotations, written as {@code key=value} or {@code key: value} like in
 * a properties file.
 */
public final class KeyValues {
  private static final Pattern SEPARATOR = Pattern.compile("[=:]");
  private static final Pattern AFTER_NAME = Pattern.compile("\\s.*", Pattern.DOTALL);

  private KeyValues() {}

  public static Map<String, String> of(String... lines) {
    Map<String, String> settings = new LinkedHashMap<>();
    for (String line : lines) {
      Matcher separator = SEPARATOR.matcher(line);
      String name = separator.find() ? line.substring(0, separator.start()).strip() : "";
      if (name.isEmpty()) {
        throw new IllegalArgumentException("setting: " + nameIn(line) + " (expected: key=value)");
      }
      settings.put(name, line.substring(separator.end()).strip());
    }
    return settings;
  }

  /** Returns only the first word for the error message, because the rest can be a secret. */
  private static String nameIn(String line) {
    return SEPARATOR.matcher(line).find()
        ? "without a name"
        : AFTER_NAME.matcher(line.strip()).replaceFirst("");
  }
}
