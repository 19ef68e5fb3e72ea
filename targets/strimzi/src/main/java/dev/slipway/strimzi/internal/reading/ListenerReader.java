package dev.slipway.strimzi.internal.reading;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.identity.Issuer;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.render.template.ResourceField;
import dev.slipway.strimzi.internal.rendering.ResourceRenderer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads {@code spec.kafka.listeners}. The first internal one becomes the listener CLIENT. */
final class ListenerReader {
  private static final String CLIENT = "client";
  private static final String INTERNAL = "internal";

  /** The listeners for clients, by their names in the specification. */
  private final Map<String, ResourceField> ofClients = new LinkedHashMap<>();

  private final List<ResourceField> all;
  private final ResourceField kafka;
  private final String namespace;
  private final List<ResourceField> omitted = new ArrayList<>();
  private boolean restrictsBrokers;
  private final Set<Integer> ports = new HashSet<>();

  ListenerReader(ResourceField kafka, String namespace) {
    ResourceField listeners = kafka.get("spec", "kafka", "listeners");
    this.kafka = kafka;
    this.namespace = namespace;
    all = listeners.items();
    if (all.isEmpty()) {
      throw listeners.invalid("at least one listener");
    }
    all.forEach(listener -> ports.add(port(listener)));
  }

  private static int port(ResourceField listener) {
    return listener.get("port").number(1).orElseThrow(() -> listener.get("port").invalid("a port"));
  }

  private int freePort(int from) {
    return IntStream.iterate(from, port -> port + 1).filter(ports::add).findFirst().orElseThrow();
  }

  /** Sets the ports of the brokers, and adds the other listeners to the cluster. */
  void read(KafkaSpec.Builder kafka, ClusterSpec.Builder cluster, List<Integer> brokerIds) {
    List<ResourceField> inside =
        all.stream().filter(listener -> listener.get("type").required().equals(INTERNAL)).toList();
    Optional<ResourceField> client =
        inside.stream().min(Comparator.comparing(listener -> !name(listener).equals(CLIENT)));
    Optional<ResourceField> internal =
        inside.stream()
            .filter(listener -> isRendered() && name(listener).equals(INTERNAL))
            .filter(listener -> client.map(ListenerReader::name).equals(Optional.of(CLIENT)))
            .findFirst();
    kafka.clientPort(
        client.map(ListenerReader::port).orElseGet(() -> freePort(KafkaSpec.DEFAULT_CLIENT_PORT)));
    kafka.internalPort(
        internal
            .map(ListenerReader::port)
            .orElseGet(() -> freePort(KafkaSpec.DEFAULT_INTERNAL_PORT)));
    for (ResourceField listener : all) {
      if (client.equals(Optional.of(listener))) {
        add(CLIENT, listener);
      } else if (internal.equals(Optional.of(listener))) {
        listener.get("authentication", "type").consume("tls");
        listener.get("tls").consume(Boolean.toString(listener.get("authentication").exists()));
        restrictsBrokers = listener.get("networkPolicyPeers").exists();
        listener.get("networkPolicyPeers").skip();
      } else {
        read(listener, brokerIds).ifPresent(cluster::listener);
      }
    }
    new PeerReader(namespace).read(ofClients, restrictsBrokers).ifPresent(cluster::networkPolicies);
  }

  private Optional<ListenerSpec> read(ResourceField listener, List<Integer> brokerIds) {
    boolean isForPods = isForPods(listener);
    boolean isTaken =
        Set.of(CLIENT, INTERNAL, "controller").contains(name(listener))
            || (isForPods && name(listener).equals(ListenerSpec.DEFAULT_NAME));
    String name = isTaken ? freeName(name(listener)) : name(listener);
    ListenerSpec.Builder read = ListenerSpec.builder().name(name).port(port(listener));
    if (!isForPods) {
      Optional<ExposureSpec> exposure =
          listener.guarded(
              () -> new ExposureReader(listener, brokerIds, namespace, isRendered()).read());
      if (exposure.isEmpty()) {
        omitted.add(listener);
        listener.omit(
            "the listener is left out"
                + listener
                    .get("authentication", "type")
                    .peek()
                    .map(type -> " with its authentication " + PrintableText.of(type))
                    .orElse("")
                + ", since Slipway needs the host names of its routes; set configuration.bootstrap.host and configuration.hostTemplate");
        return Optional.empty();
      }
      read.exposure(exposure.get());
    }
    add(name, listener);
    return Optional.of(read.build());
  }

  private String freeName(String taken) {
    return IntStream.iterate(2, number -> number + 1)
        .mapToObj(number -> taken + number)
        .filter(name -> all.stream().noneMatch(listener -> name(listener).equals(name)))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Checks whether a listener needs no exposure. Slipway renders forwarded ports in the same way.
   */
  private boolean isForPods(ResourceField listener) {
    ResourceField metadata = kafka.get("metadata");
    String marked = metadata.get("annotations", ResourceRenderer.POD_LISTENERS).peek().orElse("");
    return listener.get("type").is(INTERNAL)
        && (!isRendered() || List.of(marked.split(" ", -1)).contains(name(listener)));
  }

  private boolean isRendered() {
    return kafka.get("metadata", "labels", InternalLabels.MANAGED_BY).is(InternalLabels.SLIPWAY);
  }

  private static String name(ResourceField listener) {
    return listener.get("name").required();
  }

  private void add(String name, ResourceField listener) {
    ofClients.put(name, listener);
    if (!name.equals(name(listener))) {
      listener.get("name").note("the specification calls this listener " + name);
    }
    listener.get("tls").consume("false");
  }

  /** Checks whether clients authenticate at some listener. */
  boolean authenticates() {
    return Stream.concat(ofClients.values().stream(), omitted.stream())
        .anyMatch(listener -> listener.get("authentication").exists());
  }

  /** Checks whether some listener uses TLS. */
  boolean encrypts() {
    return all.stream().anyMatch(listener -> listener.get("tls").is("true"));
  }

  /** Checks whether some listener admits clients without credentials. */
  boolean admitsAnonymous() {
    return ofClients.values().stream()
        .anyMatch(listener -> !listener.get("authentication").exists());
  }

  /**
   * Returns the encryption and authentication of the listeners.
   *
   * @param isOpen whether listeners are without authentication by default
   */
  List<ListenerSecuritySpec> security(boolean isOpen) {
    List<ListenerSecuritySpec> read = new ArrayList<>();
    ofClients.forEach((name, listener) -> {
      ListenerSecuritySpec.Builder options = ListenerSecuritySpec.builder().name(name);
      if (!isOpen) {
        new AuthenticationReader(kafka, listener.get("authentication")).read(options);
      }
      readEncryption(listener, options);
      ListenerSecuritySpec built = listener.guarded(options::build);
      if (hasFurtherIssuer(built, read)) {
        listener
            .get("authentication", "type")
            .omit(
                "the users belong to the first provider or CA, so this one has none; add "
                    + Option.ISSUER
                    + " to its users");
      }
      read.add(built);
    });
    read.removeIf(
        options -> options.equals(ListenerSecuritySpec.builder().name(options.name()).build()));
    return read;
  }

  private static boolean hasFurtherIssuer(
      ListenerSecuritySpec listener, List<ListenerSecuritySpec> earlier) {
    Optional<Issuer> own = Issuer.of(listener);
    return own.isPresent()
        && earlier.stream()
            .flatMap(other -> Issuer.of(other).stream())
            .filter(issuer -> issuer.kind() == own.get().kind())
            .limit(1)
            .anyMatch(first -> !first.equals(own.get()));
  }

  private static void readEncryption(ResourceField listener, ListenerSecuritySpec.Builder options) {
    if (!listener.get("tls").consume("true")) {
      options.plaintext("as under Strimzi");
      return;
    }
    Optional<ResourceField> bootstrap = ExposureReader.bootstrapHost(listener);
    listener.get("configuration", "bootstrap", "alternativeNames").items().stream()
        .filter(host -> bootstrap.filter(host::hasContentOf).isEmpty())
        .forEach(host -> options.host(host.required()));
    ResourceField certificate = listener.get("configuration", "brokerCertChainAndKey");
    if (certificate.get("certificate").consume("tls.crt")
        && certificate.get("key").consume("tls.key")) {
      options.certificate(certificate.get("secretName").required());
    }
  }
}
