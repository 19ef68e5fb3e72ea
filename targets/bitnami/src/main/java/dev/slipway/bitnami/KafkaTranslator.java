package dev.slipway.bitnami;

import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MetadataQuorum;
import dev.slipway.core.model.PortSpec;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.forward.stream.PortForwardDialer;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Translates the brokers and controllers of a release. What the running Kafka reports has priority
 * over what the chart declares.
 */
final class KafkaTranslator {

  private final KubernetesClient client;
  private final ChartNodes brokers;
  private final Optional<ChartNodes> controllers;
  private final ReleaseObjects objects;
  private final ReleaseFindings findings;
  private final ChartListeners listeners;
  private final Optional<ChartSasl> sasl;
  private final Optional<ReleaseKafka> running;
  private final SettingsTranslator settings;

  private final String version;

  private KafkaTranslator(
      KubernetesClient client,
      ChartNodes brokers,
      Optional<ChartNodes> controllers,
      ReleaseObjects objects,
      Optional<ChartSasl> sasl,
      Optional<ReleaseKafka> running,
      String version,
      ReleaseFindings findings) {
    this.client = client;
    this.brokers = brokers;
    this.controllers = controllers;
    this.objects = objects;
    this.findings = findings;
    this.listeners = ChartListeners.of(brokers);
    this.sasl = sasl;
    this.running = running;
    this.version = version;
    this.settings =
        new SettingsTranslator(
            SettingsCatalog.kafkaBroker(Versions.afterKafka(version)),
            brokers.hasRole("broker"),
            findings);
  }

  /** Reads the state of the brokers, unless their listeners or passwords prevent that. */
  static KafkaTranslator connect(
      KubernetesClient client,
      ChartNodes brokers,
      Optional<ChartNodes> controllers,
      ReleaseObjects objects,
      ReleaseFindings findings) {
    ChartListeners listeners = ChartListeners.of(brokers);
    ReleaseFindings ofLogin = new ReleaseFindings();
    listeners.check(brokers, ofLogin);
    Optional<ChartSasl> sasl =
        ofLogin.obstacles().isEmpty()
            ? ChartSasl.read(brokers, listeners, name -> brokers.secret(client, name), ofLogin)
            : Optional.empty();
    findings.addAll(ofLogin);
    Optional<ReleaseKafka> running =
        ofLogin.obstacles().isEmpty()
            ? ReleaseKafka.read(
                PortForwardDialer.of(client, brokers.namespace()),
                brokers,
                listeners,
                sasl.map(ChartSasl::atBrokers).orElseGet(ListenerProtocol.Plaintext::new),
                findings)
            : Optional.empty();
    Optional<String> version = Versions.running(brokers, running.flatMap(ReleaseKafka::release));
    if (version.isEmpty() && running.isPresent()) {
      findings.refuse(
          brokers.place() + ", image",
          brokers.container().getImage(),
          "a tag with Kafka's version, such as 3.9.0-debian-12-r12, since the brokers are newer than this Slipway",
          "upgrade the release with such an image.tag");
    }
    return new KafkaTranslator(
        client,
        brokers,
        controllers,
        objects,
        sasl,
        running,
        version.or(brokers::versionOfChart).orElse(KafkaSpec.DEFAULT_VERSION),
        findings);
  }

  /** Returns the version that runs. */
  String version() {
    return version;
  }

  Optional<String> protocol() {
    return first()
        .filter(broker -> !brokers.hasRole("broker"))
        .map(broker -> broker.value(ProtocolSetting.NAME));
  }

  Optional<String> clusterId() {
    return running.filter(kafka -> brokers.hasRole("broker")).map(ReleaseKafka::clusterId);
  }

  int quorumMembers() {
    return running
        .filter(ReleaseKafka::hasDynamicQuorum)
        .map(kafka -> kafka.voters().size())
        .orElse(0);
  }

  String domain() {
    return first()
        .flatMap(broker -> Optional.ofNullable(advertised(broker).get(listeners.client())))
        .map(Endpoint::host)
        .filter(host -> host.contains(".svc."))
        .map(host -> host.replaceFirst(".*?\\.svc\\.", ""))
        .orElse("cluster.local");
  }

  private Map<String, BrokerSettings> byPod() {
    Map<String, BrokerSettings> own = new LinkedHashMap<>();
    running.ifPresent(
        kafka -> brokers.names().forEach(pod -> own.put(pod, kafka.settings().get(pod))));
    return own;
  }

  private Optional<BrokerSettings> first() {
    return byPod().values().stream().findFirst();
  }

  private static Map<String, Endpoint> advertised(BrokerSettings broker) {
    return ChartListeners.addresses(broker.value("advertised.listeners"));
  }

  /**
   * Adds the brokers and their listeners.
   *
   * @param service the name of the chart's Service for clients
   */
  void addTo(ClusterSpec.Builder spec, String service) {
    KafkaSpec.Builder kafka =
        KafkaSpec.builder()
            .brokers(brokers.count())
            .version(Versions.afterKafka(version()))
            .settings(brokerSettings());
    NodeOptions options = new NodeOptions(brokers, findings);
    options.addTo(kafka);
    LayoutSpec.Builder layout = options.layout(firstBrokerId(), brokerFolder());
    Integer clientPort = listeners.ports().get(listeners.client());
    if (clientPort != null) {
      kafka.clientPort(clientPort);
      brokers.portName(clientPort).ifPresent(name -> layout.port(PortSpec.Use.CLIENT, name));
      objects
          .clientService(brokers, service, kept -> kept.getPort().equals(clientPort), findings)
          .ifPresent(layout::clientService);
    }
    Integer internalPort = listeners.ports().get(listeners.internal());
    if (internalPort != null) {
      kafka.internalPort(internalPort);
      brokers.portName(internalPort).ifPresent(name -> layout.port(PortSpec.Use.INTERNAL, name));
    }
    listeners.addTo(layout);
    addControllerPort(brokers, layout);
    List<ListenerSpec> external =
        running.isPresent() && hasAddressesOfChart()
            ? listeners.external().stream().flatMap(name -> external(name).stream()).toList()
            : List.of();
    external.forEach(spec::listener);
    layout.shortLoadBalancerNames(
        external.stream()
            .anyMatch(listener -> listener.exposure() instanceof LoadBalancerPerBroker));
    if (sasl.isPresent()) {
      PasswordCheck passwords = new PasswordCheck(client, brokers, listeners, findings);
      SaslSpec users = running.isPresent() ? passwords.verify(sasl.get()) : sasl.get().spec();
      kafka.sasl(ChartSasl.limited(users, external.stream().map(ListenerSpec::name).toList()));
    }
    running.ifPresent(state -> state.topics().forEach(kafka::topic));
    spec.kafka(kafka.layout(layout.build()).build());
  }

  private Map<String, String> brokerSettings() {
    Map<String, BrokerSettings> byPod = byPod();
    BrokerSettings declared = new BrokerSettings(brokers.settings(), brokers.settings());
    brokers.names().forEach(pod -> byPod.putIfAbsent(pod, declared));
    Map<String, String> selected =
        settings.ofBrokers(byPod, running.map(ReleaseKafka::internalReplicas).orElse(Map.of()));
    if (protocol().isPresent() && !selected.containsKey("zookeeper.connection.timeout.ms")) {
      findings.omit(Impact.OTHER, "a starting broker will wait up to two minutes for ZooKeeper");
    }
    return selected;
  }

  private String brokerFolder() {
    return folder(brokers, first().map(BrokerSettings::configured).orElse(brokers.settings()));
  }

  private static String folder(ChartNodes nodes, Map<String, String> settings) {
    return settings.getOrDefault(
        "log.dirs", settings.getOrDefault("log.dir", nodes.setting("log.dirs")));
  }

  private static void addControllerPort(ChartNodes nodes, LayoutSpec.Builder layout) {
    Integer port = ChartListeners.of(nodes).ports().get(ChartListeners.CONTROLLER);
    if (port != null && nodes.hasRole("controller")) {
      layout.port(PortSpec.Use.CONTROLLER, nodes.portName(port).orElse("controller"), port);
    }
  }

  private static int declaredFirstId(ChartNodes nodes) {
    return nodes
        .variable("KAFKA_MIN_ID")
        .filter(text -> text.matches("\\d{1,9}"))
        .map(Integer::parseInt)
        .orElse(0);
  }

  private int firstBrokerId() {
    if (running.isEmpty()) {
      return declaredFirstId(brokers);
    }
    Map<String, Integer> ids = running.get().ids();
    List<Integer> own =
        brokers.names().stream().map(pod -> Objects.requireNonNull(ids.get(pod))).toList();
    if (!own.equals(consecutive(own.get(0), own.size()))) {
      findings.refuse(
          brokers.place() + ", ids of the brokers",
          own,
          "a first id plus the ordinal of each pod",
          ReleaseFindings.COPY);
    }
    Set<String> others = new TreeSet<>(ids.keySet());
    Stream.concat(Stream.of(brokers), controllers.stream())
        .forEach(nodes -> nodes.names().forEach(others::remove));
    if (!others.isEmpty()) {
      findings.refuse(
          "brokers outside the release",
          others,
          "The cluster has brokers that are not part of the release (ids: {value}).",
          "move their partitions to the brokers of the release, wait until the reassignment has ended, and then stop the outside brokers");
    }
    return own.get(0);
  }

  private static List<Integer> consecutive(int first, int count) {
    return IntStream.range(first, first + count).boxed().toList();
  }

  private String host(ChartNodes nodes, String pod) {
    return pod
        + "."
        + nodes.set().getSpec().getServiceName()
        + "."
        + nodes.namespace()
        + ".svc."
        + domain();
  }

  /**
   * Checks that the brokers run with the declared listeners, at the addresses that a plan gives
   * them.
   */
  private boolean hasAddressesOfChart() {
    int before = findings.obstacles().size();
    for (Map.Entry<String, BrokerSettings> broker : byPod().entrySet()) {
      String host = host(brokers, broker.getKey());
      if (!isAsPlanned(broker.getValue(), host)) {
        findings.refuse(
            "advertised listeners of " + broker.getKey(),
            broker.getValue().value("advertised.listeners"),
            "all of %s, and the host %s for %s and %s"
                .formatted(
                    listeners.ports().keySet(), host, listeners.client(), listeners.internal()),
            "upgrade the release without advertisedListeners, and use externalAccess for other addresses");
      }
    }
    return findings.obstacles().size() == before;
  }

  private boolean isAsPlanned(BrokerSettings broker, String host) {
    Map<String, Endpoint> advertised = advertised(broker);
    Set<String> bound = ChartListeners.addresses(broker.value("listeners")).keySet();
    return advertised.keySet().containsAll(listeners.external())
        && bound.equals(listeners.ports().keySet())
        && Stream.of(listeners.client(), listeners.internal())
            .allMatch(
                name -> new Endpoint(host, listeners.port(name)).equals(advertised.get(name)));
  }

  private Optional<ListenerSpec> external(String name) {
    int port = listeners.port(name);
    brokers.portName(port).ifPresent(portName -> checkOtherServices(portName, port));
    List<Endpoint> addresses =
        byPod().values().stream()
            .map(broker -> Objects.requireNonNull(advertised(broker).get(name)))
            .toList();
    if (byPod().values().stream()
            .map(KafkaTranslator::advertised)
            .allMatch(own -> isAtPod(own, name))
        && !ChartListeners.name(name).equals(ListenerSpec.DEFAULT_NAME)) {
      return Optional.of(ListenerSpec.builder().name(ChartListeners.name(name)).port(port).build());
    }
    return new ExternalAccess(brokers, name, port, addresses, objects.services(), findings).read();
  }

  /** Checks whether a broker advertises a listener at the name of its pod, as that for clients. */
  private boolean isAtPod(Map<String, Endpoint> advertised, String name) {
    String host = Objects.requireNonNull(advertised.get(listeners.client())).host();
    return new Endpoint(host, listeners.port(name)).equals(advertised.get(name));
  }

  private void checkOtherServices(String portName, int port) {
    List<String> own = objects.services().stream().map(one -> one.getMetadata().getName()).toList();
    for (Service service : PagedList.of(client.services().inNamespace(brokers.namespace()))) {
      if (!own.contains(service.getMetadata().getName())
          && brokers.isSelectedBy(service)
          && service.getSpec().getPorts().stream()
              .anyMatch(one -> portName.equals(one.getTargetPort().getStrVal()))) {
        findings.refuse(
            Ownership.named(service) + ", targetPort",
            portName,
            "a number, since new pods have another name for this port",
            "set targetPort to " + port);
      }
    }
  }

  /** Returns the quorum of a cluster without ZooKeeper. */
  MetadataQuorum kraft() {
    ChartNodes voters = controllers.orElse(brokers);
    int firstId =
        controllers.isEmpty()
            ? firstBrokerId()
            : running
                .flatMap(kafka -> kafka.voters().stream().findFirst())
                .orElseGet(() -> declaredFirstId(voters));
    if (running.isPresent() && voters.hasRole("controller")) {
      checkQuorum(running.get(), voters, firstId);
    }
    if (controllers.isEmpty()) {
      return new CombinedKraft();
    }
    KraftSpec.Builder kraft =
        KraftSpec.builder()
            .controllers(voters.count())
            .settings(settings.ofControllers(voters.settings(), brokerSettings()));
    NodeOptions options = new NodeOptions(voters, findings);
    options.addTo(kraft);
    LayoutSpec.Builder layout = options.layout(firstId, folder(voters, voters.settings()));
    addControllerPort(voters, layout);
    return kraft.layout(layout.build()).build();
  }

  private void checkQuorum(ReleaseKafka kafka, ChartNodes voters, int firstId) {
    int port = ChartListeners.of(voters).ports().getOrDefault(ChartListeners.CONTROLLER, 0);
    List<String> planned = new ArrayList<>();
    for (String pod : voters.names()) {
      planned.add((firstId + planned.size()) + "@" + host(voters, pod) + ":" + port);
    }
    String configured = first().orElseThrow().value("controller.quorum.voters");
    if (!kafka.voters().equals(consecutive(firstId, voters.count()))
        || (!kafka.hasDynamicQuorum()
            && !Set.copyOf(planned)
                .equals(Set.copyOf(List.of(configured.replace(" ", "").split(",", -1)))))) {
      findings.refuse(
          "controllers",
          kafka.hasDynamicQuorum() ? kafka.voters() : configured,
          String.join(",", planned),
          ReleaseFindings.COPY);
    }
    List<String> folders =
        List.of(
            brokerFolder(),
            controllers
                .map(nodes -> folder(nodes, nodes.settings()))
                .orElseGet(this::brokerFolder));
    ClusterIdCheck check =
        new ClusterIdCheck(kafka.clusterId(), version, folders, kafka.laggingVoters());
    storedClusterId(voters).ifPresent(stored -> check.run(voters, stored, findings));
  }

  private Optional<String> storedClusterId(ChartNodes voters) {
    for (String name : List.of("KAFKA_KRAFT_CLUSTER_ID", "KAFKA_CLUSTER_ID")) {
      Optional<String> id = voters.variable(name);
      if (id.isEmpty()) {
        id = voters.secretOf(name).map(key -> voters.secret(client, key.secret()).get(key.key()));
      }
      if (id.isPresent()) {
        return id;
      }
    }
    return Optional.empty();
  }
}
