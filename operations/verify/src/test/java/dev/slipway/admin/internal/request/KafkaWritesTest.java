package dev.slipway.admin.internal.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.internal.write.KafkaWrite;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaWritesTest {
  private static final Subject ORDERS = new Subject.Topic("orders");
  private static final ConfigResource TOPIC = TopicReader.resource("orders");
  private final ReadValues read = new ReadValues();

  private Optional<KafkaWrite.Kind> kind(String method, Object... arguments) {
    return new KafkaWrites(read).of(method, List.of(arguments)).map(KafkaWrite::kind);
  }

  private List<Delta> deltas(String method, Object first) {
    return new KafkaWrites(read).of(method, List.of(first)).orElseThrow().deltas();
  }

  @ParameterizedTest
  @CsvSource({
    "describeTopics, ",
    "listOffsets, ",
    "close, ",
    "updateFeatures, FEATURES",
    "unregisterBroker, ROLES",
    "alterConsumerGroupOffsets, GROUP_OFFSETS",
    "deleteTopics, VALUES"
  })
  void findsKindOfRequest(String method, KafkaWrite.@Nullable Kind expected) {
    assertThat(kind(method, List.of())).isEqualTo(Optional.ofNullable(expected));
  }

  @Test
  void separatesSettingsOfClientsFromOthers() {
    ConfigResource metrics = new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "all");

    assertThat(kind("incrementalAlterConfigs", Map.of(metrics, List.of())))
        .contains(KafkaWrite.Kind.CLIENT_SETTINGS);
    assertThatThrownBy(
            () -> kind("incrementalAlterConfigs", Map.of(metrics, List.of(), TOPIC, List.of())))
        .isInstanceOf(UnsupportedOperationException.class);
  }

  @Test
  void tellsUncleanElectionsAndRefusesUnknownRequests() {
    assertThat(kind("electLeaders", ElectionType.UNCLEAN))
        .contains(KafkaWrite.Kind.UNCLEAN_ELECTION);
    assertThat(kind("electLeaders", ElectionType.PREFERRED)).contains(KafkaWrite.Kind.ROLES);
    assertThatThrownBy(() -> kind("deleteRecords", Map.of()))
        .isInstanceOf(UnsupportedOperationException.class);
    assertThatThrownBy(() -> kind("deleteAcls", List.of(AclBindingFilter.ANY)))
        .isInstanceOf(UnsupportedOperationException.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ignoresOnlyValidations(boolean only) {
    assertThat(
            List.of(
                new CreateTopicsOptions().validateOnly(only),
                new CreatePartitionsOptions().validateOnly(only),
                new AlterConfigsOptions().validateOnly(only),
                new UpdateFeaturesOptions().validateOnly(only)))
        .map(options -> kind("createTopics", List.of(), options).isEmpty())
        .containsOnly(only);
  }

  @Test
  void describesTopicsByWhatWasRead() {
    List<Node> three = Collections.nCopies(3, Node.noNode());
    Function<Integer, List<Delta>> move =
        partition ->
            deltas(
                "alterPartitionReassignments",
                Map.of(
                    new TopicPartition("orders", partition),
                    Optional.of(new NewPartitionReassignment(List.of(1)))));
    read.record(
        new DescribeTopicsResult(
            null,
            Map.of(
                "orders",
                KafkaFuture.completedFuture(
                    new TopicDescription(
                        "orders",
                        false,
                        List.of(new TopicPartitionInfo(0, null, three, three)))))) {});

    assertThat(deltas("createTopics", List.of(new NewTopic("orders", 1, (short) 1))))
        .containsExactly(Delta.of(ORDERS, Subject.Topic.WHOLE, null, "orders"));
    assertThat(deltas("deleteTopics", List.of("orders")))
        .containsExactly(Delta.of(ORDERS, Subject.Topic.WHOLE, "orders", null));
    assertThat(deltas("createPartitions", Map.of("orders", NewPartitions.increaseTo(4))))
        .containsExactly(Delta.of(ORDERS, Subject.Topic.PARTITIONS, 1, 4));
    assertThat(move.apply(0)).containsExactly(Delta.of(ORDERS, Subject.Topic.REPLICAS, 3, 1));
    assertThat(move.apply(1)).containsExactly(Delta.of(ORDERS, Subject.Topic.REPLICAS, null, 1));
    read.recordMoves(
        Map.of(
            new TopicPartition("orders", 0),
            new PartitionReassignment(List.of(0, 1, 2, 3), List.of(2), List.of(0))));
    assertThat(move.apply(0))
        .as("a move that has ended")
        .containsExactly(Delta.of(ORDERS, Subject.Topic.REPLICAS, 3, 1));
    read.recordMoves(
        Map.of(
            new TopicPartition("orders", 0),
            new PartitionReassignment(List.of(0, 1, 2), List.of(2), List.of(0))));
    assertThat(move.apply(0)).containsExactly(Delta.of(ORDERS, Subject.Topic.REPLICAS, 2, 1));
  }

  @ParameterizedTest
  @CsvSource({
    "true, DYNAMIC_TOPIC_CONFIG, true",
    "true, DYNAMIC_DEFAULT_BROKER_CONFIG, false",
    "false, DYNAMIC_DEFAULT_BROKER_CONFIG, true",
    "false, STATIC_BROKER_CONFIG, false"
  })
  void describesSettingsByWhatWasRead(boolean isTopic, ConfigSource source, boolean isDeleted) {
    ConfigResource resource = isTopic ? TOPIC : new ConfigResource(ConfigResource.Type.BROKER, "");
    Subject subject = isTopic ? ORDERS : new Subject.Settings();
    ConfigEntry entry =
        new ConfigEntry("a", "9", source, false, false, List.of(), ConfigEntry.ConfigType.LONG, "");
    Function<AlterConfigOp.OpType, List<Delta>> change =
        type ->
            deltas(
                "incrementalAlterConfigs",
                Map.of(resource, List.of(new AlterConfigOp(new ConfigEntry("a", "1"), type))));
    assertThat(change.apply(AlterConfigOp.OpType.DELETE))
        .containsExactly(Delta.of(subject, "a", null, null));

    read.record(
        new DescribeConfigsResult(
            Map.of(
                isTopic ? TOPIC : new ConfigResource(ConfigResource.Type.BROKER, "1"),
                KafkaFuture.completedFuture(new Config(List.of(entry))))) {});

    assertThat(change.apply(AlterConfigOp.OpType.SET))
        .containsExactly(Delta.of(subject, "a", 9, 1));
    assertThat(change.apply(AlterConfigOp.OpType.DELETE))
        .isEqualTo(isDeleted ? List.of(Delta.of(subject, "a", 9, null)) : List.of());
  }

  @Test
  void describesChangesOfUsers() {
    AclBinding acl =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
            new AccessControlEntry("User:ann", "*", AclOperation.READ, AclPermissionType.DENY));
    Set<AclPlan> plans = Set.of(new AclPlan("ann", "TOPIC", "orders", false, "READ", true, "*"));
    Subject password = new Subject.Password("User:ann");

    assertThat(deltas("createAcls", List.of(acl))).isEqualTo(Delta.ofAcls(Set.of(), plans));
    assertThat(deltas("deleteAcls", List.of(acl.toFilter())))
        .isEqualTo(Delta.ofAcls(plans, Set.of()));
    assertThat(
            deltas(
                "alterUserScramCredentials",
                List.of(
                    new UserScramCredentialDeletion("ann", ScramMechanism.SCRAM_SHA_512),
                    new UserScramCredentialUpsertion(
                        "ann",
                        new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096),
                        "any"))))
        .containsExactly(
            Delta.of(password, "password", Secrets.MASK, null),
            Delta.of(password, "password", null, Secrets.MASK));
    assertThat(
            deltas(
                "alterClientQuotas",
                Stream.of("user", "client-id")
                    .map(type ->
                        new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of(type, "ann")),
                            List.of(new ClientQuotaAlteration.Op("a", 1.0))))
                    .toList()))
        .map(delta -> delta.subject().name())
        .containsExactly("User:ann", "{client-id=ann}");
  }

  @Test
  void knowsOnlyCompleteResultsByName() {
    KafkaFutureImpl<TopicDescription> failed = new KafkaFutureImpl<>();
    failed.completeExceptionally(new IllegalStateException("no response"));
    read.record("another result");
    read.record(new DescribeTopicsResult(Map.of(), null) {});
    read.record(new DescribeTopicsResult(null, Map.of("orders", failed)) {});
    read.record(
        new DescribeConfigsResult(
            Map.of(
                TOPIC,
                KafkaFuture.completedFuture(new Config(List.of(new ConfigEntry("a", "1")))))) {});

    assertThat(read.partitions("orders")).isEmpty();
    assertThat(read.setting(new ConfigResource(ConfigResource.Type.BROKER, ""), "a")).isEmpty();
  }
}
