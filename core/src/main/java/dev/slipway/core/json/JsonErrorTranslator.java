package dev.slipway.core.json;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.advice.PropertyForm;
import dev.slipway.core.internal.builder.BuilderStateException;
import dev.slipway.core.internal.builder.RequiredAttribute;
import dev.slipway.core.internal.text.BooleanWords;
import dev.slipway.core.internal.text.InvalidValueException;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.model.Cpu;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.model.Toleration;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates exceptions of Jackson into messages with a location, the actual value and the expected
 * one.
 */
final class JsonErrorTranslator {

  // The form that the manual suggests for the messages of plug-ins, which have no type for it.
  private static final Pattern OF_PLUG_IN =
      Pattern.compile("(?s)(?:(.*?): )?(.*) \\(expected: (.*)\\)");

  private static final Pattern DUPLICATE = Pattern.compile("Duplicate field '(.*)' for ");
  private static final Pattern SWITCH = Pattern.compile("(: | \\()[^:(]*Feature.*");

  /** The properties that nobody takes for a switch. */
  private static final Set<String> NAMES = Set.of("name", "namespace", "key", "value", "source");

  private final SpecTypeRegistry kinds;
  private final JsonNode node;

  /**
   * Creates a translator for the conversion of one node.
   *
   * @param node the node that is converted; the paths of Jackson's exceptions begin there
   */
  JsonErrorTranslator(SpecTypeRegistry kinds, JsonNode node) {
    this.kinds = kinds;
    this.node = node;
  }

  /**
   * Translates an exception for a text that isn't valid JSON. The message never quotes the text,
   * since it may contain secrets.
   */
  static MalformedSpecException ofText(JsonProcessingException e) {
    if (e.getOriginalMessage().contains("nesting depth")) {
      return DocumentLimits.tooManyLevels();
    }
    JsonLocation location = e.getLocation();
    String place =
        location == null
            ? "$"
            : "line " + location.getLineNr() + ", column " + location.getColumnNr();
    return new MalformedSpecException(
        place, ofSyntax(firstLine(e.getOriginalMessage())), "one JSON document");
  }

  /**
   * Returns a description of a syntax error, without the parser options that Jackson mentions and
   * that users can't set.
   */
  private static String ofSyntax(String message) {
    if (message.startsWith("Unrecognized token")) {
      return "an unknown token";
    }
    if (message.contains("(non-standard) comment")
        || message.startsWith("Unexpected character ('#'")) {
      return "a comment, which JSON doesn't support";
    }
    if (message.startsWith("Trailing token")) {
      return "more text after the end of the document";
    }
    Matcher duplicate = DUPLICATE.matcher(message);
    return duplicate.lookingAt()
        ? "duplicate property '" + PrintableText.of(duplicate.group(1)) + "'"
        : PrintableText.of(SWITCH.matcher(message).replaceFirst(""));
  }

  MalformedSpecException of(JsonMappingException e, String from) {
    JsonPath place = JsonPath.at(from).follow(e.getPath());
    JsonNode there = JsonPath.node(node, e.getPath());
    Optional<MalformedSpecException> earlier = unknownOfRecord(e, from, there);
    if (earlier.isPresent()) {
      return earlier.get();
    }
    MalformedSpecException malformed = translate(e, place, there);
    // The message of Jackson's exception contains the value.
    if (!place.isSecret(there)) {
      malformed.initCause(e);
    }
    return malformed;
  }

  /**
   * Returns an unknown property of a record that lacks or refuses a value. Jackson reports it only
   * after it has created the record, although it may be the misspelt name of that value.
   */
  private Optional<MalformedSpecException> unknownOfRecord(
      JsonMappingException e, String from, JsonNode there) {
    List<JsonMappingException.Reference> path = e.getPath();
    Object owner = null;
    if (e instanceof ValueInstantiationException refused) {
      owner = refused.getType().getRawClass();
    } else if (there.isMissingNode() && !path.isEmpty()) {
      owner = path.get(path.size() - 1).getFrom();
      path = path.subList(0, path.size() - 1);
    }
    if (!(owner instanceof Class<?> type)
        || !type.isRecord()
        || !type.getPackageName().equals(Toleration.class.getPackageName())) {
      return Optional.empty();
    }
    List<String> known =
        Stream.of(type.getRecordComponents()).map(RecordComponent::getName).sorted().toList();
    List<String> ofKind =
        Stream.of(type.getInterfaces()).map(JsonErrorTranslator::kindProperty).toList();
    JsonPath place = JsonPath.at(from).follow(path);
    JsonNode object = JsonPath.node(node, path);
    return object.properties().stream()
        .map(Map.Entry::getKey)
        .filter(name -> !known.contains(name) && !ofKind.contains(name))
        .findFirst()
        .map(name -> ofUnknown(type, object, place.field(name), name, known));
  }

  private MalformedSpecException translate(JsonMappingException e, JsonPath place, JsonNode there) {
    if (e instanceof UnrecognizedPropertyException unknown) {
      return ofUnknown(
          unknown.getReferringClass(),
          JsonPath.node(node, e.getPath().subList(0, e.getPath().size() - 1)),
          place,
          unknown.getPropertyName(),
          unknown.getKnownPropertyIds().stream().map(Object::toString).sorted().toList());
    }
    if (e instanceof InvalidTypeIdException invalid) {
      return ofKind(invalid.getBaseType().getRawClass(), place, there);
    }
    Throwable cause = e.getCause();
    if (cause != null && !(cause instanceof JsonProcessingException)) {
      return refused(cause, place, there);
    }
    if (e instanceof MismatchedInputException mismatched
        && mismatched.getTargetType() == String.class
        && YamlScalars.isBoolean(there)) {
      return ofBoolean(place, there, e.getPath());
    }
    if (e instanceof MismatchedInputException mismatched) {
      Class<?> type = mismatched.getTargetType();
      return new MalformedSpecException(place.toString(), place.value(there), expected(type, there))
          .with(remedy(type, there));
    }
    return new MalformedSpecException(
        place.toString(), place.value(there), firstLine(e.getOriginalMessage()));
  }

  private static Remedy remedy(@Nullable Class<?> type, JsonNode there) {
    if (type != null && type.isEnum()) {
      return there.isMissingNode()
          ? new Remedy.Replacement(TextNode.valueOf(constants(type).get(0)), false)
          : Remedy.ofWord(there, constants(type));
    }
    if (type == String.class && there.isMissingNode()) {
      return new Remedy.Replacement(TextNode.valueOf("a"), false);
    }
    return isQuoted(type, there) ? Remedy.ofQuoted(there.textValue()) : new Remedy.Removal();
  }

  /** Reports a boolean in the place of a text. */
  private static MalformedSpecException ofBoolean(
      JsonPath place, JsonNode there, List<JsonMappingException.Reference> path) {
    String value = place.isSecret(there) ? Secrets.MASK : there.asText();
    JsonMappingException.Reference last = path.isEmpty() ? null : path.get(path.size() - 1);
    String property = last == null ? null : last.getFieldName();
    MalformedSpecException mistake =
        new MalformedSpecException(place.toString(), value, "a string");
    if ("plaintext".equals(property)) {
      return mistake.explained(
          "The property takes the reason why the listener has no TLS, but "
              + value
              + " is a boolean. Every reason turns TLS off.",
          BooleanWords.parse(value).orElse(false)
              ? "give the reason for plaintext as a text, or remove the property to use TLS"
              : "remove the property to use TLS; if the listener already runs without TLS, give a reason to keep it so");
    }
    boolean isOption =
        last != null
            && property != null
            && !(last.getFrom() instanceof Map)
            && !NAMES.contains(property);
    return mistake.explained(
        "The value must be a text, but " + value + " is a boolean.",
        isOption
            ? "remove the property to keep its default, or set a text; the text "
                + value
                + " needs quotes"
            : "put the value in quotes");
  }

  private static MalformedSpecException ofUnknown(
      Class<?> type, JsonNode object, JsonPath place, String name, List<String> known) {
    if (type == Toleration.class && name.equals("operator")) {
      return ofOperator(place, object, known);
    }
    Optional<PropertyForm> form = Option.formAmong(name, known);
    return new MalformedSpecException(
            place.toString(),
            "unknown property",
            form.map(one -> one.describe() + ", in place of " + name)
                .orElseGet(() -> String.join(", ", known)))
        .with(new Remedy.Renaming(form, known));
  }

  /** Reports the operator of a toleration that was copied from a pod. */
  private static MalformedSpecException ofOperator(
      JsonPath place, JsonNode toleration, List<String> known) {
    boolean isAnyValue = toleration.path("operator").asText().equalsIgnoreCase("Exists");
    String fix = "remove operator";
    if (!toleration.has("key")) {
      fix += ", and add a toleration with its key for each taint";
    } else if (isAnyValue == toleration.has("value")) {
      fix += isAnyValue ? " and value" : ", and add value: \"\"";
    }
    return new MalformedSpecException(
            place.toString(), "unknown property", String.join(", ", known))
        .explained(
            "A toleration has only key, value and effect. With a value, it works like the operator"
                + " Equal. Without a value, it works like Exists.",
            fix)
        .with(new Remedy.Renaming(Optional.empty(), List.of()));
  }

  private static String expected(@Nullable Class<?> type, JsonNode there) {
    String expected = expected(type);
    if (isNumber(type) && there.asText().matches("-?0\\d+")) {
      return expected + ", without leading zeros";
    }
    return isQuoted(type, there) ? expected + ", without quotes" : expected;
  }

  private static boolean isQuoted(@Nullable Class<?> type, JsonNode there) {
    return there.isTextual()
        && ((isNumber(type) && there.textValue().matches("-?\\d+"))
            || (isBoolean(type) && there.textValue().matches("true|false")));
  }

  private MalformedSpecException ofKind(Class<?> base, JsonPath place, JsonNode there) {
    String property = kindProperty(base);
    String expectation = knownKinds(base);
    JsonNode kind = there.path(property);
    return there.isObject()
        ? new MalformedSpecException(
                place.field(property).toString(), JsonPath.text(kind), expectation)
            .with(Remedy.ofKind(there, kind, kindsOf(base)))
        : new MalformedSpecException(
            place.toString(),
            place.value(there),
            "an object with " + property + ": " + expectation);
  }

  private static String kindProperty(Class<?> base) {
    JsonTypeInfo info = base.getAnnotation(JsonTypeInfo.class);
    return info == null ? "kind" : info.property();
  }

  private List<String> kindsOf(Class<?> base) {
    JsonSubTypes closed = base.getAnnotation(JsonSubTypes.class);
    return closed == null
        ? List.of(kinds.known(base).split(", ", -1))
        : Arrays.stream(closed.value()).map(JsonSubTypes.Type::name).toList();
  }

  private String knownKinds(Class<?> base) {
    if (base.isAnnotationPresent(JsonSubTypes.class)) {
      return oneOf(kindsOf(base));
    }
    String known = kinds.known(base);
    String artifact =
        base == MeshSpec.class
            ? "; other meshes need "
                + Operation.PLUG_INS.naming(List.of("dev.slipway:slipway-mesh-istio"))
            : base == ExposureSpec.class
                ? "; other exposures need "
                    + Operation.PLUG_INS.naming(List.of("dev.slipway:slipway-exposure"))
                : "";
    return (known.isEmpty() ? "a kind on the class path, but none was found" : "one of " + known)
        + artifact;
  }

  private static MalformedSpecException refused(Throwable cause, JsonPath place, JsonNode there) {
    if (cause instanceof BuilderStateException state && !state.missing().isEmpty()) {
      return new MalformedSpecException(
              place.toString(),
              state.missing().stream()
                  .map(RequiredAttribute::name)
                  .collect(Collectors.joining(", ", "no ", "")),
              state.missing().stream()
                  .map(attribute -> '"' + attribute.name() + "\": " + attribute.json())
                  .collect(Collectors.joining(", ", "an object with, for example, ", "")))
          .with(new Remedy.Addition(state.missing()));
    }
    if (cause instanceof InvalidValueException invalid) {
      return refused(invalid.name(), invalid.value(), invalid.expectation(), place, there);
    }
    String message = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    Matcher ofPlugIn = OF_PLUG_IN.matcher(message);
    return ofPlugIn.matches()
        ? refused(ofPlugIn.group(1), ofPlugIn.group(2), ofPlugIn.group(3), place, there)
        : new MalformedSpecException(place.toString(), place.value(there), message);
  }

  /**
   * Reports a refused value at its property. The name in Java can have other parents than the
   * document has, such as {@code zookeeper} for {@code quorum}.
   */
  private static MalformedSpecException refused(
      @Nullable String name, String value, String expectation, JsonPath place, JsonNode there) {
    if (name == null || place.toString().endsWith("." + name)) {
      return new MalformedSpecException(place.toString(), value, expectation);
    }
    List<String> parts = List.of(name.split("\\.", -1));
    for (int first = 0; first < Math.min(parts.size(), 2); first++) {
      JsonPath path = place;
      JsonNode node = there;
      for (String part : parts.subList(first, parts.size())) {
        path = path.field(part);
        node = node.path(part);
      }
      if (!node.isMissingNode()) {
        return new MalformedSpecException(path.toString(), value, expectation);
      }
    }
    String own =
        place.toString().endsWith(".quorum")
            ? name.replaceFirst("^(zookeeper|kraft)\\.", "")
            : name;
    return new MalformedSpecException(place.toString(), own + ": " + value, expectation)
        .with(Remedy.ofRefusal(there, name, value));
  }

  private static boolean isNumber(@Nullable Class<?> type) {
    return type == int.class
        || type == long.class
        || type == Integer.class
        || type == OptionalInt.class;
  }

  private static boolean isBoolean(@Nullable Class<?> type) {
    return type == boolean.class || type == Boolean.class;
  }

  private static String expected(@Nullable Class<?> type) {
    if (type == null) {
      return "another value";
    }
    if (isNumber(type)) {
      return "a whole number";
    }
    if (isBoolean(type)) {
      return "true or false";
    }
    if (type.isEnum()) {
      return oneOf(constants(type));
    }
    if (type == String.class) {
      return "a string";
    }
    if (Collection.class.isAssignableFrom(type)) {
      return "a list";
    }
    if (Map.class.isAssignableFrom(type)) {
      return "an object of strings";
    }
    return type == DataSize.class || type == Cpu.class || type == Duration.class
        ? "a string"
        : "an object";
  }

  private static List<String> constants(Class<?> type) {
    return Arrays.stream(type.getEnumConstants()).map(Object::toString).toList();
  }

  private static String oneOf(List<String> names) {
    return "one of " + String.join(", ", names);
  }

  private static String firstLine(String message) {
    int end = message.indexOf('\n');
    return end < 0 ? message : message.substring(0, end);
  }
}
