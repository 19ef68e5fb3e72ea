package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.slipway.core.internal.text.InvalidValueException;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Secrets;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An operation of a JSON Patch.
 *
 * <p>A value consists of texts, numbers, booleans, lists and maps, as in {@code
 * add("/spec/template/spec/hostAliases", List.of(Map.of("ip", "10.0.0.7", "hostnames",
 * List.of("ldap"))))}.
 *
 * @param op the kind of operation
 * @param path the field, as a JSON Pointer such as {@code /spec/template/spec/schedulerName}
 * @param from the field that {@code move} and {@code copy} read
 * @param value the value of {@code add}, {@code replace} and {@code test}, without {@code null}
 */
@JsonPropertyOrder({"op", "path", "from", "value"})
public record PatchOperation(
    Op op,
    @Format(TextFormat.FREE_TEXT) String path,
    @Format(TextFormat.FREE_TEXT) Optional<String> from,
    Optional<Object> value) {
  private static final Pattern INVALID_ESCAPE = Pattern.compile("~(?![01])");

  /** A kind of operation. */
  public enum Op {
    /** Sets a field, or inserts an element into a list. */
    @JsonProperty("add")
    ADD,
    /** Removes a field or an element, which must exist. */
    @JsonProperty("remove")
    REMOVE,
    /** Replaces a field or an element, which must exist. */
    @JsonProperty("replace")
    REPLACE,
    /** Removes a value, and adds it at another path. */
    @JsonProperty("move")
    MOVE,
    /** Adds a copy of a value at another path. */
    @JsonProperty("copy")
    COPY,
    /** Requires that a field has a value. */
    @JsonProperty("test")
    TEST;

    /** Returns the name in a document, such as {@code add}. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Rejects invalid paths and values, and arguments that don't fit the kind of operation. */
  public PatchOperation {
    Objects.requireNonNull(op, "op");
    requirePointer("path", path);
    from.ifPresent(source -> requirePointer("from", source));
    boolean readsField = op == Op.MOVE || op == Op.COPY;
    requireOnlyIf(readsField, "from", from, op);
    requireOnlyIf(!readsField && op != Op.REMOVE, "value", value, op);
    value = value.map(JsonValues::copyOf);
  }

  private static void requirePointer(String name, String pointer) {
    if (!pointer.startsWith("/") || INVALID_ESCAPE.matcher(pointer).find()) {
      throw new InvalidValueException(
          name,
          "'" + PrintableText.of(pointer) + "'",
          "a JSON Pointer such as /spec/template/spec/schedulerName; in a name, / is ~1 and ~ is ~0");
    }
  }

  private static void requireOnlyIf(boolean isNeeded, String name, Optional<?> argument, Op op) {
    if (isNeeded != argument.isPresent()) {
      throw new InvalidValueException(
          name,
          isNeeded ? "missing" : "present",
          (isNeeded ? "this property" : "no such property") + " in the operation " + op);
    }
  }

  /**
   * Returns an operation that sets a field, or inserts an element into a list. The index {@code -}
   * is the end of the list. The parent of the field must exist.
   */
  public static PatchOperation add(String path, Object value) {
    return new PatchOperation(Op.ADD, path, Optional.empty(), Optional.ofNullable(value));
  }

  /** Returns an operation that removes an existing field or element. */
  public static PatchOperation remove(String path) {
    return new PatchOperation(Op.REMOVE, path, Optional.empty(), Optional.empty());
  }

  /** Returns an operation that replaces an existing field or element. */
  public static PatchOperation replace(String path, Object value) {
    return new PatchOperation(Op.REPLACE, path, Optional.empty(), Optional.ofNullable(value));
  }

  /** Returns an operation that moves a value to another path. */
  public static PatchOperation move(String from, String path) {
    return new PatchOperation(Op.MOVE, path, Optional.of(from), Optional.empty());
  }

  /** Returns an operation that copies a value to another path. */
  public static PatchOperation copy(String from, String path) {
    return new PatchOperation(Op.COPY, path, Optional.of(from), Optional.empty());
  }

  /** Returns an operation that fails unless a field has this value. */
  public static PatchOperation test(String path, Object value) {
    return new PatchOperation(Op.TEST, path, Optional.empty(), Optional.ofNullable(value));
  }

  /** Returns a text such as {@code add /spec/a = 1}. Values that may be secret are masked. */
  @Override
  public String toString() {
    return PrintableText.escaped(
        op
            + from.map(source -> " " + source + " to").orElse("")
            + " "
            + path
            + value
                .map(present ->
                    " = " + (Secrets.mayBeInPatch(path, present) ? Secrets.MASK : present))
                .orElse(""));
  }
}
