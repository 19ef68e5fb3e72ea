package dev.slipway.it.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ControllerPlan;
import dev.slipway.core.target.Deployment;
import dev.slipway.testing.Until;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.jspecify.annotations.Nullable;

/** The content of clusters that migrate to KRaft in tests, and the checks of both targets. */
public final class MigratedClusters {
  private MigratedClusters() {}

  /** Returns a specification whose deployment stops after a phase. */
  public static ClusterSpec until(Phase phase, ClusterSpec zookeeper, ClusterSpec kraft) {
    return zookeeper.toBuilder()
        .migration(new MigrationSpec((KraftSpec) kraft.quorum(), phase))
        .build();
  }

  /** Adds a topic with a setting, a user, quotas and the offset of a group. */
  public static void fill(Deployment kafka, String name) throws Exception {
    try (Admin admin = Admin.create(kafka.clientSettings())) {
      admin
          .createTopics(
              List.of(
                  new NewTopic(name, Optional.of(3), Optional.empty())
                      .configs(Map.of("retention.ms", "123456789"))))
          .all()
          .get();
      new TopicWriter(KafkaRequests.of(admin)).awaitLeaders(TopicReader.partitions(name, 3));
      admin
          .alterUserScramCredentials(
              List.of(
                  new UserScramCredentialUpsertion(
                      name, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret")))
          .all()
          .get();
      admin
          .alterClientQuotas(
              Stream.of(
                      Map.of("user", "CN=" + name + ", O=a/b"),
                      Map.of("user", name, "client-id", "app"),
                      Collections.<String, @Nullable String>singletonMap("client-id", null))
                  .map(entity ->
                      new ClientQuotaAlteration(
                          new ClientQuotaEntity(entity),
                          List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e8))))
                  .toList())
          .all()
          .get();
      admin
          .alterConsumerGroupOffsets(
              name, Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(7)))
          .all()
          .get();
    }
  }

  /** Checks that clients see what {@link #fill} has added. */
  public static void assertFilled(Deployment kafka, String name) throws Exception {
    try (Admin admin = Admin.create(kafka.clientSettings())) {
      assertThat(
              admin
                  .describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, name)))
                  .all()
                  .get()
                  .values())
          .extracting(config -> config.get("retention.ms").value())
          .containsExactly("123456789");
      assertThat(admin.describeUserScramCredentials().users().get()).contains(name);
      assertThat(admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get())
          .containsEntry(
              new ClientQuotaEntity(Map.of("user", "CN=" + name + ", O=a/b")),
              Map.of("producer_byte_rate", 1e8));
      assertThat(
              admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata().get().values())
          .extracting(OffsetAndMetadata::offset)
          .containsExactly(7L);
    }
  }

  /** Restarts the first controller. If it is the only one, each restart is an election. */
  public static void reelect(Deployment kafka, int times) throws Exception {
    for (int election = 0; election < times; election++) {
      kafka.controller(ControllerPlan.FIRST_ID).stop();
      kafka.controller(ControllerPlan.FIRST_ID).start();
    }
  }

  /** Stops each broker once, and waits until the others lead all partitions of a topic. */
  public static void assertElectsLeaders(Deployment kafka, String topic) throws Exception {
    for (BrokerPlan broker : kafka.plan().brokers()) {
      awaitPartitions(
          kafka, topic, partition -> partition.isr().size() == partition.replicas().size());
      kafka.broker(broker.id()).stop();
      awaitPartitions(
          kafka,
          topic,
          partition ->
              partition.leader() != null
                  && !partition.leader().isEmpty()
                  && partition.leader().id() != broker.id());
      kafka.broker(broker.id()).start();
    }
  }

  private static void awaitPartitions(
      Deployment kafka, String topic, Predicate<TopicPartitionInfo> condition) throws Exception {
    try (Admin admin = Admin.create(kafka.clientSettings())) {
      Until.met(() ->
          admin
              .describeTopics(List.of(topic))
              .allTopicNames()
              .toCompletionStage()
              .handle((topics, failure) ->
                  failure == null
                      && topics.values().stream()
                          .flatMap(one -> one.partitions().stream())
                          .allMatch(condition))
              .toCompletableFuture()
              .get());
    }
  }
}
