package dev.slipway.kubernetes.internal.change.detail;

import dev.slipway.core.internal.text.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One line of the comparison of two specifications. */
public sealed interface OptionChange {
  /** Returns the line of the summary. */
  String text();

  /** Returns the line of a diff, which begins with the sign of its action. */
  String signed();

  /** Returns a key that is equal for the same change of different topics or users. */
  Object group();

  private static FieldPath withoutEntity(FieldPath path) {
    return path.isElement(2) && Set.of("topics", "users", "acls", "quotas").contains(path.name(1))
        ? path.first(2).resolve(path.skip(3))
        : path;
  }

  /** An option that is set, changed or removed. */
  record OfValue(ValueChange value, List<Cause> consequences) implements OptionChange {
    private static final Pattern MILLISECONDS = Pattern.compile("\\d{4,15}");
    private static final Set<String> RETENTIONS = Set.of("retention.ms", "log.retention.ms");
    private static final String UNLIMITED = "-1";

    @Override
    public String text() {
      return value + Cause.consequences(consequences);
    }

    @Override
    public String signed() {
      List<ChangeValue> present =
          Stream.concat(value.before().stream(), value.after().stream()).toList();
      return sign()
          + value.path()
          + ": "
          + value.presentValues()
          + durations(present)
          + Cause.consequences(consequences);
    }

    private String sign() {
      return value.before().isEmpty() ? "+ " : value.after().isEmpty() ? "- " : "~ ";
    }

    /** Returns the values of a setting in milliseconds as durations, if all are large enough. */
    private String durations(List<ChangeValue> present) {
      String name = value.path().name(-1);
      if (!value.path().name(-2).equals("settings") || !name.endsWith(".ms")) {
        return "";
      }
      List<String> durations =
          present.stream().flatMap(one -> duration(name, one.text()).stream()).toList();
      return durations.size() < present.size()
          ? ""
          : durations.stream().collect(Collectors.joining(" → ", " (", ")"));
    }

    private static Optional<String> duration(String setting, String millis) {
      if (millis.equals(UNLIMITED) && RETENTIONS.contains(setting)) {
        return Optional.of("unlimited");
      }
      return MILLISECONDS.matcher(millis).matches()
          ? Optional.of(Quantities.duration(Duration.ofMillis(Long.parseLong(millis))))
          : Optional.empty();
    }

    @Override
    public Object group() {
      return List.of(
          value.before().isEmpty(), value.after().isEmpty(), withoutEntity(value.path()));
    }
  }

  /**
   * A topic, a user, a listener or another part that only one of the specifications has.
   *
   * @param outline the most important options of an added part; may be empty
   */
  record OfPart(FieldPath path, boolean isAdded, String outline, List<Cause> consequences)
      implements OptionChange {
    @Override
    public String text() {
      return path + (isAdded ? " is added" : " is left out") + remarks();
    }

    @Override
    public String signed() {
      return (isAdded ? "+ " : "- ") + path + remarks();
    }

    /** Returns a copy whose outline ends with some of the part's options. */
    public OfPart with(List<ValueChange> options) {
      String longer =
          Stream.concat(
                  Stream.of(outline).filter(text -> !text.isEmpty()),
                  options.stream()
                      .map(one -> one.path().skip(path.size()) + " " + one.presentValues()))
              .collect(Collectors.joining(", "));
      return new OfPart(path, isAdded, longer, consequences);
    }

    private String remarks() {
      return (outline.isEmpty() ? "" : ": " + outline) + Cause.consequences(consequences);
    }

    @Override
    public Object group() {
      return List.of(isAdded, withoutEntity(path), consequences);
    }
  }

  /** A line that concerns no single option. */
  record Remark(Statement statement) implements OptionChange {
    @Override
    public String text() {
      return statement.toString();
    }

    @Override
    public String signed() {
      return text();
    }

    @Override
    public Object group() {
      return statement;
    }
  }
}
