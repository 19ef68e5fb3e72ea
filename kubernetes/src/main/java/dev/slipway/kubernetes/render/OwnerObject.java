package dev.slipway.kubernetes.render;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.json.PlanJson;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.kubernetes.internal.image.ContainerLayout;
import dev.slipway.kubernetes.internal.image.Workload;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The ConfigMap that stores the state of a cluster: its specification, with references instead of
 * secrets, and its plan without secrets. Slipway reads it to attach to the cluster, and to detect
 * an existing cluster of the same name.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public final class OwnerObject {
  /**
   * The key of the specification, in the format of {@link SpecJson}. Each secret is replaced by a
   * JSON object that refers to its location. In form 1, it is replaced by a mask.
   */
  public static final String SPEC = "spec.json";

  /**
   * The key of the deployed plan, in the format of {@link PlanJson}. It is missing if the plan is
   * longer than 512 KiB or incomplete, and in form 1. The cluster is then planned again.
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

  /**
   * The maximum size of a plan in bytes: half of the maximum size of a ConfigMap.
   *
   * @see <a href="https://kubernetes.io/docs/concepts/configuration/configmap/">Kubernetes:
   *     ConfigMaps hold no more than 1 MiB</a>
   */
  static final int LONGEST_PLAN = 512 * 1024;

  /** The key of the cluster id in KRaft mode. */
  public static final String CLUSTER_ID = "cluster-id";

  /** The key of the number of voters in the KRaft quorum; missing if the quorum is static. */
  public static final String MEMBERS = "quorum-members";

  private static final String FORM_2 = "2";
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
    data.put(FORM, FORM_2);
    data.put(SERVER_VERSION, context.version().toString());
    data.put(NAMESPACES, String.join(" ", NamespaceObjects.names(context)));
    data.put(SPEC, referring(json.write(context.plan().spec()), context, workloads));
    context.plan().clusterId().ifPresent(id -> data.put(CLUSTER_ID, id));
    context
        .plan()
        .quorum()
        .find(QuorumPlan.Kraft.class)
        .filter(QuorumPlan.Kraft::canChange)
        .ifPresent(kraft -> data.put(MEMBERS, Integer.toString(kraft.members().size())));
    if (context.plan().complete()) {
      String plan = PlanJson.of(json).write(context.plan());
      if (plan.getBytes(StandardCharsets.UTF_8).length <= LONGEST_PLAN) {
        data.put(PLAN, plan);
      }
    }
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withName(name(context.plan().name()))
        .withNamespace(context.namespace(NodeRole.BROKER))
        .withLabels(context.labels())
        .withAnnotations(context.annotations())
        .endMetadata()
        .withData(data)
        .build();
  }

  private static String referring(
      String document, RenderContext context, List<Workload> workloads) {
    try {
      JsonNode root = TREES.readTree(document);
      SecretReferences.put(root.path("spec"), context, workloads);
      return LINES.writeValueAsString(root) + "\n";
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("specification: not readable as it was written", e);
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
   */
  public static Optional<ClusterSpec> spec(ConfigMap object, SpecJson json, SecretSource secrets) {
    return entry(object, SPEC).map(document -> json.read(resolved(document, secrets)));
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
    return Optional.ofNullable(object.getData())
        .flatMap(data -> Optional.ofNullable(data.get(key)));
  }

  private static String resolved(String document, SecretSource secrets) {
    try {
      JsonNode root = TREES.readTree(document);
      SecretReferences.resolve(root, secrets);
      return LINES.writeValueAsString(root);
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
   */
  public static Optional<ClusterPlan> plan(
      ConfigMap object, ClusterSpec spec, SpecJson json, SecretSource secrets) {
    try {
      return entry(object, PLAN)
          .map(
              document ->
                  PlanJson.of(json)
                      .read(
                          document, spec, (node, setting) -> ofNode(node, setting, spec, secrets)));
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
