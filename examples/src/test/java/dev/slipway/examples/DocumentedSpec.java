package dev.slipway.examples;

import dev.slipway.core.json.SpecJson;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A specification that a page shows in YAML.
 *
 * <p>A block with the line {@code apiVersion: slipway.dev/v1} is a whole specification. A block
 * that begins with {@code spec:} is an excerpt. It is merged into the nearest whole specification
 * above it, or else into a cluster of three controllers and three brokers.
 *
 * @param marker the comment above the block, or the empty text
 * @param document the whole specification, in YAML or JSON
 * @param rest the page below the block
 */
record DocumentedSpec(String place, String marker, String document, String rest) {
  private static final String BASE =
      """
      apiVersion: slipway.dev/v1
      spec:
        name: orders
        quorum: {kind: kraft, controllers: 3}
        kafka: {brokers: 3}
      """;
  private static final Pattern BLOCK =
      Pattern.compile("(?ms)(?:<!-- ([^\\n]*?) -->\\n)?^( *)```ya?ml\\n(.*?)^\\2```$");
  private static final Pattern WHOLE =
      Pattern.compile("(?m)^apiVersion: [\"']?" + Pattern.quote(SpecJson.API_VERSION));
  private static final Pattern EXCERPT = Pattern.compile("(?:#.*\\n)*spec:");
  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  /** Returns the specifications of a page, except blocks that are marked as {@code other}. */
  static List<DocumentedSpec> of(Document page) {
    List<DocumentedSpec> specs = new ArrayList<>();
    String base = BASE;
    Matcher block = BLOCK.matcher(page.text());
    while (block.find()) {
      String marker = Objects.requireNonNullElse(block.group(1), "");
      String text = block.group(3).indent(-block.group(2).length());
      boolean isWhole = WHOLE.matcher(text).find();
      if (marker.equals("other") || !(isWhole || EXCERPT.matcher(text).lookingAt())) {
        continue;
      }
      long line = page.text().substring(0, block.start(3)).lines().count();
      DocumentedSpec spec =
          new DocumentedSpec(
              page.name() + ", line " + line,
              marker,
              isWhole ? text : YAML.asJson(merge(parse(base), parse(text))),
              page.text().substring(block.end()));
      if (isWhole && spec.expectedError().isEmpty()) {
        base = text;
      }
      specs.add(spec);
    }
    return specs;
  }

  /** Returns the text that an error must contain, if the block is marked as {@code invalid}. */
  Optional<String> expectedError() {
    return marker.startsWith("invalid")
        ? Optional.of(marker.substring("invalid".length()).strip())
        : Optional.empty();
  }

  /** Returns the next block of Java, if the block is marked as {@code same as Java}. */
  Optional<Snippet> java() {
    return marker.equals("same as Java")
        ? Optional.of(new Document(place, rest).blocks().get(0).snippet())
        : Optional.empty();
  }

  private static Object parse(String yaml) {
    return YAML.unmarshal(yaml, Map.class);
  }

  /** Applies a JSON merge patch. A map of another {@code kind} replaces the original. */
  private static Object merge(Object original, Object patch) {
    if (!(original instanceof Map<?, ?> before)
        || !(patch instanceof Map<?, ?> changes)
        || (changes.containsKey("kind")
            && !Objects.equals(changes.get("kind"), before.get("kind")))) {
      return patch;
    }
    Map<Object, Object> merged = new LinkedHashMap<>(before);
    changes.forEach((key, value) -> {
      if (value == null) {
        merged.remove(key);
      } else {
        merged.merge(key, value, DocumentedSpec::merge);
      }
    });
    return merged;
  }
}
