package dev.slipway.kubernetes.internal.step;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.find;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.withoutVolumes;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.step.planning.Stage;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartLossesTest {
  private static final ChangeItem BROKER = restart("orders-broker-0", NodeRole.BROKER);
  private static final ChangeItem SERVER = restart("orders-zookeeper-0", NodeRole.ZOOKEEPER);

  private static ChangeItem restart(String pod, NodeRole role) {
    return ChangeItem.of(
        Action.RESTART, new ChangeSubject.Node(ResourceRef.pod("orders", pod), role));
  }

  private static List<ChangeRisk> ofRestart(ClusterSpec deployed) {
    ClusterSpec next =
        with(deployed, kafka -> kafka.setting("auto.create.topics.enable", "false")).toBuilder()
            .zookeeper(servers -> servers.setting("tickTime", "2500"))
            .build();
    ChangeItem other = ChangeItem.of(Action.PATCH, ChangeSubject.Part.BROKERS);
    return new RestartLosses(
            difference(next, running(deployed)),
            List.of(new ChangeStep(Step.Kind.RESTART, "", List.of(SERVER, BROKER, other))),
            List.of())
        .risks();
  }

  @Test
  void findsLossesOfRestarts() {
    assertThat(ofRestart(zookeeper(1, 2))).isEmpty();
    assertThat(ofRestart(zookeeper(1, 1)))
        .containsExactly(ChangeRisk.ofChanges(RiskCode.ONLY_BROKER_RESTARTS, List.of(BROKER)));
    assertThat(ofRestart(withoutVolumes(zookeeper(1, 1), NodeRole.BROKER)))
        .map(ChangeRisk::code)
        .containsExactly(RiskCode.RECORDS_LOST_BY_RESTART, RiskCode.ONLY_BROKER_RESTARTS);
    assertThat(ofRestart(withoutVolumes(zookeeper(1, 2), NodeRole.ZOOKEEPER)))
        .allMatch(risk -> risk.changes().equals(List.of(SERVER, BROKER)))
        .map(ChangeRisk::code)
        .containsExactly(RiskCode.LOST_METADATA, RiskCode.MISSING_TOPICS);
  }

  @ParameterizedTest
  @CsvSource({"BROKER, 1", "ZOOKEEPER, 0"})
  void findsRestartOfOnlyBrokerInLaterStage(NodeRole restarted, int expected) {
    ChangeItem later = ChangeItem.of(Action.RESTART, ChangeSubject.Part.NODES);
    Stage stage =
        new Stage(
            spec -> spec,
            List.of(new ChangeStep(Step.Kind.REPEAT, "", List.of(later))),
            Map.of(),
            false,
            Set.of(restarted),
            List.of());

    assertThat(
            new RestartLosses(
                    difference(zookeeper(1, 1), running(zookeeper(1, 1))),
                    List.of(),
                    List.of(stage, stage))
                .risks())
        .hasSize(expected)
        .allMatch(risk -> risk.changes().equals(List.of(later)));
  }

  @ParameterizedTest
  @CsvSource({
    "BROKER, ZOOKEEPER, RECORDS_LOST_BY_RESTART, LOST_METADATA",
    "ZOOKEEPER, BROKER, LOST_METADATA, RECORDS_LOST_BY_RESTART"
  })
  void needsRiskForEndOfOnlyCopy(NodeRole role, NodeRole withVolume, RiskCode own, RiskCode other) {
    ClusterSpec spec = withoutVolumes(zookeeper(1, 1), role);
    BiPredicate<NodeRole, RiskCode> isListed =
        (ended, risk) ->
            RestartLosses.areListed(
                find(Pod.class, "orders-" + ended.word() + "-0", running(spec)),
                difference(spec, running(spec)),
                ChangeSet.of(List.of(), List.of(ChangeRisk.ofChanges(risk, List.of()))));

    assertThat(isListed.test(role, other)).isFalse();
    assertThat(isListed.test(role, own)).isTrue();
    assertThat(isListed.test(withVolume, other)).isTrue();
  }
}
