package dev.slipway.testing;

import dev.slipway.testing.ChartValues.Nodes;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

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
  private static final String BROKERS_PASSWORD = "between-brokers";

  /** The ways in which external clients reach the brokers. */
  public enum External {
    NONE,
    NODE_PORT,
    LOAD_BALANCER
  }

  private final KubernetesClient client;
  private final ChartValues values;
  private final Map<String, String> externalAddresses = new TreeMap<>();

  /**
   * @param chart the major version of the chart
   */
  public ChartStandIn(KubernetesClient client, String namespace, int chart) {
    this.client = client;
    this.values = new ChartValues(namespace, chart);
  }

  public ChartStandIn version(String kafka) {
    values.version = kafka;
    return this;
  }

  /**
   * Adds ZooKeeper: as a subchart in the namespace of Kafka, and as a release of its own in
   * another.
   */
  public ChartStandIn zookeeper(int count, String in) {
    values.servers = count;
    values.serversNamespace = in;
    return this;
  }

  public ChartStandIn combined(int count) {
    values.controllers = count;
    return this;
  }

  public ChartStandIn controllers(int count) {
    values.controllerRoles = "controller";
    return combined(count);
  }

  public ChartStandIn brokers(int count) {
    values.brokers = count;
    return this;
  }

  public ChartStandIn plaintext() {
    values.hasSasl = false;
    return this;
  }

  /** Keeps SASL only between the nodes. */
  public ChartStandIn plaintextClients() {
    values.hasPlaintextClients = true;
    return this;
  }

  /** Sets the values {@code listeners.client.name} and {@code listeners.interbroker.name}. */
  public ChartStandIn listeners(String ofClients, String betweenBrokers) {
    values.renamedListeners = Map.of("client", ofClients, "internal", betweenBrokers);
    return this;
  }

  public ChartStandIn setting(String key, String value) {
    values.furtherSettings.put(key, value);
    return this;
  }

  public ChartStandIn variable(String name, String value) {
    values.furtherVariables.put(name, value);
    return this;
  }

  public ChartStandIn betweenBrokers(String mechanism) {
    values.interBrokerMechanism = mechanism;
    return this;
  }

  public ChartStandIn external(External way) {
    values.external = way;
    return this;
  }

  public ChartStandIn asSubchart() {
    values.isSubchart = true;
    return this;
  }

  public String namespace() {
    return values.namespace;
  }

  /** Checks whether clients authenticate. */
  public boolean hasSasl() {
    return values.hasSasl && !values.hasPlaintextClients;
  }

  public boolean usesZooKeeper() {
    return values.servers > 0;
  }

  /** Returns the address of the external listener of each broker, by the name of its pod. */
  public Map<String, String> externalAddresses() {
    return externalAddresses;
  }

  /** Returns the pods of all nodes that have been brokers, by id. */
  public Map<Integer, String> brokerPods() {
    Map<Integer, String> pods = new TreeMap<>();
    for (Nodes nodes : values.nodes()) {
      if (!nodes.roles().equals("controller")) {
        IntStream.range(0, nodes.count())
            .forEach(ordinal -> pods.put(nodes.firstId() + ordinal, nodes.name() + "-" + ordinal));
      }
    }
    return pods;
  }

  /** Creates all objects, and waits until the pods are ready. */
  public ChartStandIn install() {
    record(
        values.namespace,
        RELEASE,
        values.isSubchart ? "store" : "kafka",
        values.isSubchart ? "kafka" : "zookeeper");
    if (values.servers > 0) {
      installZooKeeper();
    }
    apply(new ServiceAccountBuilder().withMetadata(metadata(NAME, labels("kafka"))).build());
    apply(
        new SecretBuilder()
            .withMetadata(metadata(values.passwords(), labels("")))
            .withStringData(
                Map.of(
                    "client-passwords",
                    String.join(",", USERS.values()),
                    "inter-broker-password",
                    BROKERS_PASSWORD,
                    "controller-password",
                    "of controllers"))
            .build());
    Map<String, String> selector = labels(values.isOld() ? "kafka" : "");
    if (!values.isOld()) {
      selector.put(PART_OF, "kafka");
    }
    Map<String, Integer> ports = new TreeMap<>(Map.of(values.portName("client"), 9092));
    if (values.external == External.LOAD_BALANCER) {
      ports.put(values.portName("external"), 9095);
    }
    apply(ChartObjects.service(metadata(NAME, labels("kafka")), selector, ports).build());
    if (values.chart >= 29) {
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
    values.nodes().forEach(this::installServices);
    values.nodes().forEach(this::installNodes);
    awaitReady();
    return this;
  }

  /** Does what an upgrade with {@code controller.controllerOnly=true} does. */
  public void dedicateControllers() {
    values.controllerRoles = "controller";
    externalAddresses.keySet().removeIf(pod -> pod.startsWith(NAME + "-controller"));
    installNodes(values.nodes().get(0));
    awaitReady();
  }

  /** Deletes the separate brokers, as an upgrade with {@code broker.replicaCount=0} does. */
  public void removeBrokers() {
    values.brokers = 0;
    externalAddresses.keySet().removeIf(pod -> pod.startsWith(NAME + "-broker"));
    client.apps().statefulSets().inNamespace(values.namespace).withName(NAME + "-broker").delete();
    client.services().inNamespace(values.namespace).list().getItems().stream()
        .filter(service -> service.getMetadata().getName().startsWith(NAME + "-broker"))
        .forEach(service -> client.resource(service).delete());
  }

  public void awaitReady() {
    for (String in : Set.copyOf(List.of(values.namespace, values.serversNamespace))) {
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

  private static Map<String, String> labels(String component) {
    Map<String, String> labels = new TreeMap<>(Map.of(APP, "kafka", INSTANCE, RELEASE));
    if (!component.isEmpty()) {
      labels.put(COMPONENT, component);
    }
    return labels;
  }

  private Map<String, String> selector(String component) {
    Map<String, String> selector = labels(component);
    if (!values.isOld()) {
      selector.put(PART_OF, "kafka");
    }
    return selector;
  }

  private ObjectMeta metadata(String name, Map<String, String> labels) {
    boolean ofServers = "zookeeper".equals(labels.get(APP));
    String in = ofServers ? values.serversNamespace : values.namespace;
    return new ObjectMetaBuilder()
        .withNamespace(in)
        .withName(name)
        .withLabels(labels)
        .addToLabels(MANAGED_BY, "Helm")
        .addToLabels(
            "helm.sh/chart", ofServers ? "zookeeper-13.7.4" : "kafka-" + values.chart + ".1.0")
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
            .withStringData(Map.of("release", ChartObjects.compressed(json)))
            .build());
  }

  private void installZooKeeper() {
    boolean isOwnRelease = !values.serversNamespace.equals(values.namespace);
    if (isOwnRelease) {
      record(values.serversNamespace, "zookeeper", "zookeeper", "common");
    }
    String name = values.zookeeperName();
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
        ChartObjects.service(
                metadata(name, labels), labels, values.isOld() ? ports : Map.of("client", 2181))
            .build());
    apply(
        ChartObjects.service(metadata(name + "-headless", labels), labels, ports)
            .editSpec()
            .withClusterIP("None")
            .withPublishNotReadyAddresses(true)
            .endSpec()
            .build());
    ContainerBuilder container =
        ChartObjects.container("zookeeper", "zookeeper:3.9.4", ports, "client");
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
            IntStream.range(0, values.servers)
                .mapToObj(ordinal ->
                    ChartValues.host(name, ordinal, values.serversNamespace)
                        + ":2888:3888::"
                        + (ordinal + 1))
                .collect(Collectors.joining(" ")))
        .forEach((key, value) -> container.addNewEnv().withName(key).withValue(value).endEnv());
    apply(statefulSet(name, labels, values.servers, container, "zookeeper", List.of()));
  }

  private void installServices(Nodes nodes) {
    Map<String, String> selector = selector(nodes.component());
    Map<String, Integer> inside = values.namedPorts(nodes);
    inside.remove(values.portName("external"));
    apply(
        ChartObjects.service(metadata(nodes.name() + "-headless", selector), selector, inside)
            .editSpec()
            .withClusterIP("None")
            .withPublishNotReadyAddresses(!values.isOld() || values.controllers > 0)
            .endSpec()
            .build());
    for (int ordinal = 0;
        ordinal < nodes.count() && values.ports(nodes).containsKey("external");
        ordinal++) {
      String pod = nodes.name() + "-" + ordinal;
      Service service =
          apply(
              ChartObjects.service(
                      metadata(pod + "-external", labels("kafka")),
                      selector,
                      Map.of(values.portName("external"), 9094))
                  .editSpec()
                  .withType(values.external == External.NODE_PORT ? "NodePort" : "LoadBalancer")
                  .addToSelector("statefulset.kubernetes.io/pod-name", pod)
                  .endSpec()
                  .build());
      externalAddresses.put(
          pod,
          values.external == External.NODE_PORT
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

  private void installNodes(Nodes nodes) {
    Map<String, String> selector = selector(nodes.component());
    ContainerBuilder container =
        ChartObjects.container(
            "kafka",
            "apache/kafka:" + values.version,
            values.namedPorts(nodes),
            values.portName(nodes.roles().contains("controller") ? "controller" : "client"));
    Map<String, String> variables =
        new TreeMap<>(
            Map.of(
                "KAFKA_HEAP_OPTS",
                "-Xmx256m -Xms256m",
                "KAFKA_MIN_ID",
                String.valueOf(nodes.firstId()),
                "TZ",
                "UTC",
                "EXTERNAL_ACCESS_ADDRESSES",
                externalAddresses.entrySet().stream()
                    .filter(pod -> pod.getKey().startsWith(nodes.name()))
                    .map(pod -> pod.getValue())
                    .collect(Collectors.joining(" "))));
    List<Volume> volumes = new ArrayList<>();
    if (values.servers == 0) {
      variables.put(
          "KAFKA_KRAFT_CLUSTER_ID",
          values.isOld() ? "kafka_cluster_id_test1" : "WfpVL44BMhJnUNOiVRNwOE");
    }
    if (values.chart >= 32) {
      variables.put(
          "KAFKA_INITIAL_CONTROLLERS", values.voters("%s@%s:9093:controller%1$sAAAAAAAAAAA"));
    }
    if (values.isOld()) {
      new ChartSettings(values)
          .of(nodes)
          .forEach((key, value) ->
              variables.put(
                  key.equals("inter.broker.listener.name")
                      ? "KAFKA_INTER_BROKER_LISTENER_NAME"
                      : "KAFKA_CFG_" + key.toUpperCase(Locale.ROOT).replace('.', '_'),
                  value));
    } else {
      apply(
          new ConfigMapBuilder()
              .withMetadata(metadata(nodes.name() + "-configuration", selector))
              .withData(
                  Map.of(
                      "server.properties",
                      new ChartSettings(values)
                          .of(nodes).entrySet().stream()
                              .map(Object::toString)
                              .collect(Collectors.joining("\n"))))
              .build());
      volumes.add(
          new VolumeBuilder()
              .withName("kafka-configmaps")
              .withNewConfigMap()
              .withName(nodes.name() + "-configuration")
              .endConfigMap()
              .build());
      container
          .addNewVolumeMount()
          .withName("kafka-configmaps")
          .withMountPath("/configmaps")
          .endVolumeMount();
    }
    if (values.hasSasl) {
      addPasswords(container, variables, volumes);
    }
    variables.putAll(values.furtherVariables);
    variables
        .keySet()
        .removeIf(name -> values.hasPlaintextClients && name.startsWith("KAFKA_CLIENT_"));
    variables.forEach(
        (name, value) -> container.addNewEnv().withName(name).withValue(value).endEnv());
    apply(statefulSet(nodes.name(), selector, nodes.count(), container, "kafka", volumes));
  }

  private void addPasswords(
      ContainerBuilder container, Map<String, String> variables, List<Volume> volumes) {
    variables.putAll(
        Map.of(
            "KAFKA_CLIENT_USERS",
            String.join(",", USERS.keySet()),
            "KAFKA_INTER_BROKER_USER",
            values.isOld() ? "admin" : "inter_broker_user",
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
          if (values.hasPlaintextClients && name.startsWith("KAFKA_CLIENT_")) {
            return;
          }
          if (values.chart >= 32) {
            variables.put(name + "_FILE", "/secrets/" + key);
          } else {
            container
                .addNewEnv()
                .withName(name)
                .withNewValueFrom()
                .withNewSecretKeyRef(key, values.passwords(), false)
                .endValueFrom()
                .endEnv();
          }
        });
    if (values.chart >= 32) {
      volumes.add(
          new VolumeBuilder()
              .withName("kafka-sasl")
              .withNewProjected()
              .addNewSource()
              .withNewSecret()
              .withName(values.passwords())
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
    return ChartObjects.statefulSet(metadata(name, selector), selector, count, container, volumes);
  }
}
