package dev.slipway.kubernetes.internal.call.pods;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.text.ClassNames;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The line of a log that shows why a server failed, with an explanation.
 *
 * @param line the line
 * @param meaning the likely cause and the fix; empty if the line needs no explanation
 * @param permanent true if waiting can't solve the problem
 */
public record LogErrorDiagnosis(String line, String meaning, boolean permanent) {
  private static final String MIXED_VOLUMES =
      "the broker's volume has the data of another ZooKeeper ensemble; fix: if the address or the chroot of ZooKeeper has changed, deploy the former one. Otherwise attach ZooKeeper's former volume again."
          + " An older copy of it loses later topics, and can lose acknowledged records of the others";
  private static final String OTHER_BROKER =
      "the volume has the data of a broker with another id; fix: attach the broker's own volume again. Restore no snapshot: other replicas could discard all later records";

  private static final String OTHER_CLUSTER =
      "kept volumes of two clusters were mixed; fix: attach the node's own volume again. Restore no snapshot: other replicas could discard all later records";

  // ZooKeeper's client reports an unresolved name in any of these forms. KRaft always logs
  // its voters unresolved.
  private static final Pattern UNRESOLVED =
      Pattern.compile(
          "java\\.net\\.UnknownHostException: |Unable to resolve address: |^(?!.*(VoterSet|Endpoints)\\().*/<unresolved>:");

  // Start scripts, Kafka and ZooKeeper report a data folder that they can't write in these forms.
  private static final Pattern NOT_WRITABLE =
      Pattern.compile(
          "/data\\b.*Permission denied|AccessDeniedException: \\S*/data\\b"
              + "|(Failed|Unable) to create data directory");
  private static final String ONLY_ROOT =
      "the container's user can't write to the volume; fix: use a StorageClass that applies the pod's fsGroup."
          + " Start minikube with one node, since with several nodes only root can write to its volumes";

  private static final String UNCOMPARED =
      "the broker waits until it has compared its logs with the other replicas; fix: start the other nodes, or remove the cause that keeps it from reading them. Keep its volume";

  /** The number of last log entries in which an unresolved name still counts as an error. */
  private static final int STILL = 10;

  private static final Pattern FRAME = Pattern.compile("^\\s+at ");
  private static final Pattern ERROR = Pattern.compile("\\b(FATAL|ERROR|Exception in thread)\\b");

  /** The explanation for lines that contain a text. None of these problems is solved by waiting. */
  private record Known(String text, String meaning) {}

  /**
   * Finds the line that explains a failure: the first one with a known message, or else the last
   * error. An unresolved host name counts only among the last entries, because the names of pods
   * that start together can't be resolved for a moment.
   */
  public static Optional<LogErrorDiagnosis> in(List<String> log) {
    List<Known> errors = knownErrors();
    for (String line : log) {
      for (Known known : errors) {
        if (line.contains(known.text())) {
          return Optional.of(new LogErrorDiagnosis(line.strip(), known.meaning(), true));
        }
      }
    }
    Optional<LogErrorDiagnosis> ofVolume =
        WaitingBroker.in(log)
            .map(wait ->
                new LogErrorDiagnosis(
                    "the broker waits with an "
                        + (wait.isEmpty() ? "empty" : "outdated")
                        + " volume, since as a leader it would make the other replicas discard records",
                    "",
                    false))
            .or(() -> uncompared(log))
            .or(() ->
                log.stream()
                    .filter(line -> line.contains("No space left on device"))
                    .findFirst()
                    .map(line ->
                        new LogErrorDiagnosis(
                            line.strip(),
                            "the volume is full; fix: deploy a larger size in " + Option.STORAGE,
                            false)))
            .or(() ->
                log.stream()
                    .filter(NOT_WRITABLE.asPredicate())
                    .findFirst()
                    .map(line -> new LogErrorDiagnosis(line.strip(), ONLY_ROOT, false)));
    if (ofVolume.isPresent()) {
      return ofVolume;
    }
    List<String> entries = log.stream().filter(line -> !FRAME.matcher(line).find()).toList();
    int latest = Math.max(0, entries.size() - STILL);
    return IntStream.range(0, entries.size())
        .filter(at ->
            UNRESOLVED.matcher(entries.get(at)).find()
                ? at >= latest
                : ERROR.matcher(entries.get(at)).find())
        .mapToObj(entries::get)
        .reduce((before, last) -> last)
        .map(line ->
            new LogErrorDiagnosis(
                line.strip(), UNRESOLVED.matcher(line).find() ? otherDomain() : "", false));
  }

  /** Returns the last line of the agent, if it waits with a volume that may be the latest. */
  private static Optional<LogErrorDiagnosis> uncompared(List<String> log) {
    return log.stream()
        .filter(line -> line.contains("This broker has "))
        .reduce((before, last) -> last)
        .filter(line -> line.contains(" shutdown, and waits: "))
        .map(line -> new LogErrorDiagnosis(line.strip(), UNCOMPARED, false));
  }

  @Override
  public String toString() {
    return meaning.isEmpty() ? line : meaning + " (" + line + ")";
  }

  // The messages about meta.properties in Kafka 3.9 differ from those of earlier versions.
  private static List<Known> knownErrors() {
    return List.of(
        new Known("Invalid cluster.id in", MIXED_VOLUMES),
        new Known("InconsistentClusterIdException", MIXED_VOLUMES),
        new Known("The volume holds the data of another cluster", OTHER_CLUSTER),
        new Known("Stored node id ", OTHER_BROKER),
        new Known("InconsistentBrokerIdException", OTHER_BROKER),
        new Known(
            "in use by already registered broker",
            "two brokers advertise the same address; fix: expose each at its own address, as "
                + Option.NODE_PORT_PER_BROKER
                + " does"),
        new Known(
            ClassNames.kafka("common.config.ConfigException"), "the broker refuses its settings"),
        new Known("QuorumPeerConfig$ConfigException", "the ZooKeeper server refuses its settings"),
        new Known(
            "Invalid config, exiting abnormally", "the ZooKeeper server refuses its settings"),
        new Known(
            "Unable to load database on disk",
            "the data on the volume is damaged or of another version"));
  }

  private static String otherDomain() {
    return "a host name does not resolve in the pod, which is normal until the pod of that name runs; fix: if the Kubernetes cluster has another DNS"
        + " domain, set "
        + Operation.CLUSTER_DOMAIN
        + ". The 'search' line in /etc/resolv.conf of any pod shows the domain";
  }
}
