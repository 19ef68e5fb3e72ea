package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.target.Deployment;
import dev.slipway.kubernetes.ManagedClusterStatus;
import dev.slipway.kubernetes.UpdatableTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.testing.Until;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The contract of {@link UpdatableTarget}, on two real brokers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
abstract class UpdatableTargetTestBase {

  static final String NAME = "contract";

  /** Returns the cluster, which is deployed once for all tests. */
  abstract Deployment kafka();

  abstract UpdatableTarget target();

  static ClusterSpec spec() {
    return cluster(NAME)
        .kraft(1)
        .kafka(2)
        .secured(security -> security.listener("client", Authentication.SCRAM_SHA_512))
        .build();
  }

  Changes update(UnaryOperator<ClusterSpec> change, Risk.Kind... accepted) {
    return target().update(NAME, NAME, change, accepted);
  }

  static UnaryOperator<ClusterSpec> team(String name) {
    return spec ->
        spec.editTopic(name, topic -> topic.setting("retention.ms", "86400000"))
            .editUser(name, user -> user.write(name + "*"));
  }

  @Test
  void addsAndRemovesTeam() throws Exception {
    assertThat(update(team("red")).summary().specification())
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).isEqualTo("kafka.topics[red] is added"),
            line -> assertThat(line).startsWith("security.users[red] is added: ").contains("red"));
    assertThat(update(team("red")).isEmpty()).isTrue();
    assertThat(target().status(NAME, NAME).phase()).isEqualTo(ManagedClusterStatus.Phase.READY);
    assertThat(target().status(NAME, NAME).nodes()).hasSize(3);

    Map<String, Object> first = kafka().clientSettingsAs("red");
    assertThat(write(first, "red")).isZero();
    assertThat(write(first, "red")).isOne();
    target().deleteTopics(NAME, NAME, List.of("red", "missing"));
    assertThat(kafka().spec().kafka().topics()).extracting(TopicSpec::name).doesNotContain("red");
    // The permission to write creates no topic.
    try (Admin admin = Admin.create(first)) {
      assertThatThrownBy(
              () -> admin.createTopics(List.of(new NewTopic("red", 1, (short) 1))).all().get())
          .hasCauseInstanceOf(TopicAuthorizationException.class);
    }

    target().update(NAME, NAME, "key of red", spec -> spec.withoutUser("red"));
    update(team("red"));
    assertThat(write(kafka().clientSettingsAs("red"), "red")).isZero();
    assertThatThrownBy(() -> write(first, "red")).hasMessageContaining("Authentication failed");
  }

  private static long write(Map<String, Object> settings, String topic) throws Exception {
    try (Producer<String, String> producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      return producer.send(new ProducerRecord<>(topic, "record")).get().offset();
    }
  }

  @Test
  void refusesRisksAndInvalidRequestsWithoutChange() {
    update(team("green"));
    update(spec -> spec.editTopic("green", topic -> topic.partitions(2)), Risk.Kind.IRREVERSIBLE);
    ClusterSpec before = kafka().spec();

    Map<FailureCode, UnaryOperator<ClusterSpec>> refused =
        Map.of(
            FailureCode.NOT_APPROVED,
                spec -> spec.editTopic("green", topic -> topic.setting("retention.ms", "1000")),
            FailureCode.KAFKA_REFUSED,
                spec -> spec.editTopic("green", topic -> topic.partitions(1)),
            FailureCode.INVALID_SPECIFICATION,
                spec -> spec.editTopic("green", topic -> topic.replicas(3)));
    refused.forEach((code, change) ->
        assertThatThrownBy(() -> update(change))
            .satisfies(hasCode(code))
            .hasMessageContaining("green"));
    assertThatThrownBy(
            () -> target().deleteTopics(NAME, NAME, List.of("green", "__consumer_offsets")))
        .satisfies(hasCode(FailureCode.DATA_AT_RISK));
    assertThatThrownBy(() -> target().update(NAME, "missing", team("green")))
        .satisfies(hasCode(FailureCode.NOT_FOUND));
    assertThatThrownBy(() -> target().status("missing", NAME))
        .satisfies(hasCode(FailureCode.NOT_FOUND));
    assertThatThrownBy(() -> update(spec -> spec.editTopic(" ", topic -> {})))
        .isInstanceOf(IllegalArgumentException.class);

    assertThat(kafka().spec()).isEqualTo(before);
  }

  @Test
  void leavesChangesByHandOfOtherTeams() throws Exception {
    update(team("blue"));
    update(team("grey"));
    ConfigResource blue = new ConfigResource(ConfigResource.Type.TOPIC, "blue");
    AclBinding denial =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL),
            new AccessControlEntry("User:blue", "*", AclOperation.ALL, AclPermissionType.DENY));
    try (Admin admin = Admin.create(kafka().clientSettings())) {
      admin.createAcls(List.of(denial)).all().get();
      admin.createPartitions(Map.of("blue", NewPartitions.increaseTo(3))).all().get();
      admin
          .incrementalAlterConfigs(
              Map.of(
                  blue,
                  List.of(
                      new AlterConfigOp(
                          new ConfigEntry("retention.ms", "-1"), AlterConfigOp.OpType.SET))))
          .all()
          .get();

      for (int replicas : List.of(1, 2)) {
        Changes changes =
            update(
                spec ->
                    spec.editTopic(
                            "grey",
                            topic -> topic.replicas(replicas).setting("min.insync.replicas", "1"))
                        .editUser("grey", user -> user.group("group-" + replicas)),
                Risk.Kind.DELETES_DATA);

        assertThat(changes.explain()).contains("replicas").doesNotContain("blue");
        Until.met(() ->
            Objects.requireNonNull(
                        admin.describeTopics(List.of("grey")).allTopicNames().get().get("grey"))
                    .partitions()
                    .get(0)
                    .isr()
                    .size()
                == replicas);
      }

      assertThat(admin.describeAcls(denial.toFilter()).values().get()).containsExactly(denial);
      assertThat(
              Objects.requireNonNull(admin.describeConfigs(List.of(blue)).all().get().get(blue))
                  .get("retention.ms")
                  .value())
          .isEqualTo("-1");
    }
  }

  @Test
  void losesNoChangeOfConcurrentCallers() {
    List<String> names = IntStream.range(0, 6).mapToObj(i -> "parallel-" + i).toList();

    names.stream()
        .map(name ->
            CompletableFuture.runAsync(() -> update(team(name)), task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);

    assertThat(kafka().spec().kafka().topics()).extracting(TopicSpec::name).containsAll(names);
  }
}
