package dev.slipway.kubernetes.internal.step.difference;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.find;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.kraft;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.unready;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.without;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.withoutVolumes;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.Statement;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.internal.render.image.LiveSettings;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutdatedPodsTest {
  private static final ExistingObjects NO_OBJECTS = ExistingObjects.of(List.of());

  /**
   * Tests restarts of controllers when brokers are added. Controllers decide the number of replicas
   * of new topics, which depends on the number of brokers. A single controller without a volume
   * isn't restarted.
   */
  @Test
  void includesControllersWithoutVolumesWhenBrokersAreAdded() {
    assertThat(
            OutdatedPods.of(
                render(3, 3),
                NodeRole.CONTROLLER,
                pods(render(3, 1)),
                NO_OBJECTS,
                Optional.empty()))
        .hasSize(3);
    assertThat(
            OutdatedPods.of(
                render(1, 3),
                NodeRole.CONTROLLER,
                pods(render(1, 1)),
                NO_OBJECTS,
                Optional.empty()))
        .isEmpty();
  }

  @Test
  void includesPodsOlderThanRolloutRestart() {
    RenderedPlan rendered = render(3, 3);
    Map<String, Pod> pods = pods(rendered);
    pods.computeIfPresent("orders-controller-1", (name, pod) -> restarted(pod, "later"));
    StatefulSet set = rendered.set(NodeRole.CONTROLLER).orElseThrow();
    ExistingObjects existing =
        ExistingObjects.of(
            List.of(
                set.edit()
                    .editSpec()
                    .editTemplate()
                    .editMetadata()
                    .addToAnnotations("kubectl.kubernetes.io/restartedAt", "later")
                    .endMetadata()
                    .endTemplate()
                    .endSpec()
                    .build()));

    assertThat(OutdatedPods.of(rendered, NodeRole.CONTROLLER, pods, existing, Optional.empty()))
        .containsExactly("orders-controller-0", "orders-controller-2");
    assertThat(OutdatedPods.of(rendered, NodeRole.CONTROLLER, pods, NO_OBJECTS, Optional.empty()))
        .isEmpty();
  }

  @Test
  void includesPendingPodWithVolumeAndRequiredSpread() {
    RenderedPlan rendered =
        render(
            kraft ->
                kraft
                    .controllers(3)
                    .storage(StorageSpec.persistent("1Gi"))
                    .placement(placement -> placement.spread(SpreadSpec.overZones(3))),
            3);
    Map<String, Pod> pods = pods(rendered);
    pods.values()
        .forEach(pod ->
            pod.setSpec(
                rendered.set(NodeRole.CONTROLLER).orElseThrow().getSpec().getTemplate().getSpec()));
    pods.computeIfPresent(
        "orders-controller-0",
        (name, pod) -> pod.edit().editSpec().withNodeName("a").endSpec().build());
    ExistingObjects claims =
        ExistingObjects.of(
            Stream.of(0, 1)
                .map(ordinal ->
                    new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName("data-orders-controller-" + ordinal)
                        .endMetadata()
                        .withNewStatus()
                        .withPhase("Bound")
                        .endStatus()
                        .build())
                .toList());

    assertThat(OutdatedPods.of(rendered, NodeRole.CONTROLLER, pods, claims, Optional.empty()))
        .containsExactly("orders-controller-1");
  }

  private static Pod restarted(Pod pod, String at) {
    return pod.edit()
        .editMetadata()
        .addToAnnotations("kubectl.kubernetes.io/restartedAt", at)
        .endMetadata()
        .build();
  }

  private static RenderedPlan render(int controllers, int brokers) {
    return render(
        kraft -> kraft.controllers(controllers).storage(StorageSpec.ephemeral()), brokers);
  }

  private static RenderedPlan render(Consumer<KraftSpec.Builder> controllers, int brokers) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name("orders")
            .kraft(controllers)
            .kafka(kafka -> kafka.brokers(brokers))
            .build();
    return RenderedPlan.of(
        Planner.plan(spec, KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build()),
        new ServerVersion(1, 36),
        ProviderSource.of(OutdatedPodsTest.class.getClassLoader()),
        Patches.none());
  }

  private static Map<String, Pod> pods(RenderedPlan deployed) {
    StatefulSet set = deployed.set(NodeRole.CONTROLLER).orElseThrow();
    return PodNames.nodes(deployed.plan(), NodeRole.CONTROLLER).stream()
        .collect(
            Collectors.toMap(
                Function.identity(),
                name ->
                    new PodBuilder()
                        .withNewMetadataLike(set.getSpec().getTemplate().getMetadata())
                        .withName(name)
                        .endMetadata()
                        .build()));
  }

  private static List<Map.Entry<String, List<Statement>>> restarts(
      ClusterSpec next, List<HasMetadata> existing) {
    return List.copyOf(difference(next, existing).restarts().entrySet());
  }

  private static Map.Entry<String, List<Statement>> restart(
      String pod, ChangeReason reason, Object... arguments) {
    return Map.entry("orders-" + pod, List.of(reason.of(arguments)));
  }

  @Test
  void restartsOnlyForSettingsThatNeedIt() {
    ClusterSpec plain = zookeeper(1, 1);
    ClusterSpec live = with(plain, kafka -> kafka.setting("message.max.bytes", "5000"));
    ClusterSpec fixed = with(plain, kafka -> kafka.setting("auto.create.topics.enable", "false"));
    Pod ofLive = find(Pod.class, "orders-broker-0", running(live));

    assertThat(restarts(live, running(plain))).isEmpty();
    assertThat(restarts(plain, running(live)))
        .containsExactly(restart("broker-0", ChangeReason.REMOVED_SETTING, "message.max.bytes"));
    assertThat(restarts(fixed, running(plain)))
        .containsExactly(restart("broker-0", ChangeReason.OUTDATED));
    assertThat(List.of(live, plain, fixed))
        .map(spec ->
            OutdatedPods.matches(ofLive, find(StatefulSet.class, "orders-broker", running(spec))))
        .containsExactly(true, false, false);
  }

  @Test
  void namesRequestedRestart() {
    List<HasMetadata> existing = running(zookeeper(1, 1));
    find(StatefulSet.class, "orders-broker", existing)
        .getSpec()
        .getTemplate()
        .getMetadata()
        .getAnnotations()
        .put("kubectl.kubernetes.io/restartedAt", "now");

    assertThat(restarts(zookeeper(1, 1), existing))
        .containsExactly(restart("broker-0", ChangeReason.RESTART_REQUESTED));
  }

  @Test
  void restartsBrokersAfterLossOfMetadata() {
    ClusterSpec spec = withoutVolumes(kraft(1, 1), NodeRole.CONTROLLER);
    List<HasMetadata> existing = running(spec);
    Map.Entry<String, List<Statement>> broker =
        restart("broker-0", ChangeReason.METADATA_LOST, "controller");

    assertThat(restarts(spec, existing)).isEmpty();
    assertThat(
            restarts(
                spec.toBuilder()
                    .kraft(quorum -> quorum.resources(resources -> resources.heap("300Mi")))
                    .build(),
                existing))
        .containsExactly(restart("controller-0", ChangeReason.OUTDATED), broker);
    find(ConfigMap.class, OwnerObject.name("orders"), existing)
        .getMetadata()
        .setAnnotations(Map.of("slipway.dev/metadata-lost", "true"));
    assertThat(restarts(spec, existing)).containsExactly(broker);
  }

  /**
   * Tests the return to a specification, after containers may have read the files of another one.
   */
  @ParameterizedTest
  @CsvSource({"1, false, true, 2", "1, true, true, 1", "0, false, true, 0", "1, false, false, 0"})
  void restartsContainerThatMayHaveOtherFiles(
      int restarts, boolean isReady, boolean wasChanged, int expected) {
    ClusterSpec spec = zookeeper(1, 1);
    ClusterSpec other =
        with(spec, kafka -> kafka.setting("auto.create.topics.enable", "false")).toBuilder()
            .zookeeper(servers -> servers.setting("tickTime", "2500"))
            .build();
    List<HasMetadata> existing = without("Pod .*", running(wasChanged ? other : spec));
    for (HasMetadata pod : without("(?!Pod ).*", unready(isReady ? "none" : ".*", running(spec)))) {
      existing.add(
          ((Pod) pod)
              .edit()
              .editStatus()
              .addNewContainerStatus()
              .withRestartCount(restarts)
              .endContainerStatus()
              .endStatus()
              .build());
    }

    assertThat(restarts(spec, existing)).hasSize(expected);
  }

  /**
   * The annotation of the pod differs from that of its template; without a value, it is missing.
   */
  @ParameterizedTest
  @CsvSource({"other, true, true", ", true, false", "other, false, false"})
  void restartsForOtherStartSettingsUnlessDataIsLost(
      @Nullable String digest, boolean hasVolume, boolean expected) {
    ClusterSpec spec =
        hasVolume ? zookeeper(1, 1) : withoutVolumes(zookeeper(1, 1), NodeRole.BROKER);
    List<HasMetadata> existing = running(spec);
    Pod pod = find(Pod.class, "orders-broker-0", existing);
    pod.getMetadata().getAnnotations().compute(LiveSettings.ANNOTATION, (key, former) -> digest);

    assertThat(restarts(spec, existing)).hasSize(expected ? 1 : 0);
    assertThat(OutdatedPods.matches(pod, find(StatefulSet.class, "orders-broker", existing)))
        .isEqualTo(digest == null);
  }

  @Test
  void comparesEachPodWithItsOwnHash() {
    ClusterSpec spec = zookeeper(1, 3);
    List<HasMetadata> existing = running(spec);
    find(Pod.class, "orders-broker-0", existing).getMetadata().setAnnotations(null);
    find(Pod.class, "orders-broker-2", existing)
        .getMetadata()
        .getAnnotations()
        .computeIfPresent(
            InternalLabels.NODE_HASHES, (key, hashes) -> hashes.replace("broker-2=", "broker-2=x"));

    assertThat(restarts(spec, existing))
        .containsExactly(
            restart("broker-0", ChangeReason.OUTDATED), restart("broker-2", ChangeReason.OUTDATED));
  }
}
