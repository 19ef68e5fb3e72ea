package dev.slipway.core.internal.builder;

import java.lang.annotation.Annotation;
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
public record SpecAttribute(String name, Method accessor) {
  /** Returns the attributes of a value, in the order of their declaration. */
  public static List<SpecAttribute> of(Object value) {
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

  /** Returns an annotation of the accessor, such as the format of a text. */
  public <A extends Annotation> Optional<A> annotation(Class<A> type) {
    return Optional.ofNullable(accessor.getAnnotation(type));
  }

  /** Reads the attribute of a value. */
  public Object read(Object value) {
    return call(accessor, value);
  }

  /** Builds a value from attributes. */
  public static Object build(Object builder, Map<String, Object> attributes) {
    attributes.forEach((name, attribute) -> set(builder, name, attribute));
    return call(method(builder, "build", 0).findFirst().orElseThrow(), builder);
  }

  /** Sets an attribute in a builder. The elements of a list or map are added. */
  public static void set(Object builder, String name, Object attribute) {
    call(setter(builder, name, attribute), builder, attribute);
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
        .filter(method -> method.getParameterCount() == parameters)
        // Generated builders are package-private.
        .filter(Method::trySetAccessible);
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
  public static Object replaced(Object value, Object builder, String name, Object content) {
    Map<String, Object> attributes = new LinkedHashMap<>();
    of(value).forEach(attribute -> attributes.put(attribute.name(), attribute.read(value)));
    attributes.put(name, content);
    return build(builder, attributes);
  }
}
