package dev.slipway.embedded.internal.warm;

import dev.slipway.embedded.internal.bundle.QuickChecksum;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A hash of values that is the same in every JVM for equal values, and different for others. {@code
 * toString()} can't be used since it hides secrets, nor {@code hashCode()}, which changes with the
 * JVM. Writing JSON takes longer in a new JVM than all other steps of finding a cluster. For the
 * same reason the code has loops instead of streams.
 */
public final class SpecHash {
  private final StringBuilder text = new StringBuilder();
  private boolean hasForeignCode;

  /** Appends a value. */
  public SpecHash with(@Nullable Object value) {
    text.append(of(value)).append('\n');
    return this;
  }

  /** Checks whether a value has a class of the user's, whose code the hash doesn't cover. */
  public boolean hasForeignCode() {
    return hasForeignCode;
  }

  public String digest() {
    return QuickChecksum.of(text.toString());
  }

  /** Returns the appended values as text. */
  @Override
  public String toString() {
    return text.toString();
  }

  private String of(@Nullable Object value) {
    if (value == null) {
      return "null";
    }
    if (value instanceof Optional<?> optional) {
      return of(optional.orElse(null));
    }
    if (value instanceof Map<?, ?> map) {
      List<String> entries = new ArrayList<>();
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        entries.add(of(entry.getKey()) + "=" + of(entry.getValue()));
      }
      Collections.sort(entries);
      return "map" + entries;
    }
    if (value instanceof Collection<?> values) {
      List<String> parts = new ArrayList<>();
      for (Object part : values) {
        parts.add(of(part));
      }
      if (value instanceof Set<?>) {
        Collections.sort(parts);
      }
      return parts.toString();
    }
    if (value instanceof Enum<?> constant) {
      return constant.name();
    }
    return value.getClass().getClassLoader() == null ? quoted(value) : fields(value);
  }

  private static String quoted(Object value) {
    return '"' + value.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  private String fields(Object value) {
    hasForeignCode |= !value.getClass().getName().startsWith("dev.slipway.");
    StringBuilder fields = new StringBuilder(value.getClass().getName()).append('(');
    for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        int modifiers = field.getModifiers();
        if (!Modifier.isStatic(modifiers) && !Modifier.isTransient(modifiers)) {
          fields.append(field.getName()).append(':').append(of(read(field, value))).append(';');
        }
      }
    }
    return fields.append(')').toString();
  }

  private static @Nullable Object read(Field field, Object value) {
    try {
      field.setAccessible(true);
      return field.get(value);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(
          "Slipway can't compare this specification with others, because the field "
              + field
              + " is not accessible.",
          e);
    }
  }
}
