package dev.slipway.core.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.TextFormat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The tree of a document during edits. It keeps the written places, and the unknown values. */
final class EditedTree {
  /** The lists whose elements have their names in the places of problems. */
  private static final Set<String> NAMED =
      Set.of("kafka.topics", "listeners", "security.listeners", "security.users");

  /** In place of the name of a property: the whole object, or a removed element of a list. */
  private static final String ITSELF = "";

  private final JsonNode root;

  // The keys are nodes and not paths, since an alias has the node of its anchor.
  private final IdentityHashMap<JsonNode, List<Integer>> writtenIndexes = new IdentityHashMap<>();
  private final IdentityHashMap<JsonNode, Map<String, String>> writtenNames =
      new IdentityHashMap<>();
  private final IdentityHashMap<JsonNode, Set<String>> unknown = new IdentityHashMap<>();

  /**
   * A node of the tree.
   *
   * @param path its place in the edited tree
   * @param written its place in the document
   * @param name its name, if its parent is an object
   * @param index its index, if its parent is a list
   */
  record Position(
      @Nullable Position parent,
      JsonNode node,
      JsonPath path,
      JsonPath written,
      String name,
      int index) {

    /** Returns the steps from this node to a place at or below it. */
    String stepsTo(String place) {
      return place.substring(path.toString().length());
    }
  }

  EditedTree(JsonNode root) {
    this.root = root;
  }

  JsonNode root() {
    return root;
  }

  /** Returns the node of a place, or else its nearest parent. */
  Position nearest(String place) {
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

  void rename(ObjectNode object, String written, String name) {
    object.set(name, object.remove(written));
    writtenNames.computeIfAbsent(object, any -> new HashMap<>()).put(name, written);
  }

  /** Removes an element, whose value is then unknown. */
  void remove(ArrayNode list, int index) {
    writtenIndexes
        .computeIfAbsent(
            list, any -> new ArrayList<>(IntStream.range(0, list.size()).boxed().toList()))
        .remove(/* index */ index);
    list.remove(index);
    markUnknown(list);
  }

  void markUnknown(JsonNode container) {
    markUnknown(container, ITSELF);
  }

  void markUnknown(JsonNode object, String property) {
    unknown.computeIfAbsent(object, any -> new HashSet<>()).add(property);
  }

  UnknownValues unknownValues() {
    Set<String> places = new HashSet<>();
    collect(root.path("spec"), "", false, places);
    return new UnknownValues(places);
  }

  /**
   * Adds the places of the unknown values at and below a node.
   *
   * @param isInList whether the place is that of a list without names, which stands for its content
   */
  private void collect(JsonNode node, String place, boolean isInList, Set<String> places) {
    boolean isNamed = !isInList && NAMED.contains(place);
    for (String name : unknown.getOrDefault(node, Set.of())) {
      if (node.isArray()) {
        places.add(isNamed ? place + "[]" : place);
      } else {
        boolean isKey = name.equals("name") && place.endsWith("]");
        places.add(isInList || isKey || name.equals(ITSELF) ? place : join(place, name));
      }
    }
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      String name = node.get(i).path("name").asText(ListenerSpec.DEFAULT_NAME);
      String printed = PrintableText.escaped(TextFormat.TOPIC_NAME.normalize(name));
      collect(node.get(i), isNamed ? place + "[" + printed + "]" : place, !isNamed, places);
    }
    for (Map.Entry<String, JsonNode> property : node.properties()) {
      collect(
          property.getValue(), isInList ? place : join(place, property.getKey()), isInList, places);
    }
  }

  private static String join(String place, String property) {
    return place.isEmpty() ? property : place + "." + property;
  }

  /**
   * Returns the line of each path of this tree.
   *
   * @param ofWritten returns the lines of paths of the document
   */
  Map<String, Integer> lines(
      Collection<String> paths, Function<Collection<String>, Map<String, Integer>> ofWritten) {
    Map<String, String> written = new HashMap<>();
    paths.forEach(path -> written.computeIfAbsent(path, one -> nearest(one).written.toString()));
    Map<String, Integer> found = ofWritten.apply(written.values());
    Map<String, Integer> lines = new HashMap<>();
    written.forEach((path, place) ->
        Optional.ofNullable(found.get(place)).ifPresent(line -> lines.put(path, line)));
    return lines;
  }
}
