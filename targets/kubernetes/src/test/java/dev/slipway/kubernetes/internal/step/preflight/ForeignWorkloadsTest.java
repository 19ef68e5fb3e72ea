package dev.slipway.kubernetes.internal.step.preflight;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.claim;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.find;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.render;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.without;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.change.Reason;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.step.apply.ObjectChange;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.manifest.Labels;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ForeignWorkloadsTest {
  private static final ClusterSpec SPEC = combined(1);
  private static final Map<String, String> OTHER = Map.of("app", "other");
  private static final Map<String, String> OWN = Map.of(Labels.COMPONENT, "broker");
  private final List<HasMetadata> existing = without("(?!Namespace).*", running(SPEC));

  private String check(HasMetadata ofRelease) {
    return refusal(() ->
        new ForeignWorkloads(difference(SPEC, existing)).requireNoRelease(List.of(ofRelease)));
  }

  private static ObjectMeta named(String name, String manager) {
    return new ObjectMetaBuilder()
        .withNamespace("orders")
        .withName(name)
        .withLabels(Map.of(InternalLabels.INSTANCE, "old", InternalLabels.MANAGED_BY, manager))
        .build();
  }

  private static HasMetadata volume(String name) {
    return new PersistentVolumeClaimBuilder().withMetadata(named(name, "other")).build();
  }

  private static HasMetadata service(String manager, @Nullable Map<String, String> selector) {
    Service service =
        new ServiceBuilder().withMetadata(named("old", manager)).withNewSpec().endSpec().build();
    service.getSpec().setSelector(selector);
    return service;
  }

  private static HasMetadata set(
      String name, Map<String, String> selector, Map<String, String> labels) {
    return new StatefulSetBuilder()
        .withMetadata(named(name, "Helm"))
        .withNewSpec()
        .withNewSelector()
        .withMatchLabels(selector)
        .endSelector()
        .withNewTemplate()
        .withNewMetadata()
        .withLabels(labels)
        .endMetadata()
        .endTemplate()
        .endSpec()
        .build();
  }

  @Test
  void refusesVolumeThatNewPodWouldUse() {
    assertThat(check(volume("data-orders-broker-0")))
        .startsWith("NOT_OWNED")
        .contains("of release old: a pod of orders-broker would use");
    assertThat(check(volume("data-other-0"))).isEmpty();
    existing.addAll(running(SPEC));
    assertThat(check(volume("data-orders-broker-0"))).as("an existing StatefulSet").isEmpty();
    existing.clear();
    assertThat(check(volume("data-orders-broker-0"))).as("a new namespace").isEmpty();
  }

  @Test
  void refusesServiceOfReleaseThatSelectsNewPods() {
    assertThat(check(service("Helm", OWN))).contains("would send clients");
    assertThat(
            List.of(
                service("user", OWN),
                service("Helm", OTHER),
                service("Helm", Map.of()),
                service("Helm", null)))
        .map(this::check)
        .containsOnly("");
    existing.add(claim("orders-broker-0", running(SPEC)));
    assertThat(check(service("Helm", OWN))).isEmpty();
  }

  @Test
  void refusesStatefulSetWithSameLabelsOrName() {
    Map<String, String> selector =
        render(SPEC).set(NodeRole.BROKER).orElseThrow().getSpec().getSelector().getMatchLabels();

    assertThat(List.of(set("old", OWN, OTHER), set("old", OTHER, selector)))
        .map(this::check)
        .allMatch(text -> text.contains("the same labels"));
    assertThat(List.of(set("orders", OTHER, OTHER), set("orders-broker", OTHER, OTHER)))
        .map(this::check)
        .allMatch(text -> text.contains("has the name"));
    assertThat(check(set("old", OTHER, OTHER))).isEmpty();
  }

  @Test
  void refusesObjectsOfAnotherOwner() {
    Difference difference = difference(SPEC, existing);
    HasMetadata object = find(ConfigMap.class, "orders-broker", difference.rendered().objects());
    ClusterRef cluster = ClusterRef.of(SPEC);
    assertThat(refusal(new ForeignWorkloads(difference)::requireOwn)).isEmpty();
    assertThat(
            refusal(
                () -> ForeignWorkloads.requireOwnSecrets(cluster, difference.objects().values())))
        .isEmpty();

    difference.objects().put(object, ObjectChange.of(object, Reason.FOREIGN));

    assertThat(refusal(new ForeignWorkloads(difference)::requireOwn))
        .startsWith("NOT_OWNED")
        .contains("ConfigMap orders/orders-broker", "inExistingNamespaces")
        .doesNotContain("StatefulSet");
    assertThat(
            refusal(
                () -> ForeignWorkloads.requireOwnSecrets(cluster, difference.objects().values())))
        .startsWith("NOT_OWNED")
        .contains("orders/orders-broker");
  }
}
