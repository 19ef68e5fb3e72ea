package dev.slipway.backup;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.backup.ClusterSnapshot.Acl;
import dev.slipway.backup.ClusterSnapshot.GroupOffset;
import dev.slipway.backup.ClusterSnapshot.Quota;
import dev.slipway.backup.ClusterSnapshot.ResourceSettings;
import dev.slipway.backup.ClusterSnapshot.Topic;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConsumerGroupListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** Reads the complete state of a cluster, except its records. */
final class ClusterSnapshotReader {
  private final KafkaRequests kafka;
  private final SnapshotTopics topicReader;

  /**
   * Notes on data that can't be backed up. No client can read or write the first two, and clients
   * of Kafka 3.9 can't read the third.
   */
  private final List<String> notes =
      new ArrayList<>(
          List.of(
              "offsets of records are not kept: they begin at 0 in the restored cluster",
              "transaction markers and records of uncommitted transactions are not backed up",
              "offsets of applications with the Kafka Streams protocol (KIP-1071) are not backed up",
              "offsets of share groups (KIP-932) are not backed up"));

  ClusterSnapshotReader(KafkaRequests kafka) {
    this.kafka = kafka;
    this.topicReader = new SnapshotTopics(kafka, notes);
  }

  SnapshotTopics topics() {
    return topicReader;
  }

  /**
   * Reads the state. Group offsets are read first, so that none is beyond the end of its partition.
   */
  ClusterSnapshot snapshot(String cluster, Optional<Set<String>> specifiedUsers) {
    List<GroupOffset> offsets = offsets();
    List<Topic> topics = topicReader.topics();
    Map<String, Integer> partitions =
        topics.stream().collect(Collectors.toMap(Topic::name, topic -> topic.partitions().size()));
    List<Acl> acls = acls();
    noteUnauthorizedTopics(acls, partitions.keySet());
    List<Quota> quotas = quotas();
    Map<String, String> brokers = brokerSettings();
    List<ResourceSettings> resources = new ConfigResources(kafka, notes).read();
    notePasswords();
    return new ClusterSnapshot(
        ClusterSnapshot.FORMAT,
        UUID.randomUUID().toString(),
        cluster,
        clusterId(),
        Instant.now().toString(),
        topics,
        // A group can have offsets for partitions that do not exist, if a topic was created again
        // with fewer of them.
        offsets.stream()
            .filter(offset -> offset.partition() < partitions.getOrDefault(offset.topic(), 0))
            .toList(),
        acls,
        quotas,
        specifiedUsers.map(users -> users.stream().sorted().toList()).orElse(null),
        brokers,
        resources,
        notes);
  }

  String clusterId() {
    return kafka.await(
        "the cluster's id can't be read", kafka.admin().describeCluster().clusterId());
  }

  private List<GroupOffset> offsets() {
    Map<String, KafkaFuture<Map<TopicPartition, OffsetAndMetadata>>> requested = new TreeMap<>();
    for (ConsumerGroupListing group :
        kafka.await("consumer groups can't be listed", kafka.admin().listConsumerGroups().all())) {
      requested.put(
          group.groupId(),
          kafka.admin().listConsumerGroupOffsets(group.groupId()).partitionsToOffsetAndMetadata());
    }
    List<GroupOffset> offsets = new ArrayList<>();
    requested.forEach((group, answer) ->
        kafka
            .await("offsets of group " + group + " can't be read", answer)
            .forEach((partition, offset) -> {
              if (offset != null) {
                offsets.add(
                    new GroupOffset(
                        group,
                        partition.topic(),
                        partition.partition(),
                        offset.offset(),
                        offset.metadata()));
              }
            }));
    return offsets;
  }

  private Map<String, String> brokerSettings() {
    ConfigResource all = new ConfigResource(ConfigResource.Type.BROKER, "");
    Config config =
        kafka
            .await(
                "settings of brokers can't be read",
                kafka.admin().describeConfigs(List.of(all)).all())
            .getOrDefault(all, new Config(List.of()));
    return topicReader.own(
        config, entry -> entry.source() == ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
  }

  private List<Acl> acls() {
    return optional("ACLs", kafka.admin().describeAcls(AclBindingFilter.ANY).values())
        .orElse(List.of())
        .stream()
        .map(AclsAndQuotas::acl)
        .toList();
  }

  /** Returns a result, or adds a note if Kafka refuses it. A cluster may also lack such things. */
  private <T> Optional<T> optional(String what, KafkaFuture<T> request) {
    Response<T> response = kafka.response(request);
    if (!response.is(SecurityDisabledException.class)
        && !response.is(UnsupportedVersionException.class)) {
      response.refusal().ifPresent(error -> notes.add(what + " are not backed up: " + error));
    }
    return response.value();
  }

  /**
   * Adds notes on topics that the client may not read. Kafka omits them from the list without an
   * error, so this method uses the topics that are named in ACLs.
   */
  private void noteUnauthorizedTopics(List<Acl> acls, Set<String> seen) {
    Set<String> named = new TreeSet<>();
    acls.stream()
        .filter(acl -> acl.resource().equals("TOPIC") && acl.pattern().equals("LITERAL"))
        .map(Acl::name)
        .filter(topic -> !topic.equals("*") && !seen.contains(topic))
        .forEach(named::add);
    new TopicReader(kafka)
        .responses(named)
        .forEach((topic, response) -> {
          if (response.is(TopicAuthorizationException.class)) {
            notes.add(
                "topic "
                    + topic
                    + ", if it exists, is not backed up: this client is not authorized to describe it");
          }
        });
  }

  private List<Quota> quotas() {
    return optional(
            "quotas", kafka.admin().describeClientQuotas(ClientQuotaFilter.all()).entities())
        .orElse(Map.of())
        .entrySet()
        .stream()
        .map(quota -> AclsAndQuotas.quota(quota.getKey(), quota.getValue()))
        .sorted(Comparator.comparing(quota -> quota.entity().toString()))
        .toList();
  }

  private void notePasswords() {
    optional("passwords (SCRAM)", kafka.admin().describeUserScramCredentials().all())
        .filter(users -> !users.isEmpty())
        .ifPresent(users ->
            notes.add(
                "passwords (SCRAM) of "
                    + users.keySet()
                    + " are not backed up, since Kafka doesn't return them"));
  }
}
