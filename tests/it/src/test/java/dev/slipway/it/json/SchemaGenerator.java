package dev.slipway.it.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.Cpu;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.PatchOperation;
import dev.slipway.core.model.SpecKind;
import java.lang.reflect.Executable;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Generates the JSON Schema from the properties that Jackson reads into the model. */
final class SchemaGenerator {
  private static final String DECIMAL = "([0-9]+(\\.[0-9]+)?|\\.[0-9]+)";

  // Constructors check the following rules, so reflection doesn't show them. SpecSchemaTest
  // compares them with the reader.
  private static final Pattern PORTS = Pattern.compile("port|.*Port|from|number");
  private static final Set<String> FROM_ZERO =
      Set.of("firstId", "groupId", "index", "migrationStage", "trustedCaGeneration");
  private static final Set<String> REQUIRED =
      Set.of("TlsPassthrough.bootstrap", "TlsPassthrough.host", "TlsPassthrough.route");

  private final JsonMapper mapper = new JsonMapper();
  private final Map<String, ObjectNode> definitions = new TreeMap<>();

  private SchemaGenerator() {}

  static String generate() {
    return new SchemaGenerator()
            .document()
            .toPrettyString()
            .replace("\r\n", "\n")
            .replace("\" : ", "\": ")
        + "\n";
  }

  private ObjectNode document() {
    ObjectNode root =
        node()
            .put("$schema", "http://json-schema.org/draft-07/schema#")
            .put("title", "Slipway specification")
            .put("type", "object")
            .put("additionalProperties", false);
    root.putArray("required").add("apiVersion").add("spec");
    ObjectNode properties = root.putObject("properties");
    properties.putObject("$schema").put("type", "string");
    properties.putObject("apiVersion").put("type", "string").put("const", SpecJson.API_VERSION);
    properties.set("spec", reference(ClusterSpec.class));
    root.putObject("patternProperties")
        .putObject("^x-")
        .put(
            "description",
            "Any value, which is ignored. It can hold the anchors of a YAML document.");
    root.putObject("definitions").setAll(definitions);
    return root;
  }

  private ObjectNode value(JavaType type, String name) {
    Class<?> raw = type.getRawClass();
    if (raw == Optional.class) {
      return value(type.containedType(0), name);
    }
    if (type.isCollectionLikeType()) {
      return node().put("type", "array").set("items", value(type.getContentType(), name));
    }
    if (type.isMapLikeType()) {
      return node()
          .put("type", "object")
          .set(
              "additionalProperties",
              name.equals("settings")
                  ? types("string", "integer", "boolean")
                  : value(type.getContentType(), name));
    }
    if (raw == String.class || raw == boolean.class || raw == Boolean.class) {
      return node().put("type", raw == String.class ? "string" : "boolean");
    }
    if (raw == int.class || raw == OptionalInt.class) {
      ObjectNode number =
          node().put("type", "integer").put("minimum", FROM_ZERO.contains(name) ? 0 : 1);
      return PORTS.matcher(name).matches() ? number.put("maximum", 65_535) : number;
    }
    if (raw == DataSize.class || raw == Cpu.class) {
      return types("string", "number")
          .put("exclusiveMinimum", 0)
          .put(
              "pattern",
              raw == Cpu.class
                  ? "^([0-9]+m|" + DECIMAL + ")$"
                  : "^" + DECIMAL + "([KMGTP]i|[kMGTP]|[eE][-+]?[0-9]+)?$");
    }
    if (raw == Duration.class) {
      return node()
          .put("type", "string")
          .put(
              "pattern",
              "^P([0-9]+D)?(T([0-9]+H)?([0-9]+M)?([0-9.]+S)?)?$|^([0-9]+d)?([0-9]+h)?([0-9]+m)?([0-9]+s)?([0-9]+ms)?$");
    }
    if (raw == Object.class) {
      return node();
    }
    if (raw.isEnum()) {
      return node().put("type", "string").set("enum", mapper.valueToTree(raw.getEnumConstants()));
    }
    return reference(raw);
  }

  private ObjectNode reference(Class<?> type) {
    assertThat(type.getName())
        .as("a type for which the generator has a rule")
        .startsWith("dev.slipway.");
    String name = type.getName().substring(type.getPackageName().length() + 1).replace('$', '.');
    if (!definitions.containsKey(name)) {
      ObjectNode definition = node();
      definitions.put(name, definition);
      Descriptions.of(type).ifPresent(text -> definition.put("description", text));
      definition.put("type", "object");
      if (type.isInterface()) {
        addKinds(type, definition);
      } else {
        addProperties(type, definition);
      }
    }
    return node().put("$ref", "#/definitions/" + name);
  }

  /**
   * Adds a condition for each kind. With {@code oneOf}, an error would list all other kinds too.
   */
  private void addKinds(Class<?> base, ObjectNode definition) {
    String property = base.getAnnotation(JsonTypeInfo.class).property();
    Map<String, Class<?>> kinds = kinds(base);
    definition.putArray("required").add(property);
    // Editors propose examples, and accept the kinds of plug-ins too.
    definition
        .putObject("properties")
        .putObject(property)
        .put("type", "string")
        .set(base.isSealed() ? "enum" : "examples", mapper.valueToTree(kinds.keySet()));
    kinds.forEach((kind, type) -> {
      ObjectNode rule = definition.withArrayProperty("allOf").addObject();
      ObjectNode condition = rule.putObject("if");
      condition.putArray("required").add(property);
      condition.putObject("properties").putObject(property).put("const", kind);
      rule.set("then", reference(type));
    });
  }

  private static Map<String, Class<?>> kinds(Class<?> base) {
    Map<String, Class<?>> kinds = new TreeMap<>();
    if (base.isSealed()) {
      Stream.of(base.getAnnotation(JsonSubTypes.class).value())
          .forEach(type -> kinds.put(type.name(), type.value()));
    }
    for (SpecKind kind : ServiceLoader.load(SpecKind.class)) {
      // The plug-ins of tests and examples are on the class path too.
      if (base.isAssignableFrom(kind.type())
          && kind.type().getName().matches("dev\\.slipway\\.(exposure|mesh)\\..*")) {
        kinds.put(kind.kind(), kind.type());
      }
    }
    return kinds;
  }

  private void addProperties(Class<?> type, ObjectNode definition) {
    ObjectNode properties = definition.put("additionalProperties", false).putObject("properties");
    for (Class<?> base : type.getInterfaces()) {
      kinds(base)
          .forEach((kind, subtype) -> {
            if (subtype == type) {
              String property = base.getAnnotation(JsonTypeInfo.class).property();
              properties.putObject(property).put("const", kind);
              definition.withArrayProperty("required").add(property);
            }
          });
    }
    if (type == ListenerSpec.class) {
      definition
          .putObject("if")
          .putObject("properties")
          .putObject("name")
          .put("const", ListenerSpec.DEFAULT_NAME);
      definition.putObject("then").putArray("required").add("exposure");
    }
    if (type == PatchOperation.class) {
      requireFor(definition, "value", "add", "replace", "test");
      requireFor(definition.putObject("else"), "from", "move", "copy");
    }
    for (BeanPropertyDefinition property : properties(type)) {
      String name = property.getName();
      ObjectNode value = value(property.getPrimaryType(), name);
      ObjectNode described = properties.putObject(name);
      // The method host(...) of an exposure sets only one of the kinds of that property.
      if (!value.path("$ref").asText().endsWith("/HostSource")) {
        Descriptions.of(type, name).ifPresent(text -> described.put("description", text));
      }
      described.setAll(value);
      if (isRequired(property) || REQUIRED.contains(type.getSimpleName() + "." + name)) {
        definition.withArrayProperty("required").add(name);
      }
    }
  }

  /** Requires a property in some operations of a patch. */
  private void requireFor(ObjectNode schema, String property, String... operations) {
    ObjectNode condition = schema.putObject("if");
    condition.putArray("required").add("op");
    condition.putObject("properties").putObject("op").set("enum", mapper.valueToTree(operations));
    schema.putObject("then").putArray("required").add(property);
  }

  private List<BeanPropertyDefinition> properties(Class<?> type) {
    JsonDeserialize generated = type.getAnnotation(JsonDeserialize.class);
    Class<?> created = generated == null ? type : generated.as();
    Class<?> read =
        Stream.<Executable>concat(
                Stream.of(created.getDeclaredConstructors()),
                Stream.of(created.getDeclaredMethods()))
            .filter(creator ->
                creator.isAnnotationPresent(JsonCreator.class)
                    && creator.getAnnotation(JsonCreator.class).mode()
                        == JsonCreator.Mode.DELEGATING)
            .<Class<?>>map(creator -> creator.getParameterTypes()[0])
            .findFirst()
            .orElse(created);
    return mapper
        .getDeserializationConfig()
        .introspect(mapper.constructType(read))
        .findProperties()
        .stream()
        .filter(BeanPropertyDefinition::couldDeserialize)
        .sorted(
            Comparator.comparing((BeanPropertyDefinition property) -> !isRequired(property))
                .thenComparing(BeanPropertyDefinition::getName))
        .toList();
  }

  private static boolean isRequired(BeanPropertyDefinition property) {
    return property.isRequired()
        || (property.hasConstructorParameter()
            && !property.getConstructorParameter().hasAnnotation(JsonSetter.class)
            && !Set.of(Optional.class, OptionalInt.class, boolean.class)
                .contains(property.getRawPrimaryType()));
  }

  private ObjectNode types(String... types) {
    return node().set("type", mapper.valueToTree(types));
  }

  private ObjectNode node() {
    return mapper.createObjectNode();
  }
}
