package dev.slipway.core.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.slipway.core.internal.advice.PropertyForm;
import dev.slipway.core.internal.builder.RequiredAttribute;
import dev.slipway.core.internal.settings.NameSuggestion;
import dev.slipway.core.internal.text.Durations;
import dev.slipway.core.internal.text.Quantities;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The edit of a document after which its other mistakes can be found. */
sealed interface Remedy {
  /** The removal of an invalid value. */
  record Removal() implements Remedy {}

  /** The removal of the property because of which an object is refused. */
  record PropertyRemoval(String name) implements Remedy {}

  /**
   * Another value in place of an invalid or missing one.
   *
   * @param isMeant whether the value is only another spelling of the written one
   */
  record Replacement(JsonNode value, boolean isMeant) implements Remedy {}

  /**
   * The replacement of an unknown property by its form in documents or by a similar name, or else
   * its removal.
   *
   * @param known the properties that it may stand for
   */
  record Renaming(Optional<PropertyForm> form, List<String> known) implements Remedy {}

  /** The addition of examples for required properties. */
  record Addition(List<RequiredAttribute> missing) implements Remedy {}

  /** Returns the remedy for a value that is none of some words. */
  static Remedy ofWord(JsonNode written, Collection<String> words) {
    String letters = letters(written.asText());
    List<String> longer = words.stream().filter(word -> letters(word).startsWith(letters)).toList();
    return new NameSuggestion(words)
        .to(written.asText())
        .or(() -> longer.stream().filter(word -> longer.size() == 1).findFirst())
        .<Remedy>map(word -> new Replacement(TextNode.valueOf(word), letters(word).equals(letters)))
        .orElseGet(Removal::new);
  }

  private static String letters(String word) {
    return word.toLowerCase(Locale.ROOT).replaceAll("[._-]", "");
  }

  /** Returns the remedy for an object whose kind is missing or unknown. */
  static Remedy ofKind(JsonNode object, JsonNode written, Collection<String> kinds) {
    if (written.isTextual() && ofWord(written, kinds) instanceof Replacement similar) {
      return similar;
    }
    return Map.of(
            "controllers", "kraft",
            "servers", "zookeeper",
            "connect", "existing-zookeeper",
            "size", "persistent")
        .entrySet()
        .stream()
        .filter(typical -> object.has(typical.getKey()) && kinds.contains(typical.getValue()))
        .map(Map.Entry::getValue)
        .sorted()
        .findFirst()
        .<Remedy>map(kind -> new Replacement(TextNode.valueOf(kind), false))
        .orElseGet(Removal::new);
  }

  /** Returns the remedy for a number or a boolean in quotes. */
  static Remedy ofQuoted(String text) {
    if (text.matches("true|false")) {
      return new Replacement(BooleanNode.valueOf(text.equals("true")), true);
    }
    return text.matches("-?(0|[1-9]\\d{0,8})")
        ? new Replacement(IntNode.valueOf(Integer.parseInt(text)), true)
        : new Removal();
  }

  /**
   * Returns the remedy for an object that refuses a value.
   *
   * @param name the description of the value, such as {@code replicas of topic orders}
   * @param value the value as the refusal prints it
   */
  static Remedy ofRefusal(JsonNode object, String name, String value) {
    return object.properties().stream()
        .filter(property -> property.getValue().isValueNode())
        .filter(property -> isPrintedAs(property.getValue().asText(), value))
        .map(Map.Entry::getKey)
        .min(Comparator.comparing(property -> !name.contains(property)))
        .<Remedy>map(PropertyRemoval::new)
        .orElseGet(Removal::new);
  }

  private static boolean isPrintedAs(String text, String printed) {
    return printed.equals(text)
        || printed.equals("'" + text + "'")
        || Durations.parse(text).map(Quantities::duration).filter(printed::equals).isPresent();
  }
}
