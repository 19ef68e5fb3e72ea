package dev.slipway.strimzi.internal.reading;

import dev.slipway.core.internal.metric.ExporterRules;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ConsumerLagSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.ControllerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.Omission;
import dev.slipway.kubernetes.KubernetesResources;
import dev.slipway.kubernetes.internal.render.template.PodTemplateReader;
import dev.slipway.kubernetes.internal.render.template.ResourceField;
import dev.slipway.strimzi.internal.rendering.ResourceRenderer;
import dev.slipway.strimzi.internal.resource.ApiVersion;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.strimzi.internal.resource.Resource;
import dev.slipway.verify.internal.existing.AclFormats;
import dev.slipway.verify.internal.existing.SettingCorrections;
import dev.slipway.verify.internal.existing.TopicSpecs;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the resources of one cluster into a specification. */
public final class ResourceReader {

  private static final Pattern FIRST_ID = Pattern.compile("\\[\\s*(\\d{1,9})\\s*(-\\s*\\d+\\s*)?]");

  /** The annotations that select the kind of quorum, or that have the operator's default. */
  private static final Pattern PLAIN_ANNOTATION =
      Pattern.compile(
          "strimzi\\.io/((kraft|node-pools)=(en|dis)abled|managed=true|pause-reconciliation=false)");

  private final ResourceSelection resources;
  private final ResourceField kafka;
  private final ResourceField brokers;
  private final Names names;
  private final ApiVersion api;
  private final SettingsReader settings;
  private final ClusterSpec.Builder cluster = ClusterSpec.builder();

  /** A specification, with the fields and resources that it lacks, the worst first. */
  public record Result(ClusterSpec spec, List<Omission> omissions) {}

  private ResourceReader(ResourceSelection resources, SettingsReader settings) {
    this.settings = settings;
    this.resources = resources;
    this.kafka = resources.kafka();
    this.brokers = kafka.get("spec", "kafka");
    String name = ResourceSelection.name(kafka);
    this.names =
        new Names(name, kafka.get("metadata", "namespace").as(namespace -> namespace).orElse(name));
    this.api = api(kafka.get("apiVersion"));
  }

  private static ApiVersion api(ResourceField version) {
    for (ApiVersion known : ApiVersion.values()) {
      if (version.is(Kind.KAFKA.apiVersion(known))) {
        return known;
      }
    }
    throw version.invalid(
        ApiVersion.GROUP
            + "/v1 or v1beta2, to which Strimzi's API conversion tool converts older files");
  }

  /**
   * Reads the cluster with a name, or the only one.
   *
   * @throws IllegalArgumentException with the place, if the resources describe no cluster
   */
  public static Result read(List<ResourceField> resources, Optional<String> name, String source) {
    ResourceSelection selected = ResourceSelection.of(resources, name, source);
    SettingCorrections corrections = new SettingCorrections();
    SettingsReader settings = new SettingsReader(corrections);
    ClusterSpec spec =
        corrections.read(
            () -> selected.kafka().guarded(new ResourceReader(selected, settings)::spec),
            KubernetesResources::problems);
    RankedOmissions omissions =
        new RankedOmissions(selected.listed(), settings.corrected(), corrections.errors());
    return new Result(
        omissions.origin().map(origin -> spec.toBuilder().origin(origin).build()).orElse(spec),
        omissions.all());
  }

  /** Reads a cluster from the resources of an API server. */
  public static Result read(Stream<Resource> live, String name) {
    return read(
        live.map(resource -> ResourceField.root(resource.json(), node -> "")).toList(),
        Optional.of(name),
        "");
  }

  private ClusterSpec spec() {
    settings.reset();
    cluster.name(names.cluster());
    if (!names.namespace().equals(names.cluster())) {
      cluster.namespaces(NamespacesSpec.single(names.namespace()));
    }
    kafka
        .get("metadata", "labels")
        .entries()
        .forEach((key, value) -> {
          if (!key.matches("(app\\.kubernetes\\.io|slipway\\.dev|strimzi\\.io)/.*")) {
            cluster.label(key, value.required());
          }
        });
    KafkaSpec.Builder builder = KafkaSpec.builder();
    List<Integer> ids = nodes(builder);
    String version =
        brokers
            .get("version")
            .or(kafka.get("status", "kafkaVersion"))
            .as(text -> text)
            .orElseGet(api::kafkaVersion);
    builder.version(version).pinVersion(brokers.get("version").is(KafkaSpec.DEFAULT_VERSION));
    brokers.get("image").as(text -> text).ifPresent(builder::image);
    brokers.get("rack", "topologyKey").text().ifPresent(builder::rackLabel);
    Map<String, String> ofBrokers = settings.ofBrokers(brokers.get("config"), api);
    builder.settings(ofBrokers);
    Set<String> topics = new HashSet<>();
    for (ResourceField topic : resources.all(Kind.TOPIC)) {
      ResourceField name = topic.get("spec", "topicName").or(topic.get("metadata", "name"));
      if (!AclFormats.isTopic(ResourceSelection.requireText(name))) {
        throw name.invalid(
            "the name of a topic: at most 249 letters, digits, dots, hyphens and underscores");
      } else if (TopicSpecs.isInternal(name.required())) {
        topic.note("Kafka creates this topic itself");
      } else if (!topics.add(name.required().replace('.', '_'))) {
        topic.omit(
            "an earlier resource has this topic, or one whose name differs only by dots and underscores");
      } else {
        builder.topic(topic.guarded(() -> settings.topic(name.required(), topic, ofBrokers)));
      }
    }
    ListenerReader listeners = new ListenerReader(kafka, names.namespace());
    listeners.read(builder, cluster, ids);
    readSecurity(listeners);
    readMonitoring();
    skipOwnFields();
    omitAnnotations(kafka);
    resources.parts().forEach(ResourceReader::omitAnnotations);
    return cluster.kafka(builder.build()).build();
  }

  /** Lists the annotations for the operator that weren't read. */
  private static void omitAnnotations(ResourceField resource) {
    resource
        .get("metadata", "annotations")
        .entries()
        .forEach((key, value) -> {
          if (key.startsWith("strimzi.io/")
              && !PLAIN_ANNOTATION.matcher(key + "=" + value.peek().orElse("")).matches()) {
            value
                .unread()
                .forEach(field -> field.omit("the resource is read without this annotation"));
          }
        });
  }

  /** Reads the quorum and the brokers, and returns the ids of the brokers. */
  private List<Integer> nodes(KafkaSpec.Builder builder) {
    ResourceField annotations = kafka.get("metadata", "annotations");
    ResourceField servers = kafka.get("spec", "zookeeper");
    boolean usesZooKeeper =
        servers.exists()
            && api == ApiVersion.V1BETA2
            && !annotations.get("strimzi.io/kraft").consume("enabled");
    boolean usesPools =
        !usesZooKeeper || annotations.get("strimzi.io/node-pools").consume("enabled");
    List<ResourceField> ofBrokers = usesPools ? pools(NodeRole.BROKER) : List.of(kafka);
    List<ResourceField> ofControllers = usesZooKeeper ? List.of() : pools(NodeRole.CONTROLLER);
    boolean isCombined = !usesZooKeeper && ofControllers.equals(ofBrokers);
    int count = usesPools ? count(ofBrokers) : replicas(brokers, KafkaSpec.MOST_BROKERS);
    int first = usesPools ? firstId(ofBrokers).orElse(0) : 0;
    if (usesPools) {
      noteReplacedByPools(ofBrokers, ofControllers);
    }
    if (!usesZooKeeper && annotations.get("strimzi.io/kraft").is("enabled")) {
      servers.note("the operator ignores this field, since the cluster uses KRaft");
    }
    new NodeOptionsReader("kafka", settings)
        .read(
            usesPools ? specs(ofBrokers) : List.of(brokers),
            brokers,
            "kafkaContainer",
            labels(usesPools ? ofBrokers : List.of()),
            builder.brokers(count),
            first == 0 ? OptionalInt.empty() : OptionalInt.of(first));
    if (usesZooKeeper) {
      cluster.zookeeper(zookeeper -> {
        servers.get("image").text().ifPresent(zookeeper::image);
        zookeeper
            .servers(replicas(servers, ZooKeeperSpec.MOST_SERVERS))
            .settings(settings.ofZooKeeper(servers.get("config")));
        new NodeOptionsReader("zookeeper", settings)
            .read(
                List.of(servers),
                servers,
                "zookeeperContainer",
                names.labelsOfPods(true),
                zookeeper,
                OptionalInt.empty());
      });
    } else if (isCombined) {
      cluster.quorum(new CombinedKraft());
    } else {
      int controllers = count(ofControllers);
      OptionalInt id =
          firstId(ofControllers).stream()
              .filter(own -> own != ControllerPlan.FIRST_ID)
              .filter(own -> own >= first + count || own + controllers <= first)
              .findAny();
      cluster.kraft(kraft ->
          new NodeOptionsReader("kraft", settings)
              .read(
                  specs(ofControllers),
                  brokers,
                  "kafkaContainer",
                  labels(ofControllers),
                  kraft.controllers(controllers),
                  id));
      if (ofControllers.stream().noneMatch(ofBrokers::contains)) {
        omitAntiAffinity(ofBrokers.get(0), ofControllers);
      }
      for (ResourceField pool : ofControllers) {
        if (ofBrokers.contains(pool)) {
          pool.get("spec", "roles")
              .omit("these nodes count both as brokers and as dedicated controllers");
        }
      }
    }
    return IntStream.range(first, first + count).boxed().toList();
  }

  private static List<ResourceField> specs(List<ResourceField> pools) {
    return pools.stream().map(pool -> pool.get("spec")).toList();
  }

  /** Lists the fields of the {@code Kafka} resource that have no effect beside pools. */
  private void noteReplacedByPools(
      List<ResourceField> ofBrokers, List<ResourceField> ofControllers) {
    for (String key : List.of("replicas", "storage")) {
      if (Stream.concat(ofBrokers.stream(), ofControllers.stream())
          .allMatch(pool -> pool.get("spec", key).exists())) {
        brokers.get(key).note("the operator takes this field from the node pools");
      }
    }
  }

  /** Lists the rules that keep brokers away from controllers. */
  private void omitAntiAffinity(ResourceField ofBrokers, List<ResourceField> ofControllers) {
    ResourceField pod = ofBrokers.get("spec", "template", "pod").or(brokers.get("template", "pod"));
    new PodTemplateReader(pod.get("metadata"), pod, labels(ofControllers))
        .requiredAntiAffinity()
        .forEach(rule ->
            rule.omit(
                "anti-affinity applies among the nodes of one role, so a broker and a controller can share a Kubernetes node"));
  }

  /** Returns the labels of the pods of the first pool. */
  private Map<String, String> labels(List<ResourceField> pools) {
    Map<String, String> labels = names.labelsOfPods(false);
    if (!pools.isEmpty()) {
      labels.put("strimzi.io/pool-name", ResourceSelection.name(pools.get(0)));
    }
    return labels;
  }

  private List<ResourceField> pools(NodeRole role) {
    List<ResourceField> pools = new ArrayList<>();
    for (ResourceField pool : resources.all(Kind.POOL)) {
      List<String> roles =
          pool.get("spec", "roles").items().stream().map(ResourceField::required).toList();
      if (roles.contains(role.word()) && !pool.get("spec", "replicas").consume("0")) {
        pools.add(pool);
      }
    }
    if (pools.isEmpty()) {
      throw kafka
          .get("metadata", "name")
          .refusal(
              "The cluster has no nodes with the role "
                  + role.word()
                  + ".\n  fix: include a KafkaNodePool with the role "
                  + role.word()
                  + " and the label "
                  + Resource.CLUSTER
                  + ": "
                  + names.cluster());
    }
    return pools;
  }

  private static int count(List<ResourceField> pools) {
    return pools.stream()
        .mapToInt(pool -> replicas(pool.get("spec"), KafkaSpec.MOST_BROKERS))
        .sum();
  }

  private static int replicas(ResourceField nodes, int maxReplicas) {
    return nodes
        .get("replicas")
        .number(1)
        .filter(count -> count <= maxReplicas)
        .orElseThrow(() -> nodes.get("replicas").invalid("1 to " + maxReplicas));
  }

  /**
   * Returns the smallest id that the operator has assigned, or else the one that it is told to
   * begin with.
   */
  private static OptionalInt firstId(List<ResourceField> pools) {
    List<Integer> assigned =
        pools.stream()
            .flatMap(pool -> pool.get("status", "nodeIds").items().stream())
            .flatMap(id -> id.number(0).stream())
            .sorted()
            .toList();
    ResourceField next = pools.get(0).get("metadata", "annotations", ResourceRenderer.NEXT_IDS);
    Matcher id = FIRST_ID.matcher(asRange(next.peek().orElse("")));
    if (id.matches()) {
      next.skip();
    }
    if (!assigned.isEmpty()) {
      if (assigned.get(assigned.size() - 1) - assigned.get(0) >= assigned.size()) {
        pools
            .get(0)
            .get("status", "nodeIds")
            .omit("the specification has consecutive ids instead of " + ShortList.of(assigned, 10));
      }
      return OptionalInt.of(assigned.get(0));
    }
    return id.matches() ? OptionalInt.of(Integer.parseInt(id.group(1))) : OptionalInt.empty();
  }

  /** Returns a list of consecutive ids as their range, and any other text unchanged. */
  private static String asRange(String list) {
    if (!list.matches("\\[[\\d\\s,]++]")) {
      return list;
    }
    List<String> ids =
        List.of(list.substring(1, list.length() - 1).strip().split("\\s*+,\\s*+", -1));
    boolean isConsecutive =
        ids.get(0).matches("\\d{1,9}")
            && IntStream.range(1, ids.size())
                .allMatch(
                    i -> ids.get(i).equals(Integer.toString(Integer.parseInt(ids.get(0)) + i)));
    return isConsecutive ? "[" + ids.get(0) + "-" + ids.get(ids.size() - 1) + "]" : list;
  }

  private void readSecurity(ListenerReader listeners) {
    List<ResourceField> users = resources.all(Kind.USER);
    boolean hasUsers = listeners.authenticates() || brokers.get("authorization").exists();
    if (!hasUsers) {
      users.forEach(user -> user.note("no listener authenticates users"));
    }
    if (hasUsers || listeners.encrypts()) {
      List<ResourceField> read = hasUsers ? users : List.of();
      UserReader reader = new UserReader(names, brokers.get("authorization"));
      boolean isOpen = !listeners.authenticates() && reader.isOpen(read);
      List<ListenerSecuritySpec> options = listeners.security(isOpen);
      cluster.security(security -> {
        options.forEach(security.allowAnonymous(isOpen)::listener);
        reader.read(read, options, listeners.admitsAnonymous(), isOpen, security);
      });
    }
  }

  private void readMonitoring() {
    ResourceField exporter = kafka.get("spec", "kafkaExporter");
    boolean hasMetrics = brokers.get("metricsConfig").exists();
    MonitoringSpec.Builder monitoring = MonitoringSpec.builder().nodes(hasMetrics);
    ResourceField ofKafka = brokers.get("metricsConfig");
    ResourceField rules = ofKafka.get("valueFrom", "configMapKeyRef");
    if (hasOwnRules(ofKafka)) {
      ofKafka.skip();
      kafka
          .get("metadata", "annotations", ResourceRenderer.METRIC_RULES)
          .text()
          .ifPresent(monitoring::rules);
    } else if (ofKafka.get("type").consume("jmxPrometheusExporter")) {
      rules
          .get("name")
          .as(name -> name)
          .ifPresent(name -> {
            monitoring.rulesConfigMap(name);
            rules
                .get("key")
                .text()
                .filter(key -> !key.equals(ExporterRules.DEFAULT_KEY))
                .ifPresent(monitoring::rulesKey);
          });
    } else {
      ofKafka.omit("the nodes export the metrics of Slipway's rules");
    }
    ResourceField ofServers = kafka.get("spec", "zookeeper", "metricsConfig");
    if (hasOwnRules(ofServers)) {
      ofServers.skip();
    } else {
      ofServers.omit("the servers export ZooKeeper's own metrics, without rules");
    }
    if (exporter.exists()) {
      ConsumerLagSpec.Builder lag = ConsumerLagSpec.builder();
      exporter.get("image").text().ifPresent(lag::image);
      regex(exporter.get("groupRegex")).ifPresent(lag::groups);
      regex(exporter.get("topicRegex")).ifPresent(lag::topics);
      monitoring.consumerLag(lag.build());
    }
    if (exporter.exists() || hasMetrics) {
      cluster.monitoring(monitoring.build());
    }
  }

  /** Checks whether nodes have the rules that Slipway renders. */
  private boolean hasOwnRules(ResourceField metrics) {
    ResourceField rules = metrics.get("valueFrom", "configMapKeyRef");
    return rules.get("name").is(names.metricsRules())
        && metrics.get("type").is("jmxPrometheusExporter")
        && rules.get("key").peek().orElse("").matches("(kafka|zookeeper)\\.yml");
  }

  private static Optional<String> regex(ResourceField field) {
    return field.text().filter(text -> !text.equals(".*")).map(text -> text.replace("$$", "$"));
  }

  /** Counts as read what Slipway renders by itself. */
  private void skipOwnFields() {
    ResourceField operators = kafka.get("spec", "entityOperator");

    String failures = Integer.toString(ResourceRenderer.LIVENESS_FAILURES);
    brokers.get("livenessProbe", "failureThreshold").consume(failures);
    kafka.get("spec", "zookeeper", "livenessProbe", "failureThreshold").consume(failures);
    Set<String> variables =
        Set.of(
            ResourceRenderer.TOPIC_QUEUE,
            ResourceRenderer.USER_QUEUE,
            ResourceRenderer.USE_FINALIZERS);
    for (String operator : List.of("topicOperator", "userOperator")) {
      operators.get(operator, "livenessProbe", "failureThreshold").consume(failures);
      operators
          .get(operator, "resources", "requests", "cpu")
          .consume(ResourceRenderer.OPERATOR_CPU);
      if (operators.get(operator).entries().isEmpty()) {
        operators.get(operator).skip();
      }
      for (ResourceField variable :
          operators.get("template", operator + "Container", "env").items()) {
        ResourceField value = variable.get("value");
        if (variables.contains(variable.get("name").peek().orElse(""))
            && (value.is(ResourceRenderer.QUEUE_SIZE) || value.is("false"))) {
          variable.skip();
        }
      }
    }
    Stream.of(operators, kafka.get("spec", "kafkaExporter"))
        .forEach(owner -> owner.get("template", "pod", "imagePullSecrets").skip());
    brokers.get("template", "bootstrapService", "metadata", "annotations", Resource.POOLS).skip();
  }
}
