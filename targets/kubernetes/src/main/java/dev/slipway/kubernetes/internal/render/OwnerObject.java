package dev.slipway.kubernetes.internal.render;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.slipway.core.internal.text.CompressedText;
import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.json.PlanJson;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.render.image.ContainerLayout;
import dev.slipway.kubernetes.internal.render.image.Workload;
import dev.slipway.kubernetes.internal.render.origin.StateLocation;
import dev.slipway.kubernetes.internal.render.origin.StateVersion;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The ConfigMap that stores the state of a cluster: its specification, with references instead of
 * secrets, and its plan without secrets. Slipway reads it to attach to the cluster, and to detect
 * an existing cluster of the same name.
 */
public final class OwnerObject {
  /**
   * The key of the specification, in the format of {@link SpecJson}. Each secret is replaced by a
   * JSON object that refers to its location. In form 1, it is replaced by a mask.
   */
  public static final String SPEC = "spec.json";

  /**
   * The key of the deployed plan, in the format of {@link PlanJson}. It is missing if the plan is
   * incomplete or there is no room for it, and in form 1. The cluster is then planned again.
   */
  public static final String PLAN = "plan.json";

  /** The key of the version of the format of the other keys. */
  public static final String FORM = "form";

  /** The key of the version of the API server that objects were rendered for. */
  public static final String SERVER_VERSION = "server-version";

  /**
   * The key of the namespaces that were created for the cluster, separated by spaces. Only these
   * may be deleted with the cluster.
   */
  public static final String NAMESPACES = "namespaces";

  /** The key of the cluster id in KRaft mode. */
  public static final String CLUSTER_ID = "cluster-id";

  /** The key of the number of voters in the KRaft quorum; missing if the quorum is static. */
  public static final String MEMBERS = "quorum-members";

  /** The end of the keys of compressed documents, which form 3 has among its binary data. */
  private static final String COMPRESSED = ".gz";

  /** The length up to which the documents are stored as texts, in form 2. */
  private static final int MAX_TEXT_LENGTH = 256 * 1024;

  /**
   * The length in Base64 of three quarters of a ConfigMap. The rest is for the notes of a
   * deployment.
   */
  private static final int MAX_COMPRESSED_LENGTH = 1024 * 1024;

  private static final ObjectReader TREES = new ObjectMapper().reader();
  private static final ObjectWriter LINES =
      new ObjectMapper()
          .writer(new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n")));

  private OwnerObject() {}

  /** Returns the name of a cluster's ConfigMap. */
  public static String name(String cluster) {
    return cluster + "-slipway";
  }

  static HasMetadata render(RenderContext context, List<Workload> workloads, SpecJson json) {
    Map<String, String> data = new TreeMap<>();
    Map<String, String> documents = new TreeMap<>();
    data.put(SERVER_VERSION, context.version().toString());
    data.put(NAMESPACES, String.join(" ", NamespaceObjects.names(context)));
    documents.put(SPEC, referring(json.write(context.plan().spec()), context, workloads));
    context.plan().clusterId().ifPresent(id -> data.put(CLUSTER_ID, id));
    context
        .plan()
        .quorum()
        .find(QuorumPlan.Kraft.class)
        .filter(QuorumPlan.Kraft::canChange)
        .ifPresent(kraft -> data.put(MEMBERS, Integer.toString(kraft.members().size())));
    if (context.plan().complete()) {
      documents.put(PLAN, PlanJson.of(json).write(context.plan()));
    }
    Map<String, String> compressed = new TreeMap<>();
    if (documents.values().stream().mapToLong(String::length).sum() <= MAX_TEXT_LENGTH) {
      data.put(FORM, "2");
      data.putAll(documents);
    } else {
      data.put(FORM, "3");
      data.put(SPEC, placeholder(Objects.requireNonNull(documents.get(SPEC))));
      compressed.putAll(compress(documents, context.plan()));
    }
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withName(name(context.plan().name()))
        .withNamespace(context.namespace(NodeRole.BROKER))
        .withLabels(context.labels())
        .withAnnotations(context.annotations())
        .endMetadata()
        .withData(data)
        .withBinaryData(compressed)
        .build();
  }

  /**
   * Returns a document that changes with the specification, and that versions of Slipway without
   * form 3 refuse.
   */
  private static String placeholder(String spec) {
    return "{\"apiVersion\": \""
        + SpecJson.API_VERSION
        + "+gzip\", \"digest\": \""
        + UUID.nameUUIDFromBytes(spec.getBytes(StandardCharsets.UTF_8))
        + "\"}\n";
  }

  private static Map<String, String> compress(Map<String, String> documents, ClusterPlan plan) {
    Map<String, String> compressed = new TreeMap<>();
    documents.forEach((key, text) -> compressed.put(key + COMPRESSED, CompressedText.encode(text)));
    if (length(compressed) > MAX_COMPRESSED_LENGTH) {
      compressed.remove(PLAN + COMPRESSED);
    }
    if (length(compressed) > MAX_COMPRESSED_LENGTH) {
      throw ObjectSizes.tooLarge(
          plan,
          "ConfigMap " + name(plan.name()),
          length(compressed) * 3 / 4,
          MAX_COMPRESSED_LENGTH * 3L / 4,
          "use prefixed ACLs in place of ACLs for single topics, or deploy several clusters");
    }
    return compressed;
  }

  private static long length(Map<String, String> documents) {
    return documents.values().stream().mapToLong(String::length).sum();
  }

  private static String referring(
      String document, RenderContext context, List<Workload> workloads) {
    try {
      JsonNode root = TREES.readTree(document);
      SecretReferences.put(root.path("spec"), context, workloads);
      return LINES.writeValueAsString(root) + "\n";
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "Slipway can't parse the JSON that it wrote for the specification.", e);
    }
  }

  /**
   * Reads the deployed specification.
   *
   * @param object the ConfigMap, of any form
   * @param secrets the source of the secrets; those that may not be read are masked
   * @return empty if the ConfigMap contains no specification
   * @throws MalformedSpecException if the specification is of another version, or has a mesh or
   *     exposure that is not on the class path
   * @throws ApplyException if the ConfigMap is a copy with another name or namespace, or if a newer
   *     version has written what this one can't read
   */
  public static Optional<ClusterSpec> spec(ConfigMap object, SpecJson json, SecretSource secrets) {
    Optional<ClusterSpec> spec =
        entry(object, SPEC).map(document -> parse(object, json, resolved(document, secrets)));
    spec.ifPresent(read -> requireOriginal(object, read.name(), read.namespaces().kafka()));
    return spec;
  }

  private static ClusterSpec parse(ConfigMap object, SpecJson json, String document) {
    try {
      return json.read(document);
    } catch (MalformedSpecException e) {
      throw StateVersion.failure(
          StateLocation.of(object),
          Optional.ofNullable(object.getMetadata().getAnnotations())
              .flatMap(all -> Optional.ofNullable(all.get(StateVersion.ANNOTATION))),
          e);
    }
  }

  private static void requireOriginal(ConfigMap object, String cluster, String namespace) {
    StateLocation.of(object).requireOriginal(cluster, namespace, name(cluster));
  }

  /**
   * Reads the cluster id.
   *
   * @param object the ConfigMap, of any form
   * @return empty if the cluster uses ZooKeeper, which generates the id
   */
  public static Optional<String> clusterId(ConfigMap object) {
    return entry(object, CLUSTER_ID);
  }

  /**
   * Reads the number of controllers that are voters in the quorum; 0 if the quorum is static.
   *
   * @param object the ConfigMap, of any form
   */
  public static int quorumMembers(ConfigMap object) {
    return entry(object, MEMBERS).map(Integer::parseInt).orElse(0);
  }

  private static Optional<String> entry(ConfigMap object, String key) {
    String compressed =
        object.getBinaryData() == null ? null : object.getBinaryData().get(key + COMPRESSED);
    if (compressed != null) {
      try {
        return Optional.of(CompressedText.decode(compressed));
      } catch (IOException e) {
        throw new ApplyException(
            FailureCode.STATE_UNREADABLE,
            "ConfigMap "
                + object.getMetadata().getName()
                + ": "
                + key
                + COMPRESSED
                + " is damaged and can't be decompressed with gzip."
                + "\n  fix: an older specification can delete records, such as by a shorter retention. Restore the ConfigMap from a backup made after the last change",
            e);
      }
    }

    return Optional.ofNullable(object.getData())
        .flatMap(data -> Optional.ofNullable(data.get(key)));
  }

  private static String resolved(String document, SecretSource secrets) {
    try {
      JsonNode root = TREES.readTree(document);
      SecretReferences.resolve(root, secrets);
      return root.toString();
    } catch (JsonProcessingException malformed) {
      // The caller parses the same document and reports the error.
      return document;
    }
  }

  /**
   * Reads the deployed plan.
   *
   * @param object the ConfigMap, of any form
   * @param spec the specification that {@link #spec} returned
   * @param secrets the source of the secrets; those that may not be read are masked
   * @return empty if the ConfigMap contains no plan, or one of another version
   * @throws ApplyException if the ConfigMap is a copy in which only the specification was adapted
   */
  public static Optional<ClusterPlan> plan(
      ConfigMap object, ClusterSpec spec, SpecJson json, SecretSource secrets) {
    try {
      Optional<ClusterPlan> plan =
          entry(object, PLAN)
              .map(document ->
                  PlanJson.of(json)
                      .read(
                          document, spec, (node, setting) -> ofNode(node, setting, spec, secrets)));
      plan.flatMap(read -> read.workload(NodeRole.BROKER))
          .ifPresent(
              brokers -> requireOriginal(object, spec.name(), brokers.identity().namespace()));
      return plan;
    } catch (MalformedSpecException ofAnotherVersion) {
      return Optional.empty();
    }
  }

  private static Optional<String> ofNode(
      String node, String setting, ClusterSpec spec, SecretSource secrets) {
    String workload = node.substring(0, Math.max(0, node.lastIndexOf('-')));
    return Stream.of(
            new SecretReference.OfSetting(
                spec.namespaces().kafka(), workload, node + ContainerLayout.BROKER_FILE, setting),
            new SecretReference.OfSetting(
                spec.namespaces().zookeeper(),
                workload,
                node + ContainerLayout.SERVER_FILE,
                setting))
        .flatMap(reference -> reference.value(secrets).stream())
        .findFirst();
  }
}
