package dev.slipway.kubernetes.internal.change.detail;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.text.Secrets;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One value that changes. It contains no secret.
 *
 * @param before the present value; empty if there is none
 * @param after the planned value; empty if the present one is removed
 */
public record ValueChange(
    Kind kind, FieldPath path, Optional<ChangeValue> before, Optional<ChangeValue> after)
    implements Cause {
  private static final String ABSENT = "(none)";

  /** The length from which values are shown from where they differ, since their ends are cut. */
  private static final int MAX_VALUE_LENGTH = 120;

  private static final int CONTEXT = 20;
  private static final int MAX_BRIEF_WORD_LENGTH = 49;

  /** The lists of Kubernetes objects whose elements have several fields. */
  private static final Set<String> LISTS = Set.of("ports", "env", "volumes", "volumeMounts");

  /** The kinds of values. */
  public enum Kind {
    /** An option, a setting or a field. */
    FIELD,
    /** A file, whose content is not shown. */
    FILE,
    /** A label of an existing pod or claim. */
    LABEL,
    /** An annotation of an existing pod or claim. */
    ANNOTATION,
    /** A value with which a topic is created. */
    INITIAL,
    /** A value that a topic has inherited so far, and gets as its own. */
    INHERITED,
    /** A setting that running brokers receive. */
    DYNAMIC
  }

  /** Creates the change of a text; null stands for no value. */
  public static ValueChange of(
      Kind kind, FieldPath path, @Nullable String before, @Nullable String after) {
    return new ValueChange(
        kind,
        path,
        Optional.ofNullable(before).map(ChangeValue::of),
        Optional.ofNullable(after).map(ChangeValue::of));
  }

  /** Creates the change of a setting, which is masked if its name is that of a secret. */
  public static ValueChange ofSetting(
      Kind kind, String name, @Nullable String before, @Nullable String after) {
    return of(kind, FieldPath.of(name), before, after).maskedIf(Secrets.isSecret(name));
  }

  /** Creates the change of a setting, a quota, or the partitions or replicas of a topic. */
  public static ValueChange of(Delta delta) {
    boolean isInherited =
        delta.subject() instanceof Subject.Topic && delta.before().equals(delta.after());
    return ofSetting(
        isInherited ? Kind.INHERITED : Kind.FIELD,
        delta.path(),
        delta.before().orElse(null),
        delta.after().orElse(null));
  }

  /** Returns a copy without the values if they are secret. */
  public ValueChange maskedIf(boolean isSecret) {
    return isSecret
        ? new ValueChange(
            kind, path, before.map(any -> ChangeValue.SECRET), after.map(any -> ChangeValue.SECRET))
        : this;
  }

  /** Returns a copy that says only whether a file is added, changed or removed. */
  public ValueChange asFile() {
    return new ValueChange(Kind.FILE, path, before, after).maskedIf(true);
  }

  /** Returns a copy with another path. */
  public ValueChange at(FieldPath other) {
    return new ValueChange(kind, other, before, after);
  }

  /** Returns both values, such as {@code 320Mi → 400Mi}. */
  public String values() {
    return values(Essentials.include(this));
  }

  private String values(boolean isFull) {
    if (!isFull && isText(before) && isText(after)) {
      String one = before.orElseThrow().text();
      String other = after.orElseThrow().text();
      int same =
          Math.max(one.length(), other.length()) > MAX_VALUE_LENGTH
              ? Arrays.mismatch(one.toCharArray(), other.toCharArray())
              : 0;
      if (same > CONTEXT) {
        return "…" + from(same - CONTEXT, before) + " → …" + from(same - CONTEXT, after);
      }
    }
    return text(before, isFull) + " → " + text(after, isFull);
  }

  private static boolean isText(Optional<ChangeValue> value) {
    return value
        .filter(one -> one.type() == ChangeValue.Type.TEXT || one.type() == ChangeValue.Type.LIST)
        .isPresent();
  }

  private static ChangeValue from(int index, Optional<ChangeValue> value) {
    ChangeValue whole = value.orElseThrow();
    return new ChangeValue(whole.text().substring(index), whole.type());
  }

  /** Returns the only value of an option that is added or removed, or else both values. */
  String presentValues() {
    return before.isPresent() && after.isPresent()
        ? values()
        : text(before.or(() -> after), Essentials.include(this));
  }

  private static String text(Optional<ChangeValue> value, boolean isFull) {
    return value.map(isFull ? ChangeValue::full : ChangeValue::toString).orElse(ABSENT);
  }

  /** Leaves out long values, and the fields of an element that is added or has a secret. */
  @Override
  public String brief() {
    if (kind != Kind.FIELD || Essentials.include(this)) {
      return toString();
    }
    if (before.filter(value -> value.type() != ChangeValue.Type.SECRET).isEmpty()) {
      for (int i = path.size() - 1; i > 0; i--) {
        if (path.isElement(i) && LISTS.contains(path.name(i - 1))) {
          return path.first(i + 1) + " changes";
        }
      }
    }
    boolean isLongWord =
        after
            .map(ChangeValue::text)
            .filter(value -> value.length() > MAX_BRIEF_WORD_LENGTH && !value.contains(" "))
            .isPresent();
    return isLongWord ? path + " changes" : toString();
  }

  @Override
  public String full() {
    return describe(true);
  }

  /** Returns a text such as {@code retention.ms -1 → 3600000}. */
  @Override
  public String toString() {
    return describe(Essentials.include(this));
  }

  private String describe(boolean isFull) {
    return switch (kind) {
      case FIELD -> path + " " + values(isFull);
      case FILE ->
          path + (before.isEmpty() ? " is added" : after.isEmpty() ? " is removed" : " changes");
      case LABEL -> "label " + path + " " + values(isFull);
      case ANNOTATION -> "annotation " + path + " " + values(isFull);
      case INITIAL -> path + "=" + text(after, isFull);
      case INHERITED ->
          path + " " + text(after, isFull) + " becomes its own value before any default changes";
      case DYNAMIC ->
          (after.isPresent() ? "set " + path + "=" + text(after, isFull) : "delete " + path)
              + (before.isPresent() ? " (before: " + text(before, isFull) + ")" : "");
    };
  }
}
