package dev.slipway.kubernetes.internal.engine;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.write.HandChanges;
import dev.slipway.kubernetes.internal.call.write.Request;
import dev.slipway.kubernetes.internal.call.write.TestWriters;
import dev.slipway.kubernetes.internal.call.write.WriteAdmission;
import dev.slipway.kubernetes.internal.step.difference.TestClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the refusals of updates that change only topics and users. */
class EntityChecksTest {
  private static final ClusterSpec SPEC =
      with(combined(1), kafka -> kafka.topic("audit").topic("kept"));
  private static final ClusterSpec SECURED =
      SPEC.toBuilder()
          .security(security ->
              security
                  .user(
                      "ann",
                      user -> user.acl(acl -> acl.topic("secret").deny(AclSpec.Operation.READ)))
                  .user("bob", user -> user.produce("audit")))
          .build();
  private static final KubernetesFacts FACTS =
      KubernetesFacts.builder().clusterId(TestClusters.ID).quorumMembers(1).build();

  @ParameterizedTest
  @CsvSource({
    "audit, TRUE, ''",
    "audit*, true, INVALID_SPECIFICATION",
    "__consumer_offsets, true, DATA_AT_RISK",
    "audit, False, UNSUPPORTED_CHANGE"
  })
  void deletesOnlyNamedTopicsOfUsers(String topic, String isEnabled, String code) {
    ClusterSpec spec = with(SPEC, kafka -> kafka.setting("delete.topic.enable", isEnabled));

    assertThat(refusal(() -> new TopicDeletion(Set.of(topic)).of(spec)))
        .matches(
            code.isEmpty()
                ? ""
                : "(?s)"
                    + code
                    + ".*\n  - .*"
                    + (topic.equals("audit") ? "enable=false" : Pattern.quote(topic))
                    + ".*");
  }

  @Test
  void admitsNothingButDeletionOfItsTopics() {
    TopicDeletion deletion = new TopicDeletion(Set.of("audit"));
    WriteAdmission admission =
        TestWriters.holding(deletion.limit(Request.of("orders", "orders", "test")));
    Subject audit = new Subject.Topic("audit");

    assertThat(deletion.of(SPEC).next().kafka().topics())
        .map(TopicSpec::name)
        .containsExactly("kept");
    assertThat(
            List.of(
                Delta.of(audit, Subject.Topic.WHOLE, "audit", null),
                Delta.of(new Subject.Topic("kept"), Subject.Topic.WHOLE, "kept", null),
                Delta.of(audit, "retention.ms", 9, 1)))
        .map(delta ->
            refusal(() -> admission.admit(new KafkaWrite(KafkaWrite.Kind.VALUES, List.of(delta))))
                .isEmpty())
        .containsExactly(true, false, false);
    List<TopicDeletion> earlier =
        List.of(new TopicDeletion(Set.of("audit")), new TopicDeletion(Set.of("kept")));
    assertThat(earlier).map(deletion::getsResultOf).containsExactly(true, false);
    assertThat(earlier).map(deletion::sharesFailureOf).containsExactly(true, false);
  }

  @ParameterizedTest
  @CsvSource({
    "ann, audit, true, false, true",
    "ann, audit, true, true, false",
    "ann, secret, true, false, false",
    "ann, audit, false, false, false",
    "bob, audit, true, false, true",
    "bob, audit, true, true, true"
  })
  void keepsLockOutOfChangedUser(
      String user, String topic, boolean isDenied, boolean isAccepted, boolean isKept) {
    UpdateRequest request =
        UpdateRequest.of(
            SECURED,
            spec ->
                spec.toBuilder()
                    .security(security -> security.user("ann", ann -> ann.consume("kept")))
                    .build(),
            isAccepted ? Set.of(Risk.Kind.WEAKENS_SECURITY) : Set.of());
    ClusterPlan deployed = plan(SECURED);
    String principal =
        PlannedUsers.of(deployed).stream()
            .filter(one -> one.name().equals(user))
            .findFirst()
            .orElseThrow()
            .principal();
    List<HandChanges.Kept> kept = new ArrayList<>();
    HandChanges changes =
        ManualChanges.ofEntities(
            deployed, plan(request.next()), StateValues.NONE, request.undone(), kept::add);

    assertThat(changes.keeps(new AclPlan(principal, "TOPIC", topic, false, "READ", isDenied, "*")))
        .isEqualTo(isKept);
    assertThat(kept)
        .hasSize(isKept ? 1 : 0)
        .allMatch(one -> one.change().before().orElseThrow().equals("deny READ on TOPIC audit"));
  }

  private static String planEmbedded(ClusterSpec deployed, ClusterSpec next) {
    return refusal(() -> EmbeddedChanges.plan(plan(deployed), next, FACTS));
  }

  @Test
  void updatesOnlyTopicsAndUsersOfEmbeddedCluster() {
    assertThat(EmbeddedChanges.plan(plan(SPEC), SPEC.withoutTopic("audit"), FACTS).topics())
        .map(TopicPlan::name)
        .containsExactly("kept");
    assertThat(planEmbedded(SPEC, with(SPEC, kafka -> kafka.setting("num.io.threads", "9"))))
        .startsWith("UNSUPPORTED_CHANGE")
        .contains("kafka.settings");
    ClusterSpec tokens =
        with(SPEC, kafka -> kafka.version("4.3.1")).toBuilder().security(security -> {}).build();
    assertThat(
            planEmbedded(
                tokens,
                tokens.toBuilder()
                    .security(security ->
                        security.user(
                            "pod", user -> user.serviceAccount(new ServiceAccount("pod", "apps"))))
                    .build()))
        .startsWith("UNSUPPORTED_CHANGE")
        .contains("the listeners");
  }

  @Test
  void refusesOnlyErrorsThatUpdateAdds() {
    ClusterSpec invalid = with(SPEC, kafka -> kafka.topic("wide", topic -> topic.replicas(2)));

    assertThat(planEmbedded(SPEC, invalid)).startsWith("INVALID_SPECIFICATION").contains("wide");
    assertThat(planEmbedded(invalid, invalid.withoutTopic("audit"))).isEmpty();
    assertThat(
            planEmbedded(
                invalid, with(invalid, kafka -> kafka.topic("wider", topic -> topic.replicas(3)))))
        .contains("wider");
  }
}
