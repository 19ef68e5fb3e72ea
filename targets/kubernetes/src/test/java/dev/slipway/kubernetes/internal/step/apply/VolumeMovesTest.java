package dev.slipway.kubernetes.internal.step.apply;

import static dev.slipway.core.model.StorageSpec.persistent;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.claim;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.classes;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.deleted;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.find;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.recorded;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.render;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.without;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.TestStates;
import dev.slipway.kubernetes.internal.call.state.VolumeGoal;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeMovesTest {

  private static final String TO_FIXED = "orders-broker/fixed/1073741824";

  private static ClusterSpec spec(StorageSpec storage) {
    return with(zookeeper(3, 3), kafka -> kafka.storage(storage));
  }

  private static List<HasMetadata> deployed(String size, String storageClass) {
    List<HasMetadata> objects = running(spec(persistent(size, storageClass)));
    objects.stream()
        .filter(PersistentVolumeClaim.class::isInstance)
        .forEach(claim -> claim.getMetadata().setUid(claim.getMetadata().getName()));
    return objects;
  }

  private static VolumeMoves moves(StorageSpec next, List<HasMetadata> objects) {
    return difference(spec(next), objects, classes()).volumeMoves();
  }

  /** Returns the ordinals of the moving brokers as digits, in order. */
  private static String moving(StorageSpec next, List<HasMetadata> objects) {
    return moves(next, objects)
        .claims()
        .map(claim -> claim.getMetadata().getName().replace("data-orders-broker-", ""))
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource({
    "standard, 2Gi, standard, ''",
    "standard, 3Gi, standard, ''",
    "standard, 1Gi, standard, 012",
    "standard, 2Gi, fixed, 012",
    "standard, 3Gi, fixed, 012",
    "fixed, 3Gi, fixed, 012",
    "deleted, 3Gi, deleted, 012",
    "standard, 2Gi, , ''",
    "fixed, 2Gi, , 012"
  })
  void movesClaimsThatCantFollowTheirTemplate(
      String present, String size, @Nullable String next, String expected) {
    Difference difference =
        difference(
            spec(next == null ? persistent(size) : persistent(size, next)),
            deployed("2Gi", present),
            classes());

    assertThat(difference.volumeMoves().claims()).hasSize(expected.length());
    assertThat(difference.volumeMoves().all())
        .hasSize(expected.isEmpty() ? 0 : 1)
        .noneMatch(VolumeMove::isBegun);
    assertThat(difference.volumeMoves().isRecorded()).isFalse();
    assertThat(difference.volumeExpansion().claims())
        .hasSize(expected.isEmpty() && size.equals("3Gi") ? 3 : 0);
  }

  @Test
  void expandsAndKeepsClassWithoutKnowledgeOfClasses() {
    assertThat(
            difference(spec(persistent("3Gi", "fixed")), deployed("2Gi", "fixed"))
                .volumeMoves()
                .all())
        .isEmpty();
    assertThat(difference(spec(persistent("2Gi")), deployed("2Gi", "fixed")).volumeMoves().all())
        .isEmpty();
  }

  @Test
  void leavesKeptClaimsWhileTemplateStays() {
    List<HasMetadata> objects = deployed("1Gi", "fixed");
    claim("orders-broker-1", objects)
        .setSpec(claim("orders-broker-1", deployed("5Gi", "standard")).getSpec());

    assertThat(moves(persistent("1Gi", "fixed"), objects).all()).isEmpty();
    assertThat(moves(persistent("1Gi", "fixed"), without("StatefulSet .*", objects)).all())
        .isEmpty();
  }

  @Test
  void continuesAndTakesBackByRecord() {
    List<HasMetadata> objects =
        recorded(StateField.MOVING_VOLUMES, TO_FIXED, deployed("1Gi", "fixed"));
    claim("orders-broker-2", objects)
        .setSpec(claim("orders-broker-2", deployed("1Gi", "standard")).getSpec());

    VolumeMoves moves = moves(persistent("1Gi", "fixed"), objects);
    assertThat(moves.isRecorded()).isTrue();
    assertThat(moves.open())
        .singleElement()
        .matches(VolumeMove::isBegun)
        .extracting(move -> TestStates.text(StateField.MOVING_VOLUMES, Set.of(move.goal())))
        .isEqualTo(TO_FIXED);
    assertThat(moving(persistent("1Gi", "fixed"), objects)).isEqualTo("2");
    assertThat(moving(persistent("1Gi", "fixed"), without("StatefulSet .*", objects)))
        .isEqualTo("2");
    assertThat(moving(persistent("1Gi", "standard"), objects)).isEqualTo("01");
    assertThat(moves(persistent("1Gi"), objects).open())
        .singleElement()
        .matches(move -> !move.isBegun())
        .extracting(move -> TestStates.text(StateField.MOVING_VOLUMES, Set.of(move.goal())))
        .isEqualTo("orders-broker/!fixed/1073741824");
  }

  @Test
  void continuesMoveToDefaultClass() {
    List<HasMetadata> objects =
        recorded(
            StateField.MOVING_VOLUMES,
            "orders-broker/!fixed/1073741824",
            running(spec(persistent("1Gi"))));
    claim("orders-broker-1", objects)
        .setSpec(claim("orders-broker-1", deployed("1Gi", "fixed")).getSpec());

    assertThat(moving(persistent("1Gi"), objects)).isEqualTo("1");
    assertThat(moves(persistent("1Gi"), objects).open()).allMatch(VolumeMove::isBegun);
    assertThat(difference(spec(persistent("1Gi")), objects).volumeMoves().claims())
        .as("without the classes")
        .hasSize(1);
  }

  @Test
  void beginsWithClaimThatItHasDeleted() {
    List<HasMetadata> objects =
        recorded(StateField.MOVING_VOLUMES, TO_FIXED, deployed("1Gi", "standard"));
    recorded(StateField.GIVEN_UP_CLAIM, "data-orders-broker-2", objects);
    assertThat(moving(persistent("1Gi", "standard"), objects)).isEmpty();

    deleted("PersistentVolumeClaim data-orders-broker-2", objects);

    assertThat(moving(persistent("1Gi", "fixed"), objects)).isEqualTo("201");
    assertThat(moving(persistent("1Gi", "standard"), objects)).isEqualTo("2");
    assertThat(moving(persistent("1Gi", "standard"), deleted("PersistentVolumeClaim .*", objects)))
        .isEqualTo("2");
  }

  @Test
  void expandsOnlyClaimsOfNodesThatStay() {
    List<HasMetadata> objects =
        running(with(zookeeper(3, 4), kafka -> kafka.storage(persistent("1Gi", "fixed"))));
    claim("orders-broker-1", objects)
        .setSpec(claim("orders-broker-1", deployed("1Gi", "standard")).getSpec());

    Difference difference = difference(spec(persistent("2Gi", "standard")), objects, classes());

    assertThat(moving(persistent("2Gi", "standard"), objects)).isEqualTo("02");
    assertThat(difference.volumeExpansion().claims())
        .extracting(claim -> claim.getMetadata().getName())
        .containsExactly("data-orders-broker-1");
  }

  @Test
  void readsOnlyWellFormedGoalOfItsStatefulSet() {
    assertThat(
            VolumeGoal.in(
                TestStates.withText(
                        StateField.MOVING_VOLUMES, "other/fixed/1 set/fixed/many set/fixed/1/2 set")
                    .read(StateField.MOVING_VOLUMES),
                "set"))
        .isEmpty();
  }

  @Test
  void knowsRecordedMoveWithoutClaimsLeft() {
    List<HasMetadata> objects =
        recorded(StateField.MOVING_VOLUMES, TO_FIXED, deployed("1Gi", "fixed"));
    recorded(StateField.GIVEN_UP_CLAIM, "data-orders-broker-2", objects);
    Difference difference = difference(spec(persistent("1Gi", "fixed")), objects, classes());
    VolumeMoves moves = difference.volumeMoves();
    StatefulSet brokers = difference.rendered().set(NodeRole.BROKER).orElseThrow();
    StatefulSet servers = difference.rendered().set(NodeRole.ZOOKEEPER).orElseThrow();

    assertThat(moves.open()).isEmpty();
    assertThat(moves.include(brokers)).isTrue();
    assertThat(moves.include(servers)).isFalse();
    assertThat(moves.haveGivenUp(claim("orders-broker-2", objects))).isTrue();
    assertThat(VolumeMoves.recorded(difference.rendered().plan(), difference.observed()))
        .accepts(brokers)
        .rejects(servers);
  }

  @Test
  void readsNoClassesForUnchangedStorage() {
    Difference difference = difference(spec(persistent("1Gi", "fixed")), deployed("1Gi", "fixed"));

    assertThat(
            VolumeMoves.of(
                    difference.rendered(),
                    difference.observed(),
                    () -> {
                      throw new AssertionError("The classes are read.");
                    })
                .all())
        .isEmpty();
  }

  @Test
  void leavesClaimsThatHaveLargerSizeAlready() {
    List<HasMetadata> objects = deployed("2Gi", "fixed");
    List<HasMetadata> larger = deployed("3Gi", "fixed");
    Stream.of("orders-broker-0", "orders-broker-1", "orders-broker-2")
        .forEach(node -> claim(node, objects).setSpec(claim(node, larger).getSpec()));

    assertThat(moves(persistent("3Gi", "fixed"), objects).all()).isEmpty();
  }

  @Test
  void takesBackSmallerSizeByMoveOnceTemplateHasChanged() {
    List<HasMetadata> objects =
        recorded(
            StateField.MOVING_VOLUMES,
            "orders-broker/standard/2147483648",
            deployed("2Gi", "standard"));
    claim("orders-broker-1", objects)
        .setSpec(claim("orders-broker-1", deployed("1Gi", "standard")).getSpec());

    assertThat(moving(persistent("2Gi", "standard"), objects)).isEqualTo("1");
  }

  @Test
  void findsMoveOfWorkload() {
    Difference difference =
        difference(spec(persistent("1Gi", "fixed")), deployed("1Gi", "standard"), classes());

    assertThat(difference.rendered().plan().workloads())
        .filteredOn(nodes -> difference.volumeMoves().of(nodes).isPresent())
        .extracting(WorkloadPlan::role)
        .containsExactly(NodeRole.BROKER);
  }

  @Test
  void expandsNoClaimWhileStatefulSetIsMissing() {
    List<HasMetadata> objects =
        recorded(
            StateField.MOVING_VOLUMES,
            "orders-broker/standard/1073741824",
            deployed("1Gi", "standard"));

    assertThat(moving(persistent("2Gi", "standard"), objects)).isEmpty();
    assertThat(moving(persistent("2Gi", "standard"), without("StatefulSet .*", objects)))
        .isEqualTo("012");
  }

  @Test
  void movesNoVolumeOfOtherName() {
    List<HasMetadata> objects = deployed("1Gi", "standard");
    find(StatefulSet.class, "orders-broker", objects)
        .getSpec()
        .getVolumeClaimTemplates()
        .get(0)
        .getMetadata()
        .setName("other");

    assertThat(
            VolumeMoves.of(
                    render(spec(persistent("1Gi", "fixed"))),
                    ExistingObjects.of(objects),
                    () -> classes())
                .all())
        .isEmpty();
  }
}
