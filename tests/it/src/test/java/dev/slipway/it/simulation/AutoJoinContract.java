package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.testing.Until;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.Uuid;

/**
 * The behavior of a controller that runs with auto-join: it stays out of the quorum only while it
 * is down.
 */
final class AutoJoinContract {
  static final ClusterSpec SPEC =
      cluster("contract")
          .kraft(kraft -> kraft.controllers(3).setting(KafkaModel.AUTO_JOIN, "true"))
          .kafka(kafka -> kafka.brokers(1).version("4.3.1"))
          .build();

  private static final Duration INTERVAL = Duration.ofMillis(200);

  private AutoJoinContract() {}

  /** Makes the static quorum of an embedded cluster dynamic, as that on Kubernetes is. */
  static void makeDynamic(Admin admin) throws Exception {
    // The leader refuses until each voter has reported its directory.
    Deadline.adaptive(Until.LIMIT)
        .retry(
            INTERVAL,
            () ->
                admin
                    .updateFeatures(
                        Map.of(
                            "kraft.version",
                            new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.UPGRADE)),
                        new UpdateFeaturesOptions())
                    .all()
                    .get(),
            failure -> true);
    Until.met(() ->
        quorum(admin).voters().stream()
            .noneMatch(voter -> voter.replicaDirectoryId().equals(Uuid.ZERO_UUID)));
  }

  /** Removes a follower while it is down, and again while it runs. */
  static void check(Admin admin, IntConsumer stop, IntConsumer start) throws Exception {
    QuorumInfo quorum = quorum(admin);
    Set<Integer> all = voters(admin);
    QuorumInfo.ReplicaState follower =
        quorum.voters().stream()
            .filter(voter -> voter.replicaId() != quorum.leaderId())
            .findFirst()
            .orElseThrow();

    stop.accept(follower.replicaId());
    remove(admin, follower);
    assertThat(voters(admin)).hasSize(2).doesNotContain(follower.replicaId());
    start.accept(follower.replicaId());
    Until.met(() -> voters(admin).equals(all));

    remove(admin, follower);
    Until.met(() -> voters(admin).equals(all));
  }

  private static void remove(Admin admin, QuorumInfo.ReplicaState voter) throws Exception {
    // The leader refuses until the last change of the voters is committed.
    Deadline.adaptive(Until.LIMIT)
        .retry(
            INTERVAL,
            () -> admin.removeRaftVoter(voter.replicaId(), voter.replicaDirectoryId()).all().get(),
            failure -> true);
  }

  private static QuorumInfo quorum(Admin admin) throws Exception {
    return admin.describeMetadataQuorum().quorumInfo().get();
  }

  private static Set<Integer> voters(Admin admin) throws Exception {
    return quorum(admin).voters().stream()
        .map(QuorumInfo.ReplicaState::replicaId)
        .collect(Collectors.toSet());
  }
}
