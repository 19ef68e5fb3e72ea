package dev.slipway.core.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.internal.advice.PropertyForm;
import dev.slipway.core.internal.builder.RequiredAttribute;
import dev.slipway.core.internal.settings.NameSuggestion;
import dev.slipway.core.json.EditedTree.Position;
import dev.slipway.core.model.ClusterSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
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

  /** The properties whose absence can cause problems, and which may be written at a wrong level. */
  private static final Map<String, Set<String>> SECTIONS =
      Map.of(
          "/spec", Set.of("clients", "listeners", "mesh", "monitoring", "security"),
          "/spec/kafka", Set.of("placement", "resources", "settings", "storage", "version"),
          "/spec/quorum", Set.of("placement", "resources", "storage"),
          "/spec/security", Set.of("listeners", "users"));

  private final EditedTree tree;
  private final Function<String, JsonNode> parser;
  private final List<MalformedSpecException> mistakes = new ArrayList<>();

  /** The places, as the user has written them, whose values are removed or made up. */
  private final Set<String> lost = new HashSet<>();

  /** The places that have got another value, which each gets only once. */
  private final Set<String> replaced = new HashSet<>();

  /** The nodes that are made up, or have lost a value. */
  private final Set<JsonNode> edited = Collections.newSetFromMap(new IdentityHashMap<>());

  private boolean isComplete;
  private @Nullable ClusterSpec readable;

  /**
   * Creates a search that edits a tree.
   *
   * @param parser parses JSON
   */
  MistakeSearch(EditedTree tree, Function<String, JsonNode> parser) {
    this.tree = tree;
    this.parser = parser;
  }

  /**
   * Returns the mistakes in the order in which they were found.
   *
   * @param first the failure of the first conversion
   * @param characters the length of the document
   */
  List<MalformedSpecException> run(
      MalformedSpecException first, Function<JsonNode, ClusterSpec> conversion, int characters) {
    int conversions = Math.min(MAX_CONVERSIONS, MAX_CONVERTED / Math.max(characters, 1));
    MalformedSpecException failure = first;
    while (recordAndEdit(failure)) {
      if (conversions-- == 0 || mistakes.size() == MAX_MISTAKES) {
        return mistakes;
      }
      try {
        readable = conversion.apply(tree.root());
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

  /** Returns the specification of the edited tree; empty if that tree still has a mistake. */
  Optional<ClusterSpec> readable() {
    return Optional.ofNullable(readable);
  }

  /** Returns false if the rest of the document can't be searched. */
  private boolean recordAndEdit(MalformedSpecException failure) {
    String place = failure.place();
    Position nearest = tree.nearest(place);
    Remedy remedy = failure.remedy();
    if (!nearest.path().contains(place)
        || (place.equals("$.apiVersion") && remedy instanceof Remedy.Removal)) {
      mistakes.add(failure);
      return false;
    }
    String steps = nearest.stepsTo(place);
    String written = nearest.written() + steps;
    if (mistakes.isEmpty() || !isConsequence(remedy, nearest, steps)) {
      mistakes.add(failure.at(written));
    }
    Position parent = nearest.parent();
    if (remedy instanceof Remedy.Renaming renaming && parent != null && steps.isEmpty()) {
      rename(parent, nearest, renaming);
      return true;
    }
    if (remedy instanceof Remedy.Replacement replacement && replaced.add(written)) {
      if (steps.matches("\\.\\w+") && nearest.node().isObject()) {
        set(nearest, steps.substring(1), replacement);
        return true;
      }
      if (steps.isEmpty() && parent != null && parent.node().isObject()) {
        set(parent, nearest.name(), replacement);
        return true;
      }
      if (steps.isEmpty()
          && replacement.isMeant()
          && parent != null
          && parent.node() instanceof ArrayNode list) {
        list.set(nearest.index(), replacement.value());
        return true;
      }
    }
    if (remedy instanceof Remedy.PropertyRemoval property) {
      return remove(tree.nearest(nearest.path().field(property.name()).toString()));
    }
    if (remedy instanceof Remedy.Addition addition
        && nearest.node().isObject()
        && addition.missing().stream().noneMatch(one -> nearest.node().has(one.name()))
        && addition.missing().stream().allMatch(RequiredAttribute::hasExample)) {
      for (RequiredAttribute missing : addition.missing()) {
        set(nearest, missing.name(), new Remedy.Replacement(parser.apply(missing.json()), false));
      }
      return true;
    }
    return remove(nearest);
  }

  private boolean isConsequence(Remedy remedy, Position nearest, String steps) {
    if (remedy instanceof Remedy.Addition addition) {
      return addition.missing().stream().allMatch(one -> isLost(nearest, one.name()));
    }
    if (remedy instanceof Remedy.PropertyRemoval property) {
      return edited.contains(nearest.node().path(property.name()));
    }
    return lost.contains(nearest.written() + steps)
        || (steps.isEmpty() && edited.contains(nearest.node()));
  }

  private boolean isLost(Position object, String name) {
    return lost.contains(object.written().field(name).toString());
  }

  private void set(Position object, String name, Remedy.Replacement replacement) {
    JsonNode value = replacement.value();
    boolean isAdded = !object.node().has(name);
    ((ObjectNode) object.node()).set(name, value);
    if (replacement.isMeant()) {
      return;
    }
    lost.add(object.written().field(name).toString());
    markEdited(object);
    tree.markUnknown(object.node(), name);
    // Problems name a text at various places of its object.
    if (isAdded && value.isTextual() && !name.equals("kind")) {
      tree.markUnknown(object.node());
    }
    // Small numbers and booleans are shared by all trees.
    if (value.isTextual() || value.isContainerNode()) {
      edited.add(value);
    }
  }

  /** Gives an unknown property the name that was meant, or removes it. */
  private void rename(Position parent, Position property, Remedy.Renaming renaming) {
    ObjectNode object = (ObjectNode) parent.node();
    String written = property.name();
    Optional<String> meant =
        renaming
            .form()
            .map(PropertyForm::property)
            .or(() -> new NameSuggestion(renaming.known()).to(written));
    if (meant.isPresent() && !object.has(meant.get())) {
      String name = meant.get();
      boolean hasSameForm = renaming.form().map(PropertyForm::describe).orElse(name).equals(name);
      if (!hasSameForm && name.equals("quorum") && property.node() instanceof ObjectNode quorum) {
        quorum.putIfAbsent("kind", quorum.textNode(written));
        hasSameForm = true;
      }
      // The value may be removed later, and is then no missing one.
      lost.add(parent.written().field(name).toString());
      if (hasSameForm) {
        tree.rename(object, written, name);
        return;
      }
    }
    object.remove(written);
    meant.ifPresent(name -> tree.markUnknown(object, name));
    if (renaming.form().isEmpty()) {
      markPossibleMeanings(object, written, renaming.known());
    }
  }

  /** Marks the absent properties for which an unknown one may stand. */
  private void markPossibleMeanings(ObjectNode object, String written, List<String> known) {
    // Most problems depend on the version, and hardly any other word stands for it.
    boolean namesVersion = written.toLowerCase(Locale.ROOT).contains("version");
    known.stream()
        .filter(name -> !object.has(name) && (namesVersion || !name.equals("version")))
        .forEach(name -> tree.markUnknown(object, name));
    String misplaced = namesVersion ? "version" : written;
    SECTIONS.forEach((pointer, names) -> {
      JsonNode section = tree.root().at(pointer);
      if (names.contains(misplaced) && section.isObject() && !section.has(misplaced)) {
        tree.markUnknown(section, misplaced);
      }
    });
  }

  private boolean remove(Position position) {
    Position parent = position.parent();
    if (parent == null || position.path().toString().equals("$.spec")) {
      return false;
    }
    if (parent.node() instanceof ArrayNode list) {
      tree.remove(list, position.index());
    } else {
      ((ObjectNode) parent.node()).remove(position.name());
      tree.markUnknown(parent.node(), position.name());
    }
    lost.add(position.written().toString());
    markEdited(parent);
    return true;
  }

  private void markEdited(Position position) {
    for (Position above = position; above != null; above = above.parent()) {
      edited.add(above.node());
    }
  }
}
