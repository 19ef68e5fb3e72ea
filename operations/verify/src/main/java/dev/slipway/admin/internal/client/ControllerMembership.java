package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.VoterPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.DuplicateVoterException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.VoterNotFoundException;

/**
 * Adds and removes KRaft voters to match the plan, if the quorum is dynamic.
 *
 * @see <a
 *     href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-853%3A+KRaft+Controller+Membership+Changes">KIP-853</a>
 */
final class ControllerMembership {
  private static final String LISTENER = "CONTROLLER";

  private final KafkaRequests kafka;
  private final List<VoterPlan> wanted;
  private final Deadline deadline;

  ControllerMembership(KafkaRequests kafka, List<VoterPlan> wanted, Duration timeout) {
    this.kafka = kafka;
    this.wanted = wanted;
    this.deadline = Deadline.exact(timeout);
  }

  /**
   * Adds and removes voters one at a time, as Kafka requires, and reads the quorum again after each
   * step. The leader is removed last. After that no request is sent, because brokers can stay
   * connected to the removed leader until its process ends.
   *
   * @return the completed steps
   */
  List<String> ensure() {
    List<String> done = new ArrayList<>();
    // A removed controller that joins automatically is added again at once, until its process ends.
    // So each is removed only once.
    Set<Uuid> left = new HashSet<>();
    Optional<List<VoterPlan>> missing =
        deadline.pollRequest(() -> changeOne(done, left), Optional::isEmpty);
    if (missing.isPresent()) {
      throw KafkaErrors.timeout(
          "the controller quorum was not changed in time"
              + (done.isEmpty() ? "" : ", after " + String.join(", ", done))
              + "; not yet in the quorum: "
              + missing.get());
    }
    return done;
  }

  /** Returns what {@link #ensure} would change. */
  ClusterAdmin.VoterChanges changes() {
    QuorumInfo quorum = kafka.await(kafka.admin().describeMetadataQuorum().quorumInfo());
    Map<Boolean, List<Integer>> mustLeave =
        quorum.voters().stream()
            .sorted(Comparator.comparingInt(ReplicaState::replicaId))
            .collect(
                Collectors.partitioningBy(
                    member -> mustBeRemoved(member, quorum),
                    Collectors.mapping(ReplicaState::replicaId, Collectors.toList())));
    List<Integer> staying = mustLeave.getOrDefault(false, List.of());
    return new ClusterAdmin.VoterChanges(
        mustLeave.getOrDefault(true, List.of()),
        wanted.stream().map(VoterPlan::id).filter(id -> !staying.contains(id)).toList());
  }

  /**
   * Adds or removes one voter, and adds that to the changes that are done.
   *
   * @return the voters that were missing; empty if no further change is needed
   */
  private Optional<List<VoterPlan>> changeOne(List<String> done, Set<Uuid> left) {
    QuorumInfo quorum = kafka.await(kafka.admin().describeMetadataQuorum().quorumInfo());
    Optional<ReplicaState> leaving =
        quorum.voters().stream()
            .filter(member -> mustBeRemoved(member, quorum))
            .filter(member -> !left.contains(member.replicaDirectoryId()))
            .min(
                Comparator.comparing(
                        (ReplicaState member) -> member.replicaId() == quorum.leaderId())
                    // Stopped controllers are removed first, because running ones are needed for
                    // the majority in each step.
                    .thenComparingLong(member -> member.lastFetchTimestamp().orElse(0)));
    boolean leads = leaving.filter(it -> it.replicaId() == quorum.leaderId()).isPresent();
    List<VoterPlan> missing =
        wanted.stream().filter(voter -> of(quorum.voters(), voter).isEmpty()).toList();
    if (leaving.isEmpty() && missing.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> step;
    if (leaving.isPresent() && (missing.isEmpty() || !leads)) {
      step = leave(leaving.get());
      if (step.isPresent()) {
        left.add(leaving.get().replicaDirectoryId());
      }
    } else {
      step = joinOneOf(missing, quorum);
    }
    step.ifPresent(done::add);
    return leads && missing.isEmpty() && step.isPresent() ? Optional.empty() : Optional.of(missing);
  }

  /**
   * Adds each follower again for which the quorum lacks the address of a listener. A follower of
   * Kafka 3.9 sends new addresses only if no fetch request is open when a timer expires. A leader
   * stores its own.
   */
  void ensureListeners(Map<String, Integer> ports) {
    for (VoterPlan voter : wanted) {
      Set<RaftVoterEndpoint> endpoints = new HashSet<>();
      ports.forEach(
          (name, port) -> endpoints.add(new RaftVoterEndpoint(name, voter.door().host(), port)));
      if (!deadline.pollRequest(() -> hasOrRequests(voter, endpoints), has -> has)) {
        throw KafkaErrors.timeout(
            "the controller quorum has not registered the listeners " + endpoints);
      }
    }
  }

  /** Checks whether a voter has these addresses, and otherwise requests the next change. */
  private boolean hasOrRequests(VoterPlan voter, Set<RaftVoterEndpoint> endpoints) {
    QuorumInfo quorum = kafka.await(kafka.admin().describeMetadataQuorum().quorumInfo());
    Optional<ReplicaState> member = of(quorum.voters(), voter);
    Optional<ReplicaState> observer = of(quorum.observers(), voter);
    QuorumInfo.Node node = quorum.nodes().get(voter.id());
    if (member.isPresent()
        && node != null
        && ports(node.endpoints()).containsAll(ports(endpoints))) {
      return true;
    }
    if (member.isPresent() && voter.id() != quorum.leaderId()) {
      leave(member.get());
    } else if (member.isEmpty() && observer.isPresent()) {
      awaitChange(
          kafka
              .admin()
              .addRaftVoter(voter.id(), observer.get().replicaDirectoryId(), endpoints)
              .all(),
          voter.id() + " joined");
    }
    return false;
  }

  private static List<Integer> ports(Collection<RaftVoterEndpoint> endpoints) {
    return endpoints.stream().map(RaftVoterEndpoint::port).toList();
  }

  private boolean mustBeRemoved(ReplicaState member, QuorumInfo quorum) {
    return wanted.stream()
        .filter(voter -> voter.id() == member.replicaId())
        .findFirst()
        .map(voter ->
            of(quorum.observers(), voter).filter(copy -> isNewer(copy, member)).isPresent())
        .orElse(true);
  }

  /**
   * Checks whether an observer is the same controller as a voter, after it has lost its data
   * directory.
   */
  private static boolean isNewer(ReplicaState copy, ReplicaState member) {
    return !copy.replicaDirectoryId().equals(member.replicaDirectoryId())
        && copy.lastFetchTimestamp().orElse(0) > member.lastFetchTimestamp().orElse(0);
  }

  /**
   * Returns the replica that has fetched last. A removed voter stays among the observers for
   * minutes.
   */
  private static Optional<ReplicaState> of(List<ReplicaState> replicas, VoterPlan voter) {
    return replicas.stream()
        .filter(replica -> replica.replicaId() == voter.id())
        .max(Comparator.comparingLong(replica -> replica.lastFetchTimestamp().orElse(0)));
  }

  private Optional<String> leave(ReplicaState member) {
    return awaitChange(
        kafka.admin().removeRaftVoter(member.replicaId(), member.replicaDirectoryId()).all(),
        member.replicaId() + " left");
  }

  /** Adds the first missing voter that already replicates the metadata as an observer. */
  private Optional<String> joinOneOf(List<VoterPlan> missing, QuorumInfo quorum) {
    for (VoterPlan voter : missing) {
      Optional<ReplicaState> copying = of(quorum.observers(), voter);
      if (copying.isPresent()) {
        return join(voter, copying.get());
      }
    }
    return Optional.empty();
  }

  private Optional<String> join(VoterPlan voter, ReplicaState copying) {
    RaftVoterEndpoint endpoint =
        new RaftVoterEndpoint(
            voter.door().port() == SecurityPlan.MIGRATION_CONTROLLER_PORT
                ? SecurityPlan.MIGRATION_CONTROLLER
                : LISTENER,
            voter.door().host(),
            voter.door().port());
    return awaitChange(
        kafka
            .admin()
            .addRaftVoter(voter.id(), copying.replicaDirectoryId(), Set.of(endpoint))
            .all(),
        voter.id() + " joined");
  }

  /**
   * Waits for a change of the quorum. The result is empty if the request must be repeated, because
   * the leader has changed or still processes another change.
   */
  private Optional<String> awaitChange(KafkaFuture<Void> change, String done) {
    Response<Void> response = Response.await(change, deadline);
    if (response.is(RetriableException.class)) {
      return Optional.empty();
    }
    // The Kafka client repeats requests after a timeout. Then the change is already done.
    if (!response.is(DuplicateVoterException.class)) {
      response.unless(VoterNotFoundException.class);
    }
    return Optional.of(done);
  }
}
