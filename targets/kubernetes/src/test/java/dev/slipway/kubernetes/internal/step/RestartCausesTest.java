package dev.slipway.kubernetes.internal.step;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.step.apply.ChangedFields;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RestartCausesTest {
  private static final ProviderSource PROVIDERS =
      ProviderSource.of(RestartCausesTest.class.getClassLoader());
  private static final String POD = "shop-broker-0";
  private static final RenderedPlan DEPLOYED = render(spec(kafka -> {}));

  @Test
  void namesFieldsAndSettingsThatAreReadAtStart() {
    RenderedPlan next =
        render(
            spec(kafka ->
                kafka
                    .image("example.com/kafka:3.9.2")
                    .setting("queued.max.requests", "400")
                    .setting("log.retention.ms", "5")
                    .setting("log.cleaner.threads", "2")
                    .topic("orders")));

    assertThat(causes(DEPLOYED, next, true, List.of()))
        .containsExactly(
            "containers[broker].image apache/kafka:3.9.2 → example.com/kafka:3.9.2",
            "log.cleaner.threads (none) → 2",
            "queued.max.requests (none) → 400");
  }

  @Test
  void namesDynamicSettingOnlyIfItIsRemoved() {
    RenderedPlan next =
        render(
            ClusterSpec.builder()
                .name("shop")
                .zookeeper(zookeeper -> zookeeper.servers(1))
                .kafka(kafka -> kafka.brokers(3).version("3.9.2"))
                .build());

    assertThat(causes(DEPLOYED, next, true, List.of()))
        .containsExactly("log.retention.ms 9000 → (none)");
  }

  @Test
  void namesLabelOfClusterOnlyIfPodsCantBePatched() {
    RenderedPlan next =
        render(
            spec(kafka -> kafka.pod(pod -> pod.label("mode", "none"))).toBuilder()
                .label("team", "a")
                .build());

    assertThat(causes(DEPLOYED, next, true, List.of()))
        .containsExactly("metadata.labels.mode (none) → none");
    assertThat(causes(DEPLOYED, next, false, List.of()))
        .contains("metadata.labels.team (none) → a", ChangeReason.PODS_FORBIDDEN.of().toString());
  }

  @Test
  void masksSecrets() {
    RenderedPlan next =
        render(
            spec(kafka ->
                kafka
                    .setting("ldap.password", "hunter2")
                    .pod(pod -> pod.environment("KEY", "hunter2"))));

    assertThat(causes(DEPLOYED, next, true, List.of()))
        .contains(
            "ldap.password (none) → (hidden)",
            "containers[broker].env[KEY].value (none) → (hidden)")
        .noneMatch(cause -> cause.contains("hunter2"));
  }

  @Test
  void comparesPodItselfAfterInterruptedDeployment() {
    RenderedPlan next =
        render(
            spec(kafka ->
                kafka.image("example.com/kafka:3.9.2").setting("queued.max.requests", "400")));
    Delta reported = Delta.of(new Subject.Settings(), "queued.max.requests", "500", "400");

    assertThat(causes(next, next, true, List.of(reported)))
        .containsExactly(
            "containers[broker].image apache/kafka:3.9.2 → example.com/kafka:3.9.2",
            "queued.max.requests 500 → 400");
  }

  @Test
  void namesNoDifferenceOfObjectsThatPodHasNeverUsed() {
    RenderedPlan interrupted = render(spec(kafka -> kafka.setting("queued.max.requests", "400")));
    RenderedPlan next = render(spec(kafka -> kafka.image("example.com/kafka:3.9.2")));

    assertThat(causes(interrupted, next, true, List.of()))
        .containsExactly("containers[broker].image apache/kafka:3.9.2 → example.com/kafka:3.9.2");
  }

  /** Returns the causes for a pod that was created from {@link #DEPLOYED}. */
  private static List<String> causes(
      RenderedPlan existing, RenderedPlan next, boolean mayPatchPods, List<Delta> reported) {
    PodTemplateSpec template = DEPLOYED.set(NodeRole.BROKER).orElseThrow().getSpec().getTemplate();
    List<HasMetadata> objects = new ArrayList<>(existing.objects());
    objects.add(
        new PodBuilder()
            .withNewMetadataLike(template.getMetadata())
            .withName(POD)
            .endMetadata()
            .withSpec(template.getSpec())
            .build());
    return new RestartCauses(
            next,
            ExistingObjects.of(objects),
            existing.plan(),
            mayPatchPods,
            new ChangedFields(PROVIDERS.serialization(), List.of()))
        .of(Map.of(POD, List.of()), Map.of(POD, reported)).getOrDefault(POD, List.of()).stream()
            .map(Object::toString)
            .toList();
  }

  private static ClusterSpec spec(Consumer<KafkaSpec.Builder> change) {
    ClusterSpec base =
        ClusterSpec.builder()
            .name("shop")
            .zookeeper(zookeeper -> zookeeper.servers(1))
            .kafka(kafka -> kafka.brokers(3).version("3.9.2").setting("log.retention.ms", "9000"))
            .build();
    return base.toBuilder().kafka(change).build();
  }

  private static RenderedPlan render(ClusterSpec spec) {
    return RenderedPlan.of(
        Planner.plan(spec, KubernetesFacts.builder().build()),
        new ServerVersion(1, 36),
        PROVIDERS,
        Patches.none());
  }
}
