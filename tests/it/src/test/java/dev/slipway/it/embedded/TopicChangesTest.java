package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.change.TopicDefaults;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.replica.ReplicaSpread;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.Until;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests how a changed deployment adapts the topics of a running cluster to the plan. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("thorough")
class TopicChangesTest {
  private static final String RATE = "leader.replication.throttled.rate";
  private static final Duration LIMIT = Until.LIMIT;

  private EmbeddedDeployment kafka;
  private ClusterAdmin admin;

  @BeforeAll
  void launch() {
    kafka = EmbeddedTarget.create().deploy(cluster("moving").zookeeper(1).kafka(3).build());
    admin =
        ClusterAdmin.Factory.load()
            .open(
                new Door(
                    "CLIENT",
                    new ListenerProtocol.Plaintext(),
                    Stream.of(kafka.bootstrapServers().split(",", -1))
                        .map(Endpoint::parse)
                        .toList()));
  }

  @AfterAll
  void close() {
    admin.close();
    kafka.close();
  }

  @Test
  void addsPartitionsAndChangesSettings() throws Exception {
    admin.ensureTopics(List.of(topic("grown", 2, 1)), LIMIT);
    List<TopicPlan> more =
        List.of(new TopicPlan("grown", 5, 1, true, Map.of("retention.ms", "60000")));

    admin.ensureTopics(more, LIMIT);
    admin.ensureTopics(more, LIMIT);

    assertThat(partitions("grown")).hasSize(5);
    assertThat(retention("grown")).isEqualTo("60000");
    assertThatThrownBy(() -> admin.ensureTopics(List.of(topic("grown", 3, 1)), LIMIT))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(
            "grown: 3 partitions (expected: at least the present 5, since Kafka can't remove"
                + " partitions)");
  }

  @Test
  void submitsEachWriteWithValuesThatItReplaces() throws Exception {
    admin.ensureTopics(
        List.of(new TopicPlan("admitted", 1, 2, true, Map.of("retention.ms", "60000"))), LIMIT);
    List<Delta> submitted = new ArrayList<>();
    ClusterAdmin refusing =
        admin.subjectTo(write -> {
          submitted.addAll(write.deltas());
          if (write.deltas().stream()
              .anyMatch(delta -> !delta.path().matches("partitions|replicas"))) {
            throw new ApplyException(FailureCode.NOT_APPROVED, "refused");
          }
        });
    List<TopicPlan> next =
        List.of(new TopicPlan("admitted", 2, 1, true, Map.of("retention.ms", "1000")));

    assertThat(refusing.validateTopics(List.of(), Map.of("admitted", 2), Map.of())).isEmpty();
    refusing.ensureTopics(
        List.of(new TopicPlan("admitted", 2, 1, true, Map.of("retention.ms", "60000"))), LIMIT);
    assertThatThrownBy(() -> refusing.ensureTopics(next, LIMIT)).isInstanceOf(ApplyException.class);
    assertThatThrownBy(() -> refusing.deleteTopics(List.of("admitted")))
        .isInstanceOf(ApplyException.class);

    Subject topic = new Subject.Topic("admitted");
    assertThat(submitted)
        .containsExactly(
            Delta.of(topic, Subject.Topic.REPLICAS, 2, 1),
            Delta.of(topic, Subject.Topic.PARTITIONS, 1, 2),
            Delta.of(topic, "retention.ms", 60000, 1000),
            Delta.of(topic, Subject.Topic.WHOLE, "admitted", null));
    assertThat(retention("admitted")).isEqualTo("60000");
  }

  @Test
  void findsNoDifferenceInAnySpelling() throws Exception {
    Map<String, String> created =
        Map.of(
            "cleanup.policy",
            "compact, delete",
            "min.cleanable.dirty.ratio",
            "0.10",
            "retention.ms",
            "+60000",
            "segment.ms",
            "0070000",
            "preallocate",
            "FALSE",
            "compression.type",
            " zstd ",
            "leader.replication.throttled.replicas",
            " ");
    Map<String, String> respelled = new HashMap<>(created);
    respelled.putAll(
        Map.of("cleanup.policy", "delete,compact", "min.cleanable.dirty.ratio", "1e-1"));
    Map<String, String> changed = new HashMap<>(created);
    changed.put("min.cleanable.dirty.ratio", "0.20");

    admin.ensureTopics(spelled(created), LIMIT);

    Until.met(() -> differences(created).isEmpty());
    assertThat(differences(respelled)).isEmpty();
    assertThat(differences(changed))
        .containsExactly(
            Delta.of(new Subject.Topic("spelled"), "min.cleanable.dirty.ratio", "0.1", "0.20"));
  }

  private List<Delta> differences(Map<String, String> settings) {
    return TopicState.deltas(
        spelled(settings), admin.topics(Map.of("spelled", settings.keySet())), Map.of());
  }

  private static List<TopicPlan> spelled(Map<String, String> settings) {
    return List.of(new TopicPlan("spelled", 1, 1, true, settings));
  }

  @Test
  void readsDynamicDefaultThatTopicOverrides() throws Exception {
    String name = "delete.retention.ms";
    String ofBrokers = "log.cleaner.delete.retention.ms";
    Map<String, Set<String>> read =
        Map.of("overriding", Set.of(name, TopicDefaults.DYNAMIC + name));
    Supplier<Map<String, String>> settings =
        () ->
            admin.topics(read).values().stream()
                .findFirst()
                .map(TopicState::settings)
                .orElse(Map.of());
    admin.ensureTopics(
        List.of(new TopicPlan("overriding", 1, 1, true, Map.of(name, "9000"))), LIMIT);
    Until.met(() -> settings.get().equals(Map.of(name, "9000")));

    admin.changeAll(Map.of(ofBrokers, Optional.of("+05000")), LIMIT);

    try {
      Until.met(() ->
          settings.get().equals(Map.of(name, "9000", TopicDefaults.DYNAMIC + name, "+05000")));
      Until.met(() ->
          admin.settings(List.of(ofBrokers), List.of(0)).values().stream()
              .flatMap(broker -> broker.values().stream())
              .anyMatch(used -> SettingValues.areSame(ofBrokers, "+05000", used.value())));
    } finally {
      admin.changeAll(Map.of(ofBrokers, Optional.empty()), LIMIT);
    }
  }

  private static TopicPlan topic(String name, int partitions, int replicas) {
    return new TopicPlan(name, partitions, replicas, true, Map.of());
  }

  @Test
  void changesReplicationFactor() throws Exception {
    admin.ensureTopics(List.of(topic("copied", 2, 1)), LIMIT);
    Clients.write(kafka.bootstrapServers(), "copied", "one", "two", "three");

    admin.ensureTopics(List.of(topic("copied", 4, 3)), LIMIT);

    assertThat(partitions("copied"))
        .hasSize(4)
        .allMatch(partition -> partition.brokers().size() == 3);

    admin.ensureTopics(List.of(new TopicPlan("copied", 4, 1, false, Map.of())), LIMIT);
    assertThat(partitions("copied")).allMatch(partition -> partition.brokers().size() == 3);

    admin.ensureTopics(List.of(topic("copied", 4, 2)), LIMIT);
    assertThat(partitions("copied")).allMatch(partition -> partition.brokers().size() == 2);
    assertThat(Clients.read(kafka.bootstrapServers(), "copied", 3)).hasSize(3);
    assertThatThrownBy(() -> admin.ensureTopics(List.of(topic("copied", 4, 4)), LIMIT))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("(expected: at most 3 replicas)");
  }

  private String retention(String topic) throws Exception {
    ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    try (Admin client = Clients.admin(kafka.bootstrapServers())) {
      return client
          .describeConfigs(List.of(resource))
          .values()
          .values()
          .iterator()
          .next()
          .get(LIMIT.toSeconds(), TimeUnit.SECONDS)
          .get("retention.ms")
          .value();
    }
  }

  @Test
  void spreadsReplicasAndDrainsBroker() throws Exception {
    Map<Integer, List<Integer>> onTwo =
        Map.of(0, List.of(0, 1), 1, List.of(0, 1), 2, List.of(1, 0));
    try (Admin client = Clients.admin(kafka.bootstrapServers())) {
      client
          .createTopics(List.of(new NewTopic("spread", onTwo)))
          .all()
          .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
    Clients.write(kafka.bootstrapServers(), "spread", "one", "two", "three");
    Map<Integer, String> brokers = admin.racks();
    assertThat(brokers).containsOnlyKeys(0, 1, 2);

    admin.place(ReplicaSpread.even(partitions("spread"), brokers), LIMIT, left -> {});

    assertThat(partitions("spread"))
        .flatMap(PartitionReplicas::brokers)
        .containsExactlyInAnyOrder(0, 0, 1, 1, 2, 2);
    assertThat(ReplicaSpread.even(partitions("spread"), brokers)).isEmpty();

    brokers.remove(2);
    List<Integer> remaining = new ArrayList<>();
    admin.place(ReplicaSpread.within(partitions("spread"), brokers), LIMIT, remaining::add);

    assertThat(partitions("spread")).noneMatch(partition -> partition.brokers().contains(2));
    assertThat(remaining).isNotEmpty().endsWith(0);
    assertThat(Clients.read(kafka.bootstrapServers(), "spread", 3)).hasSize(3);
  }

  /** Tests reassignments of an earlier call that was killed or ran out of time. */
  @Test
  void waitsForEarlierReassignments() throws Exception {
    List<String> topics = List.of("slow", "deleted-meanwhile");
    try (Admin client = Clients.admin(kafka.bootstrapServers())) {
      client.createTopics(List.of(new NewTopic("slow", Map.of(0, List.of(0))))).all().get();
      String value = "x".repeat(900_000);
      Clients.write(kafka.bootstrapServers(), "slow", value, value, value, value);
      admin.throttle(topics, 1);
      Until.met(() ->
          admin.settings(List.of(RATE), List.of(0)).getOrDefault(0, Map.of()).containsKey(RATE));
      assertThatThrownBy(() -> admin.place(onAnotherBroker(), Duration.ofSeconds(2), left -> {}))
          .hasMessage("1 partitions are still being reassigned");

      assertThatThrownBy(() -> admin.place(List.of(), Duration.ofSeconds(1), left -> {}))
          .isInstanceOf(IllegalStateException.class)
          .hasMessage("1 partitions are still being reassigned");

      admin.unthrottle(topics);
      admin.place(List.of(), LIMIT, left -> {});
    }
    assertThat(Clients.read(kafka.bootstrapServers(), "slow", 4)).hasSize(4);
    assertThat(partitions("slow")).flatMap(PartitionReplicas::brokers).containsExactly(1);
  }

  private static List<PartitionReplicas> onAnotherBroker() {
    return List.of(new PartitionReplicas("slow", 0, List.of(1), 0));
  }

  private List<PartitionReplicas> partitions(String topic) {
    return admin.partitions().stream()
        .filter(partition -> partition.topic().equals(topic))
        .toList();
  }
}
