package dev.slipway.backup;

import dev.slipway.backup.ClusterSnapshot.Acl;
import dev.slipway.backup.ClusterSnapshot.GroupOffset;
import dev.slipway.backup.ClusterSnapshot.Quota;
import dev.slipway.backup.ClusterSnapshot.ResourceSettings;
import dev.slipway.backup.ClusterSnapshot.Topic;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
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
  private final Admin admin;
  private final TopicReader topicReader;

  /**
   * Notes on data that can't be backed up. No client can read or write the first two, and clients
   * of Kafka 3.9 can't read the third.
   */
  private final List<String> notes =
      new ArrayList<>(
          List.of(
              "offsets of records: they begin at 0 in the restored cluster",
              "transaction markers, and records of transactions that were not committed",
              "offsets of applications with the Kafka Streams protocol (KIP-1071)",
              "offsets of share groups (KIP-932)"));

  ClusterSnapshotReader(Admin admin) {
    this.admin = admin;
    this.topicReader = new TopicReader(admin, notes);
  }

  TopicReader topics() {
    return topicReader;
  }

  /**
   * Reads the state. Group offsets are read first, so that none is beyond the end of its partition.
   */
  ClusterSnapshot moment(String cluster, Optional<Set<String>> specifiedUsers) {
    List<GroupOffset> offsets = offsets();
    List<Topic> topics = topicReader.topics();
    Map<String, Integer> partitions =
        topics.stream().collect(Collectors.toMap(Topic::name, topic -> topic.partitions().size()));
    List<Acl> acls = acls();
    noteUnauthorizedTopics(acls, partitions.keySet());
    List<Quota> quotas = quotas();
    Map<String, String> brokers = brokerSettings();
    List<ResourceSettings> resources = new ConfigResources(admin, notes).read();
    passwords();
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
    return AdminCalls.of("the cluster's id can't be read", admin.describeCluster().clusterId());
  }

  private List<GroupOffset> offsets() {
    Map<String, KafkaFuture<Map<TopicPartition, OffsetAndMetadata>>> requested = new TreeMap<>();
    for (ConsumerGroupListing group :
        AdminCalls.of("consumer groups can't be listed", admin.listConsumerGroups().all())) {
      requested.put(
          group.groupId(),
          admin.listConsumerGroupOffsets(group.groupId()).partitionsToOffsetAndMetadata());
    }
    List<GroupOffset> offsets = new ArrayList<>();
    requested.forEach(
        (group, answer) ->
            AdminCalls.of("offsets of group " + group + " can't be read", answer)
                .forEach(
                    (partition, offset) -> {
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
        AdminCalls.of(
                "settings of brokers can't be read", admin.describeConfigs(List.of(all)).all())
            .getOrDefault(all, new Config(List.of()));
    return topicReader.own(
        config, entry -> entry.source() == ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
  }

  private List<Acl> acls() {
    try {
      return AdminCalls.of(admin.describeAcls(AclBindingFilter.ANY).values()).stream()
          .map(AclsAndQuotas::acl)
          .toList();
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof SecurityDisabledException)) {
        notes.add("ACLs: " + e.getCause());
      }
      return List.of();
    }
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
    admin
        .describeTopics(named)
        .topicNameValues()
        .forEach(
            (topic, answer) -> {
              try {
                AdminCalls.of(answer);
              } catch (ExecutionException e) {
                if (e.getCause() instanceof TopicAuthorizationException) {
                  notes.add(
                      "topic "
                          + topic
                          + ", if it exists: this client is not authorized to describe it");
                }
              }
            });
  }

  private List<Quota> quotas() {
    try {
      return AdminCalls.of(admin.describeClientQuotas(ClientQuotaFilter.all()).entities())
          .entrySet()
          .stream()
          .map(quota -> AclsAndQuotas.quota(quota.getKey(), quota.getValue()))
          .sorted(Comparator.comparing(quota -> quota.entity().toString()))
          .toList();
    } catch (ExecutionException e) {
      notes.add("quotas: " + e.getCause());
      return List.of();
    }
  }

  private void passwords() {
    try {
      Map<String, Object> users =
          new LinkedHashMap<>(AdminCalls.of(admin.describeUserScramCredentials().all()));
      if (!users.isEmpty()) {
        notes.add("passwords (SCRAM) of " + users.keySet() + ", which Kafka doesn't return");
      }
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof UnsupportedVersionException)) {
        notes.add("passwords (SCRAM): " + e.getCause());
      }
    }
  }
}
