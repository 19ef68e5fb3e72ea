package dev.slipway.verify.internal.source;

import static dev.slipway.verify.internal.source.Literals.entries;
import static dev.slipway.verify.internal.source.Literals.literal;

import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.PrintableText;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Prints a specification of {@code ClusterReader} as Java source. Long parts go into nested
 * classes, since the code of a method and the constants of a class are limited. An instance is for
 * one run.
 */
public final class JavaSource {
  private static final int MOST_LINES = 200;
  private static final Pattern CLASS_NAME =
      Pattern.compile("(?:([a-z][\\w]*(?:\\.[a-z][\\w]*)*)\\.)?([A-Z]\\w*)");

  private final ClusterSpec spec;
  private final Map<String, String> exposures;
  private final List<String> nestedClasses = new ArrayList<>();
  private final Set<String> types = new TreeSet<>(Set.of("ClusterSpec"));

  /** Creates the source of a specification without external listeners. */
  public JavaSource(ClusterSpec spec) {
    this(spec, Map.of());
  }

  /**
   * Creates the source of a specification.
   *
   * @param exposures the call of a method of {@code Exposures} for each external listener, by its
   *     name
   */
  public JavaSource(ClusterSpec spec, Map<String, String> exposures) {
    this.spec = spec;
    this.exposures = exposures;
  }

  public String of(String className) {
    Matcher name = CLASS_NAME.matcher(className);
    if (!name.matches()) {
      throw new IllegalArgumentException(
          "class name: "
              + PrintableText.of(className)
              + " (expected: one such as com.example.Production)");
    }
    String calls =
        quorum()
            + "\n.kafka("
            + lambda("KafkaSpec", "kafka", kafka())
            + ")"
            + listeners()
            + namespaces()
            + spec.security()
                .map(
                    security ->
                        "\n.secured("
                            + lambda("SecuritySpec", "security", security(security))
                            + ")")
                .orElse("")
            + "\n.build();";
    return (name.group(1) == null ? "" : "package " + name.group(1) + ";\n\n")
        + "import static dev.slipway.dsl.Slipway.cluster;\n"
        + (spec.quorum() instanceof ExistingZooKeeper
            ? "import static dev.slipway.dsl.Slipway.existing;\n"
            : "")
        + types.stream()
            .map(type -> "import dev.slipway.core.model." + type + ";\n")
            .collect(
                Collectors.joining(
                    "",
                    "\n",
                    exposures.isEmpty() ? "\n" : "import dev.slipway.exposure.Exposures;\n\n"))
        + "public final class "
        + name.group(2)
        + " {\n"
        + ("public static ClusterSpec spec() {\n"
                + ("return cluster(" + literal(spec.name()) + ")\n" + calls.indent(4)).indent(2)
                + "}")
            .indent(2)
        + nestedClasses.stream()
            .map(nested -> "\n" + nested.indent(2))
            .collect(Collectors.joining())
        + "}\n";
  }

  private String quorum() {
    if (spec.quorum() instanceof ExistingZooKeeper zookeeper) {
      return ".zookeeper(existing("
          + literal(zookeeper.connect())
          + ", "
          + literal(zookeeper.chroot())
          + "))";
    }
    if (spec.quorum() instanceof ZooKeeperSpec servers) {
      List<String> calls =
          new ArrayList<>(
              List.of(
                  "servers(" + servers.servers() + ")",
                  "version(" + literal(servers.version()) + ")"));
      if (!servers.chroot().isEmpty()) {
        calls.add("chroot(" + literal(servers.chroot()) + ")");
      }
      calls.addAll(new NodeSource(types).of(servers));
      return ".zookeeper(" + lambda("ZooKeeperSpec", "zookeeper", calls) + ")";
    }
    if (spec.quorum() instanceof KraftSpec kraft) {
      List<String> calls = new ArrayList<>(List.of("controllers(" + kraft.controllers() + ")"));
      calls.addAll(new NodeSource(types).of(kraft));
      return ".kraft("
          + (calls.size() == 1 ? kraft.controllers() : lambda("KraftSpec", "kraft", calls))
          + ")";
    }
    return ".kraft()";
  }

  private String listeners() {
    return spec.listeners().stream()
        .map(
            listener ->
                "\n.listener(listener -> listener.name("
                    + literal(listener.name())
                    + ")"
                    + (listener.port().isPresent()
                        ? ".port(" + listener.port().getAsInt() + ")"
                        : "")
                    + ".exposure(Exposures."
                    + exposures.get(listener.name())
                    + "))")
        .collect(Collectors.joining());
  }

  private String namespaces() {
    NamespacesSpec namespaces = spec.namespaces();
    return namespaces.existing()
        ? "\n.inExistingNamespaces("
            + literal(namespaces.zookeeper())
            + ", "
            + literal(namespaces.kafka())
            + ")"
        : "";
  }

  private List<String> kafka() {
    KafkaSpec kafka = spec.kafka();
    List<String> calls =
        new ArrayList<>(
            List.of(
                "brokers(" + kafka.brokers() + ")", "version(" + literal(kafka.version()) + ")"));
    if (kafka.clientPort() != KafkaSpec.DEFAULT_CLIENT_PORT) {
      calls.add("clientPort(" + kafka.clientPort() + ")");
    }
    if (kafka.internalPort() != KafkaSpec.DEFAULT_INTERNAL_PORT) {
      calls.add("internalPort(" + kafka.internalPort() + ")");
    }
    kafka.rackLabel().ifPresent(label -> calls.add("rackLabel(" + literal(label) + ")"));
    kafka.sasl().ifPresent(sasl -> calls.add(new NodeSource(types).of(sasl)));
    calls.addAll(new NodeSource(types).of(kafka));
    for (TopicSpec topic : kafka.topics()) {
      List<String> options = new ArrayList<>(List.of("partitions(" + topic.partitions() + ")"));
      topic.replicas().ifPresent(replicas -> options.add("replicas(" + replicas + ")"));
      options.addAll(entries("setting", topic.settings()));
      calls.add("topic(" + literal(topic.name()) + ", " + chain("topic", options) + ")");
    }
    return calls;
  }

  private List<String> security(SecuritySpec security) {
    List<String> calls = new ArrayList<>();
    for (ListenerSecuritySpec listener : security.listeners()) {
      listener
          .plaintext()
          .ifPresent(
              reason ->
                  calls.add(
                      "plaintext(" + literal(listener.name()) + ", " + literal(reason) + ")"));
      listener
          .authentication()
          .ifPresent(
              way ->
                  calls.add("listener(" + literal(listener.name()) + ", " + constant(way) + ")"));
    }
    for (UserSpec user : security.users()) {
      List<String> options = new ArrayList<>(user.admin() ? List.of("admin(true)") : List.of());
      user.authentication().ifPresent(way -> options.add("authentication(" + constant(way) + ")"));
      user.acls().forEach(acl -> options.add(acl(acl)));
      calls.add("user(" + literal(user.name()) + ", " + lambda("UserSpec", "user", options) + ")");
    }
    security.acls().forEach(acl -> calls.add(acl(acl)));
    for (QuotaSpec quota : security.quotas()) {
      List<String> options = new ArrayList<>();
      quota.user().ifPresent(user -> options.add("user(" + entity(user) + ")"));
      quota.clientId().ifPresent(id -> options.add("clientId(" + entity(id) + ")"));
      quota.ip().ifPresent(address -> options.add("ip(" + entity(address) + ")"));
      options.addAll(entries("limit", quota.limits()));
      calls.add("quota(" + chain("quota", options) + ")");
    }
    return calls;
  }

  private String acl(AclSpec acl) {
    List<String> options = new ArrayList<>();
    String method =
        switch (acl.resource()) {
          case TOPIC -> "topic";
          case GROUP -> "group";
          case TRANSACTIONAL_ID -> "transactionalId";
          default -> "";
        };
    if (acl.resource() == AclSpec.Resource.CLUSTER && !acl.prefixed()) {
      options.add("cluster()");
    } else if (!method.isEmpty()
        && (acl.prefixed() || acl.name().equals("*") || !acl.name().endsWith("*"))) {
      options.add(method + "(" + literal(acl.name() + (acl.prefixed() ? "*" : "")) + ")");
    } else {
      options.add(
          "resource("
              + constant(acl.resource())
              + ").name("
              + literal(acl.name())
              + ").prefixed("
              + acl.prefixed()
              + ")");
    }
    operations("allow", acl.allows()).ifPresent(options::add);
    operations("deny", acl.denies()).ifPresent(options::add);
    acl.host().ifPresent(host -> options.add("host(" + literal(host) + ")"));
    return "acl(" + chain("acl", options) + ")";
  }

  private Optional<String> operations(String method, List<AclSpec.Operation> operations) {
    return operations.isEmpty()
        ? Optional.empty()
        : Optional.of(
            operations.stream()
                .map(this::constant)
                .collect(Collectors.joining(", ", method + "(", ")")));
  }

  private String constant(Enum<?> constant) {
    Class<?> type = constant.getDeclaringClass();
    types.add(type.getCanonicalName().substring(type.getPackageName().length() + 1));
    return type.getSimpleName() + "." + constant.name();
  }

  private String entity(String name) {
    if (!name.equals(QuotaSpec.DEFAULT)) {
      return literal(name);
    }
    types.add("QuotaSpec");
    return "QuotaSpec.DEFAULT";
  }

  private static String chain(String builder, List<String> calls) {
    return builder + " -> " + builder + "." + String.join(".", calls);
  }

  /** Returns a lambda with a statement for each call of a builder. */
  private String lambda(String type, String builder, List<String> calls) {
    if (calls.isEmpty()) {
      return builder + " -> {}";
    }
    List<String> parts = new ArrayList<>();
    StringBuilder part = new StringBuilder();
    long lines = 0;
    for (String call : calls) {
      if (lines >= MOST_LINES) {
        parts.add(part.toString());
        part.setLength(0);
        lines = 0;
      }
      part.append(builder).append('.').append(call).append(";\n");
      lines += call.lines().count();
    }
    parts.add(part.toString());
    String body =
        parts.size() == 1
            ? parts.get(0)
            : parts.stream()
                .map(statements -> nested(type, builder, statements))
                .collect(Collectors.joining());
    return builder + " -> {\n" + body.indent(2) + "}";
  }

  /** Moves statements into a nested class, and returns the statement that calls them. */
  private String nested(String type, String builder, String statements) {
    types.add(type);
    String name = "Part" + (nestedClasses.size() + 1);
    nestedClasses.add(
        "private static final class "
            + name
            + " {\n"
            + ("static void addTo("
                    + type
                    + ".Builder "
                    + builder
                    + ") {\n"
                    + statements.indent(2)
                    + "}")
                .indent(2)
            + "}");
    return name + ".addTo(" + builder + ");\n";
  }
}
