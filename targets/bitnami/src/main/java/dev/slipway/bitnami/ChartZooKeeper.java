package dev.slipway.bitnami;

import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.protocol.ZooKeeperClient;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.PortSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.forward.PlainForwarder;
import dev.slipway.kubernetes.internal.forward.PodPort;
import dev.slipway.kubernetes.internal.forward.stream.Dialer;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the servers of Bitnami's ZooKeeper chart that brokers use, and translates them. */
record ChartZooKeeper(ChartNodes servers, ReleaseFindings findings) {
  private static final int CLIENT_PORT = 2181;
  private static final Pattern SERVER =
      Pattern.compile("([^.\\s]+)\\S*?:(\\d{1,5}):(\\d{1,5})::(\\d{1,3})");

  /** The settings of ZooKeeper, by the variables from which the image makes them. */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "ZOO_TICK_TIME",
          "tickTime",
          "ZOO_INIT_LIMIT",
          "initLimit",
          "ZOO_SYNC_LIMIT",
          "syncLimit",
          "ZOO_PRE_ALLOC_SIZE",
          "preAllocSize",
          "ZOO_SNAPCOUNT",
          "snapCount",
          "ZOO_MAX_CLIENT_CNXNS",
          "maxClientCnxns",
          "ZOO_4LW_COMMANDS_WHITELIST",
          "4lw.commands.whitelist",
          "ZOO_AUTOPURGE_INTERVAL",
          "autopurge.purgeInterval",
          "ZOO_AUTOPURGE_RETAIN_COUNT",
          "autopurge.snapRetainCount",
          "ZOO_MAX_SESSION_TIMEOUT",
          "maxSessionTimeout");

  /** The variables that other options replace, or that only concern the image. */
  private static final Set<String> REPLACED =
      Set.of(
          "ZOO_PORT_NUMBER",
          "ZOO_SERVERS",
          "ZOO_HEAP_SIZE",
          "ZOO_LOG_LEVEL",
          "ZOO_LISTEN_ALLIPS_ENABLED",
          "ZOO_ADMIN_SERVER_PORT_NUMBER");

  private static final Pattern OF_KAFKA =
      Pattern.compile(
          "zookeeper|admin|brokers|cluster|config|consumers|controller(_epoch)?|delegation_token|feature"
              + "|isr_change_notification|kafka-acl.*|latest_producer_id_block|log_dir_event_notification|migration");

  /** Returns the servers and the chroot of a value of {@code zookeeper.connect}. */
  static ExistingZooKeeper existing(String connect) {
    String hosts = connect.replaceFirst("/.*", "");
    return new ExistingZooKeeper(
        Stream.of(hosts.split(",", -1))
            .map(String::strip)
            .map(host -> host.matches(".*:\\d+") ? host : host + ":" + CLIENT_PORT)
            .collect(Collectors.joining(",")),
        connect.substring(hosts.length()).replaceFirst("/$", ""));
  }

  /**
   * Returns the StatefulSet of the chart behind the first server, which is named like a Service or
   * like a pod behind one.
   */
  static Optional<StatefulSet> find(
      KubernetesClient client, String namespace, ExistingZooKeeper existing) {
    List<String> parts =
        List.of(
            existing
                .connect()
                .replaceFirst("[:,].*", "")
                .replaceFirst("\\.svc(\\..*)?$", "")
                .split("\\.", -1));
    for (int service = Math.max(0, parts.size() - 2);
        service < Math.min(2, parts.size());
        service++) {
      String in = service + 1 < parts.size() ? parts.get(service + 1) : namespace;
      Optional<StatefulSet> set = behind(client, in, parts.get(service));
      if (set.isPresent()) {
        return set;
      }
    }
    return Optional.empty();
  }

  private static Optional<StatefulSet> behind(
      KubernetesClient client, String namespace, String name) {
    try {
      Service service = client.services().inNamespace(namespace).withName(name).get();
      if (service == null) {
        return Optional.empty();
      }
      for (StatefulSet set : PagedList.of(client.apps().statefulSets().inNamespace(namespace))) {
        ChartNodes nodes = new ChartNodes(set, Map.of(), Map.of(), Map.of());
        if (nodes.isSelectedBy(service)
            && nodes.variable("ZOO_SERVERS").isPresent()
            && nodes.isZooKeeper()) {
          return Optional.of(set);
        }
      }
    } catch (KubernetesClientException e) {
      // The part of a host name may be no namespace, or one of others.
      FactsReader.requireForbidden(e);
    }
    return Optional.empty();
  }

  private int clientPort() {
    return servers
        .variable("ZOO_PORT_NUMBER")
        .filter(text -> text.matches("\\d{1,5}"))
        .map(Integer::parseInt)
        .orElse(CLIENT_PORT);
  }

  ZooKeeperSpec read(String chroot, Optional<String> clientService) {
    String version =
        servers.version().or(servers::versionOfChart).orElse(ZooKeeperSpec.DEFAULT_VERSION);
    ZooKeeperSpec.Builder spec =
        ZooKeeperSpec.builder()
            .servers(servers.count())
            .chroot(chroot)
            .version(Versions.later(ZooKeeperSpec.DEFAULT_VERSION, version));
    NodeOptions options = new NodeOptions(servers, findings);
    options.addTo(spec);
    List<MatchResult> members =
        SERVER.matcher(servers.variable("ZOO_SERVERS").orElse("")).results().toList();
    int firstId = members.isEmpty() ? 1 : Integer.parseInt(members.get(0).group(4));
    if (!members.stream()
        .map(member -> member.group(1) + "=" + member.group(4))
        .toList()
        .equals(
            IntStream.range(0, servers.count())
                .mapToObj(ordinal -> servers.names().get(ordinal) + "=" + (firstId + ordinal))
                .toList())) {
      findings.refuse(
          servers.place() + ", ZOO_SERVERS",
          servers.variable("ZOO_SERVERS").orElse(""),
          "each pod once, with consecutive ids",
          "use withoutZooKeeper(), which takes over only the brokers");
    }
    LayoutSpec.Builder layout =
        options
            .layout(firstId, "/bitnami/zookeeper/data")
            .port(
                PortSpec.Use.CLIENT, servers.portName(clientPort()).orElse("client"), clientPort());
    if (!members.isEmpty()) {
      layout.port(PortSpec.Use.PEER, "follower", Integer.parseInt(members.get(0).group(2)));
      layout.port(PortSpec.Use.ELECTION, "election", Integer.parseInt(members.get(0).group(3)));
    }
    clientService.ifPresent(layout::clientService);
    return spec.layout(layout.build()).settings(settings()).build();
  }

  private Map<String, String> settings() {
    Map<String, String> settings = new TreeMap<>();
    for (EnvVar variable : servers.container().getEnv()) {
      String name = variable.getName();
      String value = Objects.requireNonNullElse(variable.getValue(), "");
      if (SETTINGS.containsKey(name)) {
        settings.put(SETTINGS.get(name), value);
      } else if (name.contains("_PROMETHEUS_METRICS")) {
        findings.omit(
            Impact.OTHER,
            servers.name() + ": the metrics are left out; add monitoring(...) after finish()");
      } else if (name.startsWith("ZOO_")
          && !REPLACED.contains(name)
          && (variable.getValueFrom() != null || !value.matches("|no|false"))) {
        findings.refuse(
            servers.place() + ", variable",
            name,
            "A takeover doesn't support {value}. ZooKeeper must have no authentication, TLS, dataLogDir or further settings.",
            "use withoutZooKeeper() to take over only the brokers. Removing dataLogDir loses ZooKeeper's latest data, unless you move its transaction logs first; apart from that, you can upgrade the release without this variable");
      }
    }
    // The probes of new pods use this command, which ZooKeeper's default has too.
    settings.computeIfPresent(
        "4lw.commands.whitelist",
        (key, commands) -> commands.matches(".*(srvr|\\*).*") ? commands : commands + ", srvr");
    return settings;
  }

  /** Reports znodes of other programs, whose ZooKeeper a later migration to KRaft would remove. */
  void checkClients(Dialer dialer, String chroot) {
    try (PlainForwarder server =
            PlainForwarder.open(new PodPort(servers.names().get(0), clientPort()), dialer);
        ZooKeeperClient client =
            ZooKeeperClient.open(server.endpoint(), new ListenerProtocol.Plaintext(), "")) {
      List<String> others =
          client.children("/").stream()
              .filter(znode ->
                  chroot.isEmpty()
                      ? !OF_KAFKA.matcher(znode).matches()
                      : !znode.equals("zookeeper") && !(chroot + "/").startsWith("/" + znode + "/"))
              .sorted()
              .toList();
      if (!others.isEmpty()) {
        findings.refuse(
            servers.place() + ", znodes of other programs",
            others,
            "ZooKeeper also stores {value}. A later migration to KRaft would remove ZooKeeper with these znodes.",
            "use withoutZooKeeper() to take over only the brokers; or, if no program needs their data any more, delete these znodes");
      }
    } catch (IOException e) {
      findings.refuse(
          servers.place() + ", client port",
          String.valueOf(e.getMessage()),
          "ZooKeeper didn't respond to a client without credentials ({value}).",
          "check that the account may forward ports, or use withoutZooKeeper()");
    }
  }
}
