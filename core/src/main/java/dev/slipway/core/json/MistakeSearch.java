package dev.slipway.core.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.internal.builder.RequiredAttribute;
import dev.slipway.core.json.MalformedSpecException.Remedy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds all mistakes of a document. A conversion ends at the first mistake, so the search edits the
 * tree around it and converts again. Errors that these edits cause aren't reported.
 */
final class MistakeSearch {
  private static final int MAX_MISTAKES = 100;
  private static final int MAX_CONVERSIONS = 4 * MAX_MISTAKES;

  /** The characters of all conversions together, so that a large document is refused quickly. */
  private static final int MAX_CONVERTED = 30_000_000;

  private final JsonNode root;
  private final Function<String, JsonNode> parser;
  private final List<MalformedSpecException> mistakes = new ArrayList<>();

  /** The places, as the user has written them, that have a mistake or an edit. */
  private final Set<String> known = new HashSet<>();

  private final Set<JsonNode> edited = Collections.newSetFromMap(new IdentityHashMap<>());
  private final IdentityHashMap<JsonNode, List<Integer>> writtenIndexes = new IdentityHashMap<>();
  private final IdentityHashMap<JsonNode, Map<String, String>> writtenNames =
      new IdentityHashMap<>();
  private boolean isComplete;

  /**
   * A node of the tree.
   *
   * @param path its place in the edited tree
   * @param written its place in the document
   * @param name its name, if its parent is an object
   * @param index its index, if its parent is a list
   */
  private record Position(
      @Nullable Position parent,
      JsonNode node,
      JsonPath path,
      JsonPath written,
      String name,
      int index) {}

  /**
   * Creates a search that edits a tree.
   *
   * @param parser parses JSON
   */
  MistakeSearch(JsonNode root, Function<String, JsonNode> parser) {
    this.root = root;
    this.parser = parser;
  }

  /**
   * Returns the mistakes in the order in which they were found.
   *
   * @param first the failure of the first conversion
   * @param characters the length of the document
   */
  List<MalformedSpecException> run(
      MalformedSpecException first, Consumer<JsonNode> conversion, int characters) {
    int conversions = Math.min(MAX_CONVERSIONS, MAX_CONVERTED / Math.max(characters, 1));
    MalformedSpecException failure = first;
    while (recordAndEdit(failure)) {
      if (conversions-- == 0 || mistakes.size() == MAX_MISTAKES) {
        return mistakes;
      }
      try {
        conversion.accept(root);
        break;
      } catch (MalformedSpecException next) {
        failure = next;
      }
    }
    isComplete = true;
    return mistakes;
  }

  /** Checks whether the search has ended before a limit. */
  boolean isComplete() {
    return isComplete;
  }

  /** Returns false if the rest of the document can't be searched. */
  private boolean recordAndEdit(MalformedSpecException failure) {
    String place = failure.place();
    Position nearest = nearest(place);
    boolean isFirst = mistakes.isEmpty();
    if (!nearest.path.contains(place) || place.equals("$.apiVersion")) {
      mistakes.add(failure);
      return false;
    }
    String rest = place.substring(nearest.path.toString().length());
    String written = nearest.written + rest;
    boolean isConsequence =
        failure.remedy() instanceof Remedy.Addition addition
            ? addition.missing().stream()
                .allMatch(one -> known.contains(nearest.written.field(one.name()).toString()))
            : known.contains(written) || (rest.isEmpty() && edited.contains(nearest.node));
    if (isFirst || !isConsequence) {
      mistakes.add(failure.at(written));
    }
    known.add(written);
    if (failure.remedy() instanceof Remedy.Renaming renaming && rest.isEmpty()) {
      renaming.form().ifPresent(form -> rename(nearest, form));
      return remove(nearest);
    }
    if (nearest.node instanceof ObjectNode object && nearest.parent != null) {
      if (failure.remedy() instanceof Remedy.Addition addition
          && addition.missing().stream().allMatch(one -> !object.has(one.name()))
          && addition.missing().stream().allMatch(RequiredAttribute::hasExample)) {
        addition.missing().forEach(one -> add(nearest, one.name(), parser.apply(one.json())));
        return true;
      }
      // Records name their unknown properties only if they have all required ones.
      if (rest.matches("\\.\\w+") && known.add(written + " is added")) {
        add(nearest, rest.substring(1), object.textNode("a"));
        return true;
      }
    }
    markEdited(nearest.parent);
    return remove(nearest);
  }

  private void add(Position object, String name, JsonNode value) {
    ((ObjectNode) object.node).set(name, value);
    known.add(object.written.field(name).toString());
    edited.add(value);
    markEdited(object);
  }

  /** Adds the value of a property under its name in documents, if it has the same form there. */
  private void rename(Position property, DslNames.Form form) {
    String name = form.property();
    if (property.parent == null
        || !(property.parent.node instanceof ObjectNode object)
        || object.has(name)) {
      return;
    }
    known.add(property.parent.written.field(name).toString());
    if (name.equals("quorum") && property.node instanceof ObjectNode quorum) {
      quorum.putIfAbsent("kind", quorum.textNode(property.name));
    } else if (!form.describe().equals(name)) {
      return;
    }
    object.set(name, property.node);
    writtenNames.computeIfAbsent(object, any -> new HashMap<>()).put(name, property.name);
  }

  private boolean remove(Position position) {
    Position parent = position.parent;
    if (parent == null || position.path.toString().equals("$.spec")) {
      return false;
    }
    if (parent.node instanceof ArrayNode list) {
      writtenIndexes
          .computeIfAbsent(
              list, any -> new ArrayList<>(IntStream.range(0, list.size()).boxed().toList()))
          .remove(/* index */ position.index);
      list.remove(position.index);
    } else {
      ((ObjectNode) parent.node).remove(position.name);
    }
    known.add(position.written.toString());
    return true;
  }

  private void markEdited(@Nullable Position position) {
    for (Position above = position; above != null; above = above.parent) {
      edited.add(above.node);
    }
  }

  /** Returns the node of a place, or else its nearest parent. */
  private Position nearest(String place) {
    Position found = new Position(null, root, JsonPath.root(), JsonPath.root(), "", 0);
    for (Position child = child(found, place); child != null; child = child(found, place)) {
      found = child;
    }
    return found;
  }

  private @Nullable Position child(Position parent, String place) {
    JsonNode node = parent.node;
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      JsonPath path = parent.path.index(i);
      if (path.contains(place)) {
        List<Integer> indexes = writtenIndexes.get(node);
        JsonPath written = parent.written.index(indexes == null ? i : indexes.get(i));
        return new Position(parent, node.get(i), path, written, "", i);
      }
    }
    for (Map.Entry<String, JsonNode> property : node.properties()) {
      String name = property.getKey();
      JsonPath path = parent.path.field(name);
      if (path.contains(place)) {
        String written = writtenNames.getOrDefault(node, Map.of()).getOrDefault(name, name);
        return new Position(
            parent, property.getValue(), path, parent.written.field(written), name, 0);
      }
    }
    return null;
  }
}
