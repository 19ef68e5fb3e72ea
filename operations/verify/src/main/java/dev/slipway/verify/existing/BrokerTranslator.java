package dev.slipway.verify.existing;

import dev.slipway.admin.internal.client.KafkaReleases;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.internal.version.KafkaRelease;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MetadataQuorum;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.verify.existing.ClusterDescription.Broker;
import dev.slipway.verify.internal.existing.Omissions;
import dev.slipway.verify.internal.existing.SettingImpacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;

/** Expresses the brokers of a running cluster as parts of a specification. */
final class BrokerTranslator {
  /** The settings that are stated even with Kafka's default, since Slipway has another one. */
  private static final Set<String> ALWAYS =
      Set.of(
          "default.replication.factor",
          "min.insync.replicas",
          "offsets.topic.replication.factor",
          "transaction.state.log.replication.factor",
          "transaction.state.log.min.isr");

  /** The settings of an authorizer, whose values Kafka doesn't return. */
  private static final Set<String> OF_AUTHORIZER =
      Set.of("super.users", "allow.everyone.if.no.acl.found");

  private final List<Broker> brokers;
  private final Map<Integer, Config> configs;
  private final Map<String, Integer> features;
  private final Omissions omissions;
  private final boolean isOpen;

  /**
   * Creates a translator with the settings of those brokers that have responded, by id.
   *
   * @param isOpen whether resources without ACLs are known to be open to every user
   */
  BrokerTranslator(
      List<Broker> brokers,
      Map<Integer, Config> configs,
      Map<String, Integer> features,
      boolean isOpen,
      Omissions omissions) {
    this.isOpen = isOpen;
    this.brokers = brokers;
    this.configs = configs;
    this.features = features;
    this.omissions = omissions;
  }

  /** Returns the value of the first broker that has a setting. */
  private Optional<String> value(String key) {
    return configs.values().stream()
        .flatMap(config -> value(config, key).stream())
        .filter(value -> !value.isBlank())
        .findFirst();
  }

  private static Optional<String> value(Config config, String key) {
    return Optional.ofNullable(config.get(key)).map(ConfigEntry::value);
  }

  boolean hasAuthorizer() {
    return value("authorizer.class.name").isPresent();
  }

  /**
   * Returns the quorum.
   *
   * @param voters reads the number of controllers
   */
  MetadataQuorum quorum(Supplier<Optional<Integer>> voters) {
    Optional<String> connect = value("zookeeper.connect");
    if (value("process.roles").isEmpty() && connect.isPresent()) {
      int slash = connect.get().indexOf('/');
      return slash < 0
          ? new ExistingZooKeeper(connect.get(), "")
          : new ExistingZooKeeper(
              connect.get().substring(0, slash),
              connect.get().substring(slash).replaceFirst("/$", ""));
    }
    Optional<Integer> controllers =
        value("controller.quorum.voters").map(list -> list.split(",", -1).length).or(voters);
    if (controllers.isEmpty()) {
      omissions.note(Impact.AVAILABILITY, "the quorum is unknown, so one controller is assumed");
    }
    boolean areCombined =
        configs.values().stream()
            .allMatch(config -> value(config, "process.roles").orElse("").contains("controller"));
    return !configs.isEmpty() && areCombined && controllers.orElse(0) == brokers.size()
        ? new CombinedKraft()
        : KraftSpec.builder().controllers(controllers.orElse(1)).build();
  }

  KafkaSpec kafka(Map<String, String> settings, List<TopicSpec> topics) {
    KafkaSpec.Builder kafka = KafkaSpec.builder().brokers(brokers.size()).settings(settings);
    omissions.note(
        Impact.DATA, "the storage is left unspecified, since Kafka doesn't return its volumes");
    setVersion(kafka);
    int first = brokers.get(0).id();
    if (brokers.get(brokers.size() - 1).id() - first >= brokers.size()) {
      brokers.forEach(broker ->
          omissions.note(
              Impact.OTHER, "the ids of the brokers have gaps, so they begin with 0", broker.id()));
    } else if (first != 0) {
      kafka.firstId(first);
    }
    if (brokers.stream().allMatch(broker -> broker.rack().isPresent())) {
      kafka.zonesAsRacks();
    }
    brokers.forEach(broker ->
        broker
            .rack()
            .ifPresent(rack ->
                omissions.note(Impact.AVAILABILITY, "the names of racks are left out", rack)));
    topics.forEach(kafka::topic);
    return kafka.build();
  }

  private void setVersion(KafkaSpec.Builder kafka) {
    int level = features.getOrDefault("metadata.version", 0);
    KafkaRelease last = KafkaRelease.last();
    if (level > last.lastLevel()) {
      kafka.version(last.name() + ".0");
      omissions.add(
          Impact.AVAILABILITY,
          "the cluster runs a later Kafka than "
              + last.name()
              + ", the last release that this version of Slipway knows; set its version with version(...)",
          "metadata.version " + level);
      return;
    }
    release(level)
        .ifPresentOrElse(
            release -> {
              kafka.version(release + ".0");
              omissions.note(
                  Impact.OTHER,
                  "the version is that of the metadata, since Kafka doesn't return its own",
                  release);
            },
            () ->
                omissions.note(
                    Impact.AVAILABILITY, "the version is unknown, so the default is assumed"));
  }

  private Optional<String> release(int level) {
    return KafkaReleases.ofLevel(level)
        .or(() -> value("inter.broker.protocol.version").map(KafkaReleases::ofProtocol));
  }

  Map<String, String> settings() {
    Map<String, String> settings = new TreeMap<>();
    for (Config config : configs.values()) {
      for (ConfigEntry entry : config.entries()) {
        String key = entry.name();
        // A setting without a value has the source of its synonym.
        if ((entry.source() == ConfigEntry.ConfigSource.DEFAULT_CONFIG && !ALWAYS.contains(key))
            || (entry.value() == null && !entry.isSensitive())) {
          continue;
        }
        if (isOpen && key.equals(SharedPermissions.ALLOW_EVERYONE)) {
          settings.put(key, "true");
        } else if (OF_AUTHORIZER.contains(key)) {
          omissions.add(
              Impact.ACCESS,
              "Kafka doesn't return these settings, so only ACLs give permissions",
              key);
        } else if (SettingScope.of(key) == SettingScope.DEPLOYMENT || key.contains(".throttled.")) {
          omissions.note(
              Impact.ACCESS, "ids, addresses, folders and the security of listeners are left out");
        } else if (entry.value() == null
            || entry.isSensitive()
            || Secrets.isSecret(key)
            || !(SettingsCatalog.kafkaBroker().knows(key)
                || SettingsCatalog.kafkaBroker("4.0").knows(key))) {
          omissions.note(SettingImpacts.of(key), "secret and unknown settings are left out", key);
        } else {
          if (config.equals(configs.values().iterator().next())) {
            settings.put(key, entry.value());
          }
          if (configs.values().stream()
              .anyMatch(other ->
                  value(other, key)
                      .filter(value -> SettingValues.areSame(key, value, entry.value()))
                      .isEmpty())) {
            omissions.add(
                SettingImpacts.of(key),
                "settings differ between brokers, of which the first one counts",
                key);
          }
        }
      }
    }
    return settings;
  }
}
