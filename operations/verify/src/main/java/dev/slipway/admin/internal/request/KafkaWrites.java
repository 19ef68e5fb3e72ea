package dev.slipway.admin.internal.request;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.internal.write.KafkaWrite;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.ResourcePattern;

/** Describes the calls of an admin client that change Kafka. */
record KafkaWrites(ReadValues read) {

  /**
   * Returns the write that a method of the admin client makes; empty if it changes nothing.
   *
   * @throws UnsupportedOperationException if its effect isn't known
   */
  Optional<KafkaWrite> of(String method, List<Object> arguments) {
    if (method.startsWith("describe")
        || method.startsWith("list")
        || Set.of("close", "metrics").contains(method)
        || arguments.stream().anyMatch(KafkaWrites::validatesOnly)) {
      return Optional.empty();
    }
    return Optional.of(
        switch (method) {
          case "updateFeatures" -> KafkaWrite.of(KafkaWrite.Kind.FEATURES);
          case "electLeaders" ->
              KafkaWrite.of(
                  arguments.get(0) == ElectionType.PREFERRED
                      ? KafkaWrite.Kind.ROLES
                      : KafkaWrite.Kind.UNCLEAN_ELECTION);
          case "unregisterBroker", "addRaftVoter", "removeRaftVoter" ->
              KafkaWrite.of(KafkaWrite.Kind.ROLES);
          case "alterConsumerGroupOffsets" -> KafkaWrite.of(KafkaWrite.Kind.GROUP_OFFSETS);
          default ->
              method.equals("incrementalAlterConfigs")
                      && configuresClients((Map<?, ?>) arguments.get(0))
                  ? KafkaWrite.of(KafkaWrite.Kind.CLIENT_SETTINGS)
                  : new KafkaWrite(
                      KafkaWrite.Kind.VALUES, deltas(method, arguments.get(0)).distinct().toList());
        });
  }

  /**
   * Checks for settings of groups or client metrics. Older clients lack these types of resources.
   */
  private static boolean configuresClients(Map<?, ?> changes) {
    Set<Boolean> areOfClients =
        changes.keySet().stream()
            .map(resource -> ((ConfigResource) resource).type().name())
            .map(Set.of("GROUP", "CLIENT_METRICS")::contains)
            .collect(Collectors.toSet());
    if (areOfClients.size() > 1) {
      throw unknown("One request for the settings of clients and of topics or brokers");
    }
    return areOfClients.contains(true);
  }

  private static boolean validatesOnly(Object options) {
    return (options instanceof CreateTopicsOptions topics && topics.shouldValidateOnly())
        || (options instanceof CreatePartitionsOptions partitions && partitions.validateOnly())
        || (options instanceof AlterConfigsOptions settings && settings.shouldValidateOnly())
        || (options instanceof UpdateFeaturesOptions features && features.validateOnly());
  }

  @SuppressWarnings("unchecked") // Each method has one type for its first parameter.
  private Stream<Delta> deltas(String method, Object first) {
    return switch (method) {
      case "createTopics" ->
          ((Collection<NewTopic>) first).stream().map(topic -> ofTopic(topic.name(), true));
      case "deleteTopics" ->
          ((Collection<String>) first).stream().map(topic -> ofTopic(topic, false));
      case "createPartitions" ->
          ((Map<String, NewPartitions>) first).entrySet().stream().map(this::ofPartitions);
      case "alterPartitionReassignments" ->
          ((Map<TopicPartition, Optional<NewPartitionReassignment>>) first)
              .entrySet().stream().flatMap(this::ofReplicas);
      case "incrementalAlterConfigs" ->
          ((Map<ConfigResource, Collection<AlterConfigOp>>) first)
              .entrySet().stream().flatMap(this::ofSettings);
      case "createAcls" ->
          Delta.ofAcls(Set.of(), plans(((Collection<AclBinding>) first).stream())).stream();
      case "deleteAcls" ->
          Delta.ofAcls(
              plans(((Collection<AclBindingFilter>) first).stream().map(KafkaWrites::binding)),
              Set.of())
              .stream();
      case "alterUserScramCredentials" ->
          ((List<UserScramCredentialAlteration>) first).stream().map(KafkaWrites::ofPassword);
      case "alterClientQuotas" ->
          ((Collection<ClientQuotaAlteration>) first).stream().flatMap(KafkaWrites::ofQuotas);
      default -> throw unknown(method);
    };
  }

  private static UnsupportedOperationException unknown(String request) {
    return new UnsupportedOperationException(
        request + " can't be admitted, since its effect is unknown. Describe it in KafkaWrites.");
  }

  private static Delta ofTopic(String name, boolean isCreated) {
    return Delta.of(
        new Subject.Topic(name),
        Subject.Topic.WHOLE,
        isCreated ? null : name,
        isCreated ? name : null);
  }

  private Delta ofPartitions(Map.Entry<String, NewPartitions> topic) {
    return Delta.of(
        new Subject.Topic(topic.getKey()),
        Subject.Topic.PARTITIONS,
        read.partitions(topic.getKey()).orElse(null),
        topic.getValue().totalCount());
  }

  private Stream<Delta> ofReplicas(
      Map.Entry<TopicPartition, Optional<NewPartitionReassignment>> partition) {
    return partition.getValue().stream()
        .map(move ->
            Delta.of(
                new Subject.Topic(partition.getKey().topic()),
                Subject.Topic.REPLICAS,
                read.replicas(partition.getKey()).orElse(null),
                move.targetReplicas().size()));
  }

  private Stream<Delta> ofSettings(Map.Entry<ConfigResource, Collection<AlterConfigOp>> changes) {
    ConfigResource resource = changes.getKey();
    Subject subject =
        resource.equals(TopicReader.resource(resource.name()))
            ? new Subject.Topic(resource.name())
            : new Subject.Settings();
    return changes.getValue().stream()
        .filter(change ->
            change.opType() != AlterConfigOp.OpType.DELETE
                || !read.isInherited(resource, change.configEntry().name()))
        .map(change ->
            Delta.of(
                subject,
                change.configEntry().name(),
                read.setting(resource, change.configEntry().name()).orElse(null),
                switch (change.opType()) {
                  case SET -> change.configEntry().value();
                  case DELETE -> null;
                  default -> throw unknown(change.opType().name());
                }));
  }

  /** Returns the only ACL that a filter matches. */
  private static AclBinding binding(AclBindingFilter filter) {
    if (!filter.matchesAtMostOne()) {
      throw unknown("The deletion of " + filter);
    }
    return new AclBinding(
        new ResourcePattern(
            filter.patternFilter().resourceType(),
            filter.patternFilter().name(),
            filter.patternFilter().patternType()),
        new AccessControlEntry(
            filter.entryFilter().principal(),
            filter.entryFilter().host(),
            filter.entryFilter().operation(),
            filter.entryFilter().permissionType()));
  }

  private static Set<AclPlan> plans(Stream<AclBinding> acls) {
    return acls.map(AclPlans::of).collect(Collectors.toSet());
  }

  /** Describes a password that is set as a new one, since Kafka returns none to compare it with. */
  private static Delta ofPassword(UserScramCredentialAlteration change) {
    boolean isDeleted = change instanceof UserScramCredentialDeletion;
    return Delta.of(
        new Subject.Password("User:" + change.user()),
        "password",
        isDeleted ? Secrets.MASK : null,
        isDeleted ? null : Secrets.MASK);
  }

  private static Stream<Delta> ofQuotas(ClientQuotaAlteration change) {
    Map<String, String> entity = change.entity().entries();
    String user = entity.size() == 1 ? entity.get(ClientQuotaEntity.USER) : null;
    Subject subject = new Subject.Quotas(user == null ? entity.toString() : "User:" + user);
    return change.ops().stream().map(quota -> Delta.of(subject, quota.key(), null, quota.value()));
  }
}
