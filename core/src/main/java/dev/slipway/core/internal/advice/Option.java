package dev.slipway.core.internal.advice;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The options that messages name, and those whose property has another name than their method. A
 * constant has the name of its method in the DSL, and the forms that the option has in a document.
 * Without a form, the property has the name of the method.
 */
@SuppressWarnings("ImmutableEnumChecker")
public enum Option implements Options {
  ALERT_AFTER("patience: $1"),
  ALLOW("clients: [$1]", "allows: [$1]"),
  ALLOW_ANONYMOUS,
  ALLOW_UNLISTED_USERS,
  AMBIENT("dataPlane: AMBIENT"),
  ANNOTATION("annotations: {$1: $2}"),
  ANTI_AFFINITY,
  AUTHENTICATION,
  BOOTSTRAP,
  BOOTSTRAP_ADDRESS,
  BOOTSTRAP_ANNOTATION("bootstrapAnnotations: {$1: $2}"),
  BROKER_ANNOTATION("brokerAnnotations: {$1: $2}"),
  CA,
  CA_GENERATION,
  CERTIFICATE,
  CHROOT,
  CLAIM_ANNOTATION("claimAnnotations: {$1: $2}"),
  CLIENT("clients: [$1]"),
  CLIENT_CA,
  CLIENT_PORT,
  CLUSTER_IP_PER_BROKER("kind: cluster-ip-per-broker"),
  CLUSTER_ISSUER,
  CONSUMER_LAG("consumerLag: {}"),
  CONTROLLER_USER,
  CONTROL_PLANE_IN("controlPlane: $1"),
  CPU,
  CPU_LIMIT,
  DENY("denies: [$1]"),
  ENCRYPTED("security: {allowAnonymous: true}"),
  ENVIRONMENT("environment: {$1: $2}"),
  EPHEMERAL("kind: ephemeral"),
  EXISTING("kind: existing-zookeeper, connect: $1"),
  EXPOSURE,
  EXPOSE("listeners: [{name: $1, exposure: $2}]", "exposure: $1"),
  EXTERNAL_NAMES("kind: external-names"),
  FIRST_ID,
  FROM,
  GIVEN("kind: given"),
  GROUP_ID,
  HEAP,
  HOST("host: {from: host, host: $1}"),
  HOSTS("host: {from: hosts, hosts: [$1]}"),
  HOST_PORT("kind: host-port"),
  HOST_TEMPLATE("host: {from: template, template: $1}"),
  IMAGE,
  INTERNAL_PORT,
  INTERVAL,
  INTER_BROKER_USER,
  IN_EXISTING_NAMESPACE("namespaces: {kafka: $1, existing: true}"),
  IN_EXISTING_NAMESPACES("namespaces: {kafka: …, existing: true}"),
  IN_NAMESPACE("namespaces: {kafka: $1}"),
  IN_NAMESPACES("namespaces: {zookeeper: $1, kafka: $2}"),
  ISSUER,
  ISTIO("kind: istio"),
  KRAFT("quorum: {kind: kraft, controllers: $1}"),
  LABEL("labels: {$1: $2}"),
  LAYOUT,
  LISTENER("listeners: [{name: $1, authentication: $2}]"),
  LOAD_BALANCER_CLASS("class: $1"),
  LOAD_BALANCER_PER_BROKER("kind: load-balancer-per-broker"),
  LOCAL("local: true"),
  LOCAL_PROXY_MODE,
  MANAGING_MESH_CONFIG("managesMeshConfig: true"),
  MECHANISM("mechanisms: [$1]"),
  MEMORY,
  MESH,
  MONITORING,
  NAMED("name: $1"),
  NAMESPACE,
  NAMESPACE_LABEL("namespaceLabels: {$1: $2}"),
  NETWORK_POLICIES,
  NODES,
  NODE_PORT_PER_BROKER("kind: node-port-per-broker"),
  OAUTH,
  OPEN_TO_ALL("openToAll: true"),
  PASSWORD("passwords: {$1: $2}"),
  PASSWORD_KEY,
  PASSWORD_SECRET,
  PATCH("patches: [$1]"),
  PERSISTENT("kind: persistent, size: $1"),
  PLACEMENT,
  PLAINTEXT,
  POD,
  PORT,
  PORT_FORWARD("kind: port-forward"),
  PREFER("host: {from: nodes, preferred: $1}"),
  RACK_LABEL,
  READ_BY("readers: [$1]"),
  REPLICAS,
  RESOURCES,
  RESTRICTING_EGRESS("restrictsEgress: true"),
  REVISION,
  ROUTE_TYPE("route: $1"),
  RULES,
  RULES_CONFIG_MAP,
  RULES_KEY,
  SASL,
  SCRAPED_BY("scrapers: [$1]"),
  SCRAPER("scrapers: [$1]"),
  SECURED("security: $1"),
  SERVERS,
  SERVICE_ACCOUNT,
  SETTING("settings: {$1: $2}"),
  SHARED_NODE_PORT("kind: shared-node-port"),
  SHARING,
  SIGNING_KEYS,
  SOURCE,
  SOURCE_RANGE("sourceRanges: [$1]"),
  STORAGE,
  SUBJECT,
  TLS_PASSTHROUGH("kind: tls-passthrough"),
  TOLERATION("tolerations: [$1]"),
  TRUSTED_CA_GENERATION,
  USER("users: [$1]"),
  USER_ID,
  VERSION,
  VIA_GATEWAY("route: TLS_ROUTE"),
  VIA_INGRESS("route: INGRESS"),
  VIA_OPEN_SHIFT_ROUTER("route: OPENSHIFT_ROUTE"),
  WITHOUT_IDS,
  WITHOUT_NODE_PORTS("withoutNodePorts: true"),
  WITHOUT_PREFLIGHT("skipsPreflight: true"),
  WITH_BOOTSTRAP("withBootstrap: true"),
  WRITE("acls: [{resource: TOPIC, name: $1, allows: [WRITE]}]"),
  ZONES_AS_RACKS("rackLabel: topology.kubernetes.io/zone"),
  ZOOKEEPER("quorum: {kind: zookeeper, servers: $1}");

  private final List<String> templates;

  Option(String... templates) {
    this.templates = List.of(templates);
  }

  /** Returns the name of the method in the DSL. */
  public String method() {
    String words =
        Stream.of(name().split("_"))
            .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
            .collect(Collectors.joining());
    return Character.toLowerCase(words.charAt(0)) + words.substring(1);
  }

  /** Returns the usual form in a document. */
  public PropertyForm form() {
    return forms().findFirst().orElseThrow();
  }

  private Stream<PropertyForm> forms() {
    return (templates.isEmpty() ? Stream.of(method() + ": $1") : templates.stream())
        .map(PropertyForm::new);
  }

  /** Returns the form of a method of the DSL in an object that has these properties. */
  public static Optional<PropertyForm> formAmong(String method, Collection<String> properties) {
    return Stream.concat(
            Stream.of(values())
                .filter(option -> option.method().equals(method))
                .flatMap(Option::forms),
            Stream.of(new PropertyForm(method + "s: [$1]")))
        .filter(form -> !method.contains(":") && properties.contains(form.property()))
        .findFirst();
  }

  /**
   * Returns this option with arguments.
   *
   * @param arguments texts, numbers, booleans, constants of enums, other options, or {@link #ANY}
   */
  public Options with(Object... arguments) {
    return new OptionCalls(List.of(new OptionCalls.Call(this, List.of(arguments), false)));
  }

  /** Returns this option with options of its own, which Java sets in a lambda. */
  public Options having(Options options) {
    return new OptionCalls(List.of(new OptionCalls.Call(this, List.of(options), true)));
  }

  /** Returns the option as the reader of the current call writes it. */
  @Override
  public String toString() {
    return OptionCalls.of(this).toString();
  }
}
