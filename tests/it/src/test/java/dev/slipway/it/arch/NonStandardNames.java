package dev.slipway.it.arch;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.slipway.it.released.Release;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds packages, classes, methods and fields whose name has a word for which a standard term
 * exists. Names of the released API are accepted, since code that implements or holds them has the
 * same names.
 */
final class NonStandardNames extends ArchCondition<JavaClass> {
  private static final Pattern WORDS =
      Pattern.compile(
          "\\b(allotment|ask|asked|(?<!missing |no |requires )audience|belongings|companion"
              + "|conversation|crossing|door|entrance"
              + "|gate|growth|guest|hear|heard|house|look|machine|marks|needs|notes|outsider|pace"
              + "|party|premises|question|reception|rights|room|round(?! trip)|said|say|sentence"
              + "|stranger|tell|told|visit(?! file| directory| code| method)|ways? in)s?\\b");

  /** Constants whose names should have MAX, MIN or TIMEOUT. */
  private static final Pattern LIMITS =
      Pattern.compile(
          "^(MOST|LONGEST|LARGEST|HIGHEST|LEAST|FEWEST|SHORTEST|SMALLEST|LOWEST)|PATIENCE");

  /**
   * Names outside the API that are stored: in documents, or in the rendered jar of the node agent.
   */
  private static final Set<String> STORED =
      Set.of("rights", "SHORTEST_PAUSE_MILLIS", "LONGEST_PAUSE_MILLIS", "MOST_NAMES");

  private final Set<String> released = released();

  NonStandardNames() {
    super("have names with standard terms");
  }

  @Override
  public void check(JavaClass type, ConditionEvents events) {
    // Generated classes derive their names from the released values.
    if (type.getName().contains(".Immutable")) {
      return;
    }
    Stream<String> members =
        type.getMembers().stream()
            .filter(member -> !member.getModifiers().contains(JavaModifier.SYNTHETIC))
            .map(JavaMember::getName)
            .filter(name -> !name.contains("$"));
    Stream.concat(Stream.of(type.getPackageName(), type.getSimpleName()), members)
        .filter(name ->
            !released.contains(name)
                && (WORDS.matcher(words(name)).find() || LIMITS.matcher(name).find()))
        .forEach(
            name -> events.add(SimpleConditionEvent.violated(type, type.getName() + ": " + name)));
  }

  private static String words(String name) {
    return name.replaceAll("_|(?<=[a-z0-9])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
  }

  private static Set<String> released() {
    Set<String> names = new HashSet<>(STORED);
    for (Path file : Release.FIRST.files("api")) {
      try {
        names.addAll(List.of(Files.readString(file).split("\\W+")));
      } catch (IOException e) {
        throw new UncheckedIOException("file: " + file + " (expected: readable)", e);
      }
    }
    return names;
  }
}
