package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.internal.copy.MigrationCopies;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A change of a specification that a caller makes in a walk. */
record Edit(String text, UnaryOperator<ClusterSpec> function) {

  static final Edit NONE = new Edit("no change", spec -> spec);

  /** Returns a change of any kind. Most are quick, since they restart no pod. */
  static Edit random(Dice dice) {
    return switch (dice.weighted(10, 8, 5, 8, 4, 4)) {
      case 0 -> ofTopic(dice);
      case 1 -> ofDefault(dice);
      case 2 -> NONE;
      case 3 -> ofSecurity(dice);
      case 4 -> ofNodes(dice);
      default -> ofVersion(dice);
    };
  }

  /** Returns one change, or two at once. */
  static Edit some(Dice dice) {
    Edit first = random(dice);
    if (!dice.chance(30)) {
      return first;
    }
    Edit second = random(dice);
    return new Edit(
        first.text + ", and " + second.text,
        spec -> second.function.apply(first.function.apply(spec)));
  }

  private static Edit ofTopic(Dice dice) {
    String topic = dice.topic();
    String name = dice.setting();
    String value = dice.value(name);
    int count = dice.of(1, 2, 3);
    return switch (dice.weighted(8, 3, 2, 3, 1, 1)) {
      case 0 ->
          new Edit(
              topic + " " + name + "=" + value,
              spec -> spec.editTopic(topic, one -> one.setting(name, value)));
      case 1 -> new Edit(topic + " without " + name, spec -> withoutSetting(spec, topic, name));
      case 2 ->
          new Edit(
              topic + " compression.type=zstd",
              spec -> spec.editTopic(topic, one -> one.setting("compression.type", "zstd")));
      case 3 ->
          new Edit(
              topic + " with " + (count + 2) + " partitions",
              spec -> spec.editTopic(topic, one -> one.partitions(count + 2)));
      case 4 ->
          new Edit(
              topic + " with " + count + " replicas",
              spec ->
                  spec.editTopic(
                      topic, one -> one.replicas(count).setting(KafkaModel.MINIMUM, "1")));
      default -> new Edit("without topic " + topic, spec -> spec.withoutTopic(topic));
    };
  }

  private static ClusterSpec withoutSetting(ClusterSpec spec, String topic, String name) {
    for (TopicSpec former : spec.kafka().topics()) {
      if (former.name().equals(topic)) {
        Map<String, String> settings = new TreeMap<>(former.settings());
        settings.remove(name);
        return spec.withoutTopic(topic)
            .editTopic(
                topic, one -> settings.forEach(one.partitions(former.partitions())::setting));
      }
    }
    return spec;
  }

  private static Edit ofDefault(Dice dice) {
    String setting = dice.setting();
    String name = "log." + setting;
    String hours = dice.of("24", "168", "720");
    return switch (dice.weighted(8, 2, 1)) {
      case 0 -> setting(name, dice.value(setting));
      case 1 ->
          new Edit("brokers without " + name, spec -> MigrationCopies.withoutSetting(spec, name));
      default ->
          new Edit(
              "brokers with only log.retention.hours=" + hours,
              spec ->
                  Pair.setting(
                      MigrationCopies.withoutSetting(spec, "log.retention.ms"),
                      "log.retention.hours",
                      hours));
    };
  }

  private static Edit setting(String name, String value) {
    return new Edit("brokers " + name + "=" + value, spec -> Pair.setting(spec, name, value));
  }

  private static Edit ofSecurity(Dice dice) {
    String user = dice.user();
    String topic = dice.topic();
    String rate = dice.of("1048576", "2097152");
    return switch (dice.weighted(12, 6, 6, 6, 2, 1)) {
      case 0 ->
          ifSecured(
              user + " reads " + topic, spec -> spec.editUser(user, one -> one.consume(topic)));
      case 1 -> withoutUser(user);
      case 2 ->
          secured(
              "all users read " + topic,
              all -> all.acl(acl -> acl.topic(topic).allow(AclSpec.Operation.READ)));
      case 3 ->
          secured(
              "a quota for the client id " + topic,
              all -> all.quota(quota -> quota.clientId(topic).limit("producer_byte_rate", rate)));
      case 4 -> secured("deleteOtherUsers", all -> all.deleteOtherUsers(true));
      default ->
          new Edit(
              "security is turned on or off",
              spec ->
                  spec.security().isPresent()
                      ? MigrationCopies.withoutSecurity(spec)
                      : Pair.SECURING.after.apply(spec));
    };
  }

  static Edit withoutUser(String user) {
    return ifSecured("without user " + user, spec -> spec.withoutUser(user));
  }

  private static Edit secured(String text, Consumer<SecuritySpec.Builder> change) {
    return ifSecured(text, spec -> spec.toBuilder().security(change).build());
  }

  private static Edit ifSecured(String text, UnaryOperator<ClusterSpec> change) {
    return new Edit(text, spec -> spec.security().isPresent() ? change.apply(spec) : spec);
  }

  private static Edit ofNodes(Dice dice) {
    int brokers = dice.of(3, 4);
    String size = dice.of("2Gi", "3Gi");
    StorageSpec other =
        StorageSpec.persistent(
            size, dice.of(KubernetesModel.STORAGE_CLASS, KubernetesModel.FIXED_CLASS));
    return switch (dice.weighted(6, 3, 2, 1)) {
      case 2 ->
          new Edit(
              "volumes: " + other,
              spec -> cluster(spec).kafka(kafka -> kafka.storage(other)).build());
      case 0 -> setting("queued.max.requests", dice.of("300", "400", "450"));
      case 1 ->
          new Edit(
              brokers + " brokers",
              spec -> cluster(spec).kafka(kafka -> kafka.brokers(brokers)).build());
      default ->
          new Edit(
              "volumes of " + size,
              spec -> cluster(spec).kafka(kafka -> kafka.storage(size)).build());
    };
  }

  private static Edit ofVersion(Dice dice) {
    String version = dice.of("3.8.1", "3.9.2", "3.9.2", "4.3.1");
    return switch (dice.weighted(8, 1, 1, 1)) {
      case 0 ->
          new Edit(
              "version " + version,
              spec -> cluster(spec).kafka(kafka -> kafka.version(version)).build());
      case 1 ->
          new Edit(
              "the protocol of the version",
              spec -> MigrationCopies.withoutSetting(spec, ServerProcess.PROTOCOL));
      case 2 ->
          new Edit(
              "KRaft in place of ZooKeeper",
              spec ->
                  spec.quorum() instanceof ZooKeeperSpec ? Pair.MIGRATION.after.apply(spec) : spec);
      default -> new Edit("no migration", MigrationCopies::withoutMigration);
    };
  }
}
