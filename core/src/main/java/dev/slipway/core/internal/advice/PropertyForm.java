package dev.slipway.core.internal.advice;

import java.util.List;

/** Properties in YAML, in which {@code $1} and {@code $2} stand for the arguments of a method. */
public record PropertyForm(String template) {
  static final String ELLIPSIS = "…";

  /** Returns the name of the first property. */
  public String property() {
    return template.substring(0, template.indexOf(':'));
  }

  /** Returns the name of the property, with its value if that differs from the arguments. */
  public String describe() {
    return template.matches("\\w+: (\\$1|\\[\\$1]|\\{\\$1: \\$2})") ? property() : with(List.of());
  }

  boolean hasArguments() {
    return template.contains("$") || template.contains(ELLIPSIS);
  }

  /** Returns the properties for these arguments, with an ellipsis for missing ones. */
  String with(List<String> arguments) {
    String[] parts = template.split("\\$", -1);
    StringBuilder text = new StringBuilder(parts[0]);
    for (int i = 1; i < parts.length; i++) {
      int index = parts[i].charAt(0) - '1';
      text.append(index < arguments.size() ? arguments.get(index) : ELLIPSIS)
          .append(parts[i].substring(1));
    }
    return text.toString();
  }
}
