package dev.slipway.core.plan;

import dev.slipway.core.internal.builder.CheckReturnValue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The complete configuration file of one node.
 *
 * @param name the name of the file
 * @param settings the lines of the file, in order
 */
public record ConfigFile(String name, List<PlannedSetting> settings) implements NodeConfig {
  /** Copies the collection. */
  public ConfigFile {
    settings = List.copyOf(settings);
  }

  @Override
  public Optional<ConfigFile> whenKnown() {
    return Optional.of(this);
  }

  @Override
  @CheckReturnValue
  public ConfigFile described() {
    return this;
  }

  /**
   * Returns the text of the file in the format of {@link java.util.Properties#load}. It contains
   * secrets.
   */
  public String render() {
    StringBuilder text = new StringBuilder(settings.size() * 48);
    for (PlannedSetting setting : settings) {
      escape(setting.key(), true, text);
      text.append('=');
      escape(setting.value(), false, text);
      text.append('\n');
    }
    return text.toString();
  }

  private static void escape(String plain, boolean key, StringBuilder text) {
    for (int i = 0; i < plain.length(); i++) {
      char c = plain.charAt(i);
      switch (c) {
        case '\\' -> text.append("\\\\");
        case '\n' -> text.append("\\n");
        case '\r' -> text.append("\\r");
        case '\t' -> text.append("\\t");
        case '\f' -> text.append("\\f");
        case ' ' -> text.append(key || i == 0 ? "\\ " : " ");
        case '=', ':' -> text.append(key ? "\\" : "").append(c);
        case '#', '!' -> text.append(key && i == 0 ? "\\" : "").append(c);
        default -> {
          if (c < 0x20 || c > 0x7e) {
            text.append(String.format("\\u%04x", (int) c));
          } else {
            text.append(c);
          }
        }
      }
    }
  }

  /** Returns the text of the file with masked secrets. */
  @Override
  public String toString() {
    return settings.stream()
        .map(PlannedSetting::toString)
        .collect(Collectors.joining("\n", "# " + name + "\n", "\n"));
  }
}
