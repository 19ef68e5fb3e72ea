package dev.slipway.kubernetes.internal.step.planning;

import static java.util.stream.Collectors.toSet;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Changes the number of ZooKeeper servers in stages of one server each. Majorities of two numbers
 * that differ by one always have a server in common. So servers with the new configuration and
 * servers with the old one can't make conflicting decisions.
 */
public final class ZooKeeperResizer implements StagedChange {
  /**
   * The lowest number of servers that can change. A smaller ensemble has no majority without one of
   * its servers, so it keeps the number of its first start.
   */
  public static final int MIN_SERVERS = 3;

  ZooKeeperResizer() {}

  @Override
  public List<Stage> remainingStages(
      ClusterSpec goal, KubernetesFacts facts, Optional<ClusterSpec> completed) {
    int first = number(next(goal, facts)).orElse(0);
    int last = number(goal).orElse(0);
    if (first == last) {
      return List.of();
    }
    ChangeItem later =
        ChangeItem.of(
            Action.PATCH, ChangeSubject.Part.ZOOKEEPER, ChangeReason.OTHER_SERVERS.of(last));
    return Stream.concat(
            IntStream.iterate(
                    first,
                    servers -> servers != last,
                    servers -> servers + Integer.signum(last - first))
                .mapToObj(servers ->
                    new Stage(
                        spec -> with(servers, spec),
                        List.of(new ChangeStep(Step.Kind.REPEAT, "", List.of(later))),
                        Map.of("servers", "ZooKeeper has " + servers + " servers now"),
                        false,
                        Set.of(NodeRole.ZOOKEEPER, NodeRole.BROKER),
                        List.of())),
            Stream.of(Stage.last()))
        .toList();
  }

  /** Returns the specification of the next stage, or the given one if a single stage is enough. */
  static ClusterSpec next(ClusterSpec wanted, KubernetesFacts facts) {
    return number(wanted)
        .map(goal -> next(known(facts.zookeeperServers(), facts.deployed(), goal), goal))
        .map(next -> with(next, wanted))
        .orElse(wanted);
  }

  private static int next(Set<Integer> known, int goal) {
    if (known.isEmpty()) {
      return goal;
    }
    int min = Collections.min(known);
    int max = Collections.max(known);
    return min == max ? min + Integer.signum(goal - min) : Math.max(min, Math.min(max, goal));
  }

  /**
   * Returns the numbers of servers with which some servers may be configured; empty if the number
   * can be set at once.
   */
  private static Set<Integer> known(Set<Integer> noted, Optional<ClusterSpec> deployed, int next) {
    Set<Integer> known =
        noted.isEmpty()
            ? deployed.flatMap(ZooKeeperResizer::number).map(Set::of).orElse(Set.of())
            : noted;
    return next < MIN_SERVERS || known.stream().anyMatch(number -> number < MIN_SERVERS)
        ? Set.of()
        : known;
  }

  /** Returns a copy with another number of servers. Other quorums are returned unchanged. */
  static ClusterSpec with(int servers, ClusterSpec spec) {
    return spec.quorum() instanceof ZooKeeperSpec quorum && quorum.servers() != servers
        ? spec.toBuilder().quorum(quorum.toBuilder().servers(servers).build()).build()
        : spec;
  }

  /**
   * Returns the number of ZooKeeper servers; empty if the cluster doesn't run its own ZooKeeper.
   */
  public static Optional<Integer> number(ClusterSpec spec) {
    return spec.quorum() instanceof ZooKeeperSpec quorum
        ? Optional.of(quorum.servers())
        : Optional.empty();
  }

  /** Records the new number of servers before any server is configured with it. */
  public static void begin(ClusterSpec stage, Optional<ClusterSpec> deployed, StateStore notes) {
    number(stage)
        .ifPresent(next -> {
          Set<Integer> noted = notes.read(StateField.SERVERS);
          recordSizes(Stream.concat(known(noted, deployed, next).stream(), Stream.of(next)), notes);
        });
  }

  /** Records that all servers are configured with the same number. */
  public static void end(ClusterSpec stage, StateStore notes) {
    recordSizes(number(stage).stream(), notes);
  }

  private static void recordSizes(Stream<Integer> numbers, StateStore notes) {
    notes.write(StateField.SERVERS, numbers.collect(toSet()));
  }

  /** Checks whether a stage differs from the final specification only in the quorum. */
  static boolean isOnlyOfServers(ClusterSpec stage, ClusterSpec wanted) {
    return !stage.equals(wanted)
        && stage.toBuilder().quorum(wanted.quorum()).build().equals(wanted);
  }
}
