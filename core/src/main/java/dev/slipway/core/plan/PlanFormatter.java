package dev.slipway.core.plan;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats a plan as readable text. */
final class PlanFormatter {
  private final ClusterPlan plan;
  private final StringBuilder page = new StringBuilder();

  PlanFormatter(ClusterPlan plan) {
    this.plan = plan;
    appendHeadline();
    appendNodes();
    appendListeners();
    appendExposedPorts();
    appendSettings();
    appendTopics();
    appendMonitoring();
    appendTraffic();
    appendMesh();
    appendRemarks();
  }

  private void appendHeadline() {
    page.append("Cluster ")
        .append(plan.name())
        .append(" for ")
        .append(plan.target())
        .append(": ")
        .append(servers(plan))
        .append('\n');
  }

  /** Returns the number of servers of each kind, and the version of Kafka. */
  static String servers(ClusterPlan plan) {
    return metadata(plan)
        + ", "
        + Quantities.count(plan.brokers().size(), "Kafka broker")
        + " ("
        + plan.spec().kafka().version()
        + ")";
  }

  private static String metadata(ClusterPlan plan) {
    if (plan.quorum() instanceof QuorumPlan.Kraft kraft) {
      return kraft.controllers().isEmpty()
          ? "KRaft in combined mode"
          : Quantities.count(kraft.controllers().size(), "controller");
    }
    int servers = plan.servers().size();
    return (servers == 0 ? "an existing ZooKeeper" : Quantities.count(servers, "ZooKeeper server"))
        + (plan.controllers().isEmpty()
            ? ""
            : ", " + Quantities.count(plan.controllers().size(), "controller"));
  }

  private void appendQuorum(QuorumPlan quorum) {
    if (quorum instanceof QuorumPlan.Migrating both) {
      appendQuorum(both.zookeeper());
      appendQuorum(both.kraft());
    } else if (quorum instanceof QuorumPlan.Launched launched) {
      List<List<String>> rows = new ArrayList<>();
      rows.add(List.of("id", "server", "clients", "peers", "election"));
      launched
          .servers()
          .forEach(server ->
              rows.add(
                  List.of(
                      Integer.toString(server.id()),
                      server.name(),
                      server.client().toString(),
                      Integer.toString(server.peer().port()),
                      Integer.toString(server.election().port()))));
      appendTable("ZooKeeper", rows);
    } else if (quorum instanceof QuorumPlan.Kraft kraft) {
      List<List<String>> rows = new ArrayList<>();
      rows.add(List.of("id", "listens on"));
      kraft
          .voters()
          .forEach(
              voter -> rows.add(List.of(Integer.toString(voter.id()), voter.door().toString())));
      appendTable(
          kraft.controllers().isEmpty() ? "Controllers, combined with the brokers" : "Controllers",
          rows);
    } else {
      page.append("\nZooKeeper\n  ")
          .append(PrintableText.escaped(quorum.zookeeperConnect().orElse("")))
          .append('\n');
    }
  }

  private void appendNodes() {
    appendQuorum(plan.quorum());
  }

  private void appendListeners() {
    for (int i = 0; i < plan.listeners().size(); i++) {
      ListenerPlan listener = plan.listeners().get(i);
      List<List<String>> rows = new ArrayList<>();
      rows.add(List.of("id", "broker", "listens on", "advertises", "from"));
      for (BrokerPlan broker : plan.brokers()) {
        ListenerEndpoints endpoints = broker.listeners().get(i);
        rows.add(
            List.of(
                Integer.toString(broker.id()),
                broker.name(),
                endpoints.bind().toString(),
                endpoints.advertised().toString(),
                endpoints.advertised().source().words()));
      }
      appendTable(
          "Listener "
              + listener.kafkaName()
              + ", for "
              + listener.audience().words()
              + listener.exposure().map(exposure -> ", by " + exposure.kind()).orElse(""),
          rows);
    }
  }

  private void appendExposedPorts() {
    for (EntrancePlan exposedPort : plan.entrances()) {
      List<List<String>> rows = new ArrayList<>();
      rows.add(List.of("pod", "port", "exposed at"));
      for (EntrancePlan.Gate port : exposedPort.gates()) {
        rows.add(
            List.of(
                port.pod(),
                Integer.toString(port.port()),
                port.dialled().isPresent()
                    ? Integer.toString(port.dialled().getAsInt())
                    : "assigned later"));
      }
      appendTable(
          "Exposed to external clients: "
              + exposedPort.name()
              + ", by "
              + exposedPort.exposure().kind(),
          rows);
    }
  }

  private void appendSettings() {
    appendConfig(
        "Settings of every server", plan.servers().stream().map(ServerPlan::config).toList());
    appendConfig(
        "Settings of every controller",
        plan.controllers().stream().map(ControllerPlan::config).toList());
    appendConfig(
        "Settings of every broker", plan.brokers().stream().map(BrokerPlan::config).toList());
  }

  /**
   * Adds a table with the settings that the given nodes have in common. Settings that follow from
   * the topology, such as ids and addresses, are left out.
   */
  private void appendConfig(String title, List<? extends NodeConfig> files) {
    if (files.isEmpty()) {
      return;
    }
    List<List<String>> rows = new ArrayList<>();
    for (PlannedSetting setting : files.get(0).settings()) {
      if (setting.origin() == PlannedSetting.Origin.TOPOLOGY) {
        continue;
      }
      rows.add(
          List.of(
              setting.key(),
              PrintableText.ofSetting(setting.key(), setting.value()),
              setting.origin() == PlannedSetting.Origin.USER ? "as specified" : setting.reason()));
    }
    appendTable(title, rows);
  }

  private void appendTopics() {
    if (plan.topics().isEmpty()) {
      return;
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("topic", "partitions", "replicas", "settings"));
    for (TopicPlan topic : plan.topics()) {
      Map<String, String> masked = new TreeMap<>(topic.settings());
      masked.replaceAll(PrintableText::ofSetting);
      rows.add(
          List.of(
              topic.name(),
              Integer.toString(topic.partitions()),
              Integer.toString(topic.replicas()),
              masked.isEmpty() ? "" : masked.toString()));
    }
    appendTable("Topics", rows);
  }

  private void appendMonitoring() {
    if (plan.monitoring().isEmpty()) {
      return;
    }
    List<List<String>> targets = new ArrayList<>();
    targets.add(List.of("job", "name", "served at"));
    plan.monitoring()
        .get()
        .targets()
        .forEach(target ->
            targets.add(
                List.of(
                    target.job(),
                    target.name(),
                    "http://" + target.endpoint() + MetricsTarget.PATH)));
    if (targets.size() > 1) {
      appendTable("Metrics", targets);
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("name", "image", "port"));
    plan.companions()
        .forEach(workload ->
            rows.add(
                List.of(
                    workload.name(),
                    workload.image().isEmpty() ? "chosen by the operator" : workload.image(),
                    Integer.toString(workload.port().number()))));
    if (rows.size() > 1) {
      appendTable("Monitoring", rows);
    }
  }

  private void appendTraffic() {
    if (plan.traffic().isEmpty()) {
      return;
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("from", "to", "port", "purpose"));
    plan.traffic()
        .forEach(edge ->
            rows.add(
                List.of(
                    edge.from().toString(),
                    edge.to().toString(),
                    Integer.toString(edge.port()),
                    edge.reason().words())));
    appendTable("Required traffic", rows);
  }

  private void appendMesh() {
    plan.mesh()
        .ifPresent(mesh -> {
          page.append("\nMesh ").append(mesh.mesh().kind()).append('\n');
          appendLine("protocol of every port", PortPlan.APP_PROTOCOL);
          appendLine(
              "unauthorized clients are refused by",
              mesh.rules().authorizesOnServer()
                  ? "the server's sidecar"
                  : "the client's sidecar only");
          appendLine(
              "quorum binds to",
              mesh.quorumOnAllAddresses() ? "all addresses" : "the pod's address");
          appendPorts("ports outside the mesh", plan::excludedPorts);
          appendPorts("ports that accept plaintext", plan::permissivePorts);
        });
  }

  private void appendPorts(String what, Function<Party.Member, List<Integer>> numbers) {
    String ports =
        plan.members().stream()
            .flatMap(member -> numbers.apply(member).stream().map(port -> member + ":" + port))
            .collect(Collectors.joining(", "));
    if (!ports.isEmpty()) {
      appendLine(what, ports);
    }
  }

  private void appendRemarks() {
    if (plan.warnings().isEmpty() && plan.notes().isEmpty()) {
      return;
    }
    page.append("\nNotes and warnings\n");
    plan.notes().forEach(note -> page.append("  ").append(note).append('\n'));
    for (Problem warning : plan.warnings()) {
      page.append("  ").append(warning).append('\n');
    }
  }

  private void appendLine(String what, Object value) {
    page.append("  ").append(what).append(": ").append(value).append('\n');
  }

  private void appendTable(String title, List<List<String>> rows) {
    page.append('\n').append(title).append('\n');
    if (rows.isEmpty()) {
      return;
    }
    int columns = rows.get(0).size();
    int[] widths = new int[columns];
    for (List<String> row : rows) {
      for (int i = 0; i < columns; i++) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < columns; i++) {
        line.append("  ").append(row.get(i)).append(" ".repeat(widths[i] - row.get(i).length()));
      }
      page.append(line.toString().stripTrailing()).append('\n');
    }
  }

  @Override
  public String toString() {
    return page.toString();
  }
}
