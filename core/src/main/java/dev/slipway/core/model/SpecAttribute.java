package dev.slipway.core.model;

import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An attribute of a specification, which is read by reflection.
 *
 * @param name the name of the field and of the accessor
 * @param accessor the public method without parameters
 */
record SpecAttribute(String name, Method accessor) {
  /** Returns the attributes of a value, in the order of their declaration. */
  static List<SpecAttribute> of(Object value) {
    Class<?> type = value.getClass();
    // Annotated accessors are in the handwritten classes, which generated classes extend.
    Class<?> declared =
        type.isRecord() || type.getSuperclass() == Object.class ? type : type.getSuperclass();
    List<SpecAttribute> attributes = new ArrayList<>();
    for (Field field : type.getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())) {
        accessor(declared, field.getName())
            .map(accessor -> new SpecAttribute(field.getName(), accessor))
            .ifPresent(attributes::add);
      }
    }
    return attributes;
  }

  /**
   * Returns the accessor of an attribute, or empty if there is none. A method that returns its own
   * class is an option of a builder and no accessor.
   */
  private static Optional<Method> accessor(Class<?> type, String name) {
    try {
      Method method = type.getMethod(name);
      return method.getReturnType() != type && method.trySetAccessible()
          ? Optional.of(method)
          : Optional.empty();
    } catch (NoSuchMethodException e) {
      return Optional.empty();
    }
  }

  /** Returns the declared format. It is empty if the attribute isn't a text or has no format. */
  Optional<Format> format() {
    return Optional.ofNullable(accessor.getAnnotation(Format.class));
  }

  /** Reads the attribute of a value. */
  Object read(Object value) {
    return call(accessor, value);
  }

  /**
   * Returns the value itself if all its texts are normalized, or else a copy with normalized texts.
   *
   * @param builder a new instance of the generated builder for such values
   */
  @SuppressWarnings("unchecked")
  static <T> T normalize(T value, Object builder) {
    boolean normal = true;
    Map<String, Object> attributes = new LinkedHashMap<>();
    for (SpecAttribute attribute : of(value)) {
      Object read = attribute.read(value);
      Object normalized = attribute.format().map(format -> normalize(read, format)).orElse(read);
      // Most values stay the same object, and the first comparison of a record is slow.
      normal &= Objects.equals(normalized, read);
      attributes.put(attribute.name, normalized);
    }
    return normal ? value : (T) build(builder, attributes);
  }

  /** Builds a value from attributes. */
  static Object build(Object builder, Map<String, Object> attributes) {
    attributes.forEach((name, attribute) -> set(builder, name, attribute));
    return call(method(builder, "build", 0).findFirst().orElseThrow(), builder);
  }

  /** Sets an attribute in a builder. The elements of a list or map are added. */
  static void set(Object builder, String name, Object attribute) {
    call(setter(builder, name, attribute), builder, attribute);
  }

  /** Normalizes a text, an optional text, or the texts of a list or map. */
  static Object normalize(Object texts, Format format) {
    if (texts instanceof Optional<?> optional) {
      return optional.map(text -> format.value().normalize((String) text));
    }
    if (texts instanceof List<?> list) {
      return list.stream().map(text -> format.value().normalize((String) text)).toList();
    }
    if (texts instanceof Map<?, ?> map) {
      Map<String, String> entries = new LinkedHashMap<>();
      map.forEach((key, text) -> entries.put((String) key, (String) text));
      return TextFormat.normalize(entries, format.keys(), format.value());
    }
    return format.value().normalize((String) texts);
  }

  private static Method setter(Object builder, String name, Object value) {
    return method(builder, name, 1)
        .filter(method ->
            MethodType.methodType(method.getParameterTypes()[0])
                .wrap()
                .returnType()
                .isInstance(value))
        .findFirst()
        .orElseThrow();
  }

  private static Stream<Method> method(Object builder, String name, int parameters) {
    return Stream.of(builder.getClass().getMethods())
        .filter(method -> method.getName().equals(name))
        .filter(method -> method.getParameterCount() == parameters);
  }

  private static Object call(Method method, Object value, Object... arguments) {
    try {
      return Objects.requireNonNull(method.invoke(value, arguments), method.getName());
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof RuntimeException refused) {
        throw refused;
      }
      throw new IllegalStateException(method + ": " + e.getCause(), e);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(method + ": " + e.getMessage(), e);
    }
  }

  /** Returns a copy of a value with another content of one attribute. */
  static Object replaced(Object value, Object builder, String name, Object content) {
    Map<String, Object> attributes = new LinkedHashMap<>();
    of(value).forEach(attribute -> attributes.put(attribute.name(), attribute.read(value)));
    attributes.put(name, content);
    return build(builder, attributes);
  }
}
