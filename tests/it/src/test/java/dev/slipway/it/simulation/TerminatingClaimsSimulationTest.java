package dev.slipway.it.simulation;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException.NodeFailure;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.ManagedClusterStatus;
import dev.slipway.kubernetes.advice.Diagnosis;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.call.write.Request;
import dev.slipway.kubernetes.internal.call.write.WriteAdmission;
import dev.slipway.kubernetes.internal.engine.takeover.Takeover;
import dev.slipway.kubernetes.internal.engine.takeover.TakeoverState;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that no call ends a pod whose claim is being deleted. */
@Tag("api-server")
class TerminatingClaimsSimulationTest {

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private static final String BROKER = "shop-broker-1";

  private final Simulation simulation = Simulation.start(API.client());
  private final KubernetesClient client = simulation.client;
  private final String namespace = simulation.namespace;
  private final ClusterSpec plain = Layout.COMBINED.spec(namespace);
  private final Caller caller = new Caller(simulation);

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @ParameterizedTest
  @CsvSource({
    "STATIC_SETTINGS, COMBINED, shop-broker-1",
    "FEWER_BROKERS, DEDICATED, shop-broker-3",
    "FEWER_QUORUM_NODES, ZOOKEEPER, shop-zookeeper-3",
    "MIGRATION, ZOOKEEPER, shop-broker-1",
    "MIGRATION, ZOOKEEPER, shop-zookeeper-1"
  })
  @Repeat
  void refusesDeploymentBeforeFirstChange(Pair pair, Layout layout, String pod) {
    pair.prepare(simulation, layout.spec(namespace));
    ClusterSpec next = pair.after.apply(layout.spec(namespace));
    deleteClaim(pod);

    assertRefused(pod, () -> assertThat(caller.target.diff(next)).isNull());
    assertRefused(pod, () -> caller.target.deploy(next).close());
    assertRefused(pod, () -> caller.target.update(Layout.CLUSTER, namespace, spec -> next));
  }

  @Test
  void stopsRestartsIfClaimIsDeletedMeanwhile() {
    deploy(plain);
    caller.before("statefulsets/shop-broker", () -> deleteClaim(BROKER));

    assertThatThrownBy(() -> caller.target.deploy(Pair.STATIC_SETTINGS.after.apply(plain)))
        .satisfies(hasCode(FailureCode.DATA_AT_RISK))
        .hasMessageContaining("completed steps remain");

    assertKept(BROKER);
  }

  @Test
  void namesClaimAndMakesChangesThatEndNoPod() {
    ClusterSpec spec = Layout.DEDICATED.spec(namespace);
    deploy(spec);
    deleteClaim(BROKER);

    caller.target.deploy(Pair.MORE_BROKERS.after.apply(spec)).close();
    caller.target.update(Layout.CLUSTER, namespace, now -> now.editTopic("other", topic -> {}));

    assertThat(simulation.kafka.topics).containsKey("other");
    assertKept(BROKER);
    caller.reads.clear();
    ManagedClusterStatus status = caller.target.status(Layout.CLUSTER, namespace);
    // A second namespace adds two requests, and an unfinished change one.
    assertThat(caller.reads).hasSize(5);
    assertThat(status.phase()).isEqualTo(ManagedClusterStatus.Phase.DEGRADED);
    assertThat(status.toString()).contains("6 of 7 nodes", "data-" + BROKER, "Retain");
    try (KubernetesDeployment kafka = attach()) {
      Diagnosis diagnosis = kafka.diagnose();
      assertThat(diagnosis.isHealthy()).isFalse();
      assertThat(diagnosis.nodes()).extracting(NodeFailure::node).containsExactly(BROKER);
      assertThat(diagnosis.toString()).contains("data-" + BROKER, "Retain");
    }
  }

  @Test
  void stopsNoNodeAndDeletesOnlyWithVolumes() {
    deploy(plain);
    deleteClaim(BROKER);

    try (KubernetesDeployment kafka = attach()) {
      assertRefused(BROKER, () -> kafka.broker(1).stop());
      assertRefused(BROKER, () -> kafka.broker(1).kill());
      assertRefused(BROKER, () -> assertThat(kafka.deletion()).isNull());
      assertRefused(BROKER, kafka::delete);
    }

    simulation.expectDeletionWithVolumes();
    attach().deleteWithVolumes();
    simulation.settle();
    assertThat(simulation.kubernetes.claims).isEmpty();
  }

  @Test
  @Repeat
  void deploysAfterClaimAndPodAreDeletedByHand() {
    ClusterSpec spec = Layout.DEDICATED.spec(namespace);
    deploy(spec);
    deleteClaim(BROKER);

    simulation.change("a pod is deleted by hand", () -> simulation.kubernetes.removePod(BROKER));
    deploy(Pair.STATIC_SETTINGS.after.apply(spec));

    assertThat(caller.target.status(Layout.CLUSTER, namespace).phase())
        .isEqualTo(ManagedClusterStatus.Phase.READY);
  }

  @Test
  @Repeat
  void rollsMigrationBackWhichDeletesClaimsOfControllers() {
    ClusterSpec base = Layout.ZOOKEEPER.spec(namespace);
    Pair.ROLLBACK.prepare(simulation, base);
    deleteClaim("shop-controller-1");

    deploy(base);

    assertThat(simulation.kubernetes.claims).doesNotContainKey("data-shop-controller-1");
  }

  @Test
  void refusesTakeover() {
    ForeignRelease release = ForeignRelease.install(simulation, ForeignRelease.adopted(plain));
    deleteClaim(BROKER);

    assertRefused(BROKER, () -> release.diff(caller.options));
    assertRefused(BROKER, () -> release.takeOver(caller.options));
  }

  @Test
  void refusesRollbackOfTakeover() {
    ForeignRelease release = ForeignRelease.install(simulation, ForeignRelease.adopted(plain));
    Takeover.of(new Caller(simulation).options, release.foreign()).run(release.spec());
    TakeoverState state =
        TakeoverState.read(TargetContext.of(caller.options), namespace, Layout.CLUSTER)
            .orElseThrow();
    deleteClaim(BROKER);

    assertRefused(BROKER, () -> Takeover.of(caller.options, state).rollBack());
  }

  @Test
  void refusesEachRequestThatEndsThePod() {
    deploy(plain);
    deleteClaim(BROKER);
    KubernetesWriter writer = writer(client);
    StatefulSet set =
        client.apps().statefulSets().inNamespace(namespace).withName("shop-broker").require();
    StatefulSet smaller = set.edit().editSpec().withReplicas(1).endSpec().build();

    for (ThrowingCallable request :
        List.<ThrowingCallable>of(
            () -> writer.delete(named(BROKER)),
            () -> writer.delete(named(BROKER), 0),
            () -> writer.stopContainer(named(BROKER), now -> Map.of()),
            () -> writer.delete(set),
            () -> writer.delete(set, DeletionPropagation.FOREGROUND),
            () -> writer.create(smaller),
            () -> writer.update(smaller),
            () -> writer.apply(smaller, true),
            () -> writer.applyStrictly(smaller, true),
            () -> writer.merge(set, Map.of("spec", Map.of("replicas", 1))),
            () -> writer.delete(client.namespaces().withName(namespace).require()))) {
      assertThatThrownBy(request).satisfies(hasCode(FailureCode.DATA_AT_RISK));
    }

    writer.dryRun().delete(named(BROKER));
    writer.delete(set, DeletionPropagation.ORPHAN);
    assertKept(BROKER);
  }

  @Test
  void needsOnlyPermissionToListClaims() throws Exception {
    deploy(plain);
    deleteClaim(BROKER);
    grant("monitor", List.of("configmaps", "leases", "pods"), "get", "list");

    try (KubernetesClient account = API.deployer()) {
      assertThat(new Caller(simulation, account).target.status(Layout.CLUSTER, namespace).nodes())
          .hasSize(3);
      assertThatThrownBy(() -> writer(account).delete(named(BROKER)))
          .satisfies(hasCode(FailureCode.PERMISSION_DENIED))
          .hasMessageContaining("list persistentvolumeclaims");

      grant("claims", List.of("persistentvolumeclaims"), "list");
      assertThatThrownBy(() -> writer(account).delete(named(BROKER)))
          .satisfies(hasCode(FailureCode.DATA_AT_RISK));
    }
  }

  private void grant(String role, List<String> resources, String... verbs) throws Exception {
    client
        .resource(
            new RoleBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(role)
                .endMetadata()
                .addNewRule()
                .withApiGroups("*")
                .withResources(resources)
                .withVerbs(verbs)
                .endRule()
                .build())
        .create();
    client
        .resource(
            new RoleBindingBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(role)
                .endMetadata()
                .withNewRoleRef("rbac.authorization.k8s.io", "Role", role)
                .addNewSubject()
                .withKind("User")
                .withName("deployer")
                .endSubject()
                .build())
        .create();
    // The authorizer learns of a binding shortly after it is stored.
    try (KubernetesClient account = API.deployer()) {
      Until.met(
          () -> new RbacPermission("list", "", resources.get(0), namespace).isGrantedTo(account));
    }
  }

  /** Returns a writer that holds the Lease, and may delete everything but claims. */
  private KubernetesWriter writer(KubernetesClient account) {
    WriteAdmission admission =
        WriteAdmission.withoutLease(Layout.CLUSTER, namespace)
            .under(
                () -> {},
                Request.of(Layout.CLUSTER, namespace, "a test")
                    .accepting(
                        Acceptance.deleting(
                            object -> !object.getKind().equals("PersistentVolumeClaim"))));
    return new KubernetesWriter(account, admission);
  }

  private Pod named(String pod) {
    return new PodBuilder()
        .withNewMetadata()
        .withNamespace(namespace)
        .withName(pod)
        .endMetadata()
        .build();
  }

  private void assertRefused(String pod, ThrowingCallable call) {
    assertThatThrownBy(call)
        .satisfies(hasCode(FailureCode.DATA_AT_RISK))
        .hasMessageContainingAll("nothing was changed", "data-" + pod);
    assertThat(caller.parts).allMatch(Write::isOfLease);
    assertKept(pod);
  }

  private void assertKept(String pod) {
    simulation.settle();
    assertThat(client.resource(named(pod)).require().isMarkedForDeletion()).isFalse();
    assertThat(
            client
                .persistentVolumeClaims()
                .inNamespace(namespace)
                .withName("data-" + pod)
                .require()
                .isMarkedForDeletion())
        .isTrue();
  }

  private void deleteClaim(String pod) {
    simulation.change(
        "a claim is deleted by hand",
        () -> {
          client.persistentVolumeClaims().inNamespace(namespace).withName("data-" + pod).delete();
          simulation.kubernetes.observe("persistentvolumeclaims", "data-" + pod);
        });
  }

  private void deploy(ClusterSpec spec) {
    new Caller(simulation).target.deploy(spec).close();
  }

  private KubernetesDeployment attach() {
    return caller.target.attach(Layout.CLUSTER, namespace);
  }
}
