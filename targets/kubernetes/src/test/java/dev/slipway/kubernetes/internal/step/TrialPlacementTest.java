package dev.slipway.kubernetes.internal.step;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.NodeRequirement;
import dev.slipway.core.model.PlacementSpec;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.kubernetes.internal.render.template.PodTemplates;
import dev.slipway.kubernetes.internal.step.apply.PodPlacement;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TrialPlacementTest {
  private static final String ZONE = "topology.kubernetes.io/zone";
  private static final List<String> NODES = List.of("b-0", "b-1", "b-2");

  private static PlacementSpec.Builder pool(String name) {
    return PlacementSpec.builder().nodeSelector("pool", name);
  }

  private static PodSpec pod(PlacementSpec.Builder builder, String... taints) {
    PlacementSpec placement = builder.build();
    PodTemplates template = new PodTemplates(placement, Map.of("role", "broker"));
    PodSpecBuilder pod =
        new PodSpecBuilder()
            .withNodeSelector(placement.nodeSelector())
            .withAffinity(template.affinity(placement.nodeAffinity(), List.of()).orElse(null))
            .withTopologySpreadConstraints(template.spread(false));
    for (String taint : taints) {
      pod.addToTolerations(new TolerationBuilder().withKey(taint).withOperator("Exists").build());
    }
    return pod.build();
  }

  private static TrialPlacement trial(PodSpec present, PodSpec planned) {
    return new TrialPlacement(
        new PodPlacement(planned),
        new PodBuilder()
            .withNewMetadata()
            .withName("b-1")
            .endMetadata()
            .withNewSpecLike(present)
            .withNodeName("node7")
            .endSpec()
            .build(),
        NODES,
        Optional.empty());
  }

  @Test
  void admitsPresentNodeUnlessTheRulesAskForMore() {
    PodSpec present = pod(pool("old"), "kafka", "node.kubernetes.io/not-ready");

    assertThat(
            List.of(
                pod(pool("old"), "kafka"),
                pod(pool("old"), "kafka", "other"),
                pod(PlacementSpec.builder(), "kafka"),
                pod(
                    PlacementSpec.builder().nodeAffinity(NodeRequirement.in("pool", "old")),
                    "kafka")))
        .allMatch(planned -> trial(present, planned).admitsPresentNode());
    assertThat(
            List.of(
                pod(pool("new"), "kafka"),
                pod(pool("old")),
                pod(pool("old").antiAffinity(AntiAffinity.REQUIRED), "kafka"),
                pod(pool("old").spread(new SpreadSpec(ZONE, 1)), "kafka")))
        .noneMatch(planned -> trial(present, planned).admitsPresentNode());
  }

  @Test
  void keepsZoneOfUnchangedSpread() {
    SpreadSpec zones = new SpreadSpec(ZONE, 1);

    PodSpec pod =
        trial(pod(pool("old").spread(zones)), pod(pool("new").spread(zones))).onAnyNode("trial");

    assertThat(pod.getNodeSelector()).containsExactly(Map.entry("pool", "new"));
    assertThat(
            pod.getAffinity().getPodAffinity().getRequiredDuringSchedulingIgnoredDuringExecution())
        .extracting(PodAffinityTerm::getTopologyKey)
        .containsExactly(ZONE);
    assertThat(pod.getTopologySpreadConstraints()).isEmpty();
  }

  @Test
  void spreadsAnewOverOtherZonesAndCountsInsteadOfPresentPod() {
    PlacementSpec.Builder planned =
        pool("new")
            .spread(new SpreadSpec(ZONE, 1))
            .antiAffinity(AntiAffinity.REQUIRED)
            .nodeAffinity(NodeRequirement.notIn(ZONE, "a"));

    PodSpec pod =
        trial(pod(pool("old").spread(new SpreadSpec(ZONE, 1))), pod(planned)).onAnyNode("trial");

    assertThat(
            pod.getAffinity().getPodAffinity().getRequiredDuringSchedulingIgnoredDuringExecution())
        .isEmpty();
    assertThat(pod.getTopologySpreadConstraints())
        .singleElement()
        .satisfies(spread ->
            assertThat(spread.getLabelSelector().getMatchExpressions().get(0).getValues())
                .containsExactly("b-0", "trial", "b-2"));
    assertThat(
            pod.getAffinity()
                .getPodAntiAffinity()
                .getRequiredDuringSchedulingIgnoredDuringExecution())
        .singleElement()
        .satisfies(term ->
            assertThat(term.getLabelSelector().getMatchExpressions().get(0))
                .hasFieldOrPropertyWithValue("operator", "NotIn")
                .hasFieldOrPropertyWithValue("values", List.of("b-1")));
  }

  @Test
  void needsPlannedRulesOnPresentNodeToo() {
    PodSpec pod = trial(pod(pool("old")), pod(pool("new"), "kafka")).onPresentNode();

    assertThat(new PodPlacement(pod).terms())
        .singleElement()
        .satisfies(term -> {
          assertThat(term.getMatchExpressions())
              .contains(new NodeSelectorRequirement("pool", "In", List.of("new")));
          assertThat(term.getMatchFields())
              .containsExactly(
                  new NodeSelectorRequirement("metadata.name", "In", List.of("node7")));
        });
    assertThat(pod.getTolerations()).extracting(Toleration::getKey).containsExactly("kafka");
  }

  @Test
  void admitsBothPlacementsAndNoOther() {
    PodPlacement former = new PodPlacement(pod(pool("old"), "old-disks"));
    PodPlacement planned = new PodPlacement(pod(pool("new").antiAffinity(AntiAffinity.REQUIRED)));
    PodPlacement anywhere = new PodPlacement(pod(PlacementSpec.builder()));

    PodPlacement both = new PodPlacement(planned.or(List.of(former)));

    assertThat(List.of(former, planned)).allMatch(both::admits);
    assertThat(List.of(anywhere, new PodPlacement(pod(pool("third"))))).noneMatch(both::admits);
    assertThat(planned.or(List.of(both))).isEqualTo(both.pod());
    assertThat(planned.or(List.of(anywhere)).getAffinity().getNodeAffinity())
        .hasFieldOrPropertyWithValue("requiredDuringSchedulingIgnoredDuringExecution", null);
  }

  @Test
  void judgesPodWithBothPlacementsByTheFormerOne() {
    SpreadSpec zones = new SpreadSpec(ZONE, 1);
    PodSpec fewerZones = pod(pool("new").spread(zones).nodeAffinity(NodeRequirement.in(ZONE, "a")));
    PodSpec sameZones = pod(pool("new").spread(zones));
    PodPlacement spread = new PodPlacement(pod(pool("old").spread(zones)));
    PodPlacement unspread = new PodPlacement(pod(pool("old")));

    assertThat(trial(new PodPlacement(sameZones).or(List.of(spread)), sameZones).keptLabels())
        .containsExactly(ZONE);
    assertThat(trial(new PodPlacement(fewerZones).or(List.of(spread)), fewerZones).keptLabels())
        .isEmpty();
    assertThat(trial(new PodPlacement(sameZones).or(List.of(unspread)), sameZones).keptLabels())
        .isEmpty();
  }

  @Test
  void testsNewSpreadWithoutHidingOtherNodes() {
    PodSpec pod =
        trial(
                pod(PlacementSpec.builder()),
                pod(PlacementSpec.builder().spread(new SpreadSpec(ZONE, 1))))
            .besidePresentPod("trial");

    assertThat(pod.getAffinity().getNodeAffinity()).isNull();
    assertThat(
            pod.getAffinity().getPodAffinity().getRequiredDuringSchedulingIgnoredDuringExecution())
        .extracting(PodAffinityTerm::getTopologyKey)
        .containsExactly(PodTemplates.HOSTNAME);
    assertThat(pod.getTopologySpreadConstraints()).hasSize(1);
  }

  @Test
  void asksForAddedResources() {
    TrialPlacement larger = trial(requesting("2Gi", "1"), requesting("3Gi", "500m"));

    assertThat(larger.addedRequests()).containsExactly(Map.entry("memory", new Quantity("1Gi")));
    assertThat(larger.admitsPresentNode()).isFalse();
    assertThat(trial(requesting("2Gi", "1"), requesting("2048Mi", "1")).admitsPresentNode())
        .isTrue();
  }

  private static PodSpec requesting(String memory, String cpu) {
    return new PodSpecBuilder()
        .addNewContainer()
        .withNewResources()
        .withRequests(Map.of("memory", new Quantity(memory), "cpu", new Quantity(cpu)))
        .endResources()
        .endContainer()
        .build();
  }
}
