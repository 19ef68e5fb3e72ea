package dev.slipway.core.internal.builder;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The exception of generated builders. For missing attributes, it names the calls to add. */
public final class BuilderStateException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  // Immutables passes the name of the type only as a part of its message.
  private static final Pattern INCOMPLETE =
      Pattern.compile("Cannot build (\\w+), some of required attributes are not set \\[(.*)]");

  private final transient List<RequiredAttribute> missing;

  /** Creates an exception from the message of a generated builder. */
  public BuilderStateException(String generated) {
    this(generated, missing(generated));
  }

  private BuilderStateException(String generated, List<RequiredAttribute> missing) {
    super(missing.isEmpty() ? generated : message(missing));
    this.missing = missing;
  }

  /** Returns the required attributes that aren't set; empty for other failures. */
  public List<RequiredAttribute> missing() {
    return missing;
  }

  private static List<RequiredAttribute> missing(String generated) {
    Matcher incomplete = INCOMPLETE.matcher(generated);
    return incomplete.matches()
        ? Stream.of(incomplete.group(2).split(", ", -1))
            .map(name -> RequiredAttribute.of(incomplete.group(1), name))
            .toList()
        : List.of();
  }

  private static String message(List<RequiredAttribute> missing) {
    return missing.stream()
        .map(attribute ->
            "%s.%s: not set (expected: %s)\n  fix: call %s"
                .formatted(
                    attribute.type(), attribute.name(), attribute.meaning(), attribute.call()))
        .collect(Collectors.joining("\n"));
  }
}
