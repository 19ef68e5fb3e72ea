package dev.slipway.exposure;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.text.InvalidValueException;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.Format;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.TextFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An exposure with one port of one load balancer for all brokers. A proxy reads the host name in
 * the TLS handshake (SNI), and passes the encrypted connection to the broker with that name.
 *
 * <p>The brokers are reachable wherever the proxy is. This exposure costs a Service of type
 * ClusterIP and a route for each broker and for the bootstrap name, and the permissions to {@code
 * get}, {@code list}, {@code watch}, {@code create}, {@code patch} and {@code delete} such routes.
 * Slipway creates neither the proxy nor DNS records. A deployment waits until the routes are
 * accepted. The listener needs TLS, and its certificate gets all host names.
 *
 * <p>A deployment changes running brokers only after the routes are accepted, and reports why a
 * route isn't. {@code verify()} checks that each name leads to its broker.
 *
 * <p>Objects are immutable: each option returns a copy.
 *
 * @see <a href="https://gateway-api.sigs.k8s.io/guides/tls/">Gateway API: TLS configuration</a>
 */
@CheckReturnValue
@JsonAutoDetect(
    fieldVisibility = JsonAutoDetect.Visibility.NONE,
    getterVisibility = JsonAutoDetect.Visibility.NONE,
    isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public final class TlsPassthrough implements ExposureSpec {
  /** The name of this kind of exposure. */
  public static final String KIND = "tls-passthrough";

  /** The port that clients connect to if none is set. */
  public static final int DEFAULT_PORT = 443;

  private static final String PORT = "port of the proxy";

  @JsonProperty("bootstrap")
  private final String bootstrap;

  @JsonProperty("host")
  private final HostSource host;

  @JsonProperty("route")
  private final RouteType routeType;

  @JsonProperty("gatewayNamespace")
  private final Optional<String> gatewayNamespace;

  @JsonProperty("gateway")
  private final Optional<String> gateway;

  @JsonProperty("sectionName")
  private final Optional<String> sectionName;

  @JsonProperty("ingressClass")
  private final Optional<String> ingressClass;

  @JsonProperty("port")
  private final OptionalInt port;

  @JsonProperty("labels")
  private final Map<String, String> labels;

  @JsonProperty("annotations")
  private final Map<String, String> annotations;

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  private TlsPassthrough(Draft draft) {
    this.bootstrap = TextFormat.HOST.normalize(required("bootstrap", draft.bootstrap));
    this.host = required("host", draft.host);
    this.routeType = required("route", draft.route);
    this.gatewayNamespace = draft.gatewayNamespace.map(TextFormat.NAMESPACE::normalize);
    this.gateway = draft.gateway.map(TextFormat.OBJECT_NAME::normalize);
    this.sectionName = draft.sectionName.map(TextFormat.OBJECT_NAME::normalize);
    this.ingressClass = draft.ingressClass.map(TextFormat.OBJECT_NAME::normalize);
    this.port = draft.port;
    this.labels = ExposureValidation.normalized(draft.labels, TextFormat.LABEL_VALUE);
    this.annotations = ExposureValidation.normalized(draft.annotations, TextFormat.FREE_TEXT);
    port.ifPresent(number -> ExposureValidation.requirePort(PORT, number));
    if (!(host instanceof HostSource.Template)) {
      throw new InvalidValueException("host", HostOptions.describe(host), "a template");
    }
    requireFor(RouteType.TLS_ROUTE, "gatewayNamespace", gatewayNamespace);
    requireFor(RouteType.TLS_ROUTE, "gateway", gateway);
    requireFor(RouteType.INGRESS, "ingressClass", ingressClass);
    if (sectionName.isPresent()) {
      requireFor(RouteType.TLS_ROUTE, "sectionName", sectionName);
    }
  }

  private static <T> T required(String option, Optional<T> value) {
    return value.orElseThrow(() ->
        new IllegalArgumentException(
            option + " is missing. TLS passthrough requires this option."));
  }

  private void requireFor(RouteType type, String option, Optional<String> value) {
    if (value.isPresent() != (routeType == type)) {
      throw new IllegalArgumentException(
          option
              + (value.isPresent()
                  ? " applies only to the route "
                      + type
                      + ", not to "
                      + routeType
                      + ". Remove this option."
                  : " is missing. The route " + type + " requires this option."));
    }
  }

  private TlsPassthrough with(Consumer<Draft> change) {
    Draft draft = new Draft(this);
    change.accept(draft);
    return new TlsPassthrough(draft);
  }

  /**
   * Sets the port of the proxy, which brokers advertise. If unspecified, {@value #DEFAULT_PORT}.
   *
   * @throws IllegalArgumentException if {@code port} is not a valid port
   * @throws IllegalStateException if it is already set
   */
  public TlsPassthrough port(int port) {
    ExposureValidation.requireUnset(PORT, port, this.port);
    return with(draft -> draft.port = OptionalInt.of(port));
  }

  /**
   * Adds a label to every route, such as one by which a controller selects its routes.
   *
   * @throws IllegalStateException if it is already set
   */
  public TlsPassthrough label(String key, String value) {
    return with(draft -> draft.labels = ExposureValidation.withEntry("label", labels, key, value));
  }

  /**
   * Adds an annotation to every route, such as one that enables passthrough in an Ingress
   * controller.
   *
   * @throws IllegalStateException if it is already set
   */
  public TlsPassthrough annotation(String key, String value) {
    return with(draft ->
        draft.annotations = ExposureValidation.withEntry("annotation", annotations, key, value));
  }

  /** Returns the kind of the routes. */
  public RouteType routeType() {
    return routeType;
  }

  /** Returns the namespace of the Gateway, if the routes are TLSRoutes. */
  @Format(TextFormat.NAMESPACE) public Optional<String> gatewayNamespace() {
    return gatewayNamespace;
  }

  /** Returns the name of the Gateway, if the routes are TLSRoutes. */
  @Format(TextFormat.OBJECT_NAME) public Optional<String> gateway() {
    return gateway;
  }

  /** Returns the name of the Gateway's listener, if one is set. */
  @Format(TextFormat.OBJECT_NAME) public Optional<String> sectionName() {
    return sectionName;
  }

  /** Returns the IngressClass, if the routes are Ingresses. */
  @Format(TextFormat.OBJECT_NAME) public Optional<String> ingressClass() {
    return ingressClass;
  }

  /** Returns the labels that {@link #label} has added. */
  @Format(keys = TextFormat.LABEL_KEY, value = TextFormat.LABEL_VALUE) public Map<String, String> labels() {
    return labels;
  }

  /** Returns the annotations that {@link #annotation} has added. */
  @Format(keys = TextFormat.LABEL_KEY, value = TextFormat.FREE_TEXT) public Map<String, String> annotations() {
    return annotations;
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public ExposureNeeds.ServerNameRouting needs() {
    return new ExposureNeeds.ServerNameRouting(host, bootstrap, port.orElse(DEFAULT_PORT));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof TlsPassthrough that && parts().equals(that.parts());
  }

  @Override
  public int hashCode() {
    return parts().hashCode();
  }

  private List<Object> parts() {
    return List.of(
        bootstrap,
        host,
        routeType,
        gatewayNamespace,
        gateway,
        sectionName,
        ingressClass,
        port,
        labels,
        annotations);
  }

  /** Returns the kind and its options in the syntax of Java. */
  @Override
  public String toString() {
    String controller =
        Stream.of(gatewayNamespace, gateway, sectionName, ingressClass)
            .flatMap(Optional::stream)
            .collect(Collectors.joining(", ", "(", ")"));
    return ExposureValidation.words(KIND)
        .words(Optional.of("bootstrap(" + bootstrap + ")"))
        .words(Optional.of(HostOptions.describe(host)))
        .words(Optional.of(routeType.method + controller))
        .number("port", port)
        .entries("label", labels)
        .entries("annotation", annotations)
        .toString();
  }

  /** The kinds of objects that route a host name to a Service. */
  public enum RouteType {
    /** A TLSRoute of the Gateway API. */
    TLS_ROUTE("viaGateway"),
    /** An Ingress. */
    INGRESS("viaIngress"),
    /** A Route of OpenShift. */
    OPENSHIFT_ROUTE("viaOpenShiftRouter");

    private final String method;

    RouteType(String method) {
      this.method = method;
    }
  }

  /** The host names of an exposure, for which the proxy is still to be chosen. */
  @CheckReturnValue
  public static final class Hosts {
    private final String bootstrap;
    private final HostSource host;

    Hosts(String bootstrap, HostSource host) {
      this.bootstrap = bootstrap;
      this.host = host;
    }

    /**
     * Attaches TLSRoutes to an existing Gateway. This requires Gateway API 1.5. The Gateway needs a
     * listener with the protocol TLS and the mode Passthrough that allows routes of the brokers'
     * namespace.
     */
    public TlsPassthrough viaGateway(String namespace, String name) {
      Draft draft = draft(RouteType.TLS_ROUTE);
      draft.gatewayNamespace = Optional.of(namespace);
      draft.gateway = Optional.of(name);
      return new TlsPassthrough(draft);
    }

    /**
     * Attaches TLSRoutes to one listener of an existing Gateway.
     *
     * @see #viaGateway(String, String)
     */
    public TlsPassthrough viaGateway(String namespace, String name, String sectionName) {
      return viaGateway(namespace, name)
          .with(draft -> draft.sectionName = Optional.of(sectionName));
    }

    /**
     * Creates Ingresses of this IngressClass. They have the annotations for passthrough of
     * ingress-nginx, which needs {@code --enable-ssl-passthrough}, and of HAProxy. The controller
     * must write its address into their status.
     */
    public TlsPassthrough viaIngress(String ingressClass) {
      Draft draft = draft(RouteType.INGRESS);
      draft.ingressClass = Optional.of(ingressClass);
      return new TlsPassthrough(draft);
    }

    /**
     * Creates Routes of OpenShift. Their host names need the permission to {@code create} {@code
     * routes/custom-host}.
     */
    public TlsPassthrough viaOpenShiftRouter() {
      return new TlsPassthrough(draft(RouteType.OPENSHIFT_ROUTE));
    }

    private Draft draft(RouteType route) {
      Draft draft = new Draft();
      draft.bootstrap = Optional.of(bootstrap);
      draft.host = Optional.of(host);
      draft.route = Optional.of(route);
      return draft;
    }
  }

  /** A mutable copy of the options. Options that are missing in JSON are unspecified. */
  private static final class Draft {
    @JsonProperty("bootstrap")
    private Optional<String> bootstrap = Optional.empty();

    @JsonProperty("host")
    private Optional<HostSource> host = Optional.empty();

    @JsonProperty("route")
    private Optional<RouteType> route = Optional.empty();

    @JsonProperty("gatewayNamespace")
    private Optional<String> gatewayNamespace = Optional.empty();

    @JsonProperty("gateway")
    private Optional<String> gateway = Optional.empty();

    @JsonProperty("sectionName")
    private Optional<String> sectionName = Optional.empty();

    @JsonProperty("ingressClass")
    private Optional<String> ingressClass = Optional.empty();

    @JsonProperty("port")
    private OptionalInt port = OptionalInt.empty();

    @JsonProperty("labels")
    private Map<String, String> labels = Map.of();

    @JsonProperty("annotations")
    private Map<String, String> annotations = Map.of();

    Draft() {}

    Draft(TlsPassthrough value) {
      bootstrap = Optional.of(value.bootstrap);
      host = Optional.of(value.host);
      route = Optional.of(value.routeType);
      gatewayNamespace = value.gatewayNamespace;
      gateway = value.gateway;
      sectionName = value.sectionName;
      ingressClass = value.ingressClass;
      port = value.port;
      labels = value.labels;
      annotations = value.annotations;
    }
  }
}
