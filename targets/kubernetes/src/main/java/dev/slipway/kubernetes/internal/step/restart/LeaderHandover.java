package dev.slipway.kubernetes.internal.step.restart;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.pods.PodWatch;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Moves the leadership of ZooKeeper to a server that stays, before others are removed. The new
 * configuration lacks the removed servers, so servers that restart with it could not find a leader
 * among them. The handover has to be done while all servers are still configured with each other.
 */
public final class LeaderHandover {
  /**
   * A limit longer than an election or a restart. Servers that aren't back by then are repaired
   * later.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final KubernetesAccess access;
  private final PodWatch watch;
  private final ProgressTracker tracker;

  /**
   * Creates the handover.
   *
   * @param access reaches all servers, also those that are to be removed
   */
  public LeaderHandover(KubernetesAccess access, PodWatch watch, ProgressTracker tracker) {
    this.access = access;
    this.watch = watch;
    this.tracker = tracker;
  }

  /**
   * Restarts the leader as long as it is one of the servers that are to be removed. Each is
   * restarted at most once, since the others elect another leader meanwhile.
   *
   * @param leaving the names of the pods that are to be removed
   */
  public void run(KubernetesWriter writer, Collection<String> leaving) {
    Set<String> mayLead = new HashSet<>(leaving);
    Set<String> deleted = new HashSet<>();
    Optional<Pod> leader = awaitLeader(deleted);
    while (leader.isPresent() && mayLead.remove(leader.get().getMetadata().getName())) {
      Pod pod = leader.get();
      tracker.report(
          "restart",
          pod.getMetadata().getName()
              + " restarts, so that another ZooKeeper server becomes the leader");
      writer.delete(pod);
      deleted.add(pod.getMetadata().getUid());
      leader = awaitLeader(deleted);
    }
  }

  /**
   * Returns the pod of the leader as soon as all servers serve in a quorum, or the last known one
   * after the time limit.
   *
   * @param deleted the uids of deleted pods, which must be gone first
   */
  private Optional<Pod> awaitLeader(Set<String> deleted) {
    return pod(
        Deadline.exact(Collections.min(List.of(TIMEOUT, tracker.left())))
            .poll(
                Duration.ofMillis(500),
                () -> RestartPolicy.zooKeeperStatus(access, this::serves),
                now ->
                    now.whyNotWhole().isEmpty()
                        && now.leader().isPresent()
                        && watch.pods().values().stream()
                            .noneMatch(pod -> deleted.contains(pod.getMetadata().getUid())))
            .leader());
  }

  private boolean serves(String name) {
    return Optional.ofNullable(watch.pods().get(name)).filter(PodHealth::isReady).isPresent();
  }

  private Optional<Pod> pod(OptionalInt server) {
    return access.plan().servers().stream()
        .filter(it -> server.equals(OptionalInt.of(it.id())))
        .flatMap(it -> Stream.ofNullable(watch.pods().get(it.name())))
        .findFirst();
  }
}
