package dev.slipway.kubernetes;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.slipway.core.internal.databind.JdkValue;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.FailureCode;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The status of a cluster on Kubernetes, from its stored state, its Lease, its pods and their
 * claims.
 *
 * @param name the cluster's name
 * @param namespace the namespace of its brokers
 * @param phase the state of the whole cluster
 * @param nodes the nodes of the stored specification; empty before the first one is stored
 * @param step the title of the step that runs or has failed, as in a diff; empty if there is none
 * @param remainingSteps the titles of the steps after it
 * @param lastFailure the last failure of an unfinished change. It stays during the next attempt. A
 *     request that was refused before any change isn't recorded.
 * @param held whether an upgrade or a migration is held before its finalization
 * @param kafkaVersion the version of the stored specification; empty before the first one is stored
 * @param addresses the value of {@code bootstrap.servers} for each listener of clients that has an
 *     address, by its name. External listeners come first.
 * @param keptVolumes the claims of removed nodes, which a new node with the same number would use
 * @param unfinished the descriptions of the changes that are stored, but not complete
 */
public record ManagedClusterStatus(
    String name,
    String namespace,
    Phase phase,
    List<Node> nodes,
    @JdkValue Optional<String> step,
    List<String> remainingSteps,
    @JdkValue Optional<Failure> lastFailure,
    boolean held,
    @JsonSetter(nulls = Nulls.AS_EMPTY) String kafkaVersion,
    @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> addresses,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> keptVolumes,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> unfinished) {

  /** Creates the status of a cluster from its phase, nodes and steps alone. */
  public ManagedClusterStatus(
      String name,
      String namespace,
      Phase phase,
      List<Node> nodes,
      Optional<String> step,
      List<String> remainingSteps,
      Optional<Failure> lastFailure) {
    this(
        name,
        namespace,
        phase,
        nodes,
        step,
        remainingSteps,
        lastFailure,
        false,
        "",
        Map.of(),
        List.of(),
        List.of());
  }

  /** Copies the lists. */
  public ManagedClusterStatus {
    nodes = List.copyOf(nodes);
    remainingSteps = List.copyOf(remainingSteps);
    addresses = Collections.unmodifiableMap(new LinkedHashMap<>(addresses));
    keptVolumes = List.copyOf(keptVolumes);
    unfinished = List.copyOf(unfinished);
  }

  /**
   * Returns the phase, the version, the addresses, what is held, kept or unfinished, each node that
   * isn't ready, and the last failure.
   */
  @Override
  public String toString() {
    return "%s/%s: %s, %d of %d nodes are ready"
            .formatted(
                namespace, name, phase, nodes.stream().filter(Node::ready).count(), nodes.size())
        + (kafkaVersion.isEmpty() ? "" : "\n  version: Kafka " + kafkaVersion)
        + addresses.entrySet().stream()
            .map(address -> "\n  listener " + address.getKey() + ": " + address.getValue())
            .collect(Collectors.joining())
        + (held
            ? "\n  held: an upgrade or a migration is not finalized, and can still be rolled back"
            : "")
        + (keptVolumes.isEmpty()
            ? ""
            : "\n  kept: the volumes of removed nodes, " + String.join(", ", keptVolumes))
        + unfinished.stream()
            .map(change -> "\n  unfinished: " + change)
            .collect(Collectors.joining())
        + step.map(title -> "\n  step: " + title).orElse("")
        + nodes.stream()
            .filter(node -> !node.ready())
            .map(node -> "\n  " + node.name() + ": " + node.reason())
            .collect(Collectors.joining())
        + lastFailure
            .map(failure -> "\n  last failure (" + failure.code() + "): " + failure.message())
            .orElse("");
  }

  /** The states of a cluster. */
  public enum Phase {
    /** The last change is complete, and all nodes are ready. */
    READY,
    /** A process is changing the cluster. */
    IN_PROGRESS,
    /** The last change is complete, but a node isn't ready. */
    DEGRADED,
    /** The last change has failed or its process has ended, and nobody continues it. */
    FAILED
  }

  /**
   * The status of a node.
   *
   * @param name the name of its pod
   * @param role its role; {@code BROKER} for a broker that is a controller too
   * @param ready whether its pod is ready, and its claim isn't being deleted
   * @param reason the reason why it isn't ready; empty if it is. For a claim that is being deleted,
   *     it has the commands that save the volume.
   */
  public record Node(String name, NodeRole role, boolean ready, String reason) {}

  /**
   * The failure of a change.
   *
   * @param code the code of its exception; {@code INTERRUPTED} if the process has recorded none
   * @param message the beginning of the message, without the quoted logs of pods
   * @param retryable whether the same call can succeed later
   * @param time the time of the failure, or else of the last change of the stored state
   */
  public record Failure(
      FailureCode code, String message, boolean retryable, @JdkValue Instant time) {}
}
