package dev.slipway.strimzi.internal.rendering;

import static dev.slipway.strimzi.internal.resource.Json.object;
import static dev.slipway.strimzi.internal.resource.Json.when;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.SecurityPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.testrun.TestNamespaces;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.kubernetes.spi.VariableExpansion;
import dev.slipway.strimzi.internal.resource.ApiVersion;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.strimzi.internal.resource.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Renders the resources of a cluster. */
public final class ResourceRenderer {
  public static final String NEXT_IDS = "strimzi.io/next-node-ids";

  public static final String QUEUE_SIZE = "100000";

  /** The variable of the topic operator, which otherwise ends if it has more than 1,024 topics. */
  public static final String TOPIC_QUEUE = "STRIMZI_MAX_QUEUE_SIZE";

  public static final String USER_QUEUE = "STRIMZI_WORK_QUEUE_SIZE";
  public static final String USE_FINALIZERS = "STRIMZI_USE_FINALIZERS";

  /**
   * The failed liveness probes, one every 10 seconds, after which a container is restarted.
   * Strimzi's pods have no startup probes, and with its default, a start that takes 45 seconds
   * never ends.
   */
  public static final int LIVENESS_FAILURES = 18;

  /**
   * The request of the topic and user operators, which get almost no time on a busy node without
   * one.
   */
  public static final String OPERATOR_CPU = "100m";

  private final ClusterSpec spec;
  private final ClusterPlan plan;
  private final ApiVersion api;
  private final Names names;
  private final Optional<UserRenderer> users;

  /** Creates a renderer for a specification as the user wrote it, and its plan. */
  public ResourceRenderer(ClusterSpec spec, ClusterPlan plan, ApiVersion api) {
    this.spec = spec;
    this.plan = plan;
    this.api = api;
    this.names = Names.of(spec);
    this.users = SecurityPlan.of(plan).map(security -> new UserRenderer(security, names));
  }

  public List<Resource> render(ProviderSource providers) {
    List<Resource> all = new ArrayList<>();
    if (hasMetrics()) {
      all.add(
          resource(
              Kind.CONFIG_MAP, names.metricsRules(), "data", MetricsRules.of(plan, providers)));
    }
    users.ifPresent(
        renderer ->
            renderer
                .users()
                .forEach((name, user) -> all.add(resource(Kind.USER, name, "spec", user))));
    plan.workloads().stream()
        .filter(workload -> workload.role() != NodeRole.ZOOKEEPER)
        .map(this::pool)
        .forEach(all::add);
    all.add(kafka());
    plan.topics().stream().map(this::topic).forEach(all::add);
    return all;
  }

  /** Renders an object with the labels and annotations of the cluster. */
  public Resource resource(Kind kind, String name, String field, Object content) {
    Map<String, String> labels = new TreeMap<>(spec.labels());
    labels.put(Labels.MANAGED_BY, Labels.SLIPWAY);
    if (kind != Kind.KAFKA) {
      labels.put(Resource.CLUSTER, names.cluster());
    }
    return new Resource(
        kind,
        object(
            "apiVersion",
            kind.apiVersion(api),
            "kind",
            kind.word(),
            "metadata",
            object(
                "name",
                name,
                "namespace",
                names.namespace(),
                "labels",
                labels,
                "annotations",
                spec.annotations()),
            field,
            content));
  }

  private boolean hasMetrics() {
    return spec.monitoring().filter(MonitoringSpec::nodes).isPresent();
  }

  private Optional<Object> metrics(String key) {
    return when(
        hasMetrics(),
        object(
            "type",
            "jmxPrometheusExporter",
            "valueFrom",
            object("configMapKeyRef", object("name", names.metricsRules(), "key", key))));
  }

  private Resource pool(WorkloadPlan workload) {
    ObjectNode pool =
        object("roles", workload.roles().stream().map(NodeRole::word).toList())
            .setAll(new NodeRenderer(plan, workload).render());
    int first = workload.nodes().get(0).id();
    int last = first + workload.replicas() - 1;
    return resource(Kind.POOL, names.pool(workload.role()), "spec", pool)
        .annotated(NEXT_IDS, "[" + first + (last == first ? "" : "-" + last) + "]");
  }

  private Resource kafka() {
    Map<String, String> settings = plan.brokers().get(0).config().values();
    settings.remove("process.roles");
    ObjectNode pod =
        object("pod", object("imagePullSecrets", NodeRenderer.pullSecrets(spec.kafka())));
    Resource kafka =
        resource(
                Kind.KAFKA,
                names.cluster(),
                "spec",
                object(
                    "kafka",
                        object(
                            "version",
                            when(StrimziPlanner.namesVersion(spec), spec.kafka().version()),
                            "image",
                            spec.kafka().image(),
                            "listeners",
                            plan.listeners().stream()
                                .map(listener -> new ListenerRenderer(plan, listener).render())
                                .toList(),
                            "authorization",
                            users.map(UserRenderer::authorization),
                            "config",
                            settings,
                            "rack",
                            object("topologyKey", spec.kafka().rackLabel()),
                            "livenessProbe",
                            livenessProbe(),
                            "metricsConfig",
                            metrics(MetricsRules.KAFKA)),
                    "zookeeper", plan.workload(NodeRole.ZOOKEEPER).map(this::zookeeper),
                    "entityOperator", entityOperator(pod),
                    "kafkaExporter",
                        spec.monitoring()
                            .flatMap(MonitoringSpec::consumerLag)
                            .map(
                                lag ->
                                    object(
                                        "image",
                                        lag.image(),
                                        "groupRegex",
                                        lag.groups().map(VariableExpansion::escape).orElse(".*"),
                                        "topicRegex",
                                        lag.topics().map(VariableExpansion::escape).orElse(".*"),
                                        "template",
                                        pod))))
            .annotated(NodeRenderer.TOPOLOGY, NodeRenderer.topology(plan));
    if (api == ApiVersion.V1) {
      return kafka;
    }
    return kafka
        .annotated("strimzi.io/node-pools", "enabled")
        .annotated("strimzi.io/kraft", plan.servers().isEmpty() ? "enabled" : "disabled");
  }

  private ObjectNode zookeeper(WorkloadPlan servers) {
    return new NodeRenderer(plan, servers)
        .render()
        .setAll(
            object(
                "image",
                ((ZooKeeperSpec) servers.asked()).image(),
                "config",
                servers.asked().settings(),
                "livenessProbe",
                livenessProbe(),
                "metricsConfig",
                metrics(MetricsRules.ZOOKEEPER)));
  }

  /**
   * Renders the operators of topics and users. In tests, topics get no finalizers, which would
   * block the deletion of the namespace after a crash. Other clusters need them: without, the
   * operator deletes a topic whenever a resource with its name is deleted, also one of another
   * cluster in the namespace.
   */
  private ObjectNode entityOperator(ObjectNode pod) {
    ObjectNode operator =
        object(
            "resources",
            object("requests", object("cpu", OPERATOR_CPU)),
            "livenessProbe",
            livenessProbe());
    List<ObjectNode> ofTopics = new ArrayList<>(List.of(queue(TOPIC_QUEUE)));
    if (TestNamespaces.isOfTest(spec)) {
      ofTopics.add(object("name", USE_FINALIZERS, "value", "false"));
    }
    return object(
        "topicOperator",
        operator,
        "userOperator",
        when(users.isPresent(), operator),
        "template",
        object(
                "topicOperatorContainer",
                object("env", ofTopics),
                "userOperatorContainer",
                when(users.isPresent(), object("env", List.of(queue(USER_QUEUE)))))
            .setAll(pod));
  }

  private static ObjectNode queue(String variable) {
    return object("name", variable, "value", QUEUE_SIZE);
  }

  private static ObjectNode livenessProbe() {
    return object("failureThreshold", LIVENESS_FAILURES);
  }

  private Resource topic(TopicPlan topic) {
    return resource(
        Kind.TOPIC,
        names.topic(topic.name()),
        "spec",
        object(
            "topicName",
            topic.name(),
            "partitions",
            topic.partitions(),
            "replicas",
            when(topic.replicasAsked(), topic.replicas()),
            "config",
            topic.settings()));
  }
}
