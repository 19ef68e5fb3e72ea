package dev.slipway.verify.internal.source;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.Cpu;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.ExposureSpec;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints a specification as Java source, with a call of a builder for each attribute that hasn't
 * its default. Long parts go into nested classes, since the code of a method and the constants of a
 * class are limited. An instance is for one run.
 */
public final class JavaSource {
  private static final int MAX_LINES = 200;
  private static final int WIDTH = 100;
  private static final Pattern CLASS_NAME =
      Pattern.compile("(?:([a-z][\\w]*(?:\\.[a-z][\\w]*)*)\\.)?([A-Z]\\w*)");

  private final ClusterSpec spec;
  private final Function<ExposureSpec, String> exposures;
  private final List<String> nestedClasses = new ArrayList<>();
  private final Set<String> imports = new TreeSet<>();

  /**
   * Creates the source of a specification without a mesh.
   *
   * @param exposures returns the call of a method of {@code Exposures} for an exposure
   */
  public JavaSource(ClusterSpec spec, Function<ExposureSpec, String> exposures) {
    this.spec = spec;
    this.exposures = exposures;
  }

  public String of(String className) {
    Matcher name = CLASS_NAME.matcher(className);
    if (!name.matches()) {
      throw new IllegalArgumentException(
          "name of the generated class: "
              + PrintableText.of(className)
              + " (expected: a Java name such as com.example.Production)");
    }
    String method =
        "public static ClusterSpec spec() {\n"
            + ("return " + expression(spec) + ";").indent(2)
            + "}";
    return (name.group(1) == null ? "" : "package " + name.group(1) + ";\n\n")
        + imports.stream().map(type -> "import " + type + ";\n").collect(Collectors.joining())
        + "\npublic final class "
        + name.group(2)
        + " {\n"
        + method.indent(2)
        + nestedClasses.stream()
            .map(nested -> "\n" + nested.indent(2))
            .collect(Collectors.joining())
        + "}\n";
  }

  private String expression(Object value) {
    if (value instanceof String text) {
      return Literals.literal(text);
    } else if (value instanceof Integer || value instanceof Boolean) {
      return value.toString();
    } else if (value instanceof Enum<?> constant) {
      return type(constant.getDeclaringClass()) + "." + constant.name();
    } else if (value instanceof DataSize || value instanceof Cpu) {
      return type(value.getClass()) + ".of(" + expression(value.toString()) + ")";
    } else if (value instanceof Duration) {
      return type(Duration.class) + ".parse(" + expression(value.toString()) + ")";
    } else if (value instanceof Optional<?> optional) {
      return type(Optional.class)
          + optional.map(one -> ".of(" + expression(one) + ")").orElse(".empty()");
    } else if (value instanceof OptionalInt number) {
      return type(OptionalInt.class)
          + (number.isPresent() ? ".of(" + number.getAsInt() + ")" : ".empty()");
    } else if (value instanceof List<?> list) {
      return type(List.class) + ".of" + arguments(list.stream());
    } else if (value instanceof ExposureSpec exposure) {
      imports.add("dev.slipway.exposure.Exposures");
      return "Exposures." + exposures.apply(exposure);
    } else if (value instanceof Record) {
      return "new "
          + type(value.getClass())
          + arguments(
              Stream.of(value.getClass().getRecordComponents())
                  .map(RecordComponent::getAccessor)
                  .map(accessor -> read(accessor, value)));
    }
    return type(declared(value))
        + ".builder()\n"
        + ("." + String.join("\n.", calls(value)) + "\n.build()").indent(4).stripTrailing();
  }

  private String arguments(Stream<?> values) {
    return values.map(this::expression).collect(Collectors.joining(", ", "(", ")"));
  }

  private String type(Class<?> type) {
    imports.add(type.getNestHost().getName());
    return type.getCanonicalName().substring(type.getPackageName().length() + 1);
  }

  /** Returns the handwritten class of a value, which its generated class extends. */
  private static Class<?> declared(Object value) {
    return Objects.requireNonNull(value.getClass().getSuperclass());
  }

  private static Optional<Class<?>> builder(Object value) {
    return Stream.of(declared(value).getDeclaredClasses())
        .filter(type -> type.getSimpleName().equals("Builder"))
        .findAny();
  }

  /** Returns the calls with which a new builder builds a value. */
  private List<String> calls(Object value) {
    List<Method> methods = List.of(builder(value).orElseThrow().getMethods());
    List<String> calls = new ArrayList<>();
    for (Field field : value.getClass().getDeclaredFields()) {
      Optional<Method> accessor =
          Stream.of(declared(value).getMethods())
              .filter(method ->
                  method.getName().equals(field.getName()) && method.getParameterCount() == 0)
              .findAny();
      if (accessor.isEmpty()
          || Modifier.isStatic(field.getModifiers())
          || Modifier.isTransient(field.getModifiers())) {
        continue;
      }
      String name = field.getName();
      Object content = read(accessor.get(), value);
      if (content instanceof Map<?, ?> map) {
        new TreeMap<>(map)
            .forEach((key, entry) ->
                calls.add(singular(name, methods) + arguments(Stream.of(key, entry))));
      } else if (content instanceof List<?> list) {
        list.forEach(item -> calls.add(call(singular(name, methods), item, methods)));
      } else if (content instanceof Optional<?> optional) {
        optional.ifPresent(one -> calls.add(call(name, one, methods)));
      } else if (content instanceof OptionalInt number) {
        number.ifPresent(one -> calls.add(call(name, one, methods)));
      } else if (name.equals("version") || !hasDefault(accessor.get(), value)) {
        // The default version changes with Slipway.
        calls.add(call(name, content, methods));
      }
    }
    return calls;
  }

  /** Returns the name of the method that adds one element to a list or a map. */
  private static String singular(String name, List<Method> methods) {
    return Stream.of(name.replaceFirst("ies$", "y"), name.replaceFirst("s$", ""))
        .filter(one ->
            !one.equals(name) && methods.stream().anyMatch(method -> method.getName().equals(one)))
        .findFirst()
        .orElse(name);
  }

  /** Returns the shortest call that passes a value to a builder. */
  private String call(String name, Object value, List<Method> methods) {
    for (Method method : methods) {
      List<Class<?>> parameters = List.of(method.getParameterTypes());
      if (parameters.equals(List.of(String.class))
          && method.getName().equals(name)
          && (value instanceof DataSize || value instanceof Cpu)) {
        return name + arguments(Stream.of(value.toString()));
      }
      if (parameters.contains(Consumer.class)
          && builder(value).filter(type -> configures(method, type)).isPresent()
          && (method.getName().equals(name) || name.equals("quorum"))) {
        List<String> calls = calls(value);
        // The first attribute of a topic, a user or a listener is its name.
        String first =
            parameters.size() == 1 ? "" : calls.remove(0).replaceFirst("^name\\((.*)\\)$", "$1, ");
        return method.getName()
            + "("
            + first
            + lambda(declared(value), method.getName(), calls)
            + ")";
      }
    }
    return name + arguments(Stream.of(value));
  }

  private static boolean configures(Method method, Class<?> builder) {
    return method.getGenericParameterTypes()[method.getParameterCount() - 1]
            instanceof ParameterizedType consumer
        && consumer.getActualTypeArguments()[0].getTypeName().endsWith(builder.getName());
  }

  private static Object read(Method accessor, Object value) {
    try {
      return Objects.requireNonNull(accessor.invoke(value));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(accessor + " can't be read", e);
    }
  }

  /** Checks whether an attribute has the value that its handwritten accessor returns. */
  private static boolean hasDefault(Method accessor, Object value) {
    Class<?> owner = accessor.getDeclaringClass();
    try {
      return !Modifier.isAbstract(accessor.getModifiers())
          && read(accessor, value)
              .equals(
                  MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
                      .unreflectSpecial(accessor, owner)
                      .invoke(value));
    } catch (Throwable e) {
      throw new IllegalStateException("the default of " + accessor + " can't be read", e);
    }
  }

  /** Returns a lambda with these calls of a builder: one line, or a statement for each. */
  private String lambda(Class<?> type, String builder, List<String> calls) {
    String chain = builder + "." + String.join(".", calls);
    if (calls.isEmpty() || (chain.length() <= WIDTH && !chain.contains("\n"))) {
      return builder + " -> " + (calls.isEmpty() ? "{}" : chain);
    }
    List<String> parts = new ArrayList<>();
    StringBuilder part = new StringBuilder();
    long lines = 0;
    for (String call : calls) {
      if (lines >= MAX_LINES) {
        parts.add(part.toString());
        part.setLength(0);
        lines = 0;
      }
      part.append(builder).append('.').append(call).append(";\n");
      lines += call.lines().count();
    }
    parts.add(part.toString());
    String body =
        parts.size() == 1
            ? parts.get(0)
            : parts.stream()
                .map(statements -> nested(type, builder, statements))
                .collect(Collectors.joining());
    return builder + " -> {\n" + body.indent(2) + "}";
  }

  /** Moves statements into a nested class, and returns the statement that calls them. */
  private String nested(Class<?> type, String builder, String statements) {
    String name = "Part" + (nestedClasses.size() + 1);
    nestedClasses.add(
        "private static final class "
            + name
            + " {\n"
            + ("static void addTo("
                    + type(type)
                    + ".Builder "
                    + builder
                    + ") {\n"
                    + statements.indent(2)
                    + "}")
                .indent(2)
            + "}");
    return name + ".addTo(" + builder + ");\n";
  }
}
