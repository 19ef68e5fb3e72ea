package dev.slipway.it.api;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the changes between two texts of {@link PublicApi} that break programs of users: removed or
 * restricted members, and new methods that implementations of an interface lack.
 *
 * <p>These changes are compatible: additions, deprecation, other values of constants, parameters
 * that may also be null, new default values of annotation elements, methods that lose the modifier
 * final or abstract, members that move to a supertype, and a new class below a superclass.
 */
final class BreakingChanges {
  /** The interfaces that only Slipway implements: builders and the stages of the fluent API. */
  private static final String IMPLEMENTED_BY_SLIPWAY = "dev\\.slipway\\.(dsl\\..*|.*\\$Builder)";

  private static final Set<String> RESTRICTIONS = Set.of("abstract", "final", "sealed");
  private static final Set<String> CONNECTIVES = Set.of("", "extends", "implements", "deprecated");

  private final Map<String, Type> released;
  private final Map<String, Type> present;

  private BreakingChanges(String released, String present) {
    this.released = types(released);
    this.present = types(present);
  }

  /** The words of a type's declaration without its name, and its members. */
  private record Type(List<String> declaration, Set<String> members) {
    boolean isImplementable() {
      return !declaration.contains("sealed")
          && declaration.stream().anyMatch(word -> word.matches("(interface|annotation)(<.*)?"));
    }
  }

  /** Returns one line for each breaking change, which begins with the name of the type. */
  static List<String> between(String released, String present) {
    return new BreakingChanges(released, present).find();
  }

  private static Map<String, Type> types(String text) {
    Map<String, Type> types = new LinkedHashMap<>();
    Set<String> members = new LinkedHashSet<>();
    for (String line : text.lines().toList()) {
      if (line.startsWith(" ")) {
        members.add(line.strip().replaceFirst("^deprecated ", "").replaceFirst(" = .*", ""));
      } else {
        members = new LinkedHashSet<>();
        int colon = line.indexOf(':');
        types.put(line.substring(0, colon), new Type(words(line.substring(colon + 1)), members));
      }
    }
    return types;
  }

  /** Splits a declaration at the spaces outside type parameters. */
  private static List<String> words(String declaration) {
    List<String> words = new ArrayList<>();
    int depth = 0;
    int start = 0;
    for (int i = 0; i < declaration.length(); i++) {
      char letter = declaration.charAt(i);
      depth += letter == '<' ? 1 : letter == '>' ? -1 : 0;
      if (letter == ' ' && depth == 0) {
        words.add(declaration.substring(start, i));
        start = i + 1;
      }
    }
    words.add(declaration.substring(start));
    words.removeIf(CONNECTIVES::contains);
    return words;
  }

  private List<String> find() {
    return released.entrySet().stream()
        .flatMap(entry -> {
          String name = entry.getKey();
          Type now = present.get(name);
          return now == null
              ? Stream.of(name + ": removed")
              : changes(name, entry.getValue(), now).map(change -> name + ": " + change);
        })
        .toList();
  }

  private Stream<String> changes(String name, Type before, Type now) {
    return Stream.of(
            restricted(before, now), removed(name, before), addedAbstractMethods(name, before))
        .flatMap(changes -> changes);
  }

  private Stream<String> restricted(Type before, Type now) {
    return Stream.concat(
        before.declaration().stream()
            .filter(word -> !RESTRICTIONS.contains(word) && !declares(now, word))
            .map(word -> "no longer " + word),
        now.declaration().stream()
            .filter(word -> RESTRICTIONS.contains(word) && !before.declaration().contains(word))
            .map(word -> "now " + word));
  }

  /** Checks for a word in a declaration. A supertype may also be inherited. */
  private boolean declares(Type type, String word) {
    return type.declaration().contains(word)
        || (!word.matches("[a-z]+")
            && type.declaration().stream()
                .flatMap(supertype -> Stream.ofNullable(present.get(supertype)))
                .anyMatch(supertype -> declares(supertype, word)));
  }

  private Stream<String> removed(String name, Type before) {
    Set<String> members =
        withInherited(name, present).stream()
            .flatMap(member -> Stream.of(member, withoutNullableParameters(member)))
            .collect(Collectors.toSet());
    return before.members().stream()
        .filter(member -> compatible(member).noneMatch(members::contains))
        .map(member -> "removed " + member);
  }

  private static String withoutNullableParameters(String member) {
    return member.replaceAll("@Nullable (?=[^(]*\\))", "");
  }

  /** Returns the forms of a member that are compatible with programs which use the given one. */
  private static Stream<String> compatible(String member) {
    return Stream.of(
        member,
        member + " default",
        // An element of an annotation that accepts the raw type accepts more classes.
        member.replaceFirst("(Class<\\? extends [\\w.]+)<\\?>>", "$1>"),
        member.replaceFirst("\\babstract ", "default "),
        // A class inherits the method from an interface.
        member.replaceFirst("^public (?!static )", "public default "),
        member.replaceFirst("\\b(abstract|final) ", ""));
  }

  private Stream<String> addedAbstractMethods(String name, Type before) {
    if (!before.isImplementable() || name.matches(IMPLEMENTED_BY_SLIPWAY)) {
      return Stream.of();
    }
    Set<String> known = withInherited(name, released);
    return withInherited(name, present).stream()
        .filter(member -> member.contains("abstract ") && !member.endsWith(" default"))
        .filter(member -> !known.contains(member))
        .filter(member ->
            !known.contains(member.replaceFirst("(Class<\\? extends [\\w.]+)>", "$1<?>>")))
        .map(member -> "implementations lack " + member);
  }

  /** Returns the members of a type and of those supertypes that are in the text. */
  private static Set<String> withInherited(String name, Map<String, Type> types) {
    Type type = types.get(name);
    if (type == null) {
      return new LinkedHashSet<>();
    }
    return Stream.concat(
            Stream.of(type.members()),
            type.declaration().stream()
                .map(word -> withInherited(word.replaceFirst("<.*", ""), types)))
        .flatMap(Collection::stream)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }
}
