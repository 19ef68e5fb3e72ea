package dev.slipway.node;

import dev.slipway.node.internal.admin.AdminCommands;
import dev.slipway.node.internal.admin.KeptCluster;
import dev.slipway.node.internal.line.EventWriter;
import dev.slipway.node.internal.line.Request;
import dev.slipway.node.internal.windows.KafkaAdaptation;
import dev.slipway.node.internal.windows.WindowsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;

/** The main class of a child JVM, which executes the commands of its parent. */
final class NodeHost {

  /** The beginning of the name of each thread that executes a request. */
  static final String REQUEST_THREAD = "request-";

  private final HostedClusters clusters;
  private final HostedClusters.Cluster cluster;
  private final Map<String, ServerRun> nodes;
  private final ExitTrap exits;
  private final SharedLoggers loggers;
  private final Optional<String> adaptationFailure;

  /** Creates the executor of the commands for one cluster. */
  NodeHost(HostJvm jvm, HostedClusters.Cluster cluster) {
    this.clusters = jvm.clusters();
    this.cluster = cluster;
    this.nodes = cluster.nodes();
    this.exits = jvm.exits();
    this.loggers = jvm.loggers();
    this.adaptationFailure = jvm.adaptationFailure();
  }

  /**
   * Executes commands from standard input until the parent ends.
   *
   * @param args lines that are handled before those of standard input. They have the files to
   *     delete, so that the child has this list from the beginning
   */
  public static void main(String[] args) throws InterruptedException {
    Signals.ignoreInterrupt();
    BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
    EventWriter events = EventWriter.to(System.out);
    new ParentWatch(System.in, events, requests).start(args);
    HostJvm jvm = HostJvm.setUp();
    events.sendHello();
    while (true) {
      Request request = requests.take();
      new NodeHost(jvm, jvm.clusters().getOrAdd(request.responses())).carryOut(request);
    }
  }

  void carryOut(Request request) {
    try {
      switch (request.command()) {
        case "adaptation-failure" ->
            request.sendDone(adaptationFailure.stream().toArray(String[]::new));
        case "start" -> start(request);
        case "stop" -> runInBackground(request, () -> hosted(request.argument(0)).stop());
        case "settle" -> runInBackground(request, () -> hosted(request.argument(0)).flushData());
        case "await-brokers" ->
            runInBackground(
                request,
                () ->
                    AdminCommands.awaitBrokers(
                        request.argument(0),
                        Integer.parseInt(request.argument(1)),
                        millis(request.argument(2)),
                        this::countConnections));
        case "tell-brokers" ->
            change(
                request, kept -> kept.configureBrokers(request.argument(2), request.argument(3)));
        case "upgrade-features" -> change(request, KeptCluster::upgradeFeatures);
        case "list-replicas" -> query(request, KeptCluster::listReplicas);
        case "await-leaders" -> query(request, KeptCluster::awaitLeaders);
        case "place-replicas" ->
            change(request, kept -> kept.placeReplicas(request.argumentsFrom(2)));
        case "delete-topic-settings" ->
            change(request, kept -> kept.deleteTopicSettings(request.argumentsFrom(2)));
        case "ensure-topics" ->
            change(
                request,
                kept ->
                    kept.ensureTopics(
                        Path.of(request.argument(2)), Set.copyOf(request.argumentsFrom(3))));
        case "create-topics" ->
            runInBackground(
                request,
                () ->
                    AdminCommands.createTopics(
                        request.argument(0),
                        Path.of(request.argument(1)),
                        millis(request.argument(2)),
                        this::countConnections));
        case "await-metadata" ->
            runInBackground(
                request,
                () ->
                    awaitMetadata(
                        request.ids(0), request.argumentsFrom(2), millis(request.argument(1))));
        case "prefetch-ids" ->
            runInBackground(
                request, () -> nodes.values().forEach(node -> node.server().prefetchProducerIds()));
        case "reset" -> runInBackground(request, () -> reset(request.argumentsFrom(0)));

        default ->
            throw new IllegalArgumentException(
                "The child JVM received an unknown command: "
                    + String.join(" ", request.fields())
                    + "\n  fix: use the same version of all Slipway artifacts");
      }
    } catch (RuntimeException e) {
      request.sendFailure(e);
    }
  }

  /**
   * Ends the cluster. On Windows it also empties obsolete folders, since a broker leaves the files
   * of a failed partition open.
   */
  void reset(List<String> obsolete) throws InterruptedException, ExecutionException, IOException {
    try {
      clusters.remove(cluster);
    } finally {
      if (KafkaAdaptation.isEnabled()) {
        for (String folder : obsolete) {
          WindowsFiles.deleteSegmentsBelow(Path.of(folder));
        }
      }
    }
  }

  private void countConnections(Map<MetricName, ? extends Metric> ofClient) {
    cluster.connections().addAndGet(KafkaContacts.balance(ofClient));
  }

  private static Duration millis(String value) {
    return Duration.ofMillis(Long.parseLong(value));
  }

  private void start(Request request) {
    String kind = request.argument(0);
    String id = request.argument(1);
    Path config = Path.of(request.argument(2));
    Path log = Path.of(request.argument(3));
    System.setProperty(AdminCommands.FOLDER, config.resolveSibling("..").normalize().toString());
    ServerRun previous = nodes.get(id);
    if (previous != null && !previous.isEnding()) {
      throw new IllegalStateException("node '%s' is running already; stop it first".formatted(id));
    }
    HostedServer server =
        switch (kind) {
          case "zookeeper" -> new ZooKeeperServer(config, exits::exit);
          case "kafka" -> new KafkaBroker(config);
          case "kraft" -> new KraftNode(config);
          default ->
              throw new IllegalArgumentException(
                  "kind: " + kind + " (expected: zookeeper, kafka or kraft)");
        };
    ServerRun node =
        new ServerRun(id, server, log, LogLevels.of(config), loggers, cluster.broadcaster());
    nodes.put(id, node);
    Future<?> started = node.start(previous);
    runInBackground(request, started::get);
  }

  private void awaitMetadata(List<Integer> brokers, List<String> topics, Duration limit)
      throws InterruptedException, TimeoutException {
    for (MetadataWait.BrokerMetadata brokerMetadata : brokerMetadata().toList()) {
      new MetadataWait(brokerMetadata).await(brokers, topics, limit);
    }
  }

  /** Returns the metadata of each broker of the cluster that runs in this JVM. */
  private Stream<MetadataWait.BrokerMetadata> brokerMetadata() {
    return nodes.values().stream()
        .filter(node -> !node.isEnding())
        .flatMap(node -> node.server().clusterMetadata().stream());
  }

  private ServerRun hosted(String id) {
    ServerRun node = nodes.get(id);
    if (node == null) {
      throw new IllegalArgumentException(
          "Node '%s' was never started in this child JVM, which has %s"
              .formatted(id, nodes.isEmpty() ? "no nodes" : String.join(", ", nodes.keySet())));
    }
    return node;
  }

  private static void change(Request request, Change change) {
    query(
        request,
        kept -> {
          change.apply(kept);
          return new String[0];
        });
  }

  /** Runs a request whose first arguments are the bootstrap servers and the time limit. */
  private static void query(Request request, Query query) {
    answerInBackground(
        request,
        () -> {
          try (KeptCluster kept =
              new KeptCluster(request.argument(0), millis(request.argument(1)))) {
            return query.run(kept);
          }
        });
  }

  private interface Change {
    void apply(KeptCluster cluster) throws Exception;
  }

  private interface Query {
    String[] run(KeptCluster cluster) throws Exception;
  }

  private static void runInBackground(Request request, Task task) {
    answerInBackground(
        request,
        () -> {
          task.run();
          return new String[0];
        });
  }

  private static void answerInBackground(Request request, Callable<String[]> task) {
    Thread thread =
        new Thread(
            () -> {
              try {
                request.sendDone(task.call());
              } catch (Throwable e) {
                request.sendFailure(e);
              }
            },
            REQUEST_THREAD + request.number());
    thread.start();
  }

  /** The execution of a command. */
  private interface Task {
    void run() throws Exception;
  }
}
