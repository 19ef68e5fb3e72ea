package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests moves to local volumes on other Kubernetes nodes, and the volumes of their trials. */
@Tag("api-server")
class MovePlacementSimulationTest {

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  /** The claims in the order of the moves. */
  private static final List<String> CLAIMS =
      List.of(
          "persistentvolumeclaims/data-shop-broker-0",
          "persistentvolumeclaims/data-shop-broker-1",
          "persistentvolumeclaims/data-shop-broker-2");

  private static final Duration SHORT = Duration.ofSeconds(5);

  private final Simulation simulation = Simulation.start(API.client());
  private final KubernetesModel kubernetes = simulation.kubernetes;
  private final Caller caller = new Caller(simulation);
  private final KubernetesTarget target = new Caller(simulation).target.deleteEmptiedVolumes();
  private final ClusterSpec base = Layout.COMBINED.spec(simulation.namespace);
  private final ClusterSpec before =
      in("zone-1", StorageSpec.persistent("1Gi", KubernetesModel.STORAGE_CLASS));
  private final ClusterSpec after = in("zone-2", KubernetesModel.OTHER_STORAGE);

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  private ClusterSpec in(String zone, StorageSpec storage) {
    return cluster(base)
        .kafka(kafka ->
            kafka
                .storage(storage)
                .placement(placement -> placement.nodeSelector(SchedulerModel.ZONE, zone)))
        .build();
  }

  private void deploy(ClusterSpec spec) {
    kubernetes.scheduler.hasLocalVolumes = true;
    target.deploy(spec).close();
  }

  private List<Pod> pods() {
    return API.client().pods().inNamespace(simulation.namespace).list().getItems();
  }

  private Map<String, String> nodesOfPods() {
    simulation.settle();
    return pods().stream()
        .collect(
            Collectors.toMap(
                pod -> pod.getMetadata().getName(),
                pod -> String.valueOf(pod.getSpec().getNodeName())));
  }

  private void evict(String pod) {
    simulation.change(pod + " is evicted", () -> kubernetes.removePod(pod));
    simulation.settle();
  }

  /** Kills a move before one of its writes. */
  private void moveUntil(String write) {
    caller.before(write, caller::kill);
    assertThatThrownBy(() -> caller.target.deleteEmptiedVolumes().deploy(after))
        .isInstanceOf(RuntimeException.class);
    assertThat(caller.isKilled()).isTrue();
    simulation.expireLease();
  }

  private void assertComplete(ClusterSpec spec, String zone, String node) {
    assertThat(nodesOfPods().values()).containsOnly(node);
    assertThat(pods())
        .allSatisfy(pod ->
            assertThat(pod.getSpec().getNodeSelector()).containsEntry(SchedulerModel.ZONE, zone));
    assertThat(target.diff(spec).changes()).isEmpty();
  }

  @Test
  @Repeat
  void restartsEachNodeOnlyInItsMove() {
    deploy(before);
    kubernetes.trials.reclaimPolicy = "Retain";
    CLAIMS.forEach(claim ->
        caller.before(
            claim,
            () -> simulation.require(kubernetes.trials.volumes.isEmpty(), "a trial has a volume")));
    Changes changes = target.diff(after);
    Announcements announced = Announcements.of(changes, simulation, List.of());

    caller.target.deployApproved(after, changes.summary().approval()).close();

    announced.check(simulation, caller.parts);
    assertThat(changes.steps()).extracting(Step::kind).doesNotContain(Step.Kind.RESTART);
    assertThat(changes.changes())
        .filteredOn(change -> change.action() == Action.RESTART)
        .hasSize(3)
        .allSatisfy(change -> assertThat(change.why()).contains("new volume", "nodeSelector"));
    assertThat(kubernetes.restarted)
        .containsExactlyInAnyOrder("shop-broker-0", "shop-broker-1", "shop-broker-2");
    assertThat(kubernetes.trials.mounted).hasSize(3).allMatch(claim -> claim.contains("-trial-"));
    assertThat(kubernetes.trials.volumes).isEmpty();
    assertComplete(after, "zone-2", "node2");
  }

  @Test
  @Repeat
  void keepsKubernetesNodesThatThePlacementAdmits() {
    deploy(cluster(base).build());
    Map<String, String> nodes = nodesOfPods();

    deploy(
        cluster(base)
            .kafka(kafka ->
                kafka.storage(KubernetesModel.OTHER_STORAGE).rackLabel(SchedulerModel.ZONE))
            .build());

    assertThat(nodesOfPods()).isEqualTo(nodes);
    assertThat(kubernetes.restarted).hasSize(3);
  }

  @Test
  @Repeat
  void startsEvictedPodsAfterKillAndContinues() {
    deploy(before);
    moveUntil("pods/shop-broker-1");

    evict("shop-broker-0");
    evict("shop-broker-2");

    assertThat(nodesOfPods())
        .containsEntry("shop-broker-0", "node2")
        .containsEntry("shop-broker-2", "node1");
    Announcements announced = Announcements.of(target.diff(after), simulation, caller.parts);
    Caller next = new Caller(simulation);
    next.target.deploy(after).close();
    announced.check(simulation, next.parts);
    assertComplete(after, "zone-2", "node2");
  }

  @Test
  @Repeat
  void continuesAfterKillBetweenClaimAndPod() {
    deploy(before);
    caller.before(CLAIMS.get(1), () -> caller.before("statefulsets/shop-broker", caller::kill));
    moveUntil("pods/shop-broker-2");
    assertThat(target.status(Layout.CLUSTER, simulation.namespace).nodes().get(1).reason())
        .contains("a move to other volumes has deleted its claim", "deploy again")
        .doesNotContain("kubectl");
    try (KubernetesDeployment attached = target.attach(Layout.CLUSTER, simulation.namespace)) {
      assertThat(attached.diagnose().toString()).contains("a move to other volumes has deleted");
    }
    assertThat(target.diff(after).toString())
        .contains("Restart 2 pods, one at a time, to replace the volumes of brokers")
        .contains("an interrupted move has left the placements of both volumes")
        .doesNotContain("matchExpressions", "more than once");

    deploy(after);

    assertThat(kubernetes.claims.values())
        .allSatisfy(claim ->
            assertThat(claim.getMetadata().getAnnotations())
                .containsEntry("volume.kubernetes.io/selected-node", "node2"));
    assertThat(kubernetes.restarted).hasSize(3);
    assertComplete(after, "zone-2", "node2");
  }

  @Test
  @Repeat
  void isTakenBackHalfway() {
    deploy(before);
    moveUntil("pods/shop-broker-1");

    deploy(before);

    assertThat(kubernetes.restarted).containsExactly("shop-broker-0", "shop-broker-0");
    assertComplete(before, "zone-1", "node1");
  }

  @Test
  @Repeat
  void repairsPodThatOnlyThePlacementHasLeftPending() {
    deploy(before);
    ClusterSpec stranded = in("zone-2", before.kafka().storage());
    assertThatThrownBy(() -> new Caller(simulation, SHORT).target.deploy(stranded))
        .satisfies(hasCode(FailureCode.NODES_NOT_READY));

    deploy(after);

    assertComplete(after, "zone-2", "node2");
  }

  @Test
  @Repeat
  void addsBrokerWithPlannedPlacement() {
    deploy(before);
    ClusterSpec larger = cluster(after).kafka(kafka -> kafka.brokers(4)).build();

    deploy(larger);

    assertThat(kubernetes.restarted).hasSize(3);
    assertComplete(larger, "zone-2", "node2");
  }

  @Test
  @Repeat
  void restartsNoPodIfNoKubernetesNodeFits() {
    deploy(before);
    ClusterSpec misspelled = in("zone2", KubernetesModel.OTHER_STORAGE);

    assertThatThrownBy(
            () -> new Caller(simulation, SHORT).target.deleteEmptiedVolumes().deploy(misspelled))
        .hasMessageContainingAll("shop-broker-0 keeps its volume", "zone=zone2", "no node fits");

    deploy(before);
    assertThat(kubernetes.restarted).isEmpty();
    assertComplete(before, "zone-1", "node1");
  }

  @Test
  @Repeat
  void keepsVolumeWhileThatOfTrialStays() {
    deploy(before);
    kubernetes.trials.reclaimPolicy = "Delete";
    kubernetes.trials.deletesVolumes = false;
    Caller impatient = new Caller(simulation, SHORT);

    assertThatThrownBy(() -> impatient.target.deleteEmptiedVolumes().deploy(after))
        .hasMessageContainingAll("shop-broker-0 keeps its volume", "PersistentVolume pvc-");

    assertThat(impatient.writes).doesNotContainAnyElementsOf(CLAIMS);
  }

  @Test
  @Repeat
  void keepsVolumeThatWasNotCreatedForTheTrial() {
    deploy(before);
    kubernetes.trials.reclaimPolicy = "Retain";
    kubernetes.trials.bindsStaticVolumes = true;
    List<String> progress = new CopyOnWriteArrayList<>();

    target.progress(event -> progress.add(event.message())).deploy(after).close();

    assertThat(kubernetes.trials.volumes)
        .hasSize(3)
        .allMatch(volume -> progress.stream().anyMatch(text -> text.contains(volume)));
  }

  @Test
  void namesPermissionsThatTheRoleLacks() throws IOException {
    ClusterSpec dedicated =
        Pair.OTHER_VOLUMES.before.apply(Layout.DEDICATED.spec(simulation.namespace));
    target.deploy(dedicated).close();
    KubernetesClient client = API.client();
    client
        .resource(
            client
                .getKubernetesSerialization()
                .unmarshal(
                    Files.readString(Path.of("../../docs/kubernetes-role.yaml")), Role.class))
        .inNamespace(simulation.namespace)
        .create();
    client
        .resource(
            new RoleBindingBuilder()
                .withNewMetadata()
                .withName("slipway")
                .withNamespace(simulation.namespace)
                .endMetadata()
                .withNewRoleRef("rbac.authorization.k8s.io", "Role", "slipway")
                .addNewSubject()
                .withKind("User")
                .withName("deployer")
                .endSubject()
                .build())
        .create();
    ClusterSpec smaller =
        cluster(Pair.OTHER_VOLUMES.after.apply(dedicated))
            .inExistingNamespace(simulation.namespace)
            .build();

    try (KubernetesClient account = API.deployer()) {
      Caller limited = new Caller(simulation, account);
      assertThatThrownBy(() -> limited.target.deleteEmptiedVolumes().deploy(smaller))
          .satisfies(hasCode(FailureCode.PERMISSION_DENIED))
          .hasMessageContainingAll("persistentvolumes", "pods/exec");
      assertThat(limited.parts).allMatch(Write::isOfLease);
    }
  }
}
