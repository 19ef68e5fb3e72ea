package dev.slipway.exposure;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.Format;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.TextFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * An exposure with one Service of type LoadBalancer for each broker. Clients connect to the
 * Service's external address.
 *
 * <p>The brokers are reachable wherever the load balancers are. So a listener that needs no
 * credentials is refused without {@link #sourceRange} or {@link #openToAll}. This exposure costs
 * one load balancer for each broker, unless they {@linkplain #sharing share an address}. The
 * Kubernetes cluster needs a load balancer implementation that assigns addresses. No permission to
 * read nodes is needed.
 *
 * <p>Addresses are assigned after the Services are created, and brokers start without them. With
 * {@link #hostTemplate} or {@link #hosts}, brokers advertise DNS names from their start instead.
 * {@code docs/load-balancers.md} describes both cases.
 *
 * <p>If no port is specified, broker 0 has the listener's port and the other brokers the next ones.
 * The ports must differ if load balancers use the addresses of the Kubernetes nodes, as in k3s, or
 * share one address.
 *
 * <p>Objects are immutable: each option returns a copy.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/services-networking/service/#loadbalancer">Kubernetes:
 *     type LoadBalancer</a>
 */
@CheckReturnValue
@JsonAutoDetect(
    fieldVisibility = JsonAutoDetect.Visibility.NONE,
    getterVisibility = JsonAutoDetect.Visibility.NONE,
    isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public final class LoadBalancerPerBroker implements ExposureSpec {
  /** The name of this kind of exposure. */
  public static final String KIND = "load-balancer-per-broker";

  /** The placeholder for the broker's DNS name in {@link #brokerAnnotation}. */
  public static final String HOST = "{host}";

  static final LoadBalancerPerBroker UNSPECIFIED = new LoadBalancerPerBroker(new Draft());

  @JsonProperty("port")
  private final OptionalInt port;

  @JsonProperty("from")
  private final OptionalInt from;

  @JsonProperty("class")
  private final Optional<String> loadBalancerClass;

  @JsonProperty("annotations")
  private final Map<String, String> annotations;

  @JsonProperty("sourceRanges")
  private final List<String> sourceRanges;

  @JsonProperty("addresses")
  private final List<String> addresses;

  @JsonProperty("sharing")
  private final Optional<AddressSharing> sharing;

  @JsonProperty("local")
  private final boolean local;

  @JsonProperty("withoutNodePorts")
  private final boolean withoutNodePorts;

  @JsonProperty("host")
  private final Optional<HostSource> host;

  // Left out if empty, so that the stored plan of an existing cluster stays the same.
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  @JsonProperty("brokerAnnotations")
  private final Map<String, String> brokerAnnotations;

  @JsonProperty("bootstrap")
  private final Optional<String> bootstrap;

  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  @JsonProperty("withBootstrap")
  private final boolean withBootstrap;

  @JsonProperty("bootstrapAddress")
  private final Optional<String> bootstrapAddress;

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  @JsonProperty("bootstrapAnnotations")
  private final Map<String, String> bootstrapAnnotations;

  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  @JsonProperty("openToAll")
  private final boolean openToAll;

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  private LoadBalancerPerBroker(Draft draft) {
    this.port = draft.port;
    this.from = draft.from;
    this.loadBalancerClass = draft.loadBalancerClass.map(TextFormat.LABEL_KEY::normalize);
    this.annotations = ExposureValidation.normalized(draft.annotations, TextFormat.FREE_TEXT);
    this.sourceRanges = draft.sourceRanges.stream().map(TextFormat.CIDR::normalize).toList();
    this.addresses = draft.addresses.stream().map(TextFormat.IP_ADDRESS::normalize).toList();
    this.sharing = draft.sharing;
    this.local = draft.local;
    this.openToAll = draft.openToAll;
    this.withoutNodePorts = draft.withoutNodePorts;
    this.host = draft.host;
    this.brokerAnnotations =
        ExposureValidation.normalized(draft.brokerAnnotations, TextFormat.FREE_TEXT);
    this.bootstrap = draft.bootstrap.map(TextFormat.HOST::normalize);
    this.withBootstrap = draft.withBootstrap;
    this.bootstrapAddress = draft.bootstrapAddress.map(TextFormat.IP_ADDRESS::normalize);
    this.bootstrapAnnotations =
        ExposureValidation.normalized(draft.bootstrapAnnotations, TextFormat.FREE_TEXT);
    LoadBalancerChecks.requireHosts(host, brokerAnnotations);
    LoadBalancerChecks.requireBootstrap(hasBootstrap(), bootstrapAnnotations, from);
    port.ifPresent(number -> ExposureValidation.requirePort("port of the load balancers", number));
    from.ifPresent(
        number -> ExposureValidation.requirePort("first port of the load balancers", number));
    LoadBalancerChecks.requireSharable(sharing, local, port);
  }

  private boolean hasBootstrap() {
    return withBootstrap || bootstrap.isPresent() || bootstrapAddress.isPresent();
  }

  private LoadBalancerPerBroker with(Consumer<Draft> change) {
    Draft draft = new Draft(this);
    change.accept(draft);
    return new LoadBalancerPerBroker(draft);
  }

  /**
   * Sets the same port for all load balancers. Their addresses must differ. If unspecified, each
   * broker has its own port.
   *
   * @throws IllegalArgumentException if {@code port} is not a valid port
   * @throws IllegalStateException if the port is already set or addresses are shared
   */
  public LoadBalancerPerBroker port(int port) {
    requireUnset("port of the load balancers", port);
    return with(draft -> draft.port = OptionalInt.of(port));
  }

  /**
   * Sets one port for each broker: {@code port} for broker 0 and {@code port + i} for broker {@code
   * i}. If unspecified, the first port is the one at which the brokers listen.
   *
   * @throws IllegalArgumentException if {@code port} is not a valid port
   * @throws IllegalStateException if the port is already set
   */
  public LoadBalancerPerBroker from(int port) {
    requireUnset("first port of the load balancers", port);
    return with(draft -> draft.from = OptionalInt.of(port));
  }

  private void requireUnset(String what, int value) {
    ExposureValidation.requireUnset(what, value, port);
    ExposureValidation.requireUnset(what, value, from);
  }

  /**
   * Adds an annotation to every Service. Cloud providers use annotations to configure load
   * balancers.
   *
   * @throws IllegalStateException if it is already set
   */
  public LoadBalancerPerBroker annotation(String key, String value) {
    return with(draft ->
        draft.annotations = ExposureValidation.withEntry("annotation", annotations, key, value));
  }

  /**
   * Sets a template for the DNS names that brokers advertise, where {@value HostSource.Template#ID}
   * stands for the broker's id, such as {@code broker-{id}.kafka.example.com}. If unspecified, they
   * advertise the addresses of their load balancers.
   *
   * @throws IllegalArgumentException if {@value HostSource.Template#ID} is missing
   * @throws IllegalStateException if the hosts are already set
   */
  public LoadBalancerPerBroker hostTemplate(String template) {
    return hostsFrom(new HostSource.Template(template));
  }

  /**
   * Sets the DNS names that brokers advertise: one for each broker, in the order of their ids, or
   * one for all if they share an address. If unspecified, they advertise the addresses of their
   * load balancers.
   *
   * @throws IllegalStateException if the hosts are already set
   */
  public LoadBalancerPerBroker hosts(String... hosts) {
    return hostsFrom(
        hosts.length == 1
            ? new HostSource.OneForAll(hosts[0])
            : new HostSource.OneEach(List.of(hosts)));
  }

  private LoadBalancerPerBroker hostsFrom(HostSource source) {
    host.ifPresent(before -> {
      throw new IllegalStateException(
          "host is set twice, to "
              + HostOptions.describe(before)
              + " and to "
              + HostOptions.describe(source)
              + ". Call either "
              + Option.HOSTS
              + " or "
              + Option.HOST_TEMPLATE
              + ", and only once.");
    });
    return with(draft -> draft.host = Optional.of(source));
  }

  /**
   * Adds an annotation with a separate value to the Service of each broker. In the value, {@value
   * HostSource.Template#ID} stands for the broker's id and {@value #HOST} for its DNS name. It
   * replaces an {@link #annotation} with the same key.
   *
   * @throws IllegalStateException if it is already set, or has {@value #HOST} before the hosts are
   *     set
   */
  public LoadBalancerPerBroker brokerAnnotation(String key, String template) {
    return with(draft ->
        draft.brokerAnnotations =
            ExposureValidation.withEntry("brokerAnnotation", brokerAnnotations, key, template));
  }

  /**
   * Adds a load balancer that leads to any ready broker, so that the bootstrap address of clients
   * stays the same when brokers are added or removed. It has the port of {@link #port}, or else the
   * one below that of broker 0. If unspecified, clients bootstrap from the brokers' addresses.
   *
   * <p>It has the source ranges, the class, the traffic policy and each {@link #annotation} of the
   * brokers' load balancers, but no {@link #brokerAnnotation}. A deployment waits for its address,
   * and adds it to the certificates. An embedded cluster has no such address.
   */
  public LoadBalancerPerBroker withBootstrap() {
    return with(draft -> draft.withBootstrap = true);
  }

  /**
   * Adds a {@linkplain #withBootstrap bootstrap load balancer} that requests an IP address, as
   * {@link #addresses} does for the brokers. If unspecified, it has the address that the brokers
   * share, or any.
   *
   * @throws IllegalStateException if it is already set
   */
  public LoadBalancerPerBroker bootstrapAddress(String address) {
    ExposureValidation.requireUnset("bootstrapAddress", address, bootstrapAddress);
    return with(draft -> draft.bootstrapAddress = Optional.of(address));
  }

  /**
   * Adds a {@linkplain #withBootstrap bootstrap load balancer} that clients reach by a DNS name. If
   * unspecified, no bootstrap load balancer has a name.
   *
   * @param host the DNS name that leads to this load balancer
   * @throws IllegalStateException if it is already set
   */
  public LoadBalancerPerBroker bootstrap(String host) {
    ExposureValidation.requireUnset("bootstrap", host, bootstrap);
    return with(draft -> draft.bootstrap = Optional.of(host));
  }

  /**
   * Adds an annotation to the Service of the {@linkplain #withBootstrap bootstrap load balancer}
   * only. It replaces an {@link #annotation} with the same key.
   *
   * @throws IllegalStateException if it is already set, or there is no such load balancer
   */
  public LoadBalancerPerBroker bootstrapAnnotation(String key, String value) {
    return with(draft ->
        draft.bootstrapAnnotations =
            ExposureValidation.withEntry("bootstrapAnnotation", bootstrapAnnotations, key, value));
  }

  /**
   * Sets the load balancer class, for Kubernetes clusters with several. If unspecified, the default
   * class is used. This requires Kubernetes 1.22. Kubernetes does not allow changes to the class of
   * a Service.
   *
   * <p>If a Service exists with another class, the deployment is refused before it changes
   * anything. The error names the Services to delete first.
   *
   * @throws IllegalStateException if it is already set
   */
  public LoadBalancerPerBroker loadBalancerClass(String name) {
    ExposureValidation.requireUnset("loadBalancerClass", name, loadBalancerClass);
    return with(draft -> draft.loadBalancerClass = Optional.of(name));
  }

  /**
   * Adds a range of client addresses that may connect, such as {@code 10.0.0.0/8}. If unspecified,
   * all may.
   */
  public LoadBalancerPerBroker sourceRange(String cidr) {
    List<String> more = new ArrayList<>(sourceRanges);
    more.add(cidr);
    return with(draft -> draft.sourceRanges = more);
  }

  /**
   * States that everybody who reaches the load balancers may use the port without credentials. It
   * changes no Service. If unspecified, a deployment refuses a new load balancer that needs no
   * credentials and has no {@link #sourceRange}.
   */
  public LoadBalancerPerBroker openToAll() {
    return with(draft -> draft.openToAll = true);
  }

  /**
   * Sets the requested addresses of the load balancers, in the brokers' order, or one address for
   * all if they share it. If unspecified, any address is used.
   *
   * @throws IllegalStateException if the addresses are already set
   * @see <a
   *     href="https://kubernetes.io/docs/reference/kubernetes-api/service-resources/service-v1/">
   *     Kubernetes: loadBalancerIP, which some clouds ignore for an annotation of their own</a>
   */
  public LoadBalancerPerBroker addresses(String... fixed) {
    if (!addresses.isEmpty()) {
      throw new IllegalStateException(
          "addresses is set twice, to "
              + String.join(", ", addresses)
              + " and to "
              + String.join(", ", fixed)
              + ". Set it only once.");
    }
    return with(draft -> draft.addresses = List.of(fixed));
  }

  /**
   * Lets all brokers share one address, with the method that the load balancer implementation
   * supports. If unspecified, the implementation assigns the addresses.
   *
   * @throws IllegalStateException if it is already set, or can't be combined with {@link #local} or
   *     {@link #port}
   */
  public LoadBalancerPerBroker sharing(AddressSharing by) {
    ExposureValidation.requireUnset("sharing", by, sharing);
    return with(draft -> draft.sharing = Optional.of(by));
  }

  /**
   * Sends traffic only to the broker on the same Kubernetes node ({@code externalTrafficPolicy:
   * Local}). That saves a hop and keeps the clients' addresses. If unspecified, every node forwards
   * to every broker.
   *
   * @throws IllegalStateException if the addresses are shared with MetalLB, which does not support
   *     this
   */
  public LoadBalancerPerBroker local() {
    return with(draft -> draft.local = true);
  }

  /**
   * Disables the additional NodePorts, which are not needed by load balancers that connect to the
   * pods directly. If unspecified, there is one for each broker. Kubernetes before 1.22 assigns
   * them in any case.
   */
  public LoadBalancerPerBroker withoutNodePorts() {
    return with(draft -> draft.withoutNodePorts = true);
  }

  /** Returns the annotations that {@link #annotation} has added. */
  @Format(keys = TextFormat.LABEL_KEY, value = TextFormat.FREE_TEXT) public Map<String, String> annotations() {
    return Map.copyOf(annotations);
  }

  /** Returns the annotations that {@link #brokerAnnotation} has added, with their placeholders. */
  @Format(keys = TextFormat.LABEL_KEY, value = TextFormat.FREE_TEXT) public Map<String, String> brokerAnnotations() {
    return brokerAnnotations;
  }

  /** Returns the annotations that {@link #bootstrapAnnotation} has added. */
  @Format(keys = TextFormat.LABEL_KEY, value = TextFormat.FREE_TEXT) public Map<String, String> bootstrapAnnotations() {
    return bootstrapAnnotations;
  }

  /**
   * Returns all annotations of a broker's Service, with the placeholders replaced.
   *
   * @param ordinal the index of the broker, from 0 on
   * @param id the id of the broker
   */
  public Map<String, String> annotationsOfBroker(int ordinal, int id) {
    String name = host.flatMap(hosts -> hosts.given(ordinal, id)).orElse("");
    Map<String, String> all = new TreeMap<>(annotations);
    brokerAnnotations.forEach((key, template) ->
        all.put(
            key,
            template.replace(HostSource.Template.ID, Integer.toString(id)).replace(HOST, name)));
    return all;
  }

  /** Returns all annotations of the Service of the bootstrap load balancer. */
  public Map<String, String> annotationsOfBootstrap() {
    Map<String, String> all = new TreeMap<>(annotations);
    all.putAll(bootstrapAnnotations);
    return all;
  }

  /** Returns the load balancer class, if one is set. */
  @Format(TextFormat.LABEL_KEY) public Optional<String> loadBalancerClass() {
    return loadBalancerClass;
  }

  /** Returns the ranges of client addresses that may connect, or an empty list for all. */
  @Override
  @Format(TextFormat.CIDR) public List<String> sourceRanges() {
    return sourceRanges;
  }

  @Override
  public boolean declaresOpenToAll() {
    return openToAll;
  }

  /** Returns the requested addresses, or an empty list for any. */
  @Format(TextFormat.IP_ADDRESS) public List<String> addresses() {
    return addresses;
  }

  /** Returns the requested address of a broker's load balancer, if one is set. */
  public Optional<String> address(int broker) {
    if (addresses.size() == 1 && sharing.isPresent()) {
      return Optional.of(addresses.get(0));
    }
    return broker < addresses.size() ? Optional.of(addresses.get(broker)) : Optional.empty();
  }

  /** Returns the address that {@link #bootstrapAddress(String)} has set. */
  @Format(TextFormat.IP_ADDRESS) public Optional<String> bootstrapAddress() {
    return bootstrapAddress;
  }

  /** Returns the method by which the brokers share one address, if one is set. */
  public Optional<AddressSharing> sharing() {
    return sharing;
  }

  /**
   * Checks whether traffic goes only to the broker on the same Kubernetes node, see {@link #local}.
   */
  public boolean isLocal() {
    return local;
  }

  /** Checks whether the Services have additional NodePorts, see {@link #withoutNodePorts()}. */
  public boolean hasNodePorts() {
    return !withoutNodePorts;
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public ExposureNeeds.LoadBalancerOfOwn needs() {
    return new ExposureNeeds.LoadBalancerOfOwn(
        port.isPresent() ? port : from,
        port.isPresent() ? 0 : 1,
        !withoutNodePorts,
        host,
        bootstrap,
        hasBootstrap() && bootstrap.isEmpty());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof LoadBalancerPerBroker that && parts().equals(that.parts());
  }

  @Override
  public int hashCode() {
    return parts().hashCode();
  }

  private List<Object> parts() {
    return List.of(
        port,
        from,
        loadBalancerClass,
        annotations,
        sourceRanges,
        addresses,
        sharing,
        local,
        withoutNodePorts,
        host,
        brokerAnnotations,
        bootstrap,
        withBootstrap,
        bootstrapAddress,
        bootstrapAnnotations,
        openToAll);
  }

  /** Returns the kind and its options in the syntax of Java. */
  @Override
  public String toString() {
    ExposureValidation words =
        ExposureValidation.words(KIND).number("port", port).number("from", from);
    words
        .entries("annotation", annotations)
        .words(host.map(HostOptions::describe))
        .entries("brokerAnnotation", brokerAnnotations)
        .words(bootstrap.map(name -> "bootstrap(" + name + ")"))
        .words(withBootstrap ? Optional.of("withBootstrap()") : Optional.empty())
        .words(bootstrapAddress.map(address -> "bootstrapAddress(" + address + ")"))
        .entries("bootstrapAnnotation", bootstrapAnnotations);
    words.words(loadBalancerClass.map(name -> "loadBalancerClass(" + name + ")"));
    sourceRanges.forEach(range -> words.words(Optional.of("sourceRange(" + range + ")")));
    return words
        .words(
            addresses.isEmpty()
                ? Optional.empty()
                : Optional.of("addresses(" + String.join(", ", addresses) + ")"))
        .words(sharing.map(by -> "sharing(" + by + ")"))
        .words(openToAll ? Optional.of("openToAll()") : Optional.empty())
        .words(local ? Optional.of("local()") : Optional.empty())
        .words(withoutNodePorts ? Optional.of("withoutNodePorts()") : Optional.empty())
        .toString();
  }

  /** A mutable copy of the options. Options that are missing in JSON are unspecified. */
  private static final class Draft {
    @JsonProperty("port")
    private OptionalInt port = OptionalInt.empty();

    @JsonProperty("from")
    private OptionalInt from = OptionalInt.empty();

    @JsonProperty("class")
    private Optional<String> loadBalancerClass = Optional.empty();

    @JsonProperty("annotations")
    private Map<String, String> annotations = Map.of();

    @JsonProperty("sourceRanges")
    private List<String> sourceRanges = List.of();

    @JsonProperty("addresses")
    private List<String> addresses = List.of();

    @JsonProperty("sharing")
    private Optional<AddressSharing> sharing = Optional.empty();

    @JsonProperty("local")
    private boolean local;

    @JsonProperty("withoutNodePorts")
    private boolean withoutNodePorts;

    @JsonProperty("host")
    private Optional<HostSource> host = Optional.empty();

    @JsonProperty("brokerAnnotations")
    private Map<String, String> brokerAnnotations = Map.of();

    @JsonProperty("bootstrap")
    private Optional<String> bootstrap = Optional.empty();

    @JsonProperty("withBootstrap")
    private boolean withBootstrap;

    @JsonProperty("bootstrapAddress")
    private Optional<String> bootstrapAddress = Optional.empty();

    @JsonProperty("bootstrapAnnotations")
    private Map<String, String> bootstrapAnnotations = Map.of();

    @JsonProperty("openToAll")
    private boolean openToAll;

    Draft() {}

    Draft(LoadBalancerPerBroker value) {
      port = value.port;
      from = value.from;
      loadBalancerClass = value.loadBalancerClass;
      annotations = value.annotations;
      sourceRanges = value.sourceRanges;
      addresses = value.addresses;
      sharing = value.sharing;
      local = value.local;
      openToAll = value.openToAll;
      withoutNodePorts = value.withoutNodePorts;
      host = value.host;
      brokerAnnotations = value.brokerAnnotations;
      bootstrap = value.bootstrap;
      withBootstrap = value.withBootstrap;
      bootstrapAddress = value.bootstrapAddress;
      bootstrapAnnotations = value.bootstrapAnnotations;
    }
  }
}
