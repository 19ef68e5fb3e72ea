package dev.slipway.strimzi.internal.rendering;

import static dev.slipway.strimzi.internal.resource.Json.object;

import dev.slipway.core.internal.metric.ExporterRules;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ConsumerLagSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.engine.testrun.TestNamespaces;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.kubernetes.spi.VariableExpansion;
import dev.slipway.strimzi.internal.resource.ApiVersion;
import dev.slipway.strimzi.internal.resource.Json;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.strimzi.internal.resource.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Renders the resources of a cluster. */
public final class ResourceRenderer {
  public static final String NEXT_IDS = "strimzi.io/next-node-ids";

  /** The names of those listeners of the type {@code internal} that aren't forwarded ports. */
  public static final String POD_LISTENERS = "slipway.dev/pod-listeners";

  /** The text of the added rules for metrics, which the ConfigMap has only among others. */
  public static final String METRIC_RULES = "slipway.dev/metric-rules";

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
    if (users.isPresent()) {
      users.get().users().forEach((name, user) -> all.add(resource(Kind.USER, name, "spec", user)));
    }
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
    labels.put(InternalLabels.MANAGED_BY, InternalLabels.SLIPWAY);
    if (kind != Kind.KAFKA) {
      labels.put(Resource.CLUSTER, names.cluster());
    }
    Json metadata =
        object("name", name)
            .put("namespace", names.namespace())
            .put("labels", labels)
            .put("annotations", spec.annotations());
    Json resource =
        object("apiVersion", kind.apiVersion(api))
            .put("kind", kind.word())
            .put("metadata", metadata)
            .put(field, content);
    return new Resource(kind, resource.node());
  }

  private boolean hasMetrics() {
    return spec.monitoring().filter(MonitoringSpec::nodes).isPresent();
  }

  private Json metrics(String key) {
    return metrics(names.metricsRules(), key);
  }

  private Json metricsOfKafka() {
    Optional<MonitoringSpec> monitoring = spec.monitoring();
    String key = monitoring.flatMap(MonitoringSpec::rulesKey).orElse(ExporterRules.DEFAULT_KEY);
    return monitoring
        .flatMap(MonitoringSpec::rulesConfigMap)
        .map(name -> metrics(name, key))
        .orElseGet(() -> metrics(MetricsRules.KAFKA));
  }

  private static Json metrics(String configMap, String key) {
    Json rules = object("configMapKeyRef", object("name", configMap).put("key", key));
    return object("type", "jmxPrometheusExporter").put("valueFrom", rules);
  }

  private Resource pool(WorkloadPlan workload) {
    Json pool =
        object("roles", workload.roles().stream().map(NodeRole::word).toList())
            .putAll(new NodeRenderer(plan, workload).render());
    int first = workload.nodes().get(0).id();
    int last = first + workload.replicas() - 1;
    return resource(Kind.POOL, names.pool(workload.role()), "spec", pool)
        .annotated(NEXT_IDS, "[" + first + (last == first ? "" : "-" + last) + "]");
  }

  private Resource kafka() {
    Map<String, String> settings = plan.brokers().get(0).config().values();
    settings.remove("process.roles");
    Json pod = object("pod", object("imagePullSecrets", NodeRenderer.pullSecrets(spec.kafka())));
    List<Json> listeners =
        plan.listeners().stream()
            .map(listener -> new ListenerRenderer(plan, listener).render())
            .toList();
    Json brokers =
        object()
            .putIf(StrimziPlanner.namesVersion(spec), "version", spec.kafka().version())
            .put("image", spec.kafka().image())
            .put("listeners", listeners)
            .put("authorization", users.map(UserRenderer::authorization))
            .put("config", settings)
            .put("rack", object("topologyKey", spec.kafka().rackLabel()))
            .put("livenessProbe", livenessProbe())
            .putIf(hasMetrics(), "metricsConfig", metricsOfKafka());
    Optional<ConsumerLagSpec> lag = spec.monitoring().flatMap(MonitoringSpec::consumerLag);
    Json content =
        object("kafka", brokers)
            .put("zookeeper", plan.workload(NodeRole.ZOOKEEPER).map(this::zookeeper))
            .put("entityOperator", entityOperator(pod))
            .put("kafkaExporter", lag.map(exporter -> lagExporter(exporter, pod)));
    Resource kafka =
        resource(Kind.KAFKA, names.cluster(), "spec", content)
            .annotated(NodeRenderer.TOPOLOGY, NodeRenderer.topology(plan));
    String ofPods =
        spec.listeners().stream()
            .filter(listener -> !listener.hasExposure())
            .map(ListenerSpec::name)
            .collect(Collectors.joining(" "));
    if (!ofPods.isEmpty()) {
      kafka = kafka.annotated(POD_LISTENERS, ofPods);
    }
    Optional<String> rules = spec.monitoring().flatMap(MonitoringSpec::rules);
    if (rules.isPresent()) {
      kafka = kafka.annotated(METRIC_RULES, rules.get());
    }
    if (api == ApiVersion.V1) {
      return kafka;
    }
    return kafka
        .annotated("strimzi.io/node-pools", "enabled")
        .annotated("strimzi.io/kraft", plan.servers().isEmpty() ? "enabled" : "disabled");
  }

  private Json zookeeper(WorkloadPlan servers) {
    return new NodeRenderer(plan, servers)
        .render()
        .put("image", ((ZooKeeperSpec) servers.spec()).image())
        .put("config", servers.spec().settings())
        .put("livenessProbe", livenessProbe())
        .putIf(hasMetrics(), "metricsConfig", metrics(MetricsRules.ZOOKEEPER));
  }

  private static Json lagExporter(ConsumerLagSpec lag, Json pod) {
    return object("image", lag.image())
        .put("groupRegex", lag.groups().map(VariableExpansion::escape).orElse(".*"))
        .put("topicRegex", lag.topics().map(VariableExpansion::escape).orElse(".*"))
        .put("template", pod);
  }

  /**
   * Renders the operators of topics and users. In tests, topics get no finalizers, which would
   * block the deletion of the namespace after a crash. Other clusters need them: without, the
   * operator deletes a topic whenever a resource with its name is deleted, also one of another
   * cluster in the namespace.
   */
  private Json entityOperator(Json pod) {
    Json operator =
        object("resources", object("requests", object("cpu", OPERATOR_CPU)))
            .put("livenessProbe", livenessProbe());
    List<Json> ofTopics = new ArrayList<>(List.of(queue(TOPIC_QUEUE)));
    if (TestNamespaces.isOfTest(spec)) {
      ofTopics.add(object("name", USE_FINALIZERS).put("value", "false"));
    }
    Json operators = object("topicOperator", operator);
    Json template = object("topicOperatorContainer", object("env", ofTopics));
    if (users.isPresent()) {
      operators.put("userOperator", operator);
      template.put("userOperatorContainer", object("env", List.of(queue(USER_QUEUE))));
    }
    return operators.put("template", template.putAll(pod));
  }

  private static Json queue(String variable) {
    return object("name", variable).put("value", QUEUE_SIZE);
  }

  private static Json livenessProbe() {
    return object("failureThreshold", LIVENESS_FAILURES);
  }

  private Resource topic(TopicPlan topic) {
    return resource(
        Kind.TOPIC,
        names.topic(topic.name()),
        "spec",
        object("topicName", topic.name())
            .put("partitions", topic.partitions())
            .putIf(topic.replicasAsked(), "replicas", topic.replicas())
            .put("config", topic.settings()));
  }
}
