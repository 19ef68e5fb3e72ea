package dev.slipway.it.json;

import dev.slipway.core.model.ClusterSpec;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Takes the descriptions of the schema from the first paragraphs of the model's javadoc. */
final class Descriptions {
  private static final List<String> MODULES = List.of("core", "exposure", "mesh-istio", "mesh-osm");
  private static final Pattern COMMENT = Pattern.compile("(?s)/\\*\\*(.*?)\\*/");
  private static final Pattern INLINE_TAG = Pattern.compile("\\{@(\\w+) ((?:[^{}]|\\{[^{}]*})*)}");

  private Descriptions() {}

  static Optional<String> of(Class<?> type) {
    return comment(type).map(comment -> plain(type, comment));
  }

  /** Returns the description of a record component, or of the first public method of that name. */
  static Optional<String> of(Class<?> type, String name) {
    if (type.isRecord()) {
      return comment(type)
          .map(comment -> comment.split("@param " + name + " ", 2))
          .filter(parts -> parts.length == 2)
          .map(parts -> plain(type, parts[1]));
    }
    return commentBefore(type, "public [\\w<>,. ]+ " + name + "\\(")
        .map(comment -> plain(type, comment))
        .or(() ->
            type.getSuperclass() == Object.class
                ? Optional.empty()
                : of(type.getSuperclass(), name));
  }

  private static Optional<String> comment(Class<?> type) {
    return commentBefore(type, "(class|record|interface|enum) " + type.getSimpleName() + "\\b");
  }

  private static Optional<String> commentBefore(Class<?> type, String declaration) {
    String source = source(type.getNestHost());
    Matcher found = Pattern.compile(declaration).matcher(source);
    return found.find()
        ? COMMENT
            .matcher(source)
            .region(0, found.start())
            .results()
            .reduce((first, last) -> last)
            .filter(comment -> !source.substring(comment.end(), found.start()).contains(";"))
            .map(comment -> comment.group(1).replaceAll("(\\s*\\n\\s*\\*?)+\\s*", " "))
        : Optional.empty();
  }

  private static String source(Class<?> type) {
    return SpecDocuments.text(
        MODULES.stream()
            .map(module ->
                SpecDocuments.ROOT.resolve(
                    module + "/src/main/java/" + type.getName().replace('.', '/') + ".java"))
            .filter(Files::exists)
            .findFirst()
            .orElseThrow());
  }

  private static String plain(Class<?> type, String comment) {
    String paragraph =
        comment.split("<p>| @(param|see|throws|deprecated) ", 2)[0].replaceAll(
            "</?(a|em|strong)\\b[^>]*>", "");
    String text =
        INLINE_TAG
            .matcher(paragraph)
            .replaceAll(tag ->
                Matcher.quoteReplacement(
                    switch (tag.group(2).startsWith("#DEFAULT") ? "value" : tag.group(1)) {
                      case "value" -> constant(type, tag.group(2));
                      case "link", "linkplain" ->
                          tag.group(2).replaceAll("\\(.*?\\)", "").replaceFirst("^\\S+ |^.*#", "");
                      default -> tag.group(2);
                    }))
            .strip()
            .replaceFirst("^(Sets|Returns|Checks) ", "")
            .replaceFirst(" that \\w+ has added", "");
    return Character.toUpperCase(text.charAt(0))
        + text.substring(1)
        + (text.endsWith(".") ? "" : ".");
  }

  private static String constant(Class<?> type, String reference) {
    String[] parts = reference.split("#", 2);
    try {
      Class<?> owner =
          parts[0].isEmpty()
              ? type
              : Class.forName(
                  ClusterSpec.class.getPackageName() + "." + parts[0].replace('.', '$'));
      Field field = owner.getDeclaredField(parts[1]);
      field.setAccessible(true);
      return String.valueOf(field.get(null));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(reference + " in " + type + " (expected: a constant)", e);
    }
  }
}
