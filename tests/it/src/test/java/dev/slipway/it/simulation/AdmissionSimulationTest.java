package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.NewTopic;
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

/** Tests that a call makes no write that it may no longer make, or that nobody has accepted. */
@Tag("api-server")
class AdmissionSimulationTest {

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private static final String RETENTION = "retention.ms";
  private static final String DAY = "86400000";
  private static final String MONTH = "2592000000";

  private final Simulation simulation = Simulation.start(API.client());
  private final ClusterSpec plain =
      retention(DAY).apply(Layout.COMBINED.spec(simulation.namespace));
  private final Caller caller = new Caller(simulation);

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  void writesNoOldRetentionAfterPause() {
    deploy(plain);
    UnaryOperator<ClusterSpec> compressed = spec -> Pair.setting(spec, "compression.type", "zstd");
    caller.before(
        "kafka/incrementalAlterConfigs",
        () ->
            caller.pauseBeforeNextWrite(() -> {
              simulation.expireLease();
              deploy(retention(MONTH).apply(compressed.apply(plain)));
            }));

    assertThatThrownBy(
            () -> caller.target.deploy(retention("86400001").apply(compressed.apply(plain))))
        .satisfies(hasCode(FailureCode.CONCURRENT_CHANGE));

    assertThat(settings("orders")).containsEntry(RETENTION, MONTH);
  }

  @Test
  void keepsRetentionThatRisesByHandAfterApproval() {
    deploy(plain);
    ClusterSpec next = Pair.BUFFER.after.apply(plain);
    String approval = caller.target.diff(next).summary().approval();
    caller.before("pods/shop-broker-0", () -> setByHand("orders", "-1"));

    caller.target.deployApproved(next, approval).close();

    assertThat(settings("orders")).containsEntry(RETENTION, "-1");
    assertThat(caller.target.diff(next).summary().kept()).hasSize(1);
  }

  @Test
  void stopsBeforeNamedRetentionThatRisesByHandAfterApproval() {
    deploy(plain);
    ClusterSpec next = Pair.BUFFER.after.apply(plain);
    KubernetesTarget naming = caller.target.undoManualChanges("topic/orders");
    String approval = naming.diff(next).summary().approval();
    caller.before("pods/shop-broker-0", () -> setByHand("orders", "-1"));

    assertThatThrownBy(() -> naming.deployApproved(next, approval))
        .satisfies(hasCode(FailureCode.NOT_APPROVED))
        .hasMessageContaining("change retention.ms of topic orders from -1 to " + DAY);

    assertThatThrownBy(() -> naming.deployApproved(next, approval))
        .satisfies(hasCode(FailureCode.NOT_APPROVED));
    assertThat(settings("orders")).containsEntry(RETENTION, "-1");
    Changes rest = naming.diff(next);
    assertThat(rest.summary().has(Risk.Kind.DELETES_DATA)).isTrue();
    naming.deployApproved(next, rest.summary().approval()).close();
    assertThat(settings("orders")).containsEntry(RETENTION, DAY);
  }

  @Test
  void acceptsRiskOfUpdateOnlyForListedChanges() {
    deploy(plain);
    caller.before("pods/shop-broker-0", () -> setByHand("orders", "-1"));

    update(
        caller,
        spec ->
            Pair.BUFFER
                .after
                .apply(spec)
                .editTopic("audit", topic -> topic.setting(RETENTION, DAY))
                .editTopic("orders", topic -> topic.setting("compression.type", "zstd")),
        Risk.Kind.DELETES_DATA);

    assertThat(settings("orders"))
        .containsEntry(RETENTION, "-1")
        .containsEntry("compression.type", "zstd");
    assertThat(settings("audit")).containsEntry(RETENTION, DAY);
  }

  @Test
  void keepsAclThatIsAddedByHandDuringUpdate() {
    deploy(Pair.SECURING.after.apply(plain));
    AclBinding denial =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
            new AccessControlEntry(
                "User:billing", "*", AclOperation.WRITE, AclPermissionType.DENY));
    caller.before("configmaps/shop-slipway", () -> simulation.admin().createAcls(List.of(denial)));

    assertThatThrownBy(() ->
            update(
                caller,
                spec -> spec.editUser("billing", user -> user.consume("orders")),
                Risk.Kind.WEAKENS_SECURITY))
        .satisfies(hasCode(FailureCode.NOT_APPROVED))
        .hasMessageContaining("delete an ACL of User:billing (deny WRITE on TOPIC orders)");

    assertThat(simulation.kafka.acls).contains(denial);
  }

  @Test
  void keepsUserThatIsAddedByHandAfterApproval() {
    ClusterSpec spec =
        cluster(Pair.SECURING.after.apply(plain))
            .secured(security -> security.deleteOtherUsers(true))
            .build();
    deploy(spec);
    ClusterSpec next = spec.editUser("billing", user -> user.consume("orders"));
    String approval = caller.target.diff(next).summary().approval();
    caller.before(
        "configmaps/shop-slipway",
        () ->
            simulation.change(
                "a user is added by hand",
                () -> {
                  simulation.kafka.passwords.put("eve", "a password");
                  simulation.kafka.iterations.put("eve", 4096);
                }));

    assertThatThrownBy(() -> caller.target.deployApproved(next, approval))
        .satisfies(hasCode(FailureCode.NOT_APPROVED))
        .hasMessageContaining("the password of User:eve");
  }

  @Test
  void completesInterruptedUpdateWithRiskThatItsCallerAccepted() {
    deploy(plain);
    killBeforeKafka(retention("1000"), Risk.Kind.DELETES_DATA);

    update(new Caller(simulation), spec -> spec);

    assertThat(settings("orders")).containsEntry(RETENTION, "1000");
  }

  @Test
  void completesInterruptedUpdateWithoutRiskThatNobodyAccepted() {
    deploy(plain);
    UnaryOperator<ClusterSpec> change =
        spec -> spec.editTopic("orders", topic -> topic.setting("compression.type", "zstd"));
    killBeforeKafka(change);
    setByHand("orders", "-1");
    Caller next = new Caller(simulation);

    update(next, spec -> spec.editTopic("other", topic -> {}), Risk.Kind.DELETES_DATA);
    update(next, change, Risk.Kind.DELETES_DATA);

    assertThat(simulation.kafka.topics).containsKey("other");
    assertThat(settings("orders"))
        .containsEntry(RETENTION, "-1")
        .containsEntry("compression.type", "zstd");
  }

  @Test
  void completesInterruptedUpdateOnlyFromValuesThatItHasListed() {
    deploy(plain);
    killBeforeKafka(retention(MONTH));
    setByHand("orders", "-1");

    assertThat(update(new Caller(simulation), spec -> spec).warnings())
        .extracting(Problem::place)
        .contains("kafka.topics[orders].settings[retention.ms]");

    assertThat(settings("orders")).containsEntry(RETENTION, "-1");
  }

  @Test
  void completesInterruptedDeletionOfSetting() {
    deploy(plain);
    killBeforeKafka(AdmissionSimulationTest::withoutRetention);

    update(new Caller(simulation), spec -> spec);

    assertThat(settings("orders")).doesNotContainKey(RETENTION);
  }

  @Test
  void removesSettingThatKafkaLacksAlready() {
    deploy(plain);
    simulation.change("a retention is deleted by hand", () -> settings("orders").remove(RETENTION));

    update(caller, AdmissionSimulationTest::withoutRetention);

    assertThat(caller.target.diff(withoutRetention(plain)).isEmpty()).isTrue();
  }

  @Test
  void deploysRemovalOfSettingThatKafkaLacksAlready() {
    deploy(plain);
    simulation.change("a retention is deleted by hand", () -> settings("orders").remove(RETENTION));
    ClusterSpec next = withoutRetention(plain);

    caller.target.deployApproved(next, caller.target.diff(next).summary().approval()).close();

    assertThat(caller.target.diff(next).isEmpty()).isTrue();
  }

  @Test
  void keepsRemovedSettingThatRisesByHandAfterApproval() {
    deploy(plain);
    ClusterSpec next = withoutRetention(plain);
    String approval = caller.target.diff(next).summary().approval();
    caller.before("configmaps/shop-slipway", () -> setByHand("orders", "-1"));

    assertThatThrownBy(() -> caller.target.deployApproved(next, approval))
        .satisfies(hasCode(FailureCode.NOT_APPROVED));

    assertThat(settings("orders")).containsEntry(RETENTION, "-1");
  }

  @Test
  @Repeat
  void removesSettingOfBrokersThatOnlyTheirFilesHave() {
    deploy(Pair.setting(plain, "log.retention.bytes", "1073741824"));

    caller.target.deployApproved(plain, caller.target.diff(plain).summary().approval()).close();

    assertThat(caller.target.diff(plain).isEmpty()).isTrue();
  }

  @Test
  void keepsRetentionOfBrokersThatIsSetByHandAfterApproval() {
    deploy(plain);
    ClusterSpec next = Pair.setting(plain, "log.retention.ms", MONTH);
    String approval = caller.target.diff(next).summary().approval();
    caller.before(
        "configmaps/shop-broker",
        () ->
            simulation.change(
                "a default is set by hand",
                () -> simulation.kafka.dynamic("").put("log.retention.ms", "-1")));

    assertThatThrownBy(() -> caller.target.deployApproved(next, approval))
        .satisfies(hasCode(FailureCode.NOT_APPROVED))
        .hasMessageContaining("from -1 to " + MONTH);
  }

  @Test
  void keepsRetentionOfNewTopicThatClientCreatesFirst() {
    deploy(plain);
    caller.before(
        "configmaps/shop-slipway",
        () ->
            simulation
                .admin()
                .createTopics(
                    List.of(new NewTopic("fresh", 1, (short) 3).configs(Map.of(RETENTION, "-1")))));

    assertThatThrownBy(() ->
            update(caller, spec -> spec.editTopic("fresh", topic -> topic.setting(RETENTION, DAY))))
        .satisfies(hasCode(FailureCode.NOT_APPROVED));

    assertThat(settings("fresh")).containsEntry(RETENTION, "-1");
  }

  @Test
  @Repeat
  void deletesClaimsOfControllersInRollbackWithoutApproval() {
    ClusterSpec base = Layout.ZOOKEEPER.spec(simulation.namespace);
    Pair.ROLLBACK.prepare(simulation, base);

    caller.target.deploy(base).close();

    assertThat(deletedClaims())
        .hasSize(3)
        .allMatch(name -> name.startsWith("data-shop-controller-"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Repeat
  void deletesEmptiedVolume(boolean isApproved) {
    ClusterSpec base = Layout.DEDICATED.spec(simulation.namespace);
    deploy(Pair.FEWER_BROKERS.before.apply(base));
    ClusterSpec next = Pair.FEWER_BROKERS.after.apply(base);
    KubernetesTarget target = caller.target.deleteEmptiedVolumes();

    (isApproved
            ? target.deployApproved(next, target.diff(next).summary().approval())
            : target.deploy(next))
        .close();

    assertThat(deletedClaims()).containsExactly("data-shop-broker-3");
  }

  @Test
  void sendsNoRequestForAdmission() {
    deploy(plain);

    update(caller, spec -> spec.editTopic("other", topic -> {}));

    assertThat(caller.parts)
        .filteredOn(Write::isOfLease)
        .extracting(Write::request)
        .containsExactly("POST", "DELETE");
  }

  private List<String> deletedClaims() {
    return caller.parts.stream()
        .filter(write ->
            write.resource().equals("persistentvolumeclaims") && write.request().equals("DELETE"))
        .map(Write::name)
        .distinct()
        .toList();
  }

  private void killBeforeKafka(UnaryOperator<ClusterSpec> change, Risk.Kind... risks) {
    caller.before("kafka/incrementalAlterConfigs", caller::kill);
    assertThatThrownBy(() -> update(caller, change, risks)).isInstanceOf(Caller.Killed.class);
    simulation.expireLease();
  }

  private static UnaryOperator<ClusterSpec> retention(String value) {
    return spec -> spec.editTopic("orders", topic -> topic.setting(RETENTION, value));
  }

  private static ClusterSpec withoutRetention(ClusterSpec spec) {
    return spec.withoutTopic("orders").editTopic("orders", topic -> topic.partitions(3));
  }

  private Changes update(Caller by, UnaryOperator<ClusterSpec> change, Risk.Kind... risks) {
    return by.update(by.target, change, risks);
  }

  private void deploy(ClusterSpec spec) {
    new Caller(simulation).target.deploy(spec).close();
  }

  private void setByHand(String topic, String retention) {
    simulation.change(
        "a retention is set by hand", () -> settings(topic).put(RETENTION, retention));
  }

  private Map<String, String> settings(String topic) {
    return Objects.requireNonNull(simulation.kafka.topics.get(topic)).settings;
  }
}
