package dev.slipway.strimzi;

import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.ControllerPlan;
import dev.slipway.core.plan.NodeRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the resources of one cluster into a specification. */
final class ResourceReader {
  /** Kafka's defaults, which apply under Strimzi, of the settings for which Slipway has others. */
  private static final Map<String, String> KAFKA_DEFAULTS =
      Map.of("default.replication.factor", "1", "min.insync.replicas", "1");

  private static final Pattern FIRST_ID = Pattern.compile("\\[\\s*(\\d{1,9})\\s*(-\\s*\\d+\\s*)?]");

  private final List<Field> resources;
  private final Field kafka;
  private final Field brokers;
  private final Names names;
  private final StrimziApi api;
  private final ClusterSpec.Builder cluster = ClusterSpec.builder();

  private ResourceReader(List<Field> resources, Field kafka) {
    this.resources = resources;
    this.kafka = kafka;
    this.brokers = kafka.get("spec", "kafka");
    String name = name(kafka);
    this.names = new Names(name, kafka.get("metadata", "namespace").text().orElse(name));
    Field version = kafka.get("apiVersion");
    this.api =
        Stream.of(StrimziApi.values())
            .filter(known -> version.is(Kind.KAFKA.apiVersion(known)))
            .findAny()
            .orElseThrow(() -> version.invalid(StrimziApi.GROUP + "/v1 or v1beta2"));
  }

  /**
   * Reads the cluster with a name, or the only one.
   *
   * @throws IllegalArgumentException with the place, if the resources describe no cluster
   */
  static StrimziDescription read(List<Field> resources, Optional<String> name) {
    List<Field> clusters = resources.stream().filter(resource -> is(resource, Kind.KAFKA)).toList();
    List<Field> found =
        clusters.stream().filter(kafka -> name.stream().allMatch(name(kafka)::equals)).toList();
    if (found.size() > 1) {
      throw found
          .get(1)
          .get("metadata", "name")
          .invalid(
              "one Kafka resource; choose one of "
                  + ShortList.of(found.stream().map(ResourceReader::name).toList(), 10)
                  + " by its name, or by its file");
    }
    if (found.isEmpty()) {
      throw new IllegalArgumentException(
          "Kafka resources: "
              + clusters.stream().map(ResourceReader::name).toList()
              + " (expected: one"
              + name.map(" with the name "::concat).orElse("")
              + ", with its pools, topics and users)");
    }
    ResourceReader reader = new ResourceReader(resources, found.get(0));
    ClusterSpec spec = reader.kafka.guarded(reader::spec);
    return new StrimziDescription(spec, resources.stream().flatMap(reader::omissions).toList());
  }

  /** Reads a cluster from the resources of an API server. */
  static StrimziDescription read(Stream<Resource> live, String name) {
    return read(
        live.map(resource -> Field.root(resource.json(), node -> "")).toList(), Optional.of(name));
  }

  private static boolean is(Field resource, Kind kind) {
    return resource.get("kind").is(kind.word());
  }

  private static String name(Field resource) {
    return resource.get("metadata", "name").required();
  }

  private static Field clusterLabel(Field resource) {
    return resource.get("metadata", "labels", Resource.CLUSTER);
  }

  private boolean isInNamespace(Field resource) {
    return !kafka.get("metadata", "namespace").exists()
        || resource.get("metadata", "namespace").peek().stream()
            .allMatch(names.namespace()::equals);
  }

  private List<Field> all(Kind kind) {
    return resources.stream()
        .filter(
            resource ->
                is(resource, kind)
                    && clusterLabel(resource).is(names.cluster())
                    && isInNamespace(resource))
        .toList();
  }

  /**
   * Returns the omissions of a resource. Those of other clusters, and objects that aren't
   * Strimzi's, have none.
   */
  private Stream<String> omissions(Field resource) {
    boolean isPart =
        Stream.of(Kind.POOL, Kind.TOPIC, Kind.USER).anyMatch(kind -> is(resource, kind));
    if (isPart && !clusterLabel(resource).exists()) {
      resource.omit("the operator ignores it, since it lacks the label " + Resource.CLUSTER);
    } else if (isPart && clusterLabel(resource).is(names.cluster()) && !isInNamespace(resource)) {
      resource.omit("it is in another namespace than its cluster");
    } else if (isPart ? !clusterLabel(resource).is(names.cluster()) : !resource.equals(kafka)) {
      if (is(resource, Kind.KAFKA)
          || isPart
          || resource
              .get("apiVersion")
              .peek()
              .filter(version -> version.contains("strimzi.io/"))
              .isEmpty()) {
        return Stream.of();
      }
      resource.omit("the specification has no such resource");
    }
    return resource.omissions().stream();
  }

  private ClusterSpec spec() {
    cluster.name(names.cluster());
    if (!names.namespace().equals(names.cluster())) {
      cluster.namespaces(NamespacesSpec.single(names.namespace()));
    }
    kafka
        .get("metadata", "labels")
        .entries()
        .forEach(
            (key, value) -> {
              if (!key.matches("(app\\.kubernetes\\.io|slipway\\.dev|strimzi\\.io)/.*")) {
                cluster.label(key, value.required());
              }
            });
    KafkaSpec.Builder builder = KafkaSpec.builder();
    List<Integer> ids = nodes(builder);
    brokers
        .get("version")
        .or(kafka.get("status", "kafkaVersion"))
        .text()
        .ifPresentOrElse(builder::version, () -> builder.version(api.kafkaVersion()));
    brokers.get("image").text().ifPresent(builder::image);
    brokers.get("rack", "topologyKey").text().ifPresent(builder::rackLabel);
    Map<String, String> settings = new TreeMap<>(KAFKA_DEFAULTS);
    settings.putAll(settings(brokers.get("config"), key -> IgnoredSettings.isOfBrokers(key, api)));
    builder.settings(settings);
    all(Kind.TOPIC).forEach(topic -> builder.topic(topic.guarded(() -> topic(topic, settings))));
    ListenerReader listeners = new ListenerReader(brokers.get("listeners"));
    listeners.read(builder, cluster, ids);
    security(listeners);
    monitoring();
    skipOwnFields();
    return cluster.kafka(builder.build()).build();
  }

  private static Map<String, String> settings(Field config, Predicate<String> isIgnored) {
    Map<String, String> settings = new TreeMap<>();
    config
        .entries()
        .forEach(
            (key, value) -> {
              if (isIgnored.test(key)) {
                value.omit("the operator ignores this setting");
              } else {
                settings.put(key, value.required());
              }
            });
    return settings;
  }

  /** Reads the quorum and the brokers, and returns the ids of the brokers. */
  private List<Integer> nodes(KafkaSpec.Builder builder) {
    Field annotations = kafka.get("metadata", "annotations");
    Field servers = kafka.get("spec", "zookeeper");
    boolean usesZooKeeper =
        servers.exists()
            && api == StrimziApi.V1BETA2
            && !annotations.get("strimzi.io/kraft").is("enabled");
    boolean usesPools = !usesZooKeeper || annotations.get("strimzi.io/node-pools").is("enabled");
    List<Field> ofBrokers = usesPools ? pools(NodeRole.BROKER) : List.of(kafka);
    List<Field> ofControllers = usesZooKeeper ? List.of() : pools(NodeRole.CONTROLLER);
    boolean isCombined = !usesZooKeeper && ofControllers.equals(ofBrokers);
    int count = usesPools ? count(ofBrokers) : replicas(brokers, KafkaSpec.MOST_BROKERS);
    int first = usesPools ? firstId(ofBrokers).orElse(0) : 0;
    NodeOptionsReader.read(
        usesPools ? ofBrokers.get(0).get("spec") : brokers,
        brokers,
        "kafkaContainer",
        builder.brokers(count),
        first == 0 ? OptionalInt.empty() : OptionalInt.of(first));
    if (usesZooKeeper) {
      cluster.zookeeper(
          zookeeper -> {
            servers.get("image").text().ifPresent(zookeeper::image);
            zookeeper
                .servers(replicas(servers, ZooKeeperSpec.MOST_SERVERS))
                .settings(settings(servers.get("config"), IgnoredSettings::isOfZooKeeper));
            NodeOptionsReader.read(
                servers, servers, "zookeeperContainer", zookeeper, OptionalInt.empty());
          });
    } else if (isCombined) {
      cluster.quorum(new CombinedKraft());
    } else {
      int controllers = count(ofControllers);
      OptionalInt id =
          firstId(ofControllers).stream()
              .filter(
                  own ->
                      own != ControllerPlan.FIRST_ID
                          && (own >= first + count || own + controllers <= first))
              .findAny();
      cluster.kraft(
          kraft ->
              NodeOptionsReader.read(
                  ofControllers.get(0).get("spec"),
                  brokers,
                  "kafkaContainer",
                  kraft.controllers(controllers),
                  id));
      ofControllers.stream()
          .filter(ofBrokers::contains)
          .forEach(
              pool ->
                  pool.get("spec", "roles")
                      .omit("these nodes count both as brokers and as dedicated controllers"));
    }
    return IntStream.range(first, first + count).boxed().toList();
  }

  private List<Field> pools(NodeRole role) {
    List<Field> pools =
        all(Kind.POOL).stream()
            .filter(
                pool ->
                    pool.get("spec", "roles").items().stream()
                        .map(Field::required)
                        .toList()
                        .contains(role.word()))
            .filter(pool -> !pool.get("spec", "replicas").is("0"))
            .toList();
    if (pools.isEmpty()) {
      throw kafka
          .get("metadata", "name")
          .invalid(
              "also a KafkaNodePool with the role "
                  + role.word()
                  + " and the label "
                  + Resource.CLUSTER
                  + ": "
                  + names.cluster());
    }
    return pools;
  }

  private static int count(List<Field> pools) {
    return pools.stream()
        .mapToInt(pool -> replicas(pool.get("spec"), KafkaSpec.MOST_BROKERS))
        .sum();
  }

  private static int replicas(Field nodes, int most) {
    return nodes
        .get("replicas")
        .number(1)
        .filter(count -> count <= most)
        .orElseThrow(() -> nodes.get("replicas").invalid("1 to " + most));
  }

  /**
   * Returns the smallest id that the operator has assigned, or else the one that it is told to
   * begin with.
   */
  private static OptionalInt firstId(List<Field> pools) {
    List<Integer> assigned =
        pools.stream()
            .flatMap(pool -> pool.get("status", "nodeIds").items().stream())
            .flatMap(id -> id.number(0).stream())
            .sorted()
            .toList();
    if (!assigned.isEmpty()) {
      if (assigned.get(assigned.size() - 1) - assigned.get(0) >= assigned.size()) {
        pools
            .get(0)
            .get("status", "nodeIds")
            .omit("the specification has consecutive ids instead of " + ShortList.of(assigned, 10));
      }
      return OptionalInt.of(assigned.get(0));
    }
    return pools
        .get(0)
        .get("metadata", "annotations", ResourceRenderer.NEXT_IDS)
        .text()
        .map(FIRST_ID::matcher)
        .filter(Matcher::matches)
        .stream()
        .mapToInt(id -> Integer.parseInt(id.group(1)))
        .findAny();
  }

  private static TopicSpec topic(Field topic, Map<String, String> ofBrokers) {
    Field spec = topic.get("spec");
    TopicSpec.Builder builder =
        TopicSpec.builder()
            .name(spec.get("topicName").text().orElseGet(() -> name(topic)))
            .partitions(
                spec.get("partitions")
                    .number(1)
                    .orElseGet(
                        () ->
                            Integer.parseInt(
                                ofBrokers.getOrDefault("num.partitions", "1").strip())))
            .settings(settings(spec.get("config"), key -> false));
    spec.get("replicas").number(1).ifPresent(builder::replicas);

    return builder.build();
  }

  private void security(ListenerReader listeners) {
    if (listeners.authenticates() || brokers.get("authorization").exists()) {
      cluster.security(
          security -> {
            listeners.secure(security);
            new UserReader(names, brokers.get("authorization"))
                .read(all(Kind.USER), listeners.admitsAnonymous(), security);
          });
    } else {
      listeners.omitEncryption();
      all(Kind.USER).forEach(user -> user.omit("no listener authenticates users"));
    }
  }

  private void monitoring() {
    Field exporter = kafka.get("spec", "kafkaExporter");
    boolean hasMetrics = brokers.get("metricsConfig").exists();
    for (Field metrics :
        List.of(brokers.get("metricsConfig"), kafka.get("spec", "zookeeper", "metricsConfig"))) {
      if (metrics
          .get("valueFrom", "configMapKeyRef", "name")
          .peek()
          .equals(Optional.of(names.metricsRules()))) {
        metrics.skip();
      } else {
        metrics.omit("the nodes export the metrics of Slipway's rules");
      }
    }
    if (hasMetrics || exporter.exists()) {
      cluster.monitoring(
          monitoring -> {
            monitoring.nodes(hasMetrics);
            if (exporter.exists()) {
              monitoring.consumerLag(
                  lag -> {
                    exporter.get("image").text().ifPresent(lag::image);
                    exporter
                        .get("groupRegex")
                        .text()
                        .filter(groups -> !groups.equals(".*"))
                        .map(groups -> groups.replace("$$", "$"))
                        .ifPresent(lag::groups);
                    exporter
                        .get("topicRegex")
                        .text()
                        .filter(topics -> !topics.equals(".*"))
                        .map(topics -> topics.replace("$$", "$"))
                        .ifPresent(lag::topics);
                  });
            }
          });
    }
  }

  /** Counts as read what Slipway renders by itself. */
  private void skipOwnFields() {
    Field operators = kafka.get("spec", "entityOperator");

    Stream.of(
            brokers,
            kafka.get("spec", "zookeeper"),
            operators.get("topicOperator"),
            operators.get("userOperator"))
        .forEach(
            owner ->
                owner
                    .get("livenessProbe", "failureThreshold")
                    .is(Integer.toString(ResourceRenderer.LIVENESS_FAILURES)));
    for (String operator : List.of("topicOperator", "userOperator")) {
      operators.get(operator, "resources", "requests", "cpu").is(ResourceRenderer.OPERATOR_CPU);
      if (operators.get(operator).entries().isEmpty()) {
        operators.get(operator).skip();
      }
    }
    Stream.of("topicOperatorContainer", "userOperatorContainer")
        .flatMap(container -> operators.get("template", container, "env").items().stream())
        .filter(
            variable ->
                Set.of(
                        ResourceRenderer.TOPIC_QUEUE,
                        ResourceRenderer.USER_QUEUE,
                        ResourceRenderer.USE_FINALIZERS)
                    .contains(variable.get("name").peek().orElse("")))
        .forEach(Field::skip);
    Stream.of(operators, kafka.get("spec", "kafkaExporter"))
        .forEach(owner -> owner.get("template", "pod", "imagePullSecrets").skip());
    brokers.get("template", "bootstrapService", "metadata", "annotations", Difference.POOLS).skip();
  }
}
