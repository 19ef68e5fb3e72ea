package dev.slipway.testing;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/**
 * A release with the names, labels, ports, folders, users and settings of Bitnami's Kafka chart. It
 * runs the official images, with scripts of its own.
 */
public final class ChartStandIn {
  public static final String RELEASE = "shop";
  public static final String NAME = "shop-kafka";
  public static final Map<String, String> USERS =
      new TreeMap<>(Map.of("user1", "first-$ecret", "user2", "second secret"));

  private static final String APP = "app.kubernetes.io/name";
  private static final String INSTANCE = "app.kubernetes.io/instance";
  private static final String COMPONENT = "app.kubernetes.io/component";
  private static final String PART_OF = "app.kubernetes.io/part-of";
  private static final String MANAGED_BY = "app.kubernetes.io/managed-by";
  private static final long USER = 1001;
  private static final String BROKERS_PASSWORD = "between-brokers";

  /** The ways in which external clients reach the brokers. */
  public enum External {
    NONE,
    NODE_PORT,
    LOAD_BALANCER
  }

  private final KubernetesClient client;
  private final String namespace;
  private final int chart;
  private String version = "3.9.2";
  private int servers;
  private String serversNamespace;
  private int controllers;
  private String controllerRoles = "controller,broker";
  private int brokers;
  private boolean hasSasl = true;
  private String interBrokerMechanism = "PLAIN";
  private External external = External.NONE;
  private Map<String, String> renamedListeners = Map.of();
  private boolean isSubchart;
  private boolean hasPlaintextClients;
  private final Map<String, String> furtherSettings = new TreeMap<>();
  private final Map<String, String> furtherVariables = new TreeMap<>();
  private final Map<String, String> externalAddresses = new TreeMap<>();

  /**
   * @param chart the major version of the chart
   */
  public ChartStandIn(KubernetesClient client, String namespace, int chart) {
    this.client = client;
    this.namespace = namespace;
    this.serversNamespace = namespace;
    this.chart = chart;
  }

  public ChartStandIn version(String kafka) {
    version = kafka;
    return this;
  }

  /**
   * Adds ZooKeeper: as a subchart in the namespace of Kafka, and as a release of its own in
   * another.
   */
  public ChartStandIn zookeeper(int count, String in) {
    servers = count;
    serversNamespace = in;
    return this;
  }

  public ChartStandIn combined(int count) {
    controllers = count;
    return this;
  }

  public ChartStandIn controllers(int count) {
    controllerRoles = "controller";
    return combined(count);
  }

  public ChartStandIn brokers(int count) {
    brokers = count;
    return this;
  }

  public ChartStandIn plaintext() {
    hasSasl = false;
    return this;
  }

  /** Keeps SASL only between the nodes. */
  public ChartStandIn plaintextClients() {
    hasPlaintextClients = true;
    return this;
  }

  /** Sets the values {@code listeners.client.name} and {@code listeners.interbroker.name}. */
  public ChartStandIn listeners(String ofClients, String betweenBrokers) {
    renamedListeners = Map.of("client", ofClients, "internal", betweenBrokers);
    return this;
  }

  public ChartStandIn setting(String key, String value) {
    furtherSettings.put(key, value);
    return this;
  }

  public ChartStandIn variable(String name, String value) {
    furtherVariables.put(name, value);
    return this;
  }

  public ChartStandIn betweenBrokers(String mechanism) {
    interBrokerMechanism = mechanism;
    return this;
  }

  public ChartStandIn external(External way) {
    external = way;
    return this;
  }

  public ChartStandIn asSubchart() {
    isSubchart = true;
    return this;
  }

  public String namespace() {
    return namespace;
  }

  /** Checks whether clients authenticate. */
  public boolean hasSasl() {
    return hasSasl && !hasPlaintextClients;
  }

  public boolean usesZooKeeper() {
    return servers > 0;
  }

  /** Returns the address of the external listener of each broker, by the name of its pod. */
  public Map<String, String> externalAddresses() {
    return externalAddresses;
  }

  /** Returns the pods of all nodes that have been brokers, by id. */
  public Map<Integer, String> brokerPods() {
    Map<Integer, String> pods = new TreeMap<>();
    for (Nodes nodes : nodes()) {
      if (!nodes.roles.equals("controller")) {
        IntStream.range(0, nodes.count)
            .forEach(ordinal -> pods.put(nodes.firstId + ordinal, nodes.name + "-" + ordinal));
      }
    }
    return pods;
  }

  private record Nodes(String name, String component, int count, int firstId, String roles) {}

  private boolean isOld() {
    return chart < 24;
  }

  private List<Nodes> nodes() {
    return Stream.of(
            new Nodes(
                isOld() ? NAME : NAME + "-controller",
                isOld() ? "kafka" : "controller-eligible",
                controllers,
                0,
                controllerRoles),
            new Nodes(
                isOld() ? NAME : NAME + "-broker",
                isOld() ? "kafka" : "broker",
                brokers,
                isOld() ? 0 : 100,
                servers > 0 ? "" : "broker"))
        .filter(nodes -> nodes.count > 0)
        .toList();
  }

  /** Creates all objects, and waits until the pods are ready. */
  public ChartStandIn install() {
    record(namespace, RELEASE, isSubchart ? "store" : "kafka", isSubchart ? "kafka" : "zookeeper");
    if (servers > 0) {
      installZooKeeper();
    }
    apply(new ServiceAccountBuilder().withMetadata(metadata(NAME, labels("kafka"))).build());
    apply(
        new SecretBuilder()
            .withMetadata(metadata(passwords(), labels("")))
            .withStringData(
                Map.of(
                    "client-passwords",
                    String.join(",", USERS.values()),
                    "inter-broker-password",
                    BROKERS_PASSWORD,
                    "controller-password",
                    "of controllers"))
            .build());
    Map<String, String> selector = labels(isOld() ? "kafka" : "");
    if (!isOld()) {
      selector.put(PART_OF, "kafka");
    }
    Map<String, Integer> ports = new TreeMap<>(Map.of(portName("client"), 9092));
    if (external == External.LOAD_BALANCER) {
      ports.put(portName("external"), 9095);
    }
    apply(service(metadata(NAME, labels("kafka")), selector, ports).build());
    if (chart >= 29) {
      apply(
          new NetworkPolicyBuilder()
              .withMetadata(metadata(NAME, labels("")))
              .withNewSpec()
              .withNewPodSelector()
              .withMatchLabels(labels(""))
              .endPodSelector()
              .addNewIngress()
              .addNewPort()
              .withNewPort(9092)
              .withEndPort(9095)
              .endPort()
              .endIngress()
              .endSpec()
              .build());
      Map.of("broker", "broker", "controller", "controller-eligible")
          .forEach((suffix, component) ->
              apply(
                  new PodDisruptionBudgetBuilder()
                      .withMetadata(metadata(NAME + "-" + suffix, selector(component)))
                      .withNewSpec()
                      .withNewMinAvailable(1)
                      .withNewSelector()
                      .withMatchLabels(selector(component))
                      .endSelector()
                      .endSpec()
                      .build()));
    }
    nodes().forEach(this::installServices);
    nodes().forEach(this::installNodes);
    awaitReady();
    return this;
  }

  /** Does what an upgrade with {@code controller.controllerOnly=true} does. */
  public void dedicateControllers() {
    controllerRoles = "controller";
    externalAddresses.keySet().removeIf(pod -> pod.startsWith(NAME + "-controller"));
    installNodes(nodes().get(0));
    awaitReady();
  }

  /** Deletes the separate brokers, as an upgrade with {@code broker.replicaCount=0} does. */
  public void removeBrokers() {
    brokers = 0;
    externalAddresses.keySet().removeIf(pod -> pod.startsWith(NAME + "-broker"));
    client.apps().statefulSets().inNamespace(namespace).withName(NAME + "-broker").delete();
    client.services().inNamespace(namespace).list().getItems().stream()
        .filter(service -> service.getMetadata().getName().startsWith(NAME + "-broker"))
        .forEach(service -> client.resource(service).delete());
  }

  public void awaitReady() {
    for (String in : Set.copyOf(List.of(namespace, serversNamespace))) {
      for (StatefulSet set : client.apps().statefulSets().inNamespace(in).list().getItems()) {
        client
            .resource(set)
            .waitUntilCondition(
                now ->
                    now.getMetadata()
                            .getGeneration()
                            .equals(now.getStatus().getObservedGeneration())
                        && now.getSpec().getReplicas().equals(now.getStatus().getUpdatedReplicas())
                        && now.getSpec().getReplicas().equals(now.getStatus().getReadyReplicas()),
                10,
                TimeUnit.MINUTES);
      }
    }
  }

  private String passwords() {
    return NAME + (isOld() ? "-jaas" : "-user-passwords");
  }

  private String portName(String listener) {
    return isOld()
        ? "kafka-" + listener.replace("controller", "ctlr")
        : listener.replace("internal", "interbroker");
  }

  private static Map<String, String> labels(String component) {
    Map<String, String> labels = new TreeMap<>(Map.of(APP, "kafka", INSTANCE, RELEASE));
    if (!component.isEmpty()) {
      labels.put(COMPONENT, component);
    }
    return labels;
  }

  private Map<String, String> selector(String component) {
    Map<String, String> selector = labels(component);
    if (!isOld()) {
      selector.put(PART_OF, "kafka");
    }
    return selector;
  }

  private ObjectMeta metadata(String name, Map<String, String> labels) {
    boolean ofServers = "zookeeper".equals(labels.get(APP));
    String in = ofServers ? serversNamespace : namespace;
    return new ObjectMetaBuilder()
        .withNamespace(in)
        .withName(name)
        .withLabels(labels)
        .addToLabels(MANAGED_BY, "Helm")
        .addToLabels("helm.sh/chart", ofServers ? "zookeeper-13.7.4" : "kafka-" + chart + ".1.0")
        .addToAnnotations("meta.helm.sh/release-name", labels.get(INSTANCE))
        .addToAnnotations("meta.helm.sh/release-namespace", in)
        .build();
  }

  private <T extends HasMetadata> T apply(T object) {
    return client.resource(object).fieldManager("helm").serverSideApply();
  }

  private void record(String in, String release, String name, String dependency) {
    String json =
        "{\"chart\":{\"metadata\":{\"name\":\"%s\",\"dependencies\":[{\"name\":\"%s\",\"condition\":\"%s.enabled\"}]}}}"
            .formatted(name, dependency, dependency);
    apply(
        new SecretBuilder()
            .withNewMetadata()
            .withNamespace(in)
            .withName("sh.helm.release.v1." + release + ".v1")
            .withLabels(
                Map.of("owner", "helm", "name", release, "status", "deployed", "version", "1"))
            .endMetadata()
            .withStringData(Map.of("release", compressed(json)))
            .build());
  }

  private static String compressed(String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(bytes)) {
      gzip.write(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  private static ServiceBuilder service(
      ObjectMeta metadata, Map<String, String> selector, Map<String, Integer> ports) {
    ServiceBuilder service =
        new ServiceBuilder().withMetadata(metadata).withNewSpec().withSelector(selector).endSpec();
    ports.forEach((name, port) ->
        service
            .editSpec()
            .addNewPort()
            .withName("tcp-" + name.replace("kafka-", ""))
            .withPort(port)
            .withNewTargetPort(name)
            .endPort()
            .endSpec());
    return service;
  }

  private void installZooKeeper() {
    boolean isOwnRelease = !serversNamespace.equals(namespace);
    if (isOwnRelease) {
      record(serversNamespace, "zookeeper", "zookeeper", "common");
    }
    String name = zookeeperName();
    Map<String, String> labels =
        Map.of(
            APP,
            "zookeeper",
            INSTANCE,
            isOwnRelease ? "zookeeper" : RELEASE,
            COMPONENT,
            "zookeeper");
    Map<String, Integer> ports =
        new TreeMap<>(Map.of("client", 2181, "follower", 2888, "election", 3888));
    apply(
        service(metadata(name, labels), labels, isOld() ? ports : Map.of("client", 2181)).build());
    apply(
        service(metadata(name + "-headless", labels), labels, ports)
            .editSpec()
            .withClusterIP("None")
            .withPublishNotReadyAddresses(true)
            .endSpec()
            .build());
    ContainerBuilder container = container("zookeeper", "zookeeper:3.9.4", ports, "client");
    Map.of(
            "ZOO_TICK_TIME",
            "2000",
            "ZOO_4LW_COMMANDS_WHITELIST",
            "srvr, mntr, ruok",
            "ZOO_AUTOPURGE_RETAIN_COUNT",
            "10",
            "ZOO_ENABLE_AUTH",
            "no",
            "ZOO_HEAP_SIZE",
            "128",
            "ZOO_SERVERS",
            IntStream.range(0, servers)
                .mapToObj(ordinal ->
                    host(name, ordinal, serversNamespace) + ":2888:3888::" + (ordinal + 1))
                .collect(Collectors.joining(" ")))
        .forEach((key, value) -> container.addNewEnv().withName(key).withValue(value).endEnv());
    apply(statefulSet(name, labels, servers, container, "zookeeper", List.of()));
  }

  private String zookeeperName() {
    return serversNamespace.equals(namespace) ? RELEASE + "-zookeeper" : "zookeeper";
  }

  private static String host(String set, int ordinal, String in) {
    return set + "-" + ordinal + "." + set + "-headless." + in + ".svc.cluster.local";
  }

  private Map<String, Integer> ports(Nodes nodes) {
    Map<String, Integer> ports = new LinkedHashMap<>();
    if (!nodes.roles.equals("controller")) {
      ports.put("client", 9092);
      ports.put("internal", chart < 22 ? 9093 : 9094);
      if (external != External.NONE) {
        ports.put("external", 9095);
      }
    }
    if (nodes.roles.contains("controller")) {
      ports.put("controller", 9093);
    }
    return ports;
  }

  private Map<String, Integer> namedPorts(Nodes nodes) {
    return ports(nodes).entrySet().stream()
        .collect(
            Collectors.toMap(
                port -> portName(port.getKey()),
                Map.Entry::getValue,
                (one, other) -> one,
                TreeMap::new));
  }

  private void installServices(Nodes nodes) {
    Map<String, String> selector = selector(nodes.component);
    Map<String, Integer> inside = namedPorts(nodes);
    inside.remove(portName("external"));
    apply(
        service(metadata(nodes.name + "-headless", selector), selector, inside)
            .editSpec()
            .withClusterIP("None")
            .withPublishNotReadyAddresses(!isOld() || controllers > 0)
            .endSpec()
            .build());
    for (int ordinal = 0;
        ordinal < nodes.count && ports(nodes).containsKey("external");
        ordinal++) {
      String pod = nodes.name + "-" + ordinal;
      Service service =
          apply(
              service(
                      metadata(pod + "-external", labels("kafka")),
                      selector,
                      Map.of(portName("external"), 9094))
                  .editSpec()
                  .withType(external == External.NODE_PORT ? "NodePort" : "LoadBalancer")
                  .addToSelector("statefulset.kubernetes.io/pod-name", pod)
                  .endSpec()
                  .build());
      externalAddresses.put(
          pod,
          external == External.NODE_PORT
              ? "%s:%d"
                  .formatted(
                      client
                          .nodes()
                          .list()
                          .getItems()
                          .get(0)
                          .getStatus()
                          .getAddresses()
                          .get(0)
                          .getAddress(),
                      service.getSpec().getPorts().get(0).getNodePort())
              : "%s:%d"
                  .formatted(
                      client
                          .resource(service)
                          .waitUntilCondition(
                              now -> !now.getStatus().getLoadBalancer().getIngress().isEmpty(),
                              5,
                              TimeUnit.MINUTES)
                          .getStatus()
                          .getLoadBalancer()
                          .getIngress()
                          .get(0)
                          .getIp(),
                      9094));
    }
  }

  private String kafkaName(String listener) {
    return renamedListeners.getOrDefault(listener, listener.toUpperCase(Locale.ROOT));
  }

  private Map<String, String> settings(Nodes nodes) {
    String protocol = hasSasl ? "SASL_PLAINTEXT" : "PLAINTEXT";
    String replicas =
        String.valueOf(
            Math.min(2, Math.max(brokers, controllerRoles.contains("broker") ? controllers : 0)));
    Map<String, String> settings =
        new TreeMap<>(
            Map.of(
                isOld() ? "log.dirs" : "log.dir",
                "/bitnami/kafka/data",
                "default.replication.factor",
                replicas,
                "offsets.topic.replication.factor",
                replicas,
                "offsets.topic.num.partitions",
                "2",
                "log.retention.bytes",
                "1073741824",
                "inter.broker.listener.name",
                kafkaName("internal"),
                "listeners",
                ports(nodes).entrySet().stream()
                    .map(port -> kafkaName(port.getKey()) + "://:" + port.getValue())
                    .collect(Collectors.joining(",")),
                "listener.security.protocol.map",
                Stream.of("client", "internal", "external", "controller")
                    .limit(servers > 0 ? 3 : 4)
                    .map(name ->
                        kafkaName(name)
                            + ":"
                            + (hasPlaintextClients && name.matches("client|external")
                                ? "PLAINTEXT"
                                : protocol))
                    .collect(Collectors.joining(","))));
    if (isOld()) {
      settings.putAll(
          Map.of(
              "delete.topic.enable",
              "false",
              "authorizer.class.name",
              "",
              "super.users",
              "User:admin"));
    } else {
      settings.put("logs.dir", "/opt/bitnami/kafka/logs");
    }
    if (servers > 0) {
      settings.put(
          "zookeeper.connect",
          zookeeperName()
              + (serversNamespace.equals(namespace)
                  ? ":2181"
                  : "." + serversNamespace + ".svc.cluster.local"));
    } else {
      settings.putAll(
          Map.of(
              "process.roles",
              nodes.roles,
              "controller.listener.names",
              "CONTROLLER",
              chart < 32 ? "controller.quorum.voters" : "controller.quorum.bootstrap.servers",
              voters(chart < 32 ? "%s@%s:9093" : "%2$s:9093")));
    }
    if (hasSasl) {
      addSasl(settings);
    }
    settings.putAll(furtherSettings);
    return settings;
  }

  private String voters(String format) {
    return IntStream.range(0, controllers)
        .mapToObj(id -> format.formatted(id, host(nodes().get(0).name, id, namespace)))
        .collect(Collectors.joining(","));
  }

  private void addSasl(Map<String, String> settings) {
    settings.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512");
    settings.put("sasl.mechanism.inter.broker.protocol", interBrokerMechanism);
    if (isOld()) {
      return;
    }
    String plain = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    String brokersLogin =
        " username=\"inter_broker_user\" password=\"interbroker-password-placeholder\"";
    for (String listener : List.of("client", "internal", "external")) {
      boolean isInternal = listener.equals("internal");
      String prefix = "listener.name." + kafkaName(listener).toLowerCase(Locale.ROOT);
      settings.put(
          prefix + ".plain.sasl.jaas.config",
          plain
              + (isInternal
                  ? brokersLogin + " user_inter_broker_user=\"interbroker-password-placeholder\""
                  : "")
              + " user_user1=\"password-placeholder-0\" user_user2=\"password-placeholder-1\";");
      Stream.of(256, 512)
          .forEach(bits ->
              settings.put(
                  prefix + ".scram-sha-" + bits + ".sasl.jaas.config",
                  "org.apache.kafka.common.security.scram.ScramLoginModule required"
                      + (isInternal ? brokersLogin : "")
                      + ";"));
    }
    if (servers == 0) {
      settings.putAll(
          Map.of(
              "sasl.mechanism.controller.protocol",
              "PLAIN",
              "listener.name.controller.sasl.enabled.mechanisms",
              "PLAIN",
              "listener.name.controller.plain.sasl.jaas.config",
              plain
                  + " username=\"controller_user\" password=\"controller-password-placeholder\" user_controller_user=\"controller-password-placeholder\";"));
    }
  }

  private void installNodes(Nodes nodes) {
    Map<String, String> selector = selector(nodes.component);
    ContainerBuilder container =
        container(
            "kafka",
            "apache/kafka:" + version,
            namedPorts(nodes),
            portName(nodes.roles.contains("controller") ? "controller" : "client"));
    Map<String, String> variables =
        new TreeMap<>(
            Map.of(
                "KAFKA_HEAP_OPTS",
                "-Xmx256m -Xms256m",
                "KAFKA_MIN_ID",
                String.valueOf(nodes.firstId),
                "TZ",
                "UTC",
                "EXTERNAL_ACCESS_ADDRESSES",
                externalAddresses.entrySet().stream()
                    .filter(pod -> pod.getKey().startsWith(nodes.name))
                    .map(pod -> pod.getValue())
                    .collect(Collectors.joining(" "))));
    List<Volume> volumes = new ArrayList<>();
    if (servers == 0) {
      variables.put(
          "KAFKA_KRAFT_CLUSTER_ID", isOld() ? "kafka_cluster_id_test1" : "WfpVL44BMhJnUNOiVRNwOE");
    }
    if (chart >= 32) {
      variables.put("KAFKA_INITIAL_CONTROLLERS", voters("%s@%s:9093:controller%1$sAAAAAAAAAAA"));
    }
    if (isOld()) {
      settings(nodes)
          .forEach((key, value) ->
              variables.put(
                  key.equals("inter.broker.listener.name")
                      ? "KAFKA_INTER_BROKER_LISTENER_NAME"
                      : "KAFKA_CFG_" + key.toUpperCase(Locale.ROOT).replace('.', '_'),
                  value));
    } else {
      apply(
          new ConfigMapBuilder()
              .withMetadata(metadata(nodes.name + "-configuration", selector))
              .withData(
                  Map.of(
                      "server.properties",
                      settings(nodes).entrySet().stream()
                          .map(Object::toString)
                          .collect(Collectors.joining("\n"))))
              .build());
      volumes.add(
          new VolumeBuilder()
              .withName("kafka-configmaps")
              .withNewConfigMap()
              .withName(nodes.name + "-configuration")
              .endConfigMap()
              .build());
      container
          .addNewVolumeMount()
          .withName("kafka-configmaps")
          .withMountPath("/configmaps")
          .endVolumeMount();
    }
    if (hasSasl) {
      addPasswords(container, variables, volumes);
    }
    variables.putAll(furtherVariables);
    variables.keySet().removeIf(name -> hasPlaintextClients && name.startsWith("KAFKA_CLIENT_"));
    variables.forEach(
        (name, value) -> container.addNewEnv().withName(name).withValue(value).endEnv());
    apply(statefulSet(nodes.name, selector, nodes.count, container, "kafka", volumes));
  }

  private void addPasswords(
      ContainerBuilder container, Map<String, String> variables, List<Volume> volumes) {
    variables.putAll(
        Map.of(
            "KAFKA_CLIENT_USERS",
            String.join(",", USERS.keySet()),
            "KAFKA_INTER_BROKER_USER",
            isOld() ? "admin" : "inter_broker_user",
            "KAFKA_CONTROLLER_USER",
            "controller_user"));
    Map.of(
            "KAFKA_CLIENT_PASSWORDS",
            "client-passwords",
            "KAFKA_INTER_BROKER_PASSWORD",
            "inter-broker-password",
            "KAFKA_CONTROLLER_PASSWORD",
            "controller-password")
        .forEach((name, key) -> {
          if (hasPlaintextClients && name.startsWith("KAFKA_CLIENT_")) {
            return;
          }
          if (chart >= 32) {
            variables.put(name + "_FILE", "/secrets/" + key);
          } else {
            container
                .addNewEnv()
                .withName(name)
                .withNewValueFrom()
                .withNewSecretKeyRef(key, passwords(), false)
                .endValueFrom()
                .endEnv();
          }
        });
    if (chart >= 32) {
      volumes.add(
          new VolumeBuilder()
              .withName("kafka-sasl")
              .withNewProjected()
              .addNewSource()
              .withNewSecret()
              .withName(passwords())
              .endSecret()
              .endSource()
              .endProjected()
              .build());
      container
          .addNewVolumeMount()
          .withName("kafka-sasl")
          .withMountPath("/secrets")
          .endVolumeMount();
    }
  }

  private static ContainerBuilder container(
      String program, String image, Map<String, Integer> ports, String probed) {
    ContainerBuilder container =
        new ContainerBuilder()
            .withName(program)
            .withImage(image)
            .withCommand("bash", "/scripts/start.sh")
            .withNewSecurityContext()
            .withRunAsUser(USER)
            .endSecurityContext()
            .withNewResources()
            .addToRequests("cpu", new Quantity("50m"))
            .addToRequests("memory", new Quantity("256Mi"))
            .addToLimits("memory", new Quantity("1Gi"))
            .endResources()
            .withNewReadinessProbe()
            .withNewTcpSocket()
            .withNewPort(probed)
            .endTcpSocket()
            .withPeriodSeconds(1)
            .endReadinessProbe()
            .addNewVolumeMount()
            .withName("data")
            .withMountPath("/bitnami/" + program)
            .endVolumeMount()
            .addNewVolumeMount()
            .withName("scripts")
            .withMountPath("/scripts")
            .endVolumeMount();
    ports.forEach(
        (name, port) -> container.addNewPort().withName(name).withContainerPort(port).endPort());
    return container;
  }

  private StatefulSet statefulSet(
      String name,
      Map<String, String> selector,
      int count,
      ContainerBuilder container,
      String program,
      List<Volume> volumes) {
    try (InputStream script =
        Objects.requireNonNull(
            ChartStandIn.class.getResourceAsStream("/chart/" + program + ".sh"))) {
      apply(
          new ConfigMapBuilder()
              .withMetadata(metadata(name + "-scripts", selector))
              .withData(
                  Map.of("start.sh", new String(script.readAllBytes(), StandardCharsets.UTF_8)))
              .build());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new StatefulSetBuilder()
        .withMetadata(metadata(name, selector))
        .withNewSpec()
        .withReplicas(count)
        .withPodManagementPolicy("Parallel")
        .withServiceName(name + "-headless")
        .withNewSelector()
        .withMatchLabels(selector)
        .endSelector()
        .withNewTemplate()
        .withNewMetadata()
        .withLabels(selector)
        .addToLabels("team", "shop")
        .endMetadata()
        .withNewSpec()
        .withNewSecurityContext()
        .withFsGroup(USER)
        .endSecurityContext()
        .withContainers(container.build())
        .withVolumes(volumes)
        .addNewVolume()
        .withName("scripts")
        .withNewConfigMap()
        .withName(name + "-scripts")
        .endConfigMap()
        .endVolume()
        .endSpec()
        .endTemplate()
        .addNewVolumeClaimTemplate()
        .withNewMetadata()
        .withName("data")
        .endMetadata()
        .withNewSpec()
        .withAccessModes("ReadWriteOnce")
        .withNewResources()
        .addToRequests("storage", new Quantity("8Gi"))
        .endResources()
        .endSpec()
        .endVolumeClaimTemplate()
        .endSpec()
        .build();
  }
}
