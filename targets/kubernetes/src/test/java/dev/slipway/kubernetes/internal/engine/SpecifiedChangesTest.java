package dev.slipway.kubernetes.internal.engine;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.call.write.Effect;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that a deployment without an approval accepts only what ends at the values of its plan. */
class SpecifiedChangesTest {

  private static final Subject AUDIT = new Subject.Topic("audit");
  private static final Subject OTHER = new Subject.Topic("other");
  private static final ClusterSpec SPEC =
      with(
              combined(3),
              kafka ->
                  kafka.topic(
                      "audit",
                      topic -> topic.partitions(4).replicas(2).setting("retention.ms", "7")))
          .toBuilder()
          .security(security ->
              security
                  .listener("client", Authentication.SCRAM_SHA_512)
                  .user("ann", ann -> ann.consume("audit")))
          .build();

  private static boolean covers(Delta change) {
    return new SpecifiedChanges(plan(SPEC), Map.of("log.retention.ms", "9"))
        .covers(new Effect.Value(change, Set.of()));
  }

  @Test
  void coversOnlyPlannedValues() {
    AclPlan planned = new AclPlan("ann", "TOPIC", "audit", false, "READ");
    AclPlan unplanned = new AclPlan("ann", "TOPIC", "other", false, "READ");

    assertThat(
            List.of(
                Delta.of(AUDIT, "retention.ms", 30, "+7"),
                Delta.of(AUDIT, "retention.bytes", 30, null),
                Delta.of(AUDIT, Subject.Topic.PARTITIONS, 1, 4),
                Delta.of(AUDIT, Subject.Topic.REPLICAS, 3, 2),
                Delta.of(new Subject.Settings(), "log.retention.ms", 30, 9),
                Delta.of(new Subject.Settings(), "log.retention.ms", 30, null),
                Delta.of(new Subject.Password("User:bob"), "password", "***", null),
                Delta.ofAcls(Set.of(), Set.of(planned)).get(0),
                Delta.ofAcls(Set.of(unplanned), Set.of()).get(0)))
        .allMatch(SpecifiedChangesTest::covers);
    assertThat(
            List.of(
                Delta.of(AUDIT, "retention.ms", 30, 1),
                Delta.of(AUDIT, "retention.ms", 30, null),
                Delta.of(AUDIT, "retention.bytes", 30, 1),
                Delta.of(AUDIT, Subject.Topic.WHOLE, "audit", null),
                Delta.of(AUDIT, Subject.Topic.PARTITIONS, 1, 5),
                Delta.of(AUDIT, Subject.Topic.REPLICAS, 3, 1),
                Delta.of(OTHER, "retention.ms", 30, null),
                Delta.of(OTHER, Subject.Topic.REPLICAS, 4, 3),
                Delta.of(new Subject.Settings(), "log.retention.ms", 30, 1),
                Delta.of(new Subject.Password("User:ann"), "password", "***", null),
                Delta.ofAcls(Set.of(), Set.of(unplanned)).get(0),
                Delta.ofAcls(Set.of(planned), Set.of()).get(0)))
        .noneMatch(SpecifiedChangesTest::covers);
  }
}
