package dev.slipway.core.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ConfigFile;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.NodeConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Writes plans as JSON and reads them. A stored plan documents the deployed state for later
 * deployments, also with another version of Slipway or other facts.
 *
 * <p>A document is {@code {"apiVersion": "slipway.dev/plan-v1", "plan": {…}}}, with one line for
 * each node, listener and similar part. It contains neither the specification, which {@link
 * SpecJson} writes, nor the warnings, which apply only to the moment of planning. A plan with
 * another form, from another version of Slipway, is refused; create a new plan then. Equal plans
 * give equal texts, byte by byte.
 *
 * <p>Secrets aren't written: values of secret settings are omitted, and other secrets are masked.
 * The caller of {@link #read} supplies the values of settings.
 *
 * <p>Immutable and safe for use by several threads.
 */
public final class PlanJson {
  /** The version of the document format. */
  static final String API_VERSION = "slipway.dev/plan-v1";

  private static final String VERSION = "apiVersion";
  private static final String PLAN = "plan";
  private static final String SPEC = "spec";
  private static final String WARNINGS = "warnings";
  private static final String EXPOSED_PORTS = "entrances";
  private static final String WORKLOADS = "workloads";
  private static final String QUORUM = "quorum";
  private static final String MEMBERS = "members";
  private static final String BROKERS = "brokers";
  private static final String CONFIG = "config";
  private static final String SETTINGS = "settings";
  private static final String KEY = "key";
  private static final String VALUE = "value";

  private final SpecJson specs;
  private final JsonMapper mapper;

  PlanJson(SpecJson specs) {
    this.specs = specs;
    this.mapper = mapper(specs.mapper());
  }

  /**
   * Returns an instance that supports the same types of meshes and exposures as a {@link SpecJson}.
   */
  public static PlanJson of(SpecJson specs) {
    return specs.plans();
  }

  private static JsonMapper mapper(JsonMapper ofSpecs) {
    JsonMapper mapper = ofSpecs.copy();
    // Only complete plans are written, and these have no drafts.
    mapper.registerModule(
        new SimpleModule().addAbstractTypeMapping(NodeConfig.class, ConfigFile.class));
    for (Class<?> container : List.of(List.class, Map.class)) {
      mapper
          .configOverride(container)
          .setInclude(
              JsonInclude.Value.construct(JsonInclude.Include.ALWAYS, JsonInclude.Include.ALWAYS));
    }
    mapper.setAnnotationIntrospector(
        AnnotationIntrospector.pair(
            AnnotationIntrospector.pair(
                new SealedSubtypes(
                    ClusterPlan.class.getPackage(),
                    Map.of(ListenerSecurity.class, ListenerProtocol.class)),
                new SortedSetSerializer()),
            ofSpecs.getSerializationConfig().getAnnotationIntrospector()));
    return mapper;
  }

  /**
   * Writes a plan as a document with a line break at its end.
   *
   * @throws IllegalArgumentException if the plan isn't {@linkplain ClusterPlan#complete()
   *     complete}, so that it can't have been deployed
   */
  public String write(ClusterPlan plan) {
    if (!plan.complete()) {
      throw new IllegalArgumentException(
          "The plan of cluster '"
              + plan.name()
              + "' can't be written as JSON, since some addresses are not known yet.\n"
              + "  fix: write the plan of the finished deployment");
    }
    ObjectNode tree = mapper.valueToTree(plan);
    tree.remove(List.of(SPEC, WARNINGS));
    if (plan.entrances().isEmpty()) {
      tree.remove(EXPOSED_PORTS);
    }
    if (tree.path(QUORUM).path(MEMBERS).isEmpty()) {
      tree.withObject("/" + QUORUM).remove(MEMBERS);
    }
    tree.path(WORKLOADS).forEach(WorkloadDocument::shorten);
    nodes(tree).forEach(node -> node.path(CONFIG).path(SETTINGS).forEach(PlanJson::withhold));
    mask(tree);
    NodeConfigDeltas.fold(tree.path(BROKERS));
    NodeConfigDeltas.fold(servers(tree));
    NodeConfigDeltas.fold(controllers(tree));
    return "{\""
        + VERSION
        + "\":\""
        + API_VERSION
        + "\",\""
        + PLAN
        + "\":{\n"
        + tree.properties().stream()
            .map(field -> '"' + field.getKey() + "\":" + lines(field.getValue()))
            .collect(Collectors.joining(",\n"))
        + "}}\n";
  }

  private static Stream<JsonNode> nodes(JsonNode tree) {
    return Stream.of(tree.path(BROKERS), servers(tree), controllers(tree))
        .flatMap(nodes -> StreamSupport.stream(nodes.spliterator(), false));
  }

  private static JsonNode servers(JsonNode tree) {
    return quorum(tree, "zookeeper").path("servers");
  }

  private static JsonNode controllers(JsonNode tree) {
    return quorum(tree, "kraft").path("controllers");
  }

  /** Returns the quorum, or one of the two that a cluster has during a migration. */
  private static JsonNode quorum(JsonNode tree, String name) {
    JsonNode quorum = tree.path(QUORUM);
    return quorum.has(name) ? quorum.path(name) : quorum;
  }

  private static void withhold(JsonNode setting) {
    if (setting instanceof ObjectNode line && Secrets.isSecret(line.path(KEY).asText())) {
      line.remove(VALUE);
    }
  }

  private static void mask(JsonNode node) {
    if (node instanceof ObjectNode object) {
      object
          .properties()
          .forEach(property -> {
            if (property.getValue().isTextual() && Secrets.isSecret(property.getKey())) {
              property.setValue(TextNode.valueOf(Secrets.MASK));
            }
          });
    }
    node.forEach(PlanJson::mask);
  }

  private static String lines(JsonNode node) {
    return node.isArray() && !node.isEmpty()
        ? StreamSupport.stream(node.spliterator(), false)
            .map(JsonNode::toString)
            .collect(Collectors.joining(",\n ", "[\n ", "]"))
        : node.toString();
  }

  /**
   * Reads a plan from a document.
   *
   * @param spec the specification from which the plan was made
   * @param secrets returns the value of a secret setting by the names of the node and of the
   *     setting; if it is empty, the setting has a mask as its value
   * @throws MalformedSpecException if the text isn't valid JSON, has another form, or contains
   *     unknown properties or values of a wrong type
   */
  public ClusterPlan read(
      String document, ClusterSpec spec, BiFunction<String, String, Optional<String>> secrets) {
    JsonNode root = specs.parse(document);
    JsonNode version = root.path(VERSION);
    if (!version.asText().equals(API_VERSION)) {
      throw new MalformedSpecException(
          "$." + VERSION, JsonPath.text(version), '"' + API_VERSION + '"');
    }
    if (!(root.path(PLAN) instanceof ObjectNode tree)) {
      throw new MalformedSpecException(
          "$." + PLAN, JsonPath.text(root.path(PLAN)), "an object: the plan");
    }
    NodeConfigDeltas.unfold(tree.path(BROKERS));
    NodeConfigDeltas.unfold(servers(tree));
    NodeConfigDeltas.unfold(controllers(tree));
    tree.path(WORKLOADS).forEach(WorkloadDocument::lengthen);
    nodes(tree)
        .forEach(node -> {
          String name = node.path("name").asText();
          node.path(CONFIG)
              .path(SETTINGS)
              .forEach(setting -> describe(setting, key -> secrets.apply(name, key)));
        });
    tree.set(SPEC, specs.mapper().valueToTree(spec));
    tree.putArray(WARNINGS);
    // These are omitted if they are empty, and documents of earlier versions never have them.
    tree.withArray("/" + EXPOSED_PORTS);
    if (tree.path(QUORUM) instanceof ObjectNode quorum && quorum.has("voters")) {
      quorum.withArray("/" + MEMBERS);
    }
    try {
      List<WorkloadDocument> workloads =
          mapper.treeToValue(tree, WorkloadDocument.All.class).workloads();
      ClusterPlan plan =
          mapper.treeToValue(
              tree.deepCopy().set(WORKLOADS, mapper.createArrayNode()), ClusterPlan.class);
      return WorkloadDocument.restored(plan, workloads);
    } catch (JsonMappingException e) {
      throw specs.malformation(tree).of(e, "$." + PLAN);
    } catch (JsonProcessingException e) {
      throw JsonErrorTranslator.ofText(e);
    }
  }

  private static void describe(JsonNode setting, Function<String, Optional<String>> secrets) {
    if (setting instanceof ObjectNode line && !line.has(VALUE)) {
      line.put(VALUE, secrets.apply(line.path(KEY).asText()).orElse(Secrets.MASK));
    }
  }
}
