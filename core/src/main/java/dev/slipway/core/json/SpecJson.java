package dev.slipway.core.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.slipway.core.internal.loading.ProviderSearch;
import dev.slipway.core.internal.text.Durations;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.UserText;
import dev.slipway.core.internal.yaml.ValueTooLongException;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.JmxSpec;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.PlacementSpec;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.model.PrometheusSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.SpecKind;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads specifications as JSON or YAML.
 *
 * <p>A document is {@code {"apiVersion": "slipway.dev/v1", "spec": {…}}}. Missing properties have
 * their defaults. Unknown properties are refused, so that a misspelt name is always noticed. {@code
 * null} is neither written nor accepted. Versions, ports and other plain defaults are written, so
 * that a stored document keeps its meaning if a later version of Slipway has other defaults. Equal
 * specifications give equal texts, byte by byte.
 *
 * <p><strong>Secrets are written</strong>: passwords in settings, values of environment variables.
 * A document contains their full values, so store it as securely as a Kubernetes Secret. {@link
 * ClusterSpec#toString()} and the messages of exceptions mask them.
 *
 * <p>The types of meshes and exposures are registered by implementations of {@link
 * dev.slipway.core.model.SpecKind} on the class path. A document with another type is refused.
 *
 * <p>Immutable and safe for use by several threads. Creating an instance searches the class path,
 * so create it once and keep it.
 */
public final class SpecJson {
  /** The version of the document format. */
  public static final String API_VERSION = "slipway.dev/v1";

  private static final String SCHEMA = "cluster-spec.schema.json";

  /** The start of a JSON document, also of one that is empty, only a text, or has a comment. */
  private static final Pattern JSON_START =
      Pattern.compile("\\s*+([{\\[/]|(\"[^\"]*+\"\\s*+)?\\z)");

  private static final Pattern SECOND_LINE = Pattern.compile("(?s)(\\r\\n?+|\\n).");

  private final SpecTypeRegistry kinds;
  private final JsonMapper mapper;
  private final ObjectWriter writer;
  private volatile @Nullable PlanJson plans;
  private volatile @Nullable JsonMapper yamlMapper;

  private SpecJson(SpecTypeRegistry kinds) {
    this.kinds = kinds;
    this.mapper = mapper(kinds);
    this.writer = mapper.writer(indented());
  }

  /**
   * Creates an instance with the types that the class loader of Slipway provides, and those of this
   * thread's context class loader if it has the same copy of Slipway.
   *
   * @throws IllegalStateException if two providers have the same type name
   */
  public static SpecJson create() {
    return new SpecJson(SpecTypeRegistry.of(ProviderSearch.of(SpecKind.class).all()));
  }

  /**
   * Creates an instance with the types that a class loader provides. If it has another copy of
   * Slipway or none, the class loader of Slipway is used instead.
   *
   * @throws IllegalStateException if two providers have the same type name
   */
  public static SpecJson of(ClassLoader loader) {
    return new SpecJson(SpecTypeRegistry.of(ProviderSearch.in(loader, SpecKind.class).all()));
  }

  /**
   * Writes a specification as a document, indented by two spaces, without a line break at its end.
   * It contains secrets in plain text.
   *
   * @throws MalformedSpecException if the type of the mesh or of an exposure isn't registered
   */
  public String write(ClusterSpec spec) {
    return write(spec, writer);
  }

  /**
   * Writes a specification as YAML for people, with a line break at its end. {@link #read(String)}
   * returns an equal specification for it. It contains secrets in plain text.
   *
   * <p>Defaults that no later version of Slipway changes are left out, such as ports and options
   * that are off. Versions stay. Durations have their short form, such as {@code 15d}.
   *
   * @throws MalformedSpecException if the type of the mesh or of an exposure isn't registered
   */
  public String writeYaml(ClusterSpec spec) {
    return YamlText.of(shortForm(spec));
  }

  /**
   * Writes a specification like {@link #writeYaml}, with {@code (hidden)} in place of each secret
   * setting, environment variable and password, and of each value of a patch that may be secret.
   * Every target refuses such a value.
   *
   * @throws MalformedSpecException if the type of the mesh or of an exposure isn't registered
   */
  public String writeYamlWithHiddenSecrets(ClusterSpec spec) {
    JsonNode document = shortForm(spec);
    HiddenSecrets.hide(document.path("spec"), spec.patches());
    return YamlText.of(document);
  }

  /**
   * Reads a positive duration as documents have it, such as {@code 90s}, {@code 1h30m} or {@code
   * 7d}.
   *
   * @throws IllegalArgumentException if the text is no such duration
   */
  public static Duration readDuration(String text) {
    Optional<Duration> time = Durations.parse(text);
    return time.filter(value -> value.compareTo(Duration.ZERO) > 0)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "'%s' (expected: %s)"
                    .formatted(
                        PrintableText.of(text),
                        time.isPresent() ? "a positive time" : Durations.expectation(text))));
  }

  private JsonNode shortForm(ClusterSpec spec) {
    JsonNode document = parse(write(spec, writer.withAttribute(DurationTexts.SHORT, true)));
    ShortForm.apply(
        document,
        shorter -> {
          try {
            return convert(shorter, mapper).equals(spec);
          } catch (MalformedSpecException required) {
            return false;
          }
        });
    return document;
  }

  private String write(ClusterSpec spec, ObjectWriter format) {
    spec.mesh().ifPresent(mesh -> requireKind("$.spec.mesh", MeshSpec.class, mesh.kind(), mesh));
    List<ListenerSpec> listeners = spec.listeners();
    for (int i = 0; i < listeners.size(); i++) {
      ExposureSpec exposure = listeners.get(i).exposure();
      if (listeners.get(i).hasExposure()) {
        requireKind(
            "$.spec.listeners[" + i + "].exposure", ExposureSpec.class, exposure.kind(), exposure);
      }
    }
    if (spec.quorum() instanceof ZooKeeperSpec zookeeper) {
      requireKind("$.spec.quorum.exposure", zookeeper.exposure());
    }
    requireKind("$.spec.kafka.jmx.exposure", spec.kafka().jmx().map(JmxSpec::exposure));
    requireKind(
        "$.spec.monitoring.prometheus.exposure",
        spec.monitoring().flatMap(MonitoringSpec::prometheus).flatMap(PrometheusSpec::exposure));
    try {
      return format.writeValueAsString(new Document(API_VERSION, spec));
    } catch (JsonMappingException e) {
      throw new JsonErrorTranslator(kinds, mapper.createObjectNode()).of(e, "$");
    } catch (JsonProcessingException e) {
      throw new MalformedSpecException(
          "$", "not serializable", "values that Jackson can write as JSON");
    }
  }

  /** Refuses a document before its tree fills the heap. */
  private void requireLimits(String document) {
    if (document.length() <= DocumentLimits.MAX_TOKENS) {
      return;
    }
    int tokens = 0;
    try (JsonParser parser = mapper.createParser(document)) {
      while (tokens <= DocumentLimits.MAX_TOKENS && parser.nextToken() != null) {
        tokens++;
        if (parser.getTextLength() > ValueTooLongException.MAX_CHARACTERS) {
          throw DocumentLimits.tooLongValue(parser.currentTokenLocation().getLineNr());
        }
      }
    } catch (IOException reportedWhenItIsRead) {
      return;
    }
    if (tokens > DocumentLimits.MAX_TOKENS) {
      throw DocumentLimits.tooManyTokens(document);
    }
  }

  private void requireKind(String place, Optional<ExposureSpec> exposure) {
    exposure.ifPresent(asked -> requireKind(place, ExposureSpec.class, asked.kind(), asked));
  }

  private void requireKind(String place, Class<?> base, String kind, Object value) {
    if (!kinds.isKind(kind, value)) {
      String known = kinds.known(base);
      throw new MalformedSpecException(
          place,
          "'" + kind + "' of " + value.getClass().getName(),
          "a kind that has a SpecKind, "
              + (known.isEmpty() ? "but none was found" : "one of " + known));
    }
  }

  /**
   * Reads a specification from a document in JSON or YAML. A text that begins with a bracket is
   * JSON.
   *
   * <p>In YAML, an unquoted value has the type of its property, so a text such as {@code 3.10}
   * stays as it is written. A boolean such as {@code false} or {@code no} is a text only in a map,
   * such as of settings or labels. Anchors and merge keys are resolved.
   *
   * @throws MalformedSpecException if the text isn't one valid document, has another form, or
   *     contains unknown properties, values of a wrong type or invalid values; it has all of them
   */
  public ClusterSpec read(String document) {
    return readDocument(document).spec();
  }

  /**
   * Reads a specification from a file of JSON or YAML, like {@link #read(String)}. The file is in
   * UTF-8 or UTF-16, with or without a byte order mark.
   *
   * @throws MalformedSpecException if the file isn't one valid document
   * @throws UncheckedIOException if the file can't be read, or has a byte of another encoding
   * @throws IllegalArgumentException if the file has more than 32 MiB
   */
  public ClusterSpec read(Path file) {
    return read(text(file.toAbsolutePath()));
  }

  /**
   * Reads a specification like {@link #read(String)}, and keeps its text, so that problems can be
   * reported with their lines and in the spelling of the document.
   *
   * @throws MalformedSpecException if the text isn't one valid document
   */
  public SpecDocument readDocument(String document) {
    String text = withoutByteOrderMark(document);
    JsonNode root = Templates.refuseUnrendered(text, this::tree);
    JsonMapper reader = isJson(text) ? mapper : yamlMapper();
    try {
      return new SpecDocument(convert(root, reader), root, paths -> lines(text, paths));
    } catch (MalformedSpecException first) {
      EditedTree tree = new EditedTree(root);
      MistakeSearch search = new MistakeSearch(tree, this::parse);
      List<MalformedSpecException> found =
          withLines(text, search.run(first, edited -> convert(edited, reader), text.length()));
      MalformedSpecException all =
          MalformedSpecException.of(
              found.get(0),
              found.stream().sorted(Comparator.comparingInt(one -> one.line().orElse(0))).toList(),
              search.isComplete());
      search
          .readable()
          .map(spec -> new PartialDocument(spec, tree, paths -> lines(text, paths)))
          .ifPresent(all::setReadable);
      throw all;
    }
  }

  /**
   * Reads a file like {@link #read(Path)}, and keeps its text like {@link #readDocument(String)}.
   */
  public SpecDocument readDocument(Path file) {
    return readDocument(text(file.toAbsolutePath()));
  }

  private List<MalformedSpecException> withLines(
      String text, List<MalformedSpecException> mistakes) {
    Map<String, Integer> lines =
        lines(text, mistakes.stream().map(MalformedSpecException::place).toList());
    return mistakes.stream()
        .map(one -> Optional.ofNullable(lines.get(one.place())).map(one::inLine).orElse(one))
        .toList();
  }

  /** Returns the line of each path; none if the text has only one line. */
  private Map<String, Integer> lines(String text, Collection<String> paths) {
    if (paths.isEmpty() || !SECOND_LINE.matcher(text).find()) {
      return Map.of();
    }
    return isJson(text) ? LineSearch.inJson(mapper, text, paths) : YamlTree.lines(text, paths);
  }

  private static String text(Path file) {
    try {
      return UserText.read(file).toString();
    } catch (UserText.EncodingException e) {
      throw new UncheckedIOException(e.getMessage(), new IOException(e));
    } catch (IOException e) {
      throw new UncheckedIOException(
          "specification: " + file + " (expected: a readable file in UTF-8): " + e, e);
    }
  }

  /**
   * Returns the JSON Schema (draft 7) of documents, for editors and forms. It describes the meshes
   * and exposures of Slipway's artifacts, and accepts other kinds with any properties.
   */
  public static String schema() {
    try (InputStream schema = SpecJson.class.getResourceAsStream(SCHEMA)) {
      return new String(
          Objects.requireNonNull(schema, SCHEMA).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The resource " + SCHEMA + " of slipway-core can't be read.", e);
    }
  }

  private static boolean isJson(String text) {
    return JSON_START.matcher(text).lookingAt();
  }

  private JsonNode tree(String text) {
    if (!isJson(text)) {
      return YamlTree.parse(text);
    }
    requireLimits(text);
    return parse(text);
  }

  private ClusterSpec convert(JsonNode root, JsonMapper reader) {
    Envelope.check(root);
    JsonNode spec = root.path("spec");
    SettingTexts.write(spec);
    try {
      ClusterSpec converted = reader.treeToValue(spec, ClusterSpec.class);
      Optional<JsonNode> withBooleans = YamlScalars.withBooleans(spec);
      if (withBooleans.isPresent()) {
        ClusterSpec unused = reader.treeToValue(withBooleans.get(), ClusterSpec.class);
      }
      return converted;
    } catch (JsonMappingException e) {
      throw new JsonErrorTranslator(kinds, spec).of(e, "$.spec");
    } catch (JsonProcessingException e) {
      throw JsonErrorTranslator.ofText(e);
    }
  }

  private JsonMapper yamlMapper() {
    JsonMapper known = yamlMapper;
    if (known == null) {
      known = YamlScalars.mapper(mapper);
      yamlMapper = known;
    }
    return known;
  }

  /** Removes the byte order mark that Windows editors write. */
  private static String withoutByteOrderMark(String document) {
    return document.startsWith("\uFEFF") ? document.substring(1) : document;
  }

  JsonMapper mapper() {
    return mapper;
  }

  /**
   * Returns the instance for plans. It is cached, since Jackson analyzes every class on its first
   * use.
   */
  PlanJson plans() {
    PlanJson known = plans;
    if (known == null) {
      known = new PlanJson(this);
      plans = known;
    }
    return known;
  }

  JsonErrorTranslator malformation(JsonNode node) {
    return new JsonErrorTranslator(kinds, node);
  }

  JsonNode parse(String document) {
    try {
      return mapper.readTree(withoutByteOrderMark(document));
    } catch (JsonProcessingException e) {
      throw JsonErrorTranslator.ofText(e);
    }
  }

  private static JsonMapper mapper(SpecTypeRegistry kinds) {
    JsonMapper.Builder builder =
        JsonMapper.builder()
            .addModules(new Jdk8Module(), new DurationTexts(), new Quantities())
            .annotationIntrospector(
                AnnotationIntrospector.pair(kinds.names(), new ModelIntrospector()))
            .defaultPropertyInclusion(include(JsonInclude.Include.NON_ABSENT))
            .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .enable(
                DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY,
                DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .withCoercionConfig(
                LogicalType.Textual,
                coercion ->
                    coercion
                        .setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                        .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                        .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail));
    for (Class<?> container : List.of(List.class, Map.class)) {
      builder.withConfigOverride(
          container, override -> override.setInclude(include(JsonInclude.Include.NON_EMPTY)));
    }
    for (Class<?> asked :
        List.of(
            ResourcesSpec.class,
            PlacementSpec.class,
            PodSpec.class,
            LayoutSpec.class,
            StorageSpec.class,
            ExposureSpec.class)) {
      builder.withConfigOverride(
          asked,
          override ->
              override.setInclude(
                  JsonInclude.Value.empty()
                      .withValueInclusion(JsonInclude.Include.CUSTOM)
                      .withValueFilter(UnspecifiedValue.class)));
    }
    JsonMapper mapper = builder.build();
    mapper.registerSubtypes(kinds.subtypes());
    return mapper;
  }

  // This applies to the value itself, not to its content: an empty text in a map is a valid value.
  private static JsonInclude.Value include(JsonInclude.Include value) {
    return JsonInclude.Value.construct(value, JsonInclude.Include.ALWAYS);
  }

  private static DefaultPrettyPrinter indented() {
    DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
    return new ColonAndSpace(
        new DefaultPrettyPrinter().withObjectIndenter(indenter).withArrayIndenter(indenter));
  }

  /** A printer without a space before colons. Jackson has an option for that only from 2.16 on. */
  private static final class ColonAndSpace extends DefaultPrettyPrinter {
    ColonAndSpace(DefaultPrettyPrinter base) {
      super(base);
    }

    @Override
    public DefaultPrettyPrinter createInstance() {
      return new ColonAndSpace(this);
    }

    @Override
    public void writeObjectFieldValueSeparator(JsonGenerator json) throws IOException {
      json.writeRaw(": ");
    }
  }

  private record Document(String apiVersion, ClusterSpec spec) {}

  /**
   * A filter for Jackson, which omits values that are equal to it: those without any specified
   * property.
   */
  private static final class UnspecifiedValue {
    @Override
    public boolean equals(Object other) {
      return ResourcesSpec.unspecified().equals(other)
          || PlacementSpec.unspecified().equals(other)
          || PodSpec.unspecified().equals(other)
          || LayoutSpec.unspecified().equals(other)
          || StorageSpec.unspecified().equals(other)
          || ListenerSpec.builder().name("pods").build().exposure().equals(other);
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }
}
