package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.internal.machine.NodeAddressVariable;
import dev.slipway.core.plan.AddressSource;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.kubernetes.internal.render.image.StartScript.Membership;
import dev.slipway.kubernetes.spi.WorkloadContribution.Variable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Starts Kafka in the image {@code apache/kafka}: brokers, controllers, and combined nodes.
 *
 * <p>The image's own entry point is not used: it only supports brokers without ZooKeeper, and
 * generates its own configuration file.
 *
 * @see <a href="https://github.com/apache/kafka/tree/3.9.2/docker/jvm">the image's source</a>
 * @see <a href="https://github.com/apache/kafka/blob/3.9.2/bin/kafka-run-class.sh">the script that
 *     reads the variables</a>
 */
public final class KafkaEntrypoint implements ImageEntrypoint {
  // A broker transfers the leadership of its partitions, with 3 attempts 5 s apart, and then
  // flushes its logs to disk. If it is killed before, it recovers all logs at its next start.
  private static final long GRACE_SECONDS_OF_BROKERS = 120;
  // A controller has nothing to transfer but its leadership.
  private static final long GRACE_SECONDS_OF_CONTROLLERS = 30;

  private static final String SERVER_START = "/opt/kafka/bin/kafka-server-start.sh";

  /**
   * JVM options for the class-data archive (CDS) of the image. It saves a third of the processor
   * time until a broker serves, and makes {@code kafka-storage.sh} faster. A JVM that can't use the
   * archive (another JDK, an agent, a heap above 32 GiB, no such file) starts without it. From JDK
   * 21 on, it also prints a message among the output of Kafka's tools, so CDS logging is turned
   * off.
   *
   * @see <a href="https://github.com/apache/kafka/blob/trunk/docker/jvm/jsa_launch">how the image's
   *     build makes the archive</a>
   */
  public static final String CLASS_DATA =
      "-XX:SharedArchiveFile=/opt/kafka/kafka.jsa -Xlog:cds=off,cds+dynamic=off ";

  // ApiVersions, version 0: size 10, key 18, version 0, correlation 0, no client id.
  public static final String API_VERSIONS = "\\0\\0\\0\\012\\0\\022\\0\\0\\0\\0\\0\\0\\377\\377";

  /**
   * The first message of a TLS handshake, as escapes for printf. Brokers log each plaintext request
   * at a port with TLS, but not a handshake that ends early.
   */
  private static final String CLIENT_HELLO =
      ("1603010043" // record of 67 bytes
              + "0100003f0303" // ClientHello of TLS 1.2
              + "00".repeat(33) // random bytes, no session
              + "0004c02bc02f0100" // ECDHE with ECDSA or RSA, no compression
              + "0012000a000400020017" // extensions: the curve P-256
              + "000d0006000404030401" // signatures with SHA-256
          )
          .replaceAll("..", "\\\\x$0");

  private static final String SETUP_TIMEOUT = "socket.connection.setup.timeout.ms";
  private static final String MAX_SETUP_TIMEOUT = "socket.connection.setup.timeout.max.ms";

  /**
   * The arguments with which a KRaft node soon gives up a connection to a deleted pod. Kafka's
   * defaults of 10 to 30 seconds exceed the session of a broker, so a controller that has restarted
   * would fence the brokers.
   */
  public static final List<String> CONNECTION_TIMEOUTS =
      List.of("--override", SETUP_TIMEOUT + "=2000", "--override", MAX_SETUP_TIMEOUT + "=4000");

  private final Workload workload;
  private final boolean readsNodeAddress;
  private final Optional<StartScript> script;
  private final KafkaLogging logging;

  private KafkaEntrypoint(
      Workload workload,
      boolean readsNodeAddress,
      Optional<StartScript> script,
      KafkaLogging logging) {
    this.workload = workload;
    this.readsNodeAddress = readsNodeAddress;
    this.script = script;
    this.logging = logging;
  }

  static KafkaEntrypoint of(Workload workload) {
    ClusterPlan cluster = workload.cluster();
    NodePlan first = workload.nodes().get(0);
    boolean readsNodeAddress =
        first instanceof BrokerPlan broker
            && broker.listeners().stream()
                .anyMatch(any -> any.advertised().source() == AddressSource.OWN_MACHINE);
    List<String> before = new ArrayList<>(workload.added().preparation());
    if (!before.isEmpty() || !workload.added().serverOptions().isEmpty()) {
      before.add(StartScript.SERVER_COMMAND);
    }
    RackLookup.label(workload).ifPresent(label -> before.add(0, RackLookup.commands(workload)));
    Optional<String> guard = DataGuard.command(workload, "meta.properties");
    return new KafkaEntrypoint(
        workload,
        readsNodeAddress,
        cluster
            .clusterId()
            .filter(id -> cluster.usesKraft(workload.role()))
            .map(id -> StartScript.formatting(id, workload.folder(), membership(workload)))
            .or(() ->
                readsNodeAddress
                    ? Optional.of(StartScript.persisting(first.config()))
                    : Optional.empty())
            .or(() ->
                before.isEmpty() && guard.isEmpty()
                    ? Optional.empty()
                    : Optional.of(StartScript.plain()))
            .map(script -> script.after(before))
            .map(script -> guard.map(script::beginningWith).orElse(script)),
        KafkaLogging.of(cluster.versionOf(workload.plan())));
  }

  /**
   * Returns the quorum that the nodes join. It is empty if they are not controllers, or if the
   * quorum is static.
   */
  private static Optional<QuorumPlan.Kraft> joining(Workload workload) {
    return workload
        .cluster()
        .quorum()
        .find(QuorumPlan.Kraft.class)
        .filter(
            kraft -> kraft.canChange() && workload.plan().roles().contains(NodeRole.CONTROLLER));
  }

  private static Membership membership(Workload workload) {
    if (joining(workload).isEmpty()) {
      return Membership.FIXED;
    }
    if (!DataValidation.of(workload.cluster()).contains(workload.plan())) {
      return Membership.OF_POD;
    }
    return StartScript.usesAutoJoin(workload.cluster(), workload.plan())
        ? Membership.OF_VOLUME_BY_ITSELF
        : Membership.OF_VOLUME;
  }

  @Override
  public String settingsFile(NodePlan node) {
    return node.name() + ContainerLayout.BROKER_FILE;
  }

  @Override
  public Map<String, String> files(NodePlan node) {
    return node.config()
        .whenKnown()
        .map(file -> Map.of(settingsFile(node), file.render()))
        .orElse(Map.of());
  }

  @Override
  public Map<String, String> commonFiles() {
    Map<String, String> files = new TreeMap<>();
    files.put(
        logging.file(),
        logging.text(workload.pod())
            + script.flatMap(StartScript::refusals).map(KafkaLogging::refusals).orElse(""));
    script.ifPresent(start -> files.put(StartScript.FILE, start.text()));
    joining(workload)
        .ifPresent(
            quorum -> files.put(StartScript.MEMBERS_FILE, StartScript.members(quorum) + "\n"));
    return files;
  }

  @Override
  public List<String> command() {
    List<String> command = new ArrayList<>();
    script.ifPresent(start -> {
      command.add("/bin/bash");
      command.add(ContainerLayout.CONFIG_FOLDER + "/" + StartScript.FILE);
      command.addAll(start.arguments());
    });
    command.add(SERVER_START);
    return command;
  }

  @Override
  public Map<String, Variable.Field> fields() {
    Map<String, Variable.Field> fields = new TreeMap<>();
    if (readsNodeAddress) {
      fields.put(NodeAddressVariable.NAME, new Variable.Field("status.hostIP"));
    }
    RackLookup.label(workload).map(RackLookup::fields).ifPresent(fields::putAll);
    return fields;
  }

  @Override
  public List<String> arguments() {
    List<String> arguments = new ArrayList<>();
    arguments.add(
        ContainerLayout.CONFIG_FOLDER
            + "/$("
            + ContainerLayout.POD_NAME
            + ")"
            + ContainerLayout.BROKER_FILE);
    if (workload.cluster().usesKraft(workload.role())
        && !isSet(SETUP_TIMEOUT)
        && !isSet(MAX_SETUP_TIMEOUT)) {
      arguments.addAll(CONNECTION_TIMEOUTS);
    }
    arguments.addAll(NodeAgent.tokenArguments(workload));
    return arguments;
  }

  private boolean isSet(String setting) {
    return workload.nodes().get(0).config().value(setting).isPresent()
        || workload.added().arguments().stream().anyMatch(word -> word.startsWith(setting + "="));
  }

  @Override
  public boolean takesArguments() {
    return true;
  }

  @Override
  public Map<String, String> environment(Optional<String> heap) {
    Map<String, String> environment = new TreeMap<>();
    // Omits the script's default -loggc, whose log files would fill the scratch folder.
    environment.put("EXTRA_ARGS", "-name kafkaServer");
    environment.put("KAFKA_LOG4J_OPTS", logging.option());
    environment.put(optionsVariable(), CLASS_DATA + "-XX:+ExitOnOutOfMemoryError" + agent());
    environment.put("LOG_DIR", ContainerLayout.SCRATCH + "/logs");
    heap.ifPresent(option -> environment.put("KAFKA_HEAP_OPTS", option));
    return environment;
  }

  private String agent() {
    String metric = NodeAgent.reportsDeployments(workload.plan()) ? NodeAgent.UNFINISHED : "";
    if (NodeAgent.checksVote(workload)) {
      return NodeAgent.CATCH_UP + NodeAgent.VOTE + metric;
    }
    if (NodeAgent.checksReplicas(workload)) {
      return NodeAgent.CATCH_UP + metric;
    }
    boolean losesSidecar =
        isBroker()
            && workload
                .cluster()
                .mesh()
                .filter(mesh -> mesh.mesh().sidecarEndsWithPod())
                .isPresent();
    return losesSidecar
            || NodeAgent.validatesTokens(workload)
            || !metric.isEmpty()
            || (workload.pod().jsonLogs() && logging.isLog4j1())
        ? NodeAgent.CLASS_PATH + metric
        : "";
  }

  @Override
  public String optionsVariable() {
    return "KAFKA_OPTS";
  }

  /**
   * Returns a variable that only the start script reads, since every tool reads {@link
   * #optionsVariable}.
   */
  @Override
  public String serverOptionsVariable() {
    return StartScript.SERVER_OPTIONS;
  }

  @Override
  public String probeCommand(int clientPort) {
    return (isBroker() ? answers(clientPort) : grows(workload.folder()))
        + (NodeAgent.checksReplicas(workload) || NodeAgent.checksVote(workload)
            ? NodeAgent.PROBE
            : "");
  }

  /**
   * Returns a probe for brokers. The response begins with its size, which is below 16 MiB, so the
   * first byte is zero. The header of a TLS response has such a byte, too.
   */
  private String answers(int clientPort) {
    boolean tls = workload.cluster().listeners().get(0).security().encrypts();
    return ImageEntrypoint.connect(clientPort)
        + "; printf '"
        + (tls ? CLIENT_HELLO : API_VERSIONS)
        + "' >&3; why='it does not answer'; IFS= read -r -d '' -t 3 zero <&3";
  }

  /**
   * Returns a probe for controllers, which succeeds if the metadata log has grown since the probe
   * began. The modification time of {@code /proc/self} is the time at which it began. The leader
   * writes to the log at least twice a second, and followers copy that. Nothing else shows whether
   * a controller leads or follows: all accept connections, and an isolated controller of Kafka 4
   * still reports its last leader.
   *
   * @see <a
   *     href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-835%3A+Monitor+KRaft+Controller+Quorum+Health">KIP-835:
   *     records without a meaning</a>
   */
  private static String grows(String folder) {
    return "log=("
        + folder
        + "/__cluster_metadata-0/*.log); why='its metadata does not grow: it neither leads nor"
        + " follows'; [[ ${log[-1]} -nt /proc/self ]]";
  }

  @Override
  public long graceSeconds() {
    return isBroker() ? GRACE_SECONDS_OF_BROKERS : GRACE_SECONDS_OF_CONTROLLERS;
  }

  private boolean isBroker() {
    return workload.role() == NodeRole.BROKER;
  }
}
