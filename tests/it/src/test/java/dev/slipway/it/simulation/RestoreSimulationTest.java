package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.backup.BackupReport;
import dev.slipway.core.backup.BackupStore;
import dev.slipway.core.backup.Restore;
import dev.slipway.core.internal.restore.BackupProvider;
import dev.slipway.core.internal.restore.ExtendedRestore;
import dev.slipway.core.internal.restore.RestoreAdmission;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.BackupException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.internal.call.LeasedRestore;
import dev.slipway.kubernetes.internal.call.session.ChangeEvent;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import io.fabric8.kubernetes.api.model.Event;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a restore loses no record, holds the Lease, and changes only what its backup has. */
@Tag("api-server")
class RestoreSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private static final String RETENTION = "log.retention.ms";
  private static final String QUARTER = Long.toString(Duration.ofDays(90).toMillis());
  private static final List<String> TOPICS = List.of("specified", "other");
  private static final AclBinding ALLOW = acl("User:*", AclPermissionType.ALLOW);
  private static final AclBinding DENY = acl("User:eve", AclPermissionType.DENY);

  /**
   * The number of tests among which the kills are divided. Each continued restore waits a second.
   */
  private static final int STRIDE = 2;

  private final Simulation simulation = Simulation.start(API.client());
  private final KafkaModel kafka = simulation.kafka;
  private final Caller caller = new Caller(simulation);
  private final ClusterSpec spec =
      cluster(Layout.CLUSTER)
          .kraft()
          .kafka(brokers ->
              brokers
                  .brokers(1)
                  .setting("log.retention.hours", "168")
                  .topic("specified", topic -> topic.partitions(1)))
          .inNamespace(simulation.namespace)
          .build();

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, STRIDE})
  @Repeat
  void losesNoRecordAfterKillAtAnyWrite(int first) {
    BackupStore store = backUp();
    simulation.checkAfterEachEvent(() ->
        simulation.require(
            !kafka.acls.contains(ALLOW) || kafka.acls.contains(DENY),
            "a permission precedes its denial"));
    for (int write = first; ; write += STRIDE) {
      Caller killed = new Caller(simulation, new Fault(Fault.Kind.KILL, write), other -> {});
      try {
        restore(killed, store);
      } catch (Caller.Killed e) {
        simulation.expireLease();
        // The deletion of the marker topic ends the restore.
        if (!killed.writes.contains("kafka/deleteTopics")) {
          restore(caller, store);
        }
      }

      assertThat(kafka.expiries).as("after a kill at write " + write).isEmpty();
      for (String name : TOPICS) {
        assertThat(values(name)).containsExactly("old", "new");
        assertThat(kafka.settings(topic(name))).containsEntry("retention.ms", QUARTER);
      }
      assertThat(topic("specified").settings).isEmpty();
      assertThat(kafka.acls).containsOnly(ALLOW, DENY);
      if (!killed.isKilled()) {
        assertThat(write).isGreaterThan(15);
        assertThat(killed.writes.stream().filter(name -> name.startsWith("kafka/")).toList())
            .endsWith("kafka/createAcls", "kafka/createAcls", "kafka/deleteTopics");
        return;
      }
      empty();
    }
  }

  @Test
  void namesTopicWhoseRetentionDeletesRecords() {
    BackupStore store = backUp();
    simulation.change(
        "a retention is set by hand",
        () -> topic("specified").settings.put("retention.ms", "86400000"));

    assertRefused(store, "specified: retention.ms of 86400000 (in the backup: 7776000000)");
    assertThat(restoreAcceptingLoss(store).notes())
        .filteredOn(note -> note.contains("retention"))
        .singleElement()
        .asString()
        .startsWith("specified has a retention.ms of 86400000, and restored records are older");
    assertThat(kafka.expiries).extracting(KafkaModel.Expiry::topic).containsExactly("specified");
    assertThat(simulation.lease().get()).isNull();
    assertThat(API.client().v1().events().inNamespace(simulation.namespace).list().getItems())
        .extracting(Event::getReason)
        .contains("RestoreFinished");
  }

  @ParameterizedTest
  @CsvSource({
    "retention.bytes, 1, a restored partition is larger",
    "retention.ms, 5184000000, (in the backup: 7776000000)"
  })
  void namesStricterRetention(String setting, String value, String note) {
    BackupStore store = backUp();
    simulation.change("a change by hand", () -> topic("specified").settings.put(setting, value));

    assertRefused(store, "specified: %s of %s (in the backup: ".formatted(setting, value));
    assertThat(restoreAcceptingLoss(store).notes()).anyMatch(text -> text.contains(note));
  }

  @ParameterizedTest
  @CsvSource({
    "retention.ms, 86400000, other: all records are older than its retention.ms of 86400000",
    "retention.bytes, 0, other: its retention.bytes of 0 keeps no record"
  })
  void refusesRetentionThatDeletesAllRecords(String setting, String value, String reason) {
    new Caller(simulation).target.deploy(spec).close();
    simulation.admin().createTopics(List.of(new NewTopic("other", 1, (short) 1)));
    simulation.change(
        "the original gets a record",
        () ->
            topic("other")
                .partitions
                .get(0)
                .append(Instant.now().minus(Duration.ofDays(2)).toEpochMilli(), "a", "old"));
    ModelBackup store = ModelBackup.of(simulation);
    empty();
    simulation
        .admin()
        .createTopics(List.of(new NewTopic("other", 1, (short) 1).configs(Map.of(setting, value))));

    assertRefused(store, reason);

    simulation.change("the fix", () -> topic("other").settings.put(setting, "-1"));
    restore(caller, store);
    assertThat(values("other")).containsExactly("old");
  }

  @Test
  void refusesContinuationWithStricterRetention() {
    BackupStore store = backUp();
    simulation.change(
        "a change by hand", () -> topic("specified").settings.put("retention.ms", "5184000000"));
    caller.before("kafka/produce", () -> caller.before("kafka/createTopics", caller::kill));
    assertThatThrownBy(() -> restoreAcceptingLoss(store)).isInstanceOf(Caller.Killed.class);
    simulation.expireLease();
    assertThat(topic("specified").settings).containsEntry("retention.ms", "-1");

    assertRefused(store, "specified: retention.ms of 5184000000 (in the backup: 7776000000)");
  }

  @Test
  void keepsOwnSettingOfExistingTopic() {
    BackupStore store = backUp();
    simulation.change(
        "a change by hand", () -> topic("specified").settings.put(KafkaModel.MINIMUM, "1"));

    restore(caller, store);

    assertThat(topic("specified").settings).containsOnlyKeys(KafkaModel.MINIMUM);
  }

  @Test
  void keepsChangeOfFinishedTopicWhenItContinues() {
    BackupStore store = backUp();
    caller.before("kafka/produce", () -> caller.before("kafka/createAcls", caller::kill));
    assertThatThrownBy(() -> restore(caller, store)).isInstanceOf(Caller.Killed.class);
    simulation.expireLease();
    simulation.change("a change by hand", () -> topic("other").settings.put("retention.ms", "-1"));

    restore(new Caller(simulation), store);

    assertThat(topic("other").settings).containsEntry("retention.ms", "-1");
  }

  @Test
  void namesSettingThatKafkaLacks() {
    new Caller(simulation).target.deploy(spec).close();
    simulation
        .admin()
        .createTopics(
            List.of(new NewTopic("other", 1, (short) 1).configs(Map.of("removed.setting", "1"))));
    BackupStore store = ModelBackup.of(simulation);
    empty();

    assertThat(restore(caller, store).notes())
        .anyMatch(text -> text.contains("without removed.setting=1"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restoresAclsOnlyIfBrokersKeepTheirAccess(boolean permitsBrokers) {
    if (permitsBrokers) {
      kafka.acls.add(
          new AclBinding(
              new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
              new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.ALLOW)));
    }
    BackupStore store = backUp();
    simulation.change(
        "the cluster has an authorizer without super users",
        () -> kafka.dynamic("0").put("authorizer.class.name", "example.Authorizer"));

    assertThat(restore(caller, store).notes())
        .filteredOn(text -> text.contains("no super users"))
        .hasSize(permitsBrokers ? 0 : 1);
    assertThat(kafka.acls).hasSize(permitsBrokers ? 3 : 0);
  }

  @Test
  void restoresNothingFromDamagedBackup() {
    ModelBackup store = backUp();

    assertRefused(new ModelBackup(), "has no backup");
    assertRefused(
        edited(store, "moment.json", text -> text.replaceFirst("(\"format\" *: *)1", "$12")),
        "format 2");
    assertRefused(edited(store, "backup.json", text -> "{"), "is damaged");
    store.files.remove("records-000000.json");
    assertRefused(store, "the record files are []");
  }

  @Test
  void overwritesNoOtherBackup() {
    ModelBackup store = backUp();
    assertThatThrownBy(() -> ModelBackup.write(simulation, store))
        .hasMessageContaining("a finished backup");

    store.files.remove("backup.json");
    ModelBackup foreign =
        edited(store, "moment.json", text -> text.replace("\"id\",", "\"other\","));
    assertThatThrownBy(() -> ModelBackup.write(simulation, foreign))
        .hasMessageContaining("but this cluster has the id");
  }

  @Test
  void refusesStoreThatRepeatsWrite() {
    backUp();
    append("specified", 0);
    BackupStore repeating =
        new ModelBackup() {
          @Override
          public void write(String name, Content content) throws IOException {
            super.write(name, content);
            super.write(name, content);
          }
        };

    assertThatThrownBy(() -> ModelBackup.write(simulation, repeating))
        .hasMessageContaining("twice");
  }

  @Test
  void restoresOnlyIntoEmptyTopicsAndListsDifferences() {
    BackupStore store = backUp();
    simulation.admin().createPartitions(Map.of("specified", NewPartitions.increaseTo(3)));
    assertRefused(store, "specified: 3 partitions (expected: 2");

    IntStream.of(0, 0, 1).forEach(partition -> append("specified", partition));
    assertRefused(store, "already has records");
    try (KubernetesDeployment deployment = attach(caller)) {
      assertThat(deployment.restore().differencesTo(store))
          .containsExactly(
              "other-0: 0 records (expected: 2)",
              "specified-0: different records",
              "specified-1: 1 records (expected: 0)");
    }
  }

  @Test
  void noticesOtherProducerDuringRestore() {
    BackupStore store = backUp();
    caller.before(
        "kafka/createPartitions",
        () -> caller.before("kafka/produce", () -> append("specified", 1)));

    assertThatThrownBy(() -> restore(caller, store))
        .hasMessageContaining("another client has written");
  }

  @Test
  void continuesOnlySameRestoreWithoutOtherRecords() {
    BackupStore store = backUp();
    BackupStore another = ModelBackup.of(simulation);
    Caller killed = new Caller(simulation);
    killed.before(
        "kafka/createPartitions",
        () -> killed.before("kafka/produce", () -> killed.before("kafka/produce", killed::kill)));
    assertThatThrownBy(() -> restore(killed, store)).isInstanceOf(Caller.Killed.class);
    simulation.expireLease();

    assertRefused(another, "an unfinished restore of another backup");
    TOPICS.forEach(name -> append(name, 0));
    assertThatThrownBy(() -> restore(caller, store)).hasMessageContaining("has a different record");
  }

  private void append(String topic, int partition) {
    simulation.change(
        "another producer writes",
        () ->
            topic(topic)
                .partitions
                .get(partition)
                .append(Instant.now().toEpochMilli(), "c", "foreign"));
  }

  private static ModelBackup edited(ModelBackup store, String file, UnaryOperator<String> edit) {
    ModelBackup copy = new ModelBackup();
    copy.files.putAll(store.files);
    copy.files.computeIfPresent(
        file, (name, bytes) -> ModelClients.bytes(edit.apply(ModelClients.text(bytes))));
    return copy;
  }

  private void assertRefused(BackupStore store, String reason) {
    Caller refused = new Caller(simulation);

    assertThatThrownBy(() -> restore(refused, store))
        .isInstanceOf(BackupException.class)
        .hasMessageContaining(reason);
    assertThat(refused.parts).allMatch(Write::isOfLease);
  }

  @Test
  void excludesOtherChangesAndSendsNoRecordWithoutLease() {
    BackupStore store = backUp();
    caller.before(
        "kafka/createPartitions",
        () ->
            caller.before(
                "kafka/produce",
                () -> {
                  try (KubernetesDeployment other = attach(new Caller(simulation))) {
                    assertThatThrownBy(other::rebalance)
                        .hasMessageContaining("is being changed by");
                  }
                  caller.pauseBeforeNextWrite(simulation::takeLease);
                }));

    assertThatThrownBy(() -> restore(caller, store))
        .satisfies(failsWith(FailureCode.CONCURRENT_CHANGE));

    assertThat(TOPICS.stream().flatMap(name -> values(name).stream())).hasSize(1);
  }

  @Test
  void refusesChangesThatDoNotFollowFromBackup() {
    BackupStore store = backUp();
    AtomicReference<RestoreAdmission> admission = new AtomicReference<>();
    Restore restore = exposingAdmission(admission);
    caller.before(
        "kafka/createAcls",
        () -> {
          Admin admin =
              KafkaRequests.of(simulation.admin())
                  .subjectTo(Objects.requireNonNull(admission.get()))
                  .admin();
          assertThatThrownBy(() -> admin.deleteAcls(List.of(DENY.toFilter())))
              .hasMessageContaining("delete an ACL of User:eve");
          assertThatThrownBy(() -> admin.alterConsumerGroupOffsets("billing", Map.of()))
              .hasMessageContaining("set the offsets");
          assertRefusesOtherRequests(admin);
          admin.deleteTopics(List.of("other"));
        });

    assertThatThrownBy(() -> restore.from(store))
        .satisfies(failsWith(FailureCode.NOT_APPROVED))
        .hasMessageContaining("delete topic other");

    assertThat(values("other")).containsExactly("old", "new");
  }

  private static void assertRefusesOtherRequests(Admin admin) {
    ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "other");
    ConfigResource metrics = new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "other");
    List<AlterConfigOp> append =
        List.of(
            new AlterConfigOp(
                new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.APPEND));

    assertThatThrownBy(() -> admin.updateFeatures(Map.of(), new UpdateFeaturesOptions()))
        .hasMessageContaining("raise the feature versions");
    assertThatThrownBy(() -> admin.electLeaders(ElectionType.UNCLEAN, Set.of()))
        .hasMessageContaining("not in sync");
    assertThatThrownBy(() -> admin.incrementalAlterConfigs(Map.of(metrics, append)))
        .hasMessageContaining("client metrics");
    List<ThrowingCallable> unknown =
        List.of(
            () -> admin.deleteRecords(Map.of()),
            () -> admin.deleteAcls(List.of(AclBindingFilter.ANY)),
            () -> admin.incrementalAlterConfigs(Map.of(topic, append)),
            () -> admin.incrementalAlterConfigs(Map.of(topic, append, metrics, append)));
    unknown.forEach(
        request -> assertThatThrownBy(request).hasMessageContaining("its effect is unknown"));
  }

  /**
   * Returns the restore of a deployment, whose admission a test can use for requests of its own.
   */
  private Restore exposingAdmission(AtomicReference<RestoreAdmission> admission) {
    ClusterPlan plan;
    try (KubernetesDeployment deployment = attach(caller)) {
      plan = deployment.plan();
    }
    ExtendedRestore real =
        (ExtendedRestore)
            BackupProvider.load()
                .restore(plan, new ModelClients(kafka, caller::toKafka).asSettings());
    Restore exposing =
        (Restore)
            Proxy.newProxyInstance(
                Restore.class.getClassLoader(),
                new Class<?>[] {ExtendedRestore.class},
                (proxy, subjectTo, arguments) -> {
                  admission.set(
                      ((RestoreAdmission) arguments[0]).accepting(change -> false, Set.of()));
                  return subjectTo.invoke(real, arguments);
                });
    ClusterRef cluster = ClusterRef.of(spec);
    return new LeasedRestore(
        TargetContext.of(caller.options, cluster),
        ChangeEvent.of(LeasedRestore.ACTION, cluster),
        () -> plan,
        any -> exposing);
  }

  private static Consumer<Throwable> failsWith(FailureCode code) {
    return failure ->
        assertThat(failure)
            .isInstanceOf(BackupException.class)
            .cause()
            .isInstanceOfSatisfying(
                ProvisioningException.class, cause -> assertThat(cause.code()).isEqualTo(code));
  }

  /** Backs up records that only a retention by hand has kept, and empties the cluster. */
  private ModelBackup backUp() {
    new Caller(simulation).target.deploy(spec).close();
    simulation.admin().createTopics(List.of(new NewTopic("other", 1, (short) 1)));
    simulation.admin().createPartitions(Map.of("specified", NewPartitions.increaseTo(2)));
    simulation.change(
        "the original gets its content",
        () -> {
          kafka.dynamic("").put(RETENTION, QUARTER);
          kafka.acls.addAll(List.of(ALLOW, DENY));
          for (String name : TOPICS) {
            TopicModel.Partition partition = topic(name).partitions.get(0);
            partition.append(Instant.now().minus(Duration.ofDays(30)).toEpochMilli(), "a", "old");
            partition.append(Instant.now().toEpochMilli(), "b", "new");
          }
        });
    ModelBackup store = ModelBackup.of(simulation);
    empty();
    return store;
  }

  /** Returns the model to the state after the deployment. */
  private void empty() {
    simulation.change(
        "the cluster is replaced by a new one",
        () -> {
          kafka.topics.keySet().removeAll(TOPICS);
          kafka.dynamic("").remove(RETENTION);
          kafka.acls.clear();
        });
    simulation.admin().createTopics(List.of(new NewTopic("specified", 1, (short) 1)));
  }

  private KubernetesDeployment attach(Caller by) {
    return by.target.attach(Layout.CLUSTER, simulation.namespace);
  }

  private BackupReport restore(Caller by, BackupStore store) {
    try (KubernetesDeployment deployment = attach(by)) {
      return deployment.restore().from(store);
    }
  }

  private BackupReport restoreAcceptingLoss(BackupStore store) {
    try (KubernetesDeployment deployment = attach(caller)) {
      return deployment.restore().acceptRetentionLoss().from(store);
    }
  }

  private TopicModel topic(String name) {
    return Objects.requireNonNull(kafka.topics.get(name));
  }

  private List<String> values(String name) {
    return topic(name).partitions.get(0).records().stream().map(StoredRecord::value).toList();
  }

  private static AclBinding acl(String principal, AclPermissionType permission) {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, "other", PatternType.LITERAL),
        new AccessControlEntry(principal, "*", AclOperation.READ, permission));
  }
}
