package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeConfig;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.WorkloadPlan;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A bash script that runs commands before or after Kafka's own program, if that program alone is
 * not enough. Its last arguments are the program and the file with the node's settings.
 *
 * @param text the text of the script
 * @param arguments its first arguments
 * @param refusals the log file in which the script searches for the reason why a node has ended;
 *     empty if it does not search
 */
public record StartScript(String text, List<String> arguments, Optional<String> refusals) {
  /** The name of the script's file. */
  public static final String FILE = "start.sh";

  /** The name of the file that lists the voters of the KRaft quorum. */
  public static final String MEMBERS_FILE = "members";

  /**
   * The name of the file with the version for which an empty folder is formatted. It is not
   * rendered. If it is empty or missing, that is the version of the image.
   */
  public static final String RELEASE_FILE = "release-version";

  /**
   * The name of the file with the pods of controllers that start without auto-join, since they are
   * about to leave the quorum. It is not rendered.
   */
  public static final String LEAVING_FILE = "leaving";

  /** The setting with which a controller joins the quorum by itself. */
  public static final String AUTO_JOIN_SETTING = "controller.quorum.auto.join.enable";

  /** The first version that has this setting (KAFKA-19078). */
  private static final BrokerProtocol FIRST_WITH_AUTO_JOIN = new BrokerProtocol(4, 2);

  /** The variable with JVM options for the server only. */
  static final String SERVER_OPTIONS = "SERVER_OPTS";

  /**
   * A line that adds {@link #SERVER_OPTIONS} to the JVM options of all programs that are started
   * after it.
   */
  static final String SERVER_COMMAND =
      "export KAFKA_OPTS=\"${KAFKA_OPTS:-} ${" + SERVER_OPTIONS + ":-}\"";

  private static final String BEFORE = "@BEFORE@\n";

  private static final String REFUSAL = ContainerLayout.SCRATCH + "/refusal.log";
  private static final String SESSION = "zookeeper.session.timeout.ms";
  private static final long SESSION_DEFAULT = 18_000;

  private static final String FORMATTING =
      """
      # start.sh <cluster id> <folder> <program> <settings> <argument>...: runs a node of Kafka without
      # ZooKeeper, whose folder must bear the cluster's id; what bears one already is left as it is.
      set -eu
      id=$1 marks=$2/meta.properties
      shift 2
      if [ ! -e "$marks" ]; then
      @QUORUM@
      @RELEASE@
        KAFKA_JVM_PERFORMANCE_OPTS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC' \\
          "${1%/*}/kafka-storage.sh" format --cluster-id "$id" --config "$2"@MEMBERS@@RELEASE_OPTION@
      @IDENTITY@
      elif ! grep -qxF "cluster.id=$id" "$marks"; then
        echo "ERROR The volume holds the data of another cluster: $(grep cluster.id "$marks") (expected: $id)"
        exit 1
      fi
      @REJOINING@
      @BEFORE@
      exec "$@"
      """;

  private static final String STORED_ID = "grep -qxF \"cluster.id=$id\" \"$marks\"";

  /** A search for an id whose characters may be escaped in a file of properties. */
  private static final String ESCAPED_ID =
      "grep -qxF \"cluster.id=$id\" <(sed 's/\\\\\\(.\\)/\\1/g' \"$marks\")";

  private static final String QUORUM = "@QUORUM@\n";
  private static final String MEMBERS = "@MEMBERS@";
  private static final String IDENTITY = "@IDENTITY@\n";
  private static final String AUTO_JOIN = "@REJOINING@\n";

  private static final String READING_RELEASE =
      """
        # Until an upgrade is finalized, the former version of Kafka must be able to read the folder.
        release=$(cat @FILE@ 2>/dev/null || :)
      """
          .replace("@FILE@", ContainerLayout.CONFIG_FOLDER + "/" + RELEASE_FILE);

  private static final String RELEASE_OPTION = " ${release:+--release-version \"$release\"}";

  private static final String JOINING =
      """
        # Who has no data is a member of the quorum already, or becomes one once it has copied theirs.
        node=$(sed -n 's/^node.id=//p' "$2") known=$(<@FILE@) members=(--no-initial-controllers)
        if [[ ",$known" == *",$node@"* ]]; then
          members=(--initial-controllers "$known")
        fi
      """
          .replace("@FILE@", ContainerLayout.CONFIG_FOLDER + "/" + MEMBERS_FILE);

  private static final String JOINING_WITH_DATA =
      """
        # A controller without data is a member of the quorum only as the cluster starts first.
        node=$(sed -n 's/^node.id=//p' "$2") known=$(<@FILE@) members=(--no-initial-controllers)
        if [[ ",$known" == *",$node@"* ]]; then
          if [ ! -e @EXEMPT@ ] || grep -qxF "$POD_NAME" @EXEMPT@; then
            members=(--initial-controllers "$known")
          fi
        fi
      """
          .replace("@FILE@", ContainerLayout.CONFIG_FOLDER + "/" + MEMBERS_FILE)
          .replace("@EXEMPT@", DataValidation.EXEMPT_FILE);

  private static final String JOINING_BY_ITSELF =
      JOINING_WITH_DATA.replace(
          "    fi\n  fi\n",
          """
              else
                mkdir -p "${marks%/*}"
                touch "${marks%/*}/rejoins"
              fi
            fi
          """);

  private static final String IDENTIFYING =
      """
        # Losing its data, it stays who it was.
        sed -i "s/^directory.id=.*/directory.id=$(printf %05d "$node")${id:5}/" "$marks"
      """;

  private static final String KEEPING_IDENTITY =
      """
        # The folder keeps the id that Kafka gives it, so it is no member after a loss.
      """;

  private static final String LEAVING =
      """
      if grep -qsxF "$POD_NAME" @FILE@; then
        rm -f "${marks%/*}/rejoins"
      fi
      """
          .replace("@FILE@", ContainerLayout.CONFIG_FOLDER + "/" + LEAVING_FILE);

  private static final String REJOINING =
      """
      # Not for long after the loss: a controller with this setting can't leave the quorum.
      if [ -n "$(find "${marks%/*}" -name rejoins -mmin -10)" ]; then
        set -- "$@" --override controller.quorum.auto.join.enable=true
      fi
      """;

  private static final String PLAIN =
      """
      # start.sh <program> <argument>...: runs a node.
      set -eu
      @BEFORE@
      exec "$@"
      """;

  private static final String PERSISTING =
      """
      # start.sh <seconds> <program> <argument>...: runs a broker, again for so long as it is refused
      # because of an earlier registration, which ends with its session.
      @BEFORE@
      again=$((SECONDS + $1))
      shift
      stopping=
      trap 'stopping=1; kill -TERM "$broker"' TERM INT
      while :; do
        rm -f @REFUSAL@
        "$@" &
        broker=$!
        # A signal ends the wait before the broker has ended.
        while wait "$broker"; status=$?; kill -0 "$broker" 2>/dev/null; do :; done
        if [ -n "$stopping" ] || [ "$SECONDS" -ge "$again" ] ||
          ! grep -qsE 'already registered by broker|NodeExists' @REFUSAL@; then
          exit "$status"
        fi
        echo "An earlier registration of this broker, or of this address, has not ended: starting again"
      done
      """
          .replace("@REFUSAL@", REFUSAL);

  /** Returns a script that only starts the node. */
  public static StartScript plain() {
    return new StartScript(PLAIN, List.of(), Optional.empty());
  }

  /** Returns a copy that runs these lines before the program. */
  public StartScript after(List<String> lines) {
    return new StartScript(
        text.replace(BEFORE, lines.stream().map(line -> line + "\n").collect(Collectors.joining())),
        arguments,
        refusals);
  }

  /**
   * Returns a script that formats the node's data folder with the cluster id before the first
   * start, which Kafka requires in KRaft mode.
   *
   * @param id the cluster's id
   * @param folder the folder of the node's data
   * @param membership the way in which the node joins the quorum
   * @see <a href="https://kafka.apache.org/39/documentation.html#kraft_storage">Kafka: provisioning
   *     nodes</a>
   */
  static StartScript formatting(String id, String folder, Membership membership) {
    return new StartScript(
        FORMATTING
            // An id may look like an option. Scripts for ids in Kafka's own format stay the same,
            // since a
            // change restarts their pods.
            .replace(
                "--cluster-id ",
                id.startsWith("-") || !isUuid(id) ? "--cluster-id=" : "--cluster-id ")
            .replace(STORED_ID, isUuid(id) ? STORED_ID : ESCAPED_ID)
            .replace(QUORUM, membership.quorum)
            .replace("@RELEASE@\n", READING_RELEASE)
            .replace("@RELEASE_OPTION@", RELEASE_OPTION)
            .replace(MEMBERS, membership == Membership.FIXED ? "" : " \"${members[@]}\"")
            .replace(
                IDENTITY,
                isUuid(id)
                    ? membership.identity
                    : membership.identity.replace("${id:5}", directorySuffix(id)))
            .replace(
                AUTO_JOIN, membership == Membership.OF_VOLUME_BY_ITSELF ? LEAVING + REJOINING : ""),
        // Kubernetes expands variables in the command of a container.
        List.of(id.replace("$", "$$"), folder),
        Optional.empty());
  }

  /** The ways in which a node becomes a voter of the KRaft quorum. */
  enum Membership {
    /** Membership by the node's settings: a static quorum, or a node that is not a controller. */
    FIXED("", ""),

    /**
     * Membership by {@link #MEMBERS_FILE}, for controllers without volumes. They lose their data
     * with each pod, and stay voters after that.
     */
    OF_POD(JOINING, IDENTIFYING),

    /**
     * Membership by {@link #MEMBERS_FILE} at the first start. After a loss of data, the next
     * deployment adds the controller to the quorum again.
     */
    OF_VOLUME(JOINING_WITH_DATA, KEEPING_IDENTITY),

    /**
     * Membership by {@link #MEMBERS_FILE} at the first start. After a loss of data, the controller
     * joins the quorum by itself.
     *
     * @see <a href="https://issues.apache.org/jira/browse/KAFKA-19078">KAFKA-19078: automatic
     *     controller addition</a>
     */
    OF_VOLUME_BY_ITSELF(JOINING_BY_ITSELF, KEEPING_IDENTITY);

    private final String quorum;
    private final String identity;

    Membership(String quorum, String identity) {
      this.quorum = quorum;
      this.identity = identity;
    }
  }

  /** Checks whether the controllers of a workload start with auto-join after a loss of data. */
  public static boolean usesAutoJoin(ClusterPlan plan, WorkloadPlan controllers) {
    return DataValidation.of(plan).contains(controllers)
        && BrokerProtocol.of(plan.versionOf(controllers))
            .filter(version -> version.compareTo(FIRST_WITH_AUTO_JOIN) >= 0)
            .isPresent();
  }

  /** Returns a script without the parts that only matter to a node that has lost its data. */
  public static String withoutLoss(String text) {
    return text.replace(JOINING_WITH_DATA, JOINING)
        .replace(JOINING_BY_ITSELF, JOINING)
        .replace(KEEPING_IDENTITY, IDENTIFYING)
        .replace(LEAVING, "")
        .replace(REJOINING, "")
        .replace(READING_RELEASE, "")
        .replace(RELEASE_OPTION, "");
  }

  /**
   * Returns the voters in the format of {@code kafka-storage.sh}. Each has a directory id, which is
   * 16 bytes in URL-safe Base64. It is the cluster id, whose first characters are replaced by the
   * node id.
   */
  static String members(QuorumPlan.Kraft quorum) {
    String id = quorum.clusterId().orElse("");
    return quorum.members().stream()
        .map(member ->
            member + ":" + String.format(Locale.ROOT, "%05d", member.id()) + directorySuffix(id))
        .collect(Collectors.joining(","));
  }

  private static boolean isUuid(String id) {
    return id.matches("[A-Za-z0-9_-]{21}[AQgw]");
  }

  /** Returns the end of directory ids. An id in another format than Kafka's own is hashed. */
  private static String directorySuffix(String id) {
    return isUuid(id)
        ? id.substring(5)
        : UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)).toString().substring(0, 16)
            + "A";
  }

  /**
   * Returns a start script for brokers of a cluster with ZooKeeper that advertise the address of
   * their Kubernetes node.
   *
   * <p>If a broker starts on a Kubernetes node that another broker has just left, the other one may
   * still be registered under the same address, until its ZooKeeper session ends. Kafka then
   * refuses to start: "Configured end points … are already registered by broker 2" ({@code
   * KafkaServer.createBrokerInfo}). Since this is temporary, the script starts the broker again in
   * the same container. This avoids the back-off of the pod, which grows up to five minutes.
   */
  static StartScript persisting(NodeConfig config) {
    return new StartScript(
        PERSISTING, List.of(String.valueOf(retryTimeoutSeconds(config))), Optional.of(REFUSAL));
  }

  /**
   * Returns the number of seconds for which a broker is started again: two ZooKeeper sessions,
   * since one may just have begun.
   */
  private static long retryTimeoutSeconds(NodeConfig config) {
    long session =
        config
            .value(SESSION)
            .filter(value -> value.strip().matches("[0-9]{1,9}"))
            .map(value -> Long.parseLong(value.strip()))
            .orElse(SESSION_DEFAULT);
    return 2 * session / 1000 + 10;
  }

  /** Returns a copy that runs a command before all others. */
  StartScript beginningWith(String command) {
    return new StartScript(command + "\n" + text, arguments, refusals);
  }
}
