package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives nodes new volumes, and then makes each kind of change and takes it back. */
@Tag("cluster")
class NewVolumeClusterTest {
  private static final String OLD = "3.9.2";
  private static final String NEW = "4.3.1";

  @RegisterExtension private final RealCluster real = RealCluster.connect();

  private static ClusterSpec spec(String name, String version, int controllers, int brokers) {
    return cluster(name)
        .kraft(kraft ->
            kraft
                .controllers(controllers)
                .storage(persistent("1Gi"))
                .resources(resources -> resources.heap("192Mi")))
        .kafka(kafka ->
            kafka
                .brokers(brokers)
                .version(version)
                .storage(persistent("1Gi"))
                .resources(resources -> resources.heap("320Mi")))
        .expose(nodePortPerBroker())
        .build();
  }

  @ParameterizedTest
  @ValueSource(strings = {NEW, OLD})
  @Repeat
  void changesNumbersOfNodes(String version) throws Exception {
    String name = real.registerNamespace("new-volume-" + version.charAt(0));
    ClusterSpec three = spec(name, version, 3, 3);
    try (KubernetesDeployment kafka = real.target().deploy(three);
        Ledger ledger = Ledger.open(kafka)) {
      for (String node : List.of("controller-1", "controller-2", "broker-2")) {
        replaceVolume(name, node);
        real.target().deploy(three).close();
      }
      assertThat(real.target().diff(spec(name, version, 1, 3)).changes())
          .filteredOn(change -> change.action() == Action.RESTART)
          .allSatisfy(change -> assertThat(change.why()).contains("auto-join"))
          .hasSize(version.equals(NEW) ? 2 : 0);

      for (ClusterSpec other :
          List.of(
              spec(name, version, 1, 3), spec(name, version, 5, 3), spec(name, version, 3, 4))) {
        change(real.target(), other, ledger);
        change(real.target(), three, ledger);
      }
      ledger.check();
    }
  }

  @Test
  @Repeat
  void takesHeldUpgradeBack() throws Exception {
    String name = real.registerNamespace("new-volume-held");
    KubernetesTarget holding = real.target().holdBeforeFinalizing();
    try (KubernetesDeployment kafka = real.target().deploy(spec(name, OLD, 1, 3));
        Ledger ledger = Ledger.open(kafka)) {
      change(holding, spec(name, NEW, 1, 3), ledger);
      replaceVolume(name, "broker-2");
      change(holding, spec(name, NEW, 1, 3), ledger);
      change(real.target(), spec(name, OLD, 1, 3), ledger);
      ledger.check();
    }
  }

  @Test
  @Repeat
  void repairsLostQuorumWithFormerSpecification() throws Exception {
    String name = real.registerNamespace("lost-quorum");
    IntFunction<ClusterSpec> spec =
        nodes ->
            cluster(name)
                .kraft()
                .kafka(kafka ->
                    kafka
                        .brokers(nodes)
                        .version(NEW)
                        .storage(persistent("1Gi"))
                        .topic(
                            "payments",
                            topic -> topic.replicas(1).setting("min.insync.replicas", "1")))
                .expose(nodePortPerBroker())
                .build();
    try (KubernetesDeployment kafka = real.target().deploy(spec.apply(3));
        Admin admin = Admin.create(kafka.clientSettings())) {
      QuorumInfo before = admin.describeMetadataQuorum().quorumInfo().get();
      int joining = before.leaderId() == 2 ? 1 : 2;
      KubernetesTarget disturbed =
          real.target()
              .progress(event -> {
                if (event.message().startsWith("the KRaft quorum has 1 voter now")) {
                  join(admin, before, joining);
                }
              });

      assertThatThrownBy(() -> disturbed.deploy(spec.apply(1)))
          .hasMessageContaining("so no pod was removed");
    }
    // The voter's pod ends, as it did with an earlier Slipway.
    real.client().apps().statefulSets().inNamespace(name).withName(name + "-broker").scale(1);
    Until.met(() -> real.client().pods().inNamespace(name).list().getItems().size() == 1);

    try (KubernetesDeployment kafka = real.target().forceConflicts().deploy(spec.apply(3))) {
      kafka.verify().orThrow();
    }
  }

  /** Adds a former voter again, as auto-join does. */
  private static void join(Admin admin, QuorumInfo former, int id) {
    Uuid directory =
        former.voters().stream()
            .filter(voter -> voter.replicaId() == id)
            .findFirst()
            .orElseThrow()
            .replicaDirectoryId();
    Set<RaftVoterEndpoint> endpoints =
        Set.copyOf(Objects.requireNonNull(former.nodes().get(id)).endpoints());
    // A broker forwards this request to the former leader until it has forwarded a description.
    assertThat(
            Deadline.adaptive(Until.LIMIT)
                .until(
                    Duration.ofMillis(200),
                    () ->
                        admin
                            .describeMetadataQuorum()
                            .quorumInfo()
                            .toCompletionStage()
                            .thenCompose(quorum ->
                                admin
                                    .addRaftVoter(id, directory, endpoints)
                                    .all()
                                    .toCompletionStage())
                            .handle((added, failure) -> failure == null)
                            .toCompletableFuture()
                            .join()))
        .isTrue();
  }

  private static void change(KubernetesTarget target, ClusterSpec spec, Ledger ledger)
      throws Exception {
    try (KubernetesDeployment kafka = target.deploy(spec);
        Admin admin = Admin.create(kafka.clientSettings())) {
      assertThat(admin.describeMetadataQuorum().quorumInfo().get().voters())
          .hasSameSizeAs(kafka.plan().voters());
    }
    ledger.awaitMore(100);
  }

  private void replaceVolume(String cluster, String node) throws Exception {
    String name = cluster + "-" + node;
    PodResource pod = real.client().pods().inNamespace(cluster).withName(name);
    String former = pod.get().getMetadata().getUid();
    real.client().persistentVolumeClaims().inNamespace(cluster).withName("data-" + name).delete();
    pod.delete();
    Until.met(() ->
        Optional.ofNullable(pod.get())
            .filter(now -> !now.getMetadata().getUid().equals(former))
            .isPresent());
  }
}
