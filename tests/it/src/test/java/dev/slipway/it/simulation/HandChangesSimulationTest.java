package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.copy.MigrationCopies;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.ChangedValue;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Summary;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what callers are told about values that stay, and that their own changes are still made.
 * {@link WalkSimulationTest} shows that nothing else is lost.
 */
@Tag("api-server")
class HandChangesSimulationTest {

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private static final String RETENTION = "retention.ms";
  private static final String OF_BROKERS = "log.retention.ms";
  private static final String HOUR = "3600000";
  private static final String DAY = "86400000";
  private static final String MONTH = "2592000000";
  private static final AclBinding DENIAL = acl("User:billing", AclPermissionType.DENY);

  private final Simulation simulation = Simulation.start(API.client());
  private final KafkaModel kafka = simulation.kafka;
  private final ClusterSpec spec = Layout.COMBINED.spec(simulation.namespace);
  private final List<String> progress = new CopyOnWriteArrayList<>();
  private final Caller caller = new Caller(simulation);
  private final KubernetesTarget target =
      caller.target.progress(event -> progress.add(event.message()));

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  @Repeat
  void leavesRetentionUntilItIsNamed() {
    target.deploy(spec).close();
    byHand(() -> {
      orders().putAll(Map.of(RETENTION, MONTH));
      kafka.dynamic("").put(OF_BROKERS, MONTH);
      topic("audit").put(RETENTION, DAY);
    });

    target.deploy(spec).close();

    assertThat(
            List.of(
                orders().get(RETENTION),
                kafka.dynamic("").get(OF_BROKERS),
                topic("audit").get(RETENTION)))
        .containsExactly(MONTH, MONTH, "-1");
    assertThat(progress)
        .filteredOn(message -> message.contains("PLAN-160"))
        .satisfiesExactlyInAnyOrder(
            warning ->
                assertThat(warning)
                    .contains("kafka.topics[orders].settings[retention.ms]", MONTH, HOUR),
            warning ->
                assertThat(warning).contains("kafka.settings[log.retention.ms]", MONTH, DAY));
    caller.writes.clear();
    target.deploy(spec).close();
    assertThat(caller.writes).isEmpty();

    Changes diff = target.diff(spec);
    assertThat(diff.isEmpty()).isTrue();
    assertThat(diff.summary().kept())
        .extracting(ChangedValue::path)
        .containsExactly(OF_BROKERS, RETENTION);
    assertThat(diff.toString())
        .contains(
            "Manual changes that are kept",
            "= Topic orders retention.ms: " + MONTH + " (specified: " + HOUR + ")");
    ClusterSpec shorter = spec.editTopic("audit", topic -> topic.setting(RETENTION, DAY));
    target.deployApproved(shorter, target.diff(shorter).summary().approval()).close();
    assertThat(List.of(orders().get(RETENTION), topic("audit").get(RETENTION)))
        .containsExactly(MONTH, DAY);

    KubernetesTarget naming = target.undoManualChanges("topic/orders", "brokers");
    Summary undoing = naming.diff(shorter).summary();
    assertThat(undoing.has(Risk.Kind.DELETES_DATA)).isTrue();
    naming.deployApproved(shorter, undoing.approval()).close();
    assertThat(List.of(orders().get(RETENTION), kafka.dynamic("").get(OF_BROKERS)))
        .containsExactly(HOUR, DAY);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Repeat
  void continuesShorterRetentionUnlessItIsRaisedByHand(boolean isRaised) {
    ClusterSpec before = retention(MONTH);
    ClusterSpec after = Pair.setting(retention(HOUR), OF_BROKERS, HOUR);
    target.deploy(before).close();
    Caller killed = new Caller(simulation);
    killed.before("kafka/incrementalAlterConfigs", killed::kill);
    assertThatThrownBy(() -> killed.target.deploy(after)).isInstanceOf(Caller.Killed.class);
    simulation.expireLease();
    byHand(() -> orders().put(RETENTION, isRaised ? "-1" : MONTH));

    target.deploy(after).close();

    assertThat(orders()).containsEntry(RETENTION, isRaised ? "-1" : HOUR);
    assertThat(kafka.dynamic("")).containsEntry(OF_BROKERS, HOUR);
  }

  @Test
  @Repeat
  void comparesWithSpecificationOfDeletedCluster() {
    ClusterSpec raised = Pair.setting(retention(DAY), OF_BROKERS, MONTH);
    target.deploy(spec).close();
    target.deploy(raised).close();
    delete();
    assertThat(kafka.dynamic("")).containsEntry(OF_BROKERS, MONTH);

    ClusterSpec unprotected =
        Pair.setting(raised, OF_BROKERS, HOUR)
            .editTopic("inheriting", topic -> topic.setting(RETENTION, MONTH));
    assertThatThrownBy(() -> target.deploy(unprotected))
        .satisfies(hasCode(FailureCode.DATA_AT_RISK));
    target.deploy(spec).close();

    assertThat(List.of(orders().get(RETENTION), kafka.dynamic("").get(OF_BROKERS)))
        .containsExactly(HOUR, DAY);
    assertThat(target.diff(spec).isEmpty()).isTrue();
    assertThat(simulation.kubernetes.claims.values())
        .noneMatch(claim ->
            claim.getMetadata().getAnnotations().containsKey("slipway.dev/specified-values"));
  }

  @Test
  @Repeat
  void removesKeptDefaultThatNextSpecificationLacks() {
    target.deploy(spec).close();
    target.deploy(Pair.setting(spec, OF_BROKERS, MONTH)).close();
    delete();

    target
        .deploy(
            Pair.setting(
                MigrationCopies.withoutSetting(spec, OF_BROKERS), "log.retention.hours", "24"))
        .close();

    assertThat(kafka.topicDefaults()).containsEntry(RETENTION, DAY);
  }

  @Test
  void keepsDefaultThatValuesOfSingleBrokersHide() {
    target.deploy(spec).close();
    byHand(() -> {
      kafka.dynamic("").put(OF_BROKERS, MONTH);
      List.of("0", "1", "2").forEach(id -> kafka.dynamic(id).put(OF_BROKERS, "-1"));
    });

    delete();
    target.deploy(spec).close();

    assertThat(kafka.dynamic("")).containsEntry(OF_BROKERS, MONTH);
  }

  @Test
  void comparesWithHoursOfFilesThatDynamicValueHides() {
    ClusterSpec inHours =
        Pair.setting(MigrationCopies.withoutSetting(spec, OF_BROKERS), "log.retention.hours", "24");
    target.deploy(inHours).close();
    byHand(() -> kafka.dynamic("").put(OF_BROKERS, "259200000"));

    delete();
    target.deploy(inHours).close();

    assertThat(kafka.topicDefaults()).containsEntry(RETENTION, "259200000");
    assertThat(progress).anyMatch(line -> line.contains("the specification's " + DAY));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Repeat
  void givesInheritingTopicOwnValueOnlyIfDefaultFalls(boolean falls) {
    target.deploy(spec).close();
    byHand(() -> {
      kafka.dynamic("").put(OF_BROKERS, MONTH);
      orders().remove(RETENTION);
    });

    target
        .deploy(
            Pair.setting(spec, OF_BROKERS, falls ? HOUR : DAY)
                .editTopic("added", topic -> topic.partitions(1)))
        .close();

    assertThat(orders().get(RETENTION)).isEqualTo(falls ? MONTH : null);
  }

  @Test
  void reportsHoldAfterWarningThatAdvisesDeployment() {
    target.deploy(spec).close();
    byHand(() -> orders().put(RETENTION, MONTH));

    target
        .holdBeforeFinalizing()
        .deploy(cluster(spec).kafka(brokers -> brokers.version("4.3.1")).build())
        .close();
    Changes changes =
        update(all -> all.editTopic("orders", topic -> topic.setting("segment.ms", DAY)));

    assertThat(progress).filteredOn(line -> line.contains("if you deploy, use hold")).hasSize(2);
    assertThat(changes.warnings()).extracting(Problem::place).containsOnlyOnce("kafka.version");
  }

  @Test
  void repairsObjectsBeforeItNeedsKafka() {
    target.deploy(spec).close();
    simulation
        .client
        .services()
        .inNamespace(simulation.namespace)
        .withName("shop-bootstrap")
        .delete();
    List<String> earlier = new CopyOnWriteArrayList<>();
    caller.reads.clear();
    caller.before("services/shop-bootstrap", () -> earlier.addAll(caller.reads));

    target.deploy(spec).close();

    assertThat(earlier).isNotEmpty().allMatch(read -> read.startsWith("http"));
  }

  @Test
  void keepsRetentionOfFormerFilesThroughRestart() {
    target.deploy(Pair.setting(spec, OF_BROKERS, MONTH)).close();
    target.deploy(spec).close();
    byHand(() -> kafka.dynamic("").remove(OF_BROKERS));

    target.deploy(Pair.STATIC_SETTINGS.after.apply(spec)).close();

    assertThat(simulation.kubernetes.restarted).hasSize(3);
    assertThat(kafka.topicDefaults()).containsEntry(RETENTION, MONTH);
  }

  @Test
  @Repeat
  void keepsLockOutAndPermissionsOfOthers() {
    ClusterSpec secured = Pair.SECURING.after.apply(spec);
    AclBinding granted = acl("User:reports", AclPermissionType.ALLOW);
    target.deploy(secured).close();
    byHand(() -> kafka.acls.addAll(List.of(DENIAL, granted)));

    update(all ->
        cluster(all)
            .secured(one ->
                one.quota(quota -> quota.clientId("batch").limit("producer_byte_rate", "1024"))
                    .acl(acl -> acl.topic("prices").allow(AclSpec.Operation.READ)))
            .build());
    assertThat(kafka.acls)
        .contains(DENIAL, granted)
        .anyMatch(acl -> acl.entry().principal().equals("User:*"));
    assertThat(kafka.quotas).hasSize(1);

    target.deploy(secured).close();
    assertThat(kafka.acls).contains(DENIAL).doesNotContain(granted);
    assertThat(target.diff(secured).summary().kept()).hasSize(1);

    assertThat(
            update(
                    all -> all.withoutUser("billing").withoutUser("reports"),
                    Risk.Kind.WEAKENS_SECURITY)
                .warnings())
        .extracting(Problem::place)
        .contains("security.users[billing].acls");
    assertThat(kafka.acls)
        .filteredOn(acl -> acl.entry().principal().matches("User:(billing|reports)"))
        .containsOnly(DENIAL);

    target.deploy(secured).close();
    target.deployApproved(secured, target.diff(secured).summary().approval()).close();
    assertThat(kafka.acls).contains(DENIAL);
    target.undoManualChanges("user/billing").deploy(secured).close();
    assertThat(kafka.acls).doesNotContain(DENIAL);
  }

  @Test
  void acceptsRiskOnlyForWhatFunctionChanges() {
    target
        .deploy(
            retention(MONTH).editTopic("orders", topic -> topic.setting(KafkaModel.MINIMUM, "2")))
        .close();
    byHand(() -> orders().put(KafkaModel.MINIMUM, "3"));

    assertThatThrownBy(() ->
            update(
                all -> all.editTopic("orders", topic -> topic.setting(RETENTION, DAY)),
                Risk.Kind.DELETES_DATA))
        .satisfies(hasCode(FailureCode.NOT_APPROVED))
        .hasMessageContainingAll(
            "would also undo changes by hand", "orders min.insync.replicas 3 → 2");

    assertThat(orders()).containsEntry(RETENTION, MONTH);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Repeat
  void finalizesInRepeatedUpdateOnlyIfItChangesVersion(boolean changesVersion) {
    UnaryOperator<ClusterSpec> upgrade =
        all -> cluster(all).kafka(brokers -> brokers.version("4.3.1")).build();
    UnaryOperator<ClusterSpec> change =
        all ->
            Pair.STATIC_SETTINGS
                .after
                .apply(upgrade.apply(all))
                .editTopic("audit", topic -> topic.partitions(2));
    target.deploy(spec).close();
    if (!changesVersion) {
      target.holdBeforeFinalizing().deploy(upgrade.apply(spec)).close();
    }
    Caller killed = new Caller(simulation);
    killed.before("pods/shop-broker-1", killed::kill);
    assertThatThrownBy(() ->
            killed.target.update(
                Layout.CLUSTER, simulation.namespace, change, Risk.Kind.IRREVERSIBLE))
        .isInstanceOf(Caller.Killed.class);
    simulation.expireLease();
    assertThat(
            target
                .status(Layout.CLUSTER, simulation.namespace)
                .toString()
                .contains("holdBeforeFinalizing()"))
        .isNotEqualTo(changesVersion);

    update(change, Risk.Kind.IRREVERSIBLE);

    assertThat(kafka.features)
        .containsEntry("metadata.version", (short) (changesVersion ? 30 : 21));
  }

  @Test
  @Repeat
  void finalizesProtocolInUpdateThatContinuesUpgrade() {
    ClusterSpec base = Layout.ZOOKEEPER.spec(simulation.namespace);
    target.deploy(Pair.UPGRADE.before.apply(base)).close();
    Caller killed = new Caller(simulation);
    killed.before("pods/shop-broker-1", killed::kill);
    assertThatThrownBy(() ->
            killed.target.update(
                Layout.CLUSTER, simulation.namespace, Pair.UPGRADE.after, Risk.Kind.IRREVERSIBLE))
        .isInstanceOf(Caller.Killed.class);
    simulation.expireLease();

    update(Pair.UPGRADE.after, Risk.Kind.IRREVERSIBLE);

    assertThat(target.diff(Pair.UPGRADE.after.apply(base)).isEmpty()).isTrue();
  }

  @Test
  void changesNoDefaultThatResetsRetentionOfRunningBrokers() {
    ClusterSpec old =
        Pair.setting(
            cluster(MigrationCopies.withoutSetting(spec, OF_BROKERS))
                .kafka(brokers -> brokers.version("3.7.1"))
                .build(),
            "log.retention.hours",
            "720");
    target.deploy(old).close();
    // An earlier version has started them without the retention in milliseconds.
    byHand(() -> {
      kafka.dynamic("").remove(OF_BROKERS);
      kafka.brokers().forEach(broker -> broker.file.remove(OF_BROKERS));
    });

    target.deploy(Pair.setting(old, "log.retention.bytes", "2000000000")).close();

    assertThat(kafka.brokers()).allMatch(broker -> kafka.settings(broker).containsKey(OF_BROKERS));
  }

  @Test
  @Repeat
  void namesHoldInAdvice() {
    target.deploy(spec).close();
    target
        .holdBeforeFinalizing()
        .deploy(cluster(spec).kafka(brokers -> brokers.version("4.3.1")).build())
        .close();
    Condition.BROKER_DOWN.begin(simulation, Layout.COMBINED);

    assertThatThrownBy(() ->
            target
                .readyWithin(Duration.ofSeconds(2))
                .update(Layout.CLUSTER, simulation.namespace, Pair.BUFFER.after))
        .isInstanceOfSatisfying(
            NotReadyException.class, failure -> assertThat(failure.failures()).isNotEmpty())
        .hasMessageContaining("use holdBeforeFinalizing()");
    try (KubernetesDeployment cluster = target.attach(Layout.CLUSTER, simulation.namespace)) {
      assertThat(cluster.diagnose().toString()).contains("use holdBeforeFinalizing()");
    }
  }

  private ClusterSpec retention(String value) {
    return spec.editTopic("orders", topic -> topic.setting(RETENTION, value));
  }

  private Changes update(UnaryOperator<ClusterSpec> change, Risk.Kind... risks) {
    return simulation.callerOf(target).update(target, change, risks);
  }

  private void delete() {

    simulation.judgeOnlyBy(() -> {});
    target.attach(Layout.CLUSTER, simulation.namespace).delete();
  }

  private void byHand(Runnable change) {
    simulation.change("a change by hand", change);
  }

  private Map<String, String> orders() {
    return topic("orders");
  }

  private Map<String, String> topic(String name) {
    return Objects.requireNonNull(kafka.topics.get(name)).settings;
  }

  private static AclBinding acl(String principal, AclPermissionType permission) {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL),
        new AccessControlEntry(principal, "*", AclOperation.ALL, permission));
  }
}
