package dev.slipway.monitoring.internal;

import java.util.Map;
import java.util.TreeMap;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/** An element of {@code excludeObjectNames} in the user's rules for the JMX exporter. */
final class BeanExclusion {
  private final ObjectName excluded;

  BeanExclusion(String pattern) {
    this.excluded = objectName(pattern);
  }

  /**
   * Checks whether an MBean of a kind can be excluded.
   *
   * @param beans the name of the MBeans, in which a property with the value {@code *} has any value
   */
  boolean overlaps(String beans) {
    ObjectName kind = objectName(beans);
    StringBuilder example = new StringBuilder(kind.getDomain()).append(':');
    kind.getKeyPropertyList()
        .forEach((key, value) -> {
          String chosen =
              value.equals("*") ? excluded.getKeyPropertyList().getOrDefault(key, "a") : value;
          example.append(key).append('=').append(chosen.replaceAll("[*?]", "a")).append(',');
        });
    return excluded.apply(objectName(example.substring(0, example.length() - 1)));
  }

  /**
   * Returns the pattern of a rule that matches all attributes of the excluded MBeans. The exporter
   * writes them as {@code domain<key=value, key=value><>attribute}.
   */
  String pattern() {
    StringBuilder pattern = new StringBuilder("^" + expression(excluded.getDomain()) + "<");
    Map<String, String> properties = new TreeMap<>(excluded.getKeyPropertyList());
    properties.forEach((key, value) ->
        pattern.append("(?=(?:[^>]*, )?" + expression(key + "=" + value) + "[,>])"));
    if (!excluded.isPropertyListPattern()) {
      pattern.append("[^,>]*(?:,[^,>]*){" + (properties.size() - 1) + "}>");
    }
    return pattern.toString();
  }

  /** Translates the wildcards of JMX to a regular expression. */
  private static String expression(String text) {
    return text.replaceAll("[\\p{Punct}&&[^*?=_-]]", "\\\\$0")
        .replace("*", "[^,<>]*")
        .replace("?", "[^,<>]");
  }

  private static ObjectName objectName(String name) {
    try {
      return ObjectName.getInstance(name);
    } catch (MalformedObjectNameException e) {
      throw new IllegalArgumentException(name + " is no name of an MBean.", e);
    }
  }
}
