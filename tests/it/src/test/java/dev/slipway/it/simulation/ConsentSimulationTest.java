package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.ManagedClusterStatus;
import dev.slipway.kubernetes.change.ChangedValue;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Summary;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what an accepted risk, a named topic or user, a kept hold and a stored approval cover. */
@Tag("api-server")
class ConsentSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private static final String RETENTION = "retention.ms";
  private static final String HOUR = "3600000";
  private static final String DAY = "86400000";

  private final Simulation simulation = Simulation.start(API.client());
  private final KafkaModel kafka = simulation.kafka;
  private final String namespace = simulation.namespace;
  private final ClusterSpec spec = Layout.COMBINED.spec(namespace);
  private final Tenants tenants = new Tenants(simulation);
  private final KubernetesTarget target = new Caller(simulation).target;

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  void ratesRestoredAclOnlyIfFinishedChangeHasCreatedIt() {
    tenants.deploy();
    ClusterSpec next = tenants.stored().editUser("red", user -> user.write("green"));
    kill("kafka/createAcls", own -> own.deploy(next));
    assertThat(target.diff(next).summary().risks()).isEmpty();

    removeAcls("red");

    Summary summary = target.diff(next).summary();
    assertThat(summary.risks())
        .singleElement()
        .matches(risk -> risk.kind() == Risk.Kind.WEAKENS_SECURITY)
        .asString()
        .contains("removed by hand", "TOPIC red")
        .doesNotContain("green");
    assertThat(summary.unrequestedRisks()).isEqualTo(summary.risks());
    assertThat(target.undoManualChanges("user/red").diff(next).summary().unrequestedRisks())
        .isEmpty();
    target.deploy(next).close();
    assertThat(acls("red")).extracting(acl -> acl.pattern().name()).contains("red", "green");
  }

  @Test
  void refusesApprovalOfFinishedChangeIfManualChangeRecurs() {
    tenants.deploy();
    ClusterSpec stored = tenants.stored();
    removeAcls("red");
    String approval = target.diff(stored).summary().approval();
    target.deployApproved(stored, approval).close();
    assertThat(acls("red")).isNotEmpty();

    removeAcls("red");

    assertThatThrownBy(() -> target.deployApproved(stored, approval))
        .satisfies(hasCode(FailureCode.NOT_APPROVED));
    assertThat(acls("red")).isEmpty();
  }

  @Test
  void endsLockOutInUpdateOnlyWithItsRisk() {
    tenants.deploy();
    UnaryOperator<ClusterSpec> edit = all -> all.editUser("red", user -> user.write("green"));
    removeAcls("red");

    assertThatThrownBy(() -> tenants.update(target, edit))
        .satisfies(hasCode(FailureCode.NOT_APPROVED))
        .hasMessageContainingAll("removed by hand", "WEAKENS_SECURITY");
    assertThat(acls("red")).isEmpty();

    tenants.killAt("kafka/createAcls", edit);
    // Its caller has accepted the risk, so anybody may complete the update.
    tenants.update(target, all -> all);
    assertThat(acls("red")).extracting(acl -> acl.pattern().name()).contains("red", "green");
  }

  @Test
  void keepsDenialOfEditedUserUnlessRiskIsAccepted() {
    tenants.deploy();
    tenants.lockOutByHand("red");

    Changes changes =
        tenants.update(target, all -> all.editUser("red", user -> user.write("green")));

    assertThat(changes.summary().kept())
        .extracting(ChangedValue::object)
        .containsExactly("User:red");
    assertThat(acls("red"))
        .anyMatch(ConsentSimulationTest::isDenial)
        .anyMatch(acl -> acl.pattern().name().equals("green"));
    tenants.update(
        target, all -> all.editUser("red", user -> user.write("blue")), Risk.Kind.WEAKENS_SECURITY);
    assertThat(acls("red")).noneMatch(ConsentSimulationTest::isDenial);
  }

  @Test
  void removesUserWithApprovalAndKeepsItsDenial() {
    tenants.deploy();
    tenants.lockOutByHand("red");
    ClusterSpec next = tenants.stored().withoutUser("red");

    Summary summary = target.diff(next).summary();
    target.deployApproved(next, summary.approval()).close();

    assertThat(summary.has(Risk.Kind.WEAKENS_SECURITY)).isFalse();
    assertThat(summary.unrequestedRisks()).isEmpty();
    assertThat(acls("red")).singleElement().matches(ConsentSimulationTest::isDenial);
  }

  @Test
  void undoesOnlyNamedManualChangesInUpdate() {
    tenants.deploy();
    List.of("red", "green").forEach(tenants::keepRecordsByHand);
    KubernetesTarget naming = target.undoManualChanges("topic/red", "topic/rde");

    assertThatThrownBy(() -> tenants.update(naming, all -> all))
        .satisfies(hasCode(FailureCode.NOT_APPROVED));
    Changes changes = tenants.update(naming, all -> all, Risk.Kind.DELETES_DATA);

    assertThat(List.of(retention("red"), retention("green"))).containsExactly(DAY, "-1");
    assertThat(changes.warnings()).extracting(Problem::place).contains("kafka.topics[rde]");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Repeat
  void ratesPasswordThatSlipwayGenerates(boolean losesSecret) {
    tenants.deploy();
    if (losesSecret) {
      tenants.secret("red").delete();
    } else {
      tenants
          .secret("red")
          .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"data\":{\"password\":null}}");
    }
    ClusterSpec stored = tenants.stored();
    String former = kafka.passwords.get("red");

    Summary summary = target.diff(stored).summary();

    assertThat(summary.unrequestedRisks())
        .singleElement()
        .matches(risk -> risk.kind() == Risk.Kind.INTERRUPTS_CLIENTS)
        .asString()
        .contains("User:red");
    target.deployApproved(stored, summary.approval()).close();
    assertThat(kafka.passwords.get("red")).isNotEqualTo(former);
  }

  @Test
  void countsPasswordInSecretAsRequested() {
    tenants.deploy();
    tenants.stagePasswordByHand("red");

    Summary summary = target.diff(tenants.stored()).summary();

    assertThat(summary.has(Risk.Kind.INTERRUPTS_CLIENTS)).isTrue();
    assertThat(summary.unrequestedRisks()).isEmpty();
  }

  @Test
  void ratesCaThatSlipwayGenerates() {
    tenants.deploy();
    ClusterSpec stored = tenants.stored();
    simulation.judgeOnlyBy(() -> {});
    target.attach(Layout.CLUSTER, namespace).delete();

    assertThat(target.diff(stored).summary().risks())
        .map(Risk::toString)
        .anyMatch(risk -> risk.contains("a new CA"))
        .anyMatch(risk -> risk.contains("User:red"));
  }

  @Test
  @Repeat
  void keepsStoredHoldUntilDeploymentWithoutOption() {
    target.deploy(spec).close();
    ClusterSpec newer = cluster(spec).kafka(brokers -> brokers.version("4.3.1")).build();
    assertThat(target.keepHold().diff(newer).summary().has(Risk.Kind.IRREVERSIBLE))
        .as("nothing is held")
        .isTrue();
    target.holdBeforeFinalizing().deploy(newer).close();
    ClusterSpec wider = newer.editTopic("audit", topic -> topic.partitions(2));

    Changes diff = target.keepHold().diff(wider);
    target.keepHold().deployApproved(wider, diff.summary().approval()).close();

    assertThat(diff.toString()).contains("This call keeps the hold").doesNotContain("is finalized");
    assertThat(kafka.features).containsEntry("metadata.version", (short) 21);
    assertThat(target.status(Layout.CLUSTER, namespace))
        .matches(ManagedClusterStatus::held)
        .asString()
        .contains("held:");
    assertThat(target.diff(wider).summary().unrequestedRisks()).isEmpty();
    target.deploy(wider).close();
    assertThat(kafka.features).containsEntry("metadata.version", (short) 30);
    assertThat(target.status(Layout.CLUSTER, namespace).held()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"services/shop-bootstrap", "statefulsets/shop-broker", "kafka/createTopics"})
  @Repeat
  void continuesApprovedCreation(String write) {
    String approval = target.diff(spec).summary().approval();
    kill(write, own -> own.deployApproved(spec, approval));

    target.deployApproved(spec, approval).close();

    assertThat(target.diff(spec).isEmpty()).isTrue();
  }

  @Test
  void continuesApprovedChangeAndForgetsItsApproval() {
    target.deploy(spec).close();
    ClusterSpec next = shorterWithRestart();
    String approval = target.diff(next).summary().approval();
    kill("pods/shop-broker-0", own -> own.deployApproved(next, approval));
    kill("pods/shop-broker-2", own -> own.deployApproved(next, approval));
    assertThat(target.diff(next).summary())
        .matches(Summary::approved)
        .extracting(Summary::approval)
        .isEqualTo(approval);
    assertThat(annotations()).containsKey("slipway.dev/feature.approval");

    target.deployApproved(next, approval).close();

    assertThat(retention("audit")).isEqualTo(HOUR);
    assertThat(annotations().keySet()).noneMatch(name -> name.startsWith("slipway.dev/feature."));
    assertThatThrownBy(() -> target.deployApproved(next, approval))
        .satisfies(hasCode(FailureCode.NOT_APPROVED));
  }

  @Test
  void continuesNoOtherGoalAndUndoesNoUpdate() {
    target.deploy(spec).close();
    ClusterSpec next = shorterWithRestart();
    String approval = target.diff(next).summary().approval();
    kill("pods/shop-broker-1", own -> own.deployApproved(next, approval));
    simulation.settle();

    assertThatThrownBy(() -> target.deployApproved(next.editTopic("other", topic -> {}), approval))
        .satisfies(hasCode(FailureCode.NOT_APPROVED));
    assertThatThrownBy(() -> target.deployApproved(next, "0123456789abcdef0123"))
        .satisfies(hasCode(FailureCode.NOT_APPROVED));
    tenants.update(target, all -> all.editTopic("added", topic -> {}));
    assertThatThrownBy(() -> target.deployApproved(next, approval))
        .satisfies(hasCode(FailureCode.NOT_APPROVED));
    assertThat(target.diff(next).summary().approved()).isFalse();
  }

  @Test
  void endsNoLaterLockOutWithStoredApproval() {
    tenants.deploy();
    ClusterSpec next = Pair.STATIC_SETTINGS.after.apply(tenants.stored());
    String approval = target.diff(next).summary().approval();
    kill("pods/shop-broker-1", own -> own.deployApproved(next, approval));
    simulation.settle();
    removeAcls("red");
    tenants.lockOutByHand("green");

    assertThatThrownBy(() -> target.deployApproved(next, approval))
        .satisfies(hasCode(FailureCode.NOT_APPROVED));
    assertThat(acls("red")).isEmpty();
  }

  @Test
  void stopsBeforeAclThatIsRemovedDuringApprovedChange() {
    tenants.deploy();
    ClusterSpec next = Pair.STATIC_SETTINGS.after.apply(tenants.stored());
    String approval = target.diff(next).summary().approval();
    Caller caller = new Caller(simulation).before("pods/shop-broker-1", () -> removeAcls("red"));

    assertThatThrownBy(() -> caller.target.deployApproved(next, approval))
        .satisfies(hasCode(FailureCode.NOT_APPROVED))
        .hasMessageContaining("removed by hand");

    assertThat(acls("red")).isEmpty();
  }

  @Test
  void refusesStateWithUnknownFeature() {
    target.deploy(spec).close();
    Caller caller = new Caller(simulation);
    try (KubernetesDeployment open = caller.target.attach(Layout.CLUSTER, namespace)) {
      state()
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"metadata\":{\"annotations\":{\"slipway.dev/feature.future\":\"true\"}}}");

      for (ThrowingCallable call :
          List.<ThrowingCallable>of(
              () -> caller.target.deploy(spec),
              () ->
                  caller.target.update(Layout.CLUSTER, namespace, all -> all.withoutTopic("audit")),
              () -> caller.target.deleteTopics(Layout.CLUSTER, namespace, List.of("audit")),
              () -> caller.target.maintain(Layout.CLUSTER, namespace),
              open::rebalance,
              open::deleteWithVolumes)) {
        assertThatThrownBy(call)
            .satisfies(hasCode(FailureCode.NEWER_STATE))
            .hasMessageContaining("future");
      }
    }
    assertThat(caller.writes).allMatch(write -> write.startsWith("leases/"));
    assertThat(target.clusters(namespace)).hasSize(1);
  }

  private ClusterSpec shorterWithRestart() {
    return Pair.STATIC_SETTINGS
        .after
        .apply(spec)
        .editTopic("audit", topic -> topic.setting(RETENTION, HOUR));
  }

  /** Runs a call whose process is killed before its first write with a name. */
  private void kill(String write, Consumer<KubernetesTarget> call) {
    Caller killed = new Caller(simulation);
    killed.before(write, killed::kill);
    assertThatThrownBy(() -> call.accept(killed.target)).isInstanceOf(Caller.Killed.class);
    simulation.expireLease();
  }

  private void removeAcls(String user) {
    simulation.change("ACLs are removed by hand", () -> kafka.acls.removeAll(acls(user)));
  }

  private List<AclBinding> acls(String user) {
    return simulation.read(() ->
        kafka.acls.stream().filter(acl -> acl.entry().principal().equals("User:" + user)).toList());
  }

  private static boolean isDenial(AclBinding acl) {
    return acl.entry().permissionType() == AclPermissionType.DENY;
  }

  private String retention(String topic) {
    return Objects.requireNonNull(kafka.topics.get(topic)).settings.getOrDefault(RETENTION, "");
  }

  private Resource<ConfigMap> state() {
    return API.client().configMaps().inNamespace(namespace).withName("shop-slipway");
  }

  private Map<String, String> annotations() {
    return state().require().getMetadata().getAnnotations();
  }
}
