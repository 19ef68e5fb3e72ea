package dev.slipway.it.simulation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The steps of a walk that an operator makes with the tools of Kafka that change a cluster. */
enum KafkaToolStep implements Walk.Kind {
  CREATE_TOPIC(8),
  ADD_PARTITIONS(4),
  DELETE_TOPIC(3),
  CONFIGURE_TOPIC(60),
  UNCONFIGURE_TOPIC(20),
  CONFIGURE_DURABILITY(8),
  CONFIGURE_BROKERS(35),
  UNCONFIGURE_BROKERS(20),
  CONFIGURE_BROKER(8),
  UNCONFIGURE_BROKER(20),
  CHANGE_PASSWORD(5),
  SET_QUOTA(5),
  ALLOW(15),
  DENY(25),
  REMOVE_ACLS(8),
  REASSIGN(10),
  ELECT_LEADERS(8),
  DELETE_RECORDS(5),
  UPGRADE_FEATURES(1),
  UNREGISTER_BROKER(2);

  private final int weight;

  KafkaToolStep(int weight) {
    this.weight = weight;
  }

  @Override
  public int weight() {
    return weight;
  }

  @Override
  public void run(Walk walk, Dice dice) {
    KafkaModel kafka = walk.kafka;
    if (!serves(walk)) {
      return;
    }
    Admin admin = walk.simulation.admin();
    String topic = dice.topic();
    String name = dice.setting();
    Optional<String> value = Optional.of(dice.value(name));
    String user = dice.user();
    int broker = dice.broker();
    TopicPartition first = new TopicPartition(topic, 0);
    switch (this) {
      case CREATE_TOPIC -> {
        short replicas = dice.of((short) 1, (short) 3);
        Map<String, String> settings = Map.of(KafkaModel.MINIMUM, "1", name, value.orElseThrow());
        walk.byHand(
            "kafka-topics --create "
                + topic
                + " with "
                + replicas
                + " replicas and "
                + name
                + "="
                + value.orElseThrow(),
            () -> {
              if (!kafka.topics.containsKey(topic)) {
                walk.records.overrule(new RecordJudge.Setting(topic, name), value.orElseThrow());
              }
              admin.createTopics(List.of(new NewTopic(topic, 1, replicas).configs(settings)));
            });
      }
      case ADD_PARTITIONS ->
          walk.byHand(
              "kafka-topics --alter " + topic + " --partitions 4",
              () -> admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(4))));
      case DELETE_TOPIC ->
          walk.byHand("kafka-topics --delete " + topic, () -> admin.deleteTopics(List.of(topic)));
      case CONFIGURE_TOPIC -> configure(walk, ConfigResource.Type.TOPIC, topic, name, value);
      case UNCONFIGURE_TOPIC ->
          configure(walk, ConfigResource.Type.TOPIC, topic, name, Optional.empty());
      case CONFIGURE_DURABILITY ->
          configure(
              walk,
              ConfigResource.Type.TOPIC,
              topic,
              KafkaModel.MINIMUM,
              Optional.of(dice.of("1", "2")));
      case CONFIGURE_BROKERS -> configure(walk, ConfigResource.Type.BROKER, "", name, value);
      case UNCONFIGURE_BROKERS ->
          configure(walk, ConfigResource.Type.BROKER, "", name, Optional.empty());
      case CONFIGURE_BROKER ->
          configure(walk, ConfigResource.Type.BROKER, Integer.toString(broker), name, value);
      case UNCONFIGURE_BROKER ->
          configure(
              walk, ConfigResource.Type.BROKER, Integer.toString(broker), name, Optional.empty());
      case CHANGE_PASSWORD ->
          walk.byHand(
              "kafka-configs sets or deletes the password of " + user,
              () -> {
                kafka.iterations.remove(user);
                kafka.passwords.compute(user, (same, former) -> dice.chance(50) ? "by hand" : null);
              });
      case SET_QUOTA ->
          walk.byHand(
              "kafka-configs sets a quota of " + user,
              () ->
                  admin.alterClientQuotas(
                      List.of(
                          new ClientQuotaAlteration(
                              new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, user)),
                              List.of(
                                  new ClientQuotaAlteration.Op("consumer_byte_rate", 1024.0))))));
      case ALLOW ->
          add(
              walk,
              acl(
                  dice.of(user, "*"),
                  topic,
                  PatternType.LITERAL,
                  AclOperation.READ,
                  AclPermissionType.ALLOW));
      case DENY -> {
        if (dice.chance(50)) {
          lockOut(walk, user);
        } else {
          add(
              walk,
              acl(
                  dice.of(user, user, "*"),
                  topic.substring(0, 3),
                  PatternType.PREFIXED,
                  AclOperation.READ,
                  AclPermissionType.DENY));
        }
      }
      case REMOVE_ACLS -> removeAcls(walk, dice.of(user, "*"));
      case REASSIGN -> {
        List<Integer> target =
            dice.of(List.of(broker), List.of(broker, (broker + 1) % 3), List.of(2, 0, 1));
        walk.byHand(
            "kafka-reassign-partitions moves " + first + " to " + target,
            () ->
                admin.alterPartitionReassignments(
                    Map.of(first, Optional.of(new NewPartitionReassignment(target)))));
      }
      case ELECT_LEADERS -> {
        ElectionType type = dice.of(ElectionType.values());
        walk.byHand(
            "kafka-leader-election " + type + " for " + first,
            () -> {
              if (first(kafka, topic)
                  .anyMatch(
                      one -> one.replicas.stream().anyMatch(id -> kafka.broker(id).isPresent()))) {
                admin.electLeaders(type, Set.of(first));
              }
            });
      }
      case DELETE_RECORDS ->
          walk.byHand(
              "kafka-delete-records of " + first,
              () -> first(kafka, topic).forEach(one -> one.logs.clear()));
      case UPGRADE_FEATURES ->
          walk.byHand(
              "kafka-features upgrade",
              () -> {
                if (kafka.brokers().stream().allMatch(ServerProcess::usesKraft)) {
                  short level = kafka.brokers().get(0).metadataVersion();
                  if (level > kafka.features.getOrDefault("metadata.version", level)) {
                    admin.updateFeatures(
                        Map.of(
                            "metadata.version",
                            new FeatureUpdate(level, FeatureUpdate.UpgradeType.UPGRADE)),
                        new UpdateFeaturesOptions());
                  }
                }
              });
      case UNREGISTER_BROKER -> {
        if (walk.simulation.read(() -> kafka.broker(broker).isEmpty())) {
          walk.byHand("kafka-cluster unregister " + broker, () -> admin.unregisterBroker(broker));
        }
      }
    }
  }

  static boolean serves(Walk walk) {
    return walk.simulation.read(
        () -> walk.kafka.brokers().stream().anyMatch(walk.kafka::hasQuorum));
  }

  private static Stream<TopicModel.Partition> first(KafkaModel kafka, String topic) {
    return Stream.ofNullable(kafka.topics.get(topic)).map(one -> one.partitions.get(0));
  }

  static void configure(
      Walk walk, ConfigResource.Type type, String entity, String ofTopic, Optional<String> value) {
    boolean isTopic = type == ConfigResource.Type.TOPIC;
    String name = isTopic ? ofTopic : "log." + ofTopic;
    AlterConfigOp change =
        new AlterConfigOp(
            new ConfigEntry(name, value.orElse("")),
            value.isPresent() ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE);
    walk.byHand(
        "kafka-configs for "
            + (isTopic ? entity : entity.isEmpty() ? "all brokers" : "broker " + entity)
            + value.map(text -> " sets " + name + "=" + text).orElse(" deletes " + name),
        () -> {
          if (isTopic || entity.isEmpty()) {
            value.ifPresent(
                text -> walk.records.overrule(new RecordJudge.Setting(entity, ofTopic), text));
          }
          walk.simulation
              .admin()
              .incrementalAlterConfigs(Map.of(new ConfigResource(type, entity), List.of(change)));
        });
  }

  /**
   * Denies a user everything, as the manual does, and returns whether the cluster has an
   * authorizer.
   */
  static boolean lockOut(Walk walk, String user) {
    return serves(walk)
        && add(walk, acl(user, "*", PatternType.LITERAL, AclOperation.ALL, AclPermissionType.DENY));
  }

  static void removeAcls(Walk walk, String user) {
    Predicate<AclBinding> isRemoved = acl -> acl.entry().principal().equals("User:" + user);
    walk.byHand(
        "kafka-acls --remove all of User:" + user,
        () -> {
          walk.access.lift(isRemoved);
          walk.access.revoke(isRemoved);
          walk.kafka.acls.removeIf(isRemoved);
        });
  }

  private static AclBinding acl(
      String user,
      String topic,
      PatternType pattern,
      AclOperation operation,
      AclPermissionType permission) {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, topic, pattern),
        new AccessControlEntry("User:" + user, "*", operation, permission));
  }

  private static boolean add(Walk walk, AclBinding acl) {
    if (walk.calls
        .stored()
        .security()
        .filter(security -> security.migrationStage() == 0)
        .isEmpty()) {
      return false;
    }
    AccessControlEntry entry = acl.entry();
    walk.byHand(
        "kafka-acls --add %s %s on %s%s for %s"
            .formatted(
                entry.permissionType(),
                entry.operation(),
                acl.pattern().name(),
                acl.pattern().patternType() == PatternType.PREFIXED ? "*" : "",
                entry.principal()),
        () -> {
          walk.kafka.acls.add(acl);
          if (entry.permissionType() == AclPermissionType.DENY) {
            walk.access.deny(acl);
          }
        });
    return true;
  }
}
