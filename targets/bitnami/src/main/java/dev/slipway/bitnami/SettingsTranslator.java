package dev.slipway.bitnami;

import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.internal.settings.Setting;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.verify.internal.existing.SettingImpacts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects the settings for a specification from those of running nodes.
 *
 * @param catalog the settings of the version that will run
 */
record SettingsTranslator(SettingsCatalog catalog, boolean usesKraft, ReleaseFindings findings) {
  /** The settings that follow from the other options of a specification. */
  private static final Pattern DERIVED =
      Pattern.compile(
          "listeners|advertised\\.listeners|listener\\.security\\.protocol\\.map|inter\\.broker\\.listener\\.name"
              + "|broker\\.id(\\.generation\\.enable)?|node\\.id|logs?\\.dirs?|zookeeper\\.connect|process\\.roles|controller\\.(listener\\.names|quorum\\.(voters|bootstrap\\.servers))"
              + "|(listener\\.name\\.[^.]+\\.([^.]+\\.)?)?sasl\\.(jaas\\.config|enabled\\.mechanisms|mechanism\\..*)|.*\\.throttled\\..*");

  private static final Pattern OF_TLS = Pattern.compile("(listener\\.name\\.[^.]+\\.)?ssl\\..*");
  private static final Pattern OF_PLUG_INS =
      Pattern.compile(".*(\\.class(\\.name)?|reporters|config\\.providers|security\\.providers)");
  private static final String AUTHORIZER = "authorizer.class.name";
  static final Set<String> OF_AUTHORIZER =
      Set.of(AUTHORIZER, "super.users", SharedPermissions.ALLOW_EVERYONE);

  /** The settings whose defaults in Slipway differ from those of Kafka. */
  static final List<String> OTHER_DEFAULTS =
      List.of(
          "default.replication.factor",
          "min.insync.replicas",
          "offsets.topic.replication.factor",
          "transaction.state.log.replication.factor",
          "transaction.state.log.min.isr",
          "share.coordinator.state.topic.replication.factor",
          "share.coordinator.state.topic.min.isr",
          "replica.fetch.backoff.ms");

  /** The settings that controllers use for new topics, each with Kafka's default of 1. */
  private static final List<String> OF_NEW_TOPICS =
      List.of("num.partitions", "default.replication.factor", "min.insync.replicas");

  /** The other settings that have an effect on a dedicated controller. */
  private static final Pattern OF_CONTROLLERS =
      Pattern.compile(
          "(unclean\\.leader|auto\\.leader|leader\\.imbalance|eligible\\.leader|broker\\.session|delete\\.topic"
              + "|create\\.topic|alter\\.config|allow\\.everyone|super|principal|delegation|client\\.quota|quota"
              + "|controller\\.(quorum|quota|performance)|metadata|unstable|socket|queued|connections?|max\\.connection"
              + "|num\\.(io|network))\\..*|max\\.connections(\\..*)?");

  /**
   * Returns the settings of brokers.
   *
   * @param brokers the settings of each one, by the name of its pod
   * @param internalReplicas the replicas of Kafka's own topics, as far as they exist
   */
  Map<String, String> ofBrokers(
      Map<String, BrokerSettings> brokers, Map<String, Integer> internalReplicas) {
    BrokerSettings first = brokers.values().iterator().next();
    Map<String, String> settings = select("setting", first.configured());
    for (BrokerSettings other : brokers.values()) {
      Set<String> keys = new TreeSet<>(first.configured().keySet());
      keys.addAll(other.configured().keySet());
      for (String key : keys) {
        if (!DERIVED.matcher(key).matches()
            && !Objects.equals(first.configured().get(key), other.configured().get(key))) {
          findings.refuse(
              "setting " + key,
              "differs between the brokers",
              "The value differs between the brokers, but a takeover needs the same value on all brokers.",
              key.equals("broker.rack")
                  ? "upgrade the release without racks, and add zonesAsRacks() after finish()"
                  : "set the same value on all brokers, and restart the pods one at a time");
        }
      }
    }
    OTHER_DEFAULTS.stream()
        .filter(key -> catalog.knows(key) && !first.value(key).isEmpty())
        .forEach(key -> settings.putIfAbsent(key, first.value(key)));
    PartitionReplicas.OF_KAFKA.forEach((topic, key) -> {
      // With a higher value, a deployment would add replicas, or refuse it.
      lower(
          settings,
          key,
          internalReplicas.getOrDefault(topic, brokers.size()),
          internalReplicas.containsKey(topic)
              ? "the replicas of " + topic
              : "the number of brokers");
      if (!internalReplicas.containsKey(topic) && settings.containsKey(key)) {
        lower(
            settings,
            key.replace("replication.factor", "min.isr"),
            Math.max(1, Integer.parseInt(settings.get(key)) - 1),
            "one less than the replicas that " + topic + " will have");
      }
    });
    return settings;
  }

  private void lower(Map<String, String> settings, String key, int max, String reason) {
    if (settings.containsKey(key) && Integer.parseInt(settings.get(key)) > max) {
      findings.omit(
          Impact.DATA,
          "the setting %s will be %s in place of %s: %s"
              .formatted(key, max, settings.put(key, Integer.toString(max)), reason));
    }
  }

  /**
   * Returns the settings in which dedicated controllers differ from the brokers, whose settings
   * they get too. A setting that only the brokers have keeps Kafka's default on the controllers.
   */
  Map<String, String> ofControllers(Map<String, String> declared, Map<String, String> ofBrokers) {
    Map<String, String> settings = select("setting of the controllers", declared);
    OF_NEW_TOPICS.forEach(key -> settings.putIfAbsent(key, "1"));
    if (ofBrokers.containsKey(AUTHORIZER) && !settings.containsKey(AUTHORIZER)) {
      findings.refuse(
          "setting of the controllers " + AUTHORIZER,
          "none",
          "The brokers have an authorizer, but the controllers have none.",
          "set the same authorizer for brokers and controllers, and upgrade the release");
    }
    ofBrokers.forEach((key, value) -> {
      if (OF_CONTROLLERS.matcher(key).matches() && !settings.containsKey(key)) {
        defaultOf(key)
            .ifPresentOrElse(
                byDefault -> settings.put(key, byDefault),
                () ->
                    findings.omit(
                        SettingImpacts.of(key),
                        "the controllers will have the brokers' setting %s=%s, which they lack now"
                            .formatted(key, value)));
      }
    });
    for (String key : List.copyOf(settings.keySet())) {
      settings.remove(key, ofBrokers.getOrDefault(key, OF_NEW_TOPICS.contains(key) ? "1" : ""));
    }
    return settings;
  }

  private Optional<String> defaultOf(String key) {
    // The authorizer declares no defaults.
    return key.equals(SharedPermissions.ALLOW_EVERYONE)
        ? Optional.of("false")
        : catalog.find(key).flatMap(Setting::defaultValue).filter(value -> !value.isEmpty());
  }

  private Map<String, String> select(String place, Map<String, String> configured) {
    Map<String, String> settings = new TreeMap<>();
    boolean hasAuthorizer = !configured.getOrDefault(AUTHORIZER, "").isBlank();
    configured.forEach((key, value) -> {
      String at = place + " " + key;
      if (DERIVED.matcher(key).matches() || (OF_AUTHORIZER.contains(key) && !hasAuthorizer)) {
        return;
      }
      if (key.equals("metadata.log.dir")) {
        findings.refuse(
            at,
            value,
            "A takeover doesn't support a separate metadata directory ({value}).",
            ReleaseFindings.COPY);
      } else if (key.equals("zookeeper.metadata.migration.enable") && Boolean.parseBoolean(value)) {
        findings.refuse(
            at,
            value,
            "A migration to KRaft is in progress.",
            "complete the migration or roll it back first");
      } else if (!usesKraft
          && Set.of("zookeeper.set.acl", "zookeeper.ssl.client.enable").contains(key)
          && Boolean.parseBoolean(value)) {
        findings.refuse(
            at,
            value,
            "A takeover needs ZooKeeper without TLS and authentication.",
            "upgrade the release without TLS and authentication for ZooKeeper, and add secured(...) after finish()");
      } else if (catalog.find(key).isEmpty() && Secrets.isMasked(value)) {
        findings.omit(Impact.OTHER, "the " + at + " is left out, since Kafka doesn't know it");
      } else if (OF_AUTHORIZER.contains(key) && Secrets.isMasked(value)) {
        findings.refuse(
            at,
            "unknown",
            "The value is unknown, since Kafka doesn't return it, and the chart's ConfigMap and variables lack it.",
            "set it by overrideConfiguration or extraConfig, and upgrade the release");
      } else if (OF_TLS.matcher(key).matches() || isOfOtherQuorum(key)) {
        findings.omit(Impact.OTHER, "the " + at + " has no effect, and is left out");
      } else if (Secrets.isMasked(value) || Secrets.isSecret(key)) {
        findings.refuse(
            at,
            "a secret",
            "A takeover can't copy this setting, since Kafka doesn't return secret values.",
            "upgrade the release without this setting");
      } else if (OF_PLUG_INS.matcher(key).matches()
          && !Stream.of(value.split(",", -1))
              .allMatch(name -> name.strip().matches("((org\\.apache\\.)?kafka\\..*)?"))) {
        findings.refuse(
            at,
            value,
            "The new image lacks the plug-in {value}.",
            "upgrade the release without this setting; after the takeover, mount the plug-in with pod(...)");
      } else {
        settings.put(key, value.strip());
      }
    });
    return settings;
  }

  private boolean isOfOtherQuorum(String key) {
    return usesKraft
        ? key.startsWith("zookeeper.") || key.equals(ProtocolSetting.NAME)
        : key.startsWith("controller.quorum.") || key.startsWith("zookeeper.metadata.migration.");
  }
}
