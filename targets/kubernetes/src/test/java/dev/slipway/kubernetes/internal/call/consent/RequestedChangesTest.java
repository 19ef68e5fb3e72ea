package dev.slipway.kubernetes.internal.call.consent;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.kraft;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.Entities;
import dev.slipway.kubernetes.internal.call.state.PendingUpdate;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.state.TestStates;
import dev.slipway.kubernetes.internal.call.state.Unfinished;
import dev.slipway.kubernetes.internal.call.write.UndoneChanges;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestedChangesTest {
  private static final Subject AUDIT = new Subject.Topic("audit");
  private static final ClusterSpec SPEC =
      with(combined(3), kafka -> kafka.version("3.9.1").setting("num.io.threads", "9"))
          .editTopic(
              "audit",
              topic -> topic.replicas(2).setting("segment.ms", "9").setting("retention.ms", "9"))
          .editTopic("orders", topic -> topic.replicas(2))
          .toBuilder()
          .security(all ->
              all.user(
                      "ann",
                      ann ->
                          ann.consume("audit")
                              .acl(acl -> acl.topic("secret").deny(AclSpec.Operation.READ)))
                  .user("bob", bob -> bob.consume("audit")))
          .build();
  private static final ClusterPlan DEPLOYED = plan(SPEC);
  private static final ClusterSpec EDITED =
      SPEC.editTopic("audit", topic -> topic.setting("segment.ms", "5"));

  private static final Delta SEGMENT = Delta.of(AUDIT, "segment.ms", 7, 5);
  private static final Delta REPLICAS = Delta.of(AUDIT, Subject.Topic.REPLICAS, 3, 2);
  private static final Delta OF_ORDERS =
      Delta.of(new Subject.Topic("orders"), Subject.Topic.REPLICAS, 3, 2);
  private static final Delta THREADS = Delta.of(new Subject.Settings(), "num.io.threads", 20, 9);
  private static final Delta OF_ANN = added(read("ann", "audit"));
  private static final Delta OF_BOB = added(read("bob", "audit"));
  private static final List<Delta> CHANGES =
      List.of(SEGMENT, REPLICAS, OF_ORDERS, THREADS, OF_ANN, OF_BOB);

  private final ClusterState state =
      TestStates.with(StateField.PRINCIPALS, Set.of("ann", "bob", "gone", "*"));

  private static AclPlan read(String user, String topic) {
    return new AclPlan(user, "TOPIC", topic, false, "READ", false, "*");
  }

  private static Delta added(AclPlan acl) {
    return Delta.ofAcls(Set.of(), Set.of(acl)).get(0);
  }

  private static Delta removed(AclPlan acl) {
    return Delta.ofAcls(Set.of(acl), Set.of()).get(0);
  }

  private static ClusterSpec secured(Consumer<SecuritySpec.Builder> options) {
    return SPEC.toBuilder().security(options).build();
  }

  private RequestedChanges to(ClusterSpec goal, String... named) {
    return RequestedChanges.of(
        Optional.of(DEPLOYED), plan(goal), state, UndoneChanges.NONE.with(List.of(named)), false);
  }

  private RequestedChanges between(ClusterSpec before, ClusterSpec after) {
    return RequestedChanges.of(
        Optional.of(plan(before)), plan(after), state, UndoneChanges.NONE, false);
  }

  private static List<Delta> requested(RequestedChanges request) {
    return CHANGES.stream().filter(request::has).toList();
  }

  private static ChangeRisk risk(Delta... deltas) {
    return ChangeRisk.ofDeltas(RiskCode.LOWER_DURABILITY, List.of(deltas));
  }

  private static boolean hasSteps(RequestedChanges request, RiskCode code) {
    return request
        .unrequested(List.of(ChangeRisk.ofChanges(code, List.of(), "one")), Set::of)
        .isEmpty();
  }

  @Test
  void hasOnlyValuesThatSpecificationChanges() {
    assertThat(requested(to(SPEC))).isEmpty();
    assertThat(to(SPEC).digests()).isEmpty();
    assertThat(requested(to(EDITED))).containsOnly(SEGMENT);
    assertThat(requested(to(with(SPEC, kafka -> kafka.setting("num.io.threads", "8")))))
        .containsOnly(THREADS);
    assertThat(requested(between(SPEC.withoutTopic("audit").withoutUser("bob"), SPEC)))
        .containsOnly(SEGMENT, REPLICAS, OF_BOB);
    assertThat(requested(RequestedChanges.ofEmbedded(DEPLOYED, plan(EDITED), UndoneChanges.NONE)))
        .containsOnly(SEGMENT);
  }

  @Test
  void hasNamedPartsButDoesntStoreThem() {
    RequestedChanges named = to(EDITED, "topic/orders", "user/ann", "brokers");

    assertThat(requested(named)).containsOnly(SEGMENT, OF_ORDERS, THREADS, OF_ANN);
    assertThat(named.digests()).isEqualTo(to(EDITED).digests());
    assertThat(hasSteps(named, RiskCode.RECORDS_LOST_BY_RESTART)).isTrue();
    assertThat(hasSteps(to(EDITED, "topic/orders"), RiskCode.RECORDS_LOST_BY_RESTART)).isFalse();
  }

  @Test
  void countsNamedRisksAsUnspecified() {
    Delta ofBrokers = Delta.of(new Subject.Settings(), "log.retention.ms", -1, 5);
    Delta ofAudit = Delta.of(AUDIT, "retention.ms", 9, 5);
    List<ChangeRisk> risks =
        List.of(
            risk(SEGMENT, OF_ORDERS),
            ChangeRisk.ofDeltas(RiskCode.DELETED_RECORDS, List.of(ofBrokers, ofAudit)));

    assertThat(to(EDITED, "topic/orders", "brokers").unspecified(risks, Set::of))
        .extracting(ChangeRisk::deltas)
        .containsExactly(List.of(OF_ORDERS), List.of(ofBrokers));
  }

  @Test
  void hasOptionsAndValuesThatGoalLacks() {
    assertThat(
            List.of(
                Delta.of(new Subject.Options(), "kafka.version", 1, 2),
                Delta.of(AUDIT, "flush.ms", 1, null),
                Delta.of(AUDIT, Subject.Topic.WHOLE, null, "audit"),
                Delta.of(new Subject.Topic("__consumer_offsets"), Subject.Topic.REPLICAS, 1, 3),
                Delta.of(new Subject.Settings(), "log.flush.interval.ms", 1, null)))
        .allMatch(to(SPEC)::has);
  }

  @Test
  void leavesRetentionsToComparison() {
    assertThat(to(SPEC).has(Delta.of(AUDIT, "retention.ms", 30, 9))).isTrue();
  }

  @Test
  void removesAccessOnlyOfFormerUsersUnlessOthersAreDeleted() {
    List<Delta> changes =
        List.of(
            removed(read("gone", "audit")),
            removed(read("stranger", "audit")),
            removed(read("ann", "orders")),
            removed(read("*", "orders")),
            added(read("gone", "audit")));

    assertThat(changes).map(to(SPEC)::has).containsExactly(true, false, false, false, false);
    assertThat(changes)
        .map(to(secured(all -> all.deleteOtherUsers(true)))::has)
        .containsExactly(true, true, false, false, false);
  }

  @Test
  void hasEverythingForNewClusterAndAfterLossOfMetadata() {
    assertThat(
            List.of(
                RequestedChanges.of(
                    Optional.empty(), DEPLOYED, StateValues.NONE, UndoneChanges.NONE, false),
                to(EDITED).afterLossOfMetadata()))
        .allSatisfy(request -> {
          assertThat(requested(request)).isEqualTo(CHANGES);
          assertThat(request.digests()).containsOnly("all");
          assertThat(hasSteps(request, RiskCode.NEW_CA)).isTrue();
        });
  }

  @Test
  void continuesValuesOfUnfinishedDeployment() {
    Set<String> begun =
        to(EDITED)
            .withAccepted(
                List.of(risk(OF_ORDERS, Delta.of(new Subject.Options(), "num.io.threads", 1, 2))))
            .digests();
    StateCodec.set(
        state.object(),
        StateField.UNFINISHED,
        Optional.of(Unfinished.ofDeployment("7f", begun, Optional.empty())));

    assertThat(requested(between(EDITED, EDITED))).containsOnly(SEGMENT, OF_ORDERS);
    assertThat(between(EDITED, EDITED).digests()).isEqualTo(begun);
  }

  @ParameterizedTest
  @CsvSource({"7f, false, false", "7f, true, true", "new, false, true", "true, false, true"})
  void continuesMarkerWithoutValuesOnlyInUpdateOrNewCluster(
      String marker, boolean isUpdate, boolean hasAll) {
    assertThat(
            requested(
                RequestedChanges.of(
                    Optional.of(DEPLOYED),
                    DEPLOYED,
                    TestStates.withText(StateField.UNFINISHED, marker),
                    UndoneChanges.NONE,
                    isUpdate)))
        .isEqualTo(hasAll ? CHANGES : List.of());
  }

  @Test
  void continuesOnlyValuesOfPendingTopicsAndUsers() {
    ClusterSpec before = SPEC.withoutUser("bob");
    Function<Entities, Set<String>> digests =
        between(before, EDITED).digestsOfUpdate(List.of(risk(OF_ORDERS, OF_ANN)));
    Map<Entities, List<Delta>> expected =
        Map.of(
            new Entities(Set.of("audit"), Set.of()), List.of(SEGMENT),
            new Entities(Set.of("orders"), Set.of("bob")), List.of(OF_ORDERS, OF_BOB),
            new Entities(Set.of("unknown"), Set.of("ann", "unknown")), List.of(OF_ANN));

    expected.forEach((some, changes) -> {
      StateCodec.set(
          state.object(),
          StateField.PENDING,
          PendingUpdate.of(some, some, List.of(), Set.of(), digests));
      assertThat(requested(between(EDITED, EDITED))).isEqualTo(changes);
    });
    assertThat(to(before).digestsOfUpdate(List.of()).apply(new Entities(Set.of(), Set.of("bob"))))
        .contains(ValueDigests.ofPrincipal("bob"));
  }

  @Test
  void continuesWholeTopicsAndUsersOfEarlierVersion() {
    assertThat(
            requested(
                RequestedChanges.of(
                    Optional.of(DEPLOYED),
                    DEPLOYED,
                    TestStates.withText(StateField.PENDING, "topic:audit user:bob"),
                    UndoneChanges.NONE,
                    true)))
        .containsOnly(SEGMENT, REPLICAS, OF_BOB);
  }

  @Test
  void ratesOnlyRestoredAclsOfFinishedChanges() {
    AclPlan denial = new AclPlan("ann", "TOPIC", "secret", false, "READ", true, "*");
    List<Delta> others =
        List.of(
            SEGMENT, added(denial), added(read("ann", "orders")), removed(read("ann", "audit")));

    assertThat(to(SPEC).ofRestoredAcls(others)).isEmpty();
    assertThat(to(SPEC, "user/ann").ofRestoredAcls(CHANGES))
        .containsExactly(ChangeRisk.ofDeltas(RiskCode.RESTORED_ACLS, List.of(OF_ANN, OF_BOB)));
    assertThat(
            List.of(
                RequestedChanges.ofEmbedded(DEPLOYED, DEPLOYED, UndoneChanges.NONE),
                RequestedChanges.of(
                    Optional.of(DEPLOYED), DEPLOYED, StateValues.NONE, UndoneChanges.NONE, false),
                to(SPEC).withAccepted(List.of(risk(OF_ANN))),
                between(secured(all -> all.migrationStage(1)), SPEC)))
        .map(request -> request.hasCreated(read("ann", "audit")))
        .containsExactly(true, false, false, false);
  }

  @Test
  void returnsOnlyUnrequestedPartsOfRisks() {
    assertThat(to(EDITED).unrequested(List.of(risk(SEGMENT), risk(SEGMENT, REPLICAS)), Set::of))
        .containsExactly(risk(REPLICAS));
  }

  @Test
  void hasOnlyPasswordThatItsSecretReplaces() {
    Delta ofAnn = Delta.of(new Subject.Password("User:ann"), "password", "***", "***");
    Delta ofBob = Delta.of(new Subject.Password("User:bob"), "password", "***", "***");
    Delta deletion = Delta.of(ofAnn.subject(), "password", "***", null);

    assertThat(
            to(SPEC)
                .unrequested(List.of(risk(ofAnn, ofBob, deletion, OF_ANN)), () -> Set.of("ann")))
        .containsExactly(risk(ofBob, deletion, OF_ANN));
  }

  @Test
  void hasRisksOfStepsOnlyIfNodesChange() {
    List<RiskCode> codes =
        List.of(
            RiskCode.UNDONE_PATCH,
            RiskCode.DELETED_VOLUMES,
            RiskCode.LOST_METADATA,
            RiskCode.FINALIZED_UPGRADE,
            RiskCode.NEW_CA);
    ClusterSpec latest = with(SPEC, kafka -> kafka.version("4.3.1"));
    ClusterSpec tokens =
        latest.toBuilder()
            .security(all ->
                all.user("pod", pod -> pod.serviceAccount(new ServiceAccount("pod", "apps"))))
            .build();

    assertThat(codes)
        .map(code -> hasSteps(to(EDITED), code))
        .containsExactly(true, true, false, false, false);
    assertThat(
            List.of(
                to(with(SPEC, kafka -> kafka.setting("num.io.threads", "8"))),
                between(latest, tokens)))
        .allSatisfy(request ->
            assertThat(codes)
                .map(code -> hasSteps(request, code))
                .containsExactly(true, true, true, false, false));
  }

  @Test
  void hasFinalizationOnlyOfChangedVersionOrOfHold() {
    ClusterSpec servers = with(zookeeper(1, 1), kafka -> kafka.version("3.9.1"));
    ClusterSpec migrating =
        servers.toBuilder()
            .migration(
                new MigrationSpec(
                    KraftSpec.builder().controllers(1).build(), MigrationSpec.Phase.FINALIZATION))
            .build();

    assertThat(
            List.of(
                to(with(SPEC, kafka -> kafka.version("4.3.1"))),
                to(with(SPEC, kafka -> kafka.image("example.com/kafka:1"))),
                between(
                    servers, with(servers, kafka -> kafka.setting(ProtocolSetting.NAME, "3.8"))),
                between(servers, with(kraft(1, 1), kafka -> kafka.version("3.9.1"))),
                between(servers, migrating),
                RequestedChanges.of(
                    Optional.of(DEPLOYED),
                    DEPLOYED,
                    TestStates.with(StateField.HELD, true),
                    UndoneChanges.NONE,
                    false)))
        .allMatch(request ->
            hasSteps(request, RiskCode.FINALIZED_UPGRADE)
                && hasSteps(request, RiskCode.FINALIZED_MIGRATION));
    assertThat(
            hasSteps(
                RequestedChanges.ofEmbedded(DEPLOYED, DEPLOYED, UndoneChanges.NONE),
                RiskCode.FINALIZED_UPGRADE))
        .isFalse();
  }
}
