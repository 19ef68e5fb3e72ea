package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.step.planning.ClusterMetadata;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that the labels and annotations of a cluster change on its pods and claims without a
 * restart.
 */
@Tag("api-server")
class LabelsSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final KubernetesClient client = API.client();
  private final Simulation simulation = Simulation.start(client);
  private final String namespace = simulation.namespace;
  private final ClusterSpec plain = Layout.COMBINED.spec(namespace);
  private final KubernetesTarget target = new Caller(simulation).target;

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  @Repeat
  void changesAndRemovesLabelsInPlace() {
    ClusterSpec base = Layout.ZOOKEEPER.spec(namespace);
    ClusterSpec first =
        cluster(base).label("team", "a").label("tier", "").annotation("request", "1").build();
    target.deploy(first).close();
    assertMetadata(first);
    // Released versions set the same on pods, and nothing on claims.
    assertThat(objects())
        .filteredOn(Pod.class::isInstance)
        .noneMatch(pod -> pod.getMetadata().getAnnotations().containsKey(ClusterMetadata.KEYS));
    unlabelClaims();
    assertThat(deploy(first))
        .hasSize(6)
        .allMatch(change -> change.object().startsWith("PersistentVolumeClaim"));
    objects().forEach(object -> patch(object, "{\"labels\":{\"foreign\":\"x\"}}"));

    assertThat(
            deploy(
                cluster(base)
                    .label("team", "b")
                    .label("cost", "7")
                    .annotation("request", "2")
                    .build()))
        .hasSize(12)
        .extracting(Change::why)
        .allSatisfy(why ->
            assertThat(why)
                .contains(
                    "label team a → b",
                    "label cost (none) → 7",
                    "label tier",
                    "annotation request 1 → 2"));
    deploy(base);

    assertThat(objects())
        .allMatch(object -> object.getMetadata().getLabels().containsKey("foreign"));
    assertThat(simulation.kubernetes.restarted).isEmpty();
  }

  @Test
  @Repeat
  void continuesAfterKillsWithOtherLabels() {
    KubernetesTarget patched = withPatch(target);
    ClusterSpec first = cluster(plain).label("team", "a").build();
    patched.deploy(first).close();

    kill("pods/shop-broker-1", cluster(plain).label("cost", "1").build());
    kill("statefulsets/shop-broker", cluster(plain).label("tier", "2").build());
    simulation.change("eviction", () -> simulation.kubernetes.removePod("shop-broker-2"));
    simulation.settle();
    ClusterSpec last = cluster(plain).annotation("request", "3").build();
    Caller overtaken =
        new Caller(simulation)
            .before(
                "pods/shop-broker-0",
                () -> {
                  simulation.change(
                      "eviction", () -> simulation.kubernetes.removePod("shop-broker-0"));
                  simulation.settle();
                });
    withPatch(overtaken.target).deploy(last).close();
    assertMetadata(last);
    patched.deploy(first).close();

    assertMetadata(first);
    assertThat(patched.diff(first).changes()).isEmpty();
    assertThat(simulation.kubernetes.restarted).containsExactly("shop-broker-2", "shop-broker-0");
  }

  @Test
  @Repeat
  void labelsNewClaimsAndRestartsForMetadataOfPods() {
    ClusterSpec base =
        cluster(Layout.DEDICATED.spec(namespace))
            .kafka(kafka -> kafka.setting("ssl.key.password", "hidden"))
            .build();
    target.deploy(cluster(base).label("team", "a").build()).close();
    ClusterSpec larger = cluster(base).kafka(4).label("cost", "1").build();
    target.deploy(larger).close();
    assertThat(objects()).hasSize(14);
    assertMetadata(larger);
    assertThat(simulation.kubernetes.restarted).isEmpty();

    assertThat(
            target
                .diff(
                    cluster(larger)
                        .kafka(kafka -> kafka.pod(pod -> pod.annotation("inject", "yes")))
                        .build())
                .summary()
                .restarts())
        .isEqualTo(4);
    assertThat(
            target
                .diff(
                    cluster(larger)
                        .kafka(kafka -> kafka.pod(pod -> pod.label("team", "b")))
                        .build())
                .changes())
        .anyMatch(change ->
            change.action() == Action.RESTART && change.object().equals("Pod shop-broker-0"));
    deploy(
        cluster(larger)
            .kafka(kafka -> kafka.pod(pod -> pod.label("inject", "yes")))
            .label("cost", "2")
            .build());
    assertThat(simulation.kubernetes.restarted).hasSize(4).allMatch(pod -> pod.contains("broker"));
  }

  @Test
  void restartsPodsOnlyForChangedLabelIfAccountMayNotPatchThem() throws IOException {
    client
        .resource(
            new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
        .create();
    Role role =
        client
            .getKubernetesSerialization()
            .unmarshal(Files.readString(Path.of("../../docs/kubernetes-role.yaml")), Role.class);
    assertThat(
            role.getRules()
                .removeIf(rule ->
                    rule.getResources().contains("pods")
                        && rule.getVerbs().equals(List.of("patch"))))
        .isTrue();
    client.resource(role).inNamespace(namespace).create();
    client
        .resource(
            new RoleBindingBuilder()
                .withNewMetadata()
                .withName("slipway")
                .withNamespace(namespace)
                .endMetadata()
                .withNewRoleRef("rbac.authorization.k8s.io", "Role", "slipway")
                .addNewSubject()
                .withKind("User")
                .withName("deployer")
                .endSubject()
                .build())
        .create();
    ClusterSpec first = cluster(plain).inExistingNamespace(namespace).label("team", "a").build();
    ClusterSpec second = cluster(first).label("team", "b").build();
    target.deploy(first).close();
    unlabelClaims();

    try (KubernetesClient account = API.deployer()) {
      KubernetesTarget limited = new Caller(simulation, account).target;
      limited.deploy(first).close();
      assertMetadata(first);
      assertThat(simulation.kubernetes.restarted).isEmpty();

      assertThat(limited.diff(second).toString()).contains("the account may not patch pods");
      limited.deploy(second).close();
      assertMetadata(second);
      assertThat(simulation.kubernetes.restarted).hasSize(3);
      assertThat(limited.diff(second).changes()).isEmpty();
    }
    assertThat(target.diff(second).changes()).isEmpty();
  }

  /**
   * Deploys twice, and returns the patches of the diff. The first deployment must make these, and
   * the second one none.
   */
  private List<Change> deploy(ClusterSpec spec) {
    Changes diff = target.diff(spec);
    List<Change> patches =
        diff.steps().stream()
            .filter(step -> step.kind() == Step.Kind.LABELS)
            .flatMap(step -> step.changes().stream())
            .toList();
    Caller caller = new Caller(simulation);
    caller.target.deploy(spec).close();
    assertThat(
            caller.writes.stream()
                .filter(write -> write.matches("(pods|persistentvolumeclaims)/.*"))
                .map(LabelsSimulationTest::name))
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(
                    patches.stream(),
                    diff.changes().stream().filter(change -> change.action() == Action.RESTART))
                .map(change -> name(change.object()))
                .toList());
    assertMetadata(spec);
    Caller again = new Caller(simulation);
    again.target.deploy(spec).close();
    assertThat(again.writes).isEmpty();
    return patches;
  }

  private static String name(String object) {
    return object.replaceFirst(".*[/ ]", "");
  }

  private void kill(String write, ClusterSpec spec) {
    Caller caller = new Caller(simulation);
    caller.before(write, caller::kill);
    assertThatThrownBy(() -> withPatch(caller.target).deploy(spec))
        .hasStackTraceContaining("the caller is killed");
    simulation.expireLease();
  }

  private static KubernetesTarget withPatch(KubernetesTarget target) {
    return target.patched(
        Patches.none()
            .patch(
                StatefulSet.class,
                "shop-broker",
                set ->
                    set.edit()
                        .editSpec()
                        .editTemplate()
                        .editMetadata()
                        .addToLabels("by", "patch")
                        .endMetadata()
                        .endTemplate()
                        .endSpec()
                        .build()));
  }

  private void assertMetadata(ClusterSpec spec) {
    assertThat(objects())
        .isNotEmpty()
        .allSatisfy(object -> {
          ObjectMeta metadata = object.getMetadata();
          metadata.getLabels().keySet().retainAll(Set.of("team", "tier", "cost"));
          assertThat(metadata.getLabels()).as(metadata.getName()).isEqualTo(spec.labels());
          assertThat(metadata.getAnnotations().get("request"))
              .as(metadata.getName())
              .isEqualTo(spec.annotations().get("request"));
        });
  }

  private void unlabelClaims() {
    objects().stream()
        .filter(PersistentVolumeClaim.class::isInstance)
        .forEach(claim ->
            patch(
                claim,
                "{\"labels\":{\"team\":null,\"tier\":null},\"annotations\":{\"request\":null,\""
                    + ClusterMetadata.KEYS
                    + "\":null}}"));
  }

  private void patch(HasMetadata object, String metadata) {
    client
        .resource(object)
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":" + metadata + "}");
  }

  private List<HasMetadata> objects() {
    List<HasMetadata> objects =
        new ArrayList<>(client.pods().inNamespace(namespace).list().getItems());
    objects.addAll(client.persistentVolumeClaims().inNamespace(namespace).list().getItems());
    return objects;
  }
}
