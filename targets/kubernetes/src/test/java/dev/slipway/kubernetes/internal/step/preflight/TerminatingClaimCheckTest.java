package dev.slipway.kubernetes.internal.step.preflight;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.claim;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.deleted;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.find;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.kraft;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.render;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.TestClusters;
import dev.slipway.kubernetes.internal.step.planning.DesiredState;
import dev.slipway.kubernetes.internal.step.planning.Stage;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class TerminatingClaimCheckTest {

  private static final String BROKER = "orders-broker-3";
  private static final ClusterSpec SPEC = kraft(3, 4);

  private final List<HasMetadata> objects =
      deleted("PersistentVolumeClaim data-" + BROKER, running(SPEC));

  TerminatingClaimCheckTest() {
    claim(BROKER, objects).getMetadata().setUid("1234");
    Pod pod = find(Pod.class, BROKER, objects);
    pod.setSpec(
        pod.getSpec()
            .edit()
            .withNodeName("node1")
            .addNewVolume()
            .withNewPersistentVolumeClaim("data-" + BROKER, false)
            .endVolume()
            .build());
  }

  private static String check(Difference difference, ClusterSpec goal, Stage... stages) {
    return refusal(() ->
        TerminatingClaimCheck.check(
            difference,
            () -> new DesiredState(render(SPEC), goal, List.of(stages)),
            stage -> plan(goal)));
  }

  private static Stage restarting(NodeRole... roles) {
    return new Stage(
        UnaryOperator.identity(), List.of(), Map.of(), false, Set.of(roles), List.of());
  }

  @Test
  void refusesOnlyRestartOfThatPod() {
    Difference none = difference(SPEC, objects);

    assertThat(check(none, SPEC)).isEmpty();
    assertThat(check(none.restarting(List.of("orders-broker-0")), SPEC)).isEmpty();
    assertThat(check(none.restarting(List.of(BROKER)), SPEC))
        .startsWith("DATA_AT_RISK")
        .contains("data-" + BROKER);
  }

  @Test
  void refusesRestartInLaterStage() {
    Difference none = difference(SPEC, objects);

    assertThat(check(none, SPEC, restarting(), restarting(NodeRole.BROKER))).isNotEmpty();
    assertThat(check(none, SPEC, restarting(NodeRole.BROKER), restarting(NodeRole.CONTROLLER)))
        .isEmpty();
  }

  @Test
  void refusesRemovalOfThatNode() {
    assertThat(check(difference(SPEC, objects), kraft(3, 3))).isNotEmpty();
    assertThat(check(difference(SPEC, objects), kraft(3, 5))).isEmpty();
  }

  @Test
  void acceptsPodThatIsDeletedByHand() {
    Difference difference = difference(SPEC, deleted("Pod " + BROKER, objects));

    assertThat(check(difference.restarting(List.of(BROKER)), SPEC)).isEmpty();
  }

  @Test
  void refusesDeletionOfItsStatefulSet() {
    Difference difference = difference(SPEC, objects);
    difference.leftovers().add(find(StatefulSet.class, "orders-controller", objects));
    assertThat(check(difference, SPEC)).isEmpty();

    difference.leftovers().add(find(StatefulSet.class, "orders-broker", objects));
    assertThat(check(difference, SPEC)).isNotEmpty();
  }

  @Test
  void acceptsClaimThatMoveHasGivenUpWithoutPlanningStages() {
    Difference difference =
        difference(SPEC, TestClusters.recorded(StateField.GIVEN_UP_CLAIM, "1234", objects));

    assertThat(
            refusal(() ->
                TerminatingClaimCheck.check(
                    difference.restarting(List.of(BROKER)),
                    () -> {
                      throw new AssertionError("The stages are planned.");
                    },
                    DesiredState::plan)))
        .isEmpty();
  }

  @Test
  void acceptsOtherPodThatMountsTheClaim() {
    find(Pod.class, BROKER, objects).getMetadata().setName("tools");

    assertThat(check(difference(SPEC, objects), SPEC)).isEmpty();
  }
}
