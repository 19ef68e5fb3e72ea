package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.internal.settings.SettingType;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.quorum.Quorum;
import dev.slipway.core.planning.internal.setting.RemovedSettings;
import dev.slipway.core.planning.internal.setting.ReservedSettings;
import dev.slipway.core.planning.internal.setting.SaslSettings;
import dev.slipway.core.planning.internal.setting.SecuritySettings;
import dev.slipway.core.planning.internal.setting.ZooKeeperTlsSettings;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Checks the settings of ZooKeeper servers, brokers and topics for reserved, ineffective and
 * unknown names, and for invalid values.
 */
public final class SettingChecks {
  private final PlanningContext inputs;
  private final Quorum quorum;
  private final ProblemList problems;

  private SettingChecks(PlanningContext inputs, Quorum quorum, ProblemList problems) {
    this.inputs = inputs;
    this.quorum = quorum;
    this.problems = problems;
  }

  static void run(
      PlanningContext inputs, Quorum quorum, List<BrokerPlan> brokers, ProblemList problems) {
    SettingChecks checks = new SettingChecks(inputs, quorum, problems);
    inputs
        .zookeeper()
        .ifPresent(zookeeper ->
            checks.check(
                "zookeeper.settings",
                zookeeper.settings(),
                key ->
                    ReservedSettings.insteadForServer(key)
                        .or(() ->
                            inputs
                                .security()
                                .flatMap(security -> ZooKeeperTlsSettings.instead(key))),
                SettingsCatalog.zooKeeper(),
                Optional.empty(),
                "ZooKeeper " + zookeeper.version()));
    String version = inputs.spec().kafka().version();
    String kafka = "Kafka " + version;
    Function<String, Optional<String>> insteadForKafka =
        key ->
            quorum
                .instead(key)
                .or(() -> ReservedSettings.insteadForBroker(key))
                .filter(fix -> !(key.equals(SaslUsers.PROTOCOLS) && inputs.hasSaslInSettings()))
                .or(() -> inputs.security().flatMap(security -> SecuritySettings.instead(key)))
                .or(() -> inputs.sasl().flatMap(sasl -> SaslSettings.instead(key)));
    ConfigProviders ofBrokers = ConfigProviders.of(brokers);
    ConfigProviders ofControllers =
        ConfigProviders.of(
            quorum
                .plan()
                .find(QuorumPlan.Kraft.class)
                .map(QuorumPlan.Kraft::controllers)
                .orElse(List.of()));
    inputs
        .kraft()
        .ifPresent(kraft ->
            checks.check(
                "kraft.settings",
                kraft.settings(),
                insteadForKafka,
                inputs.ofBrokers(),
                Optional.of(ofControllers),
                kafka));
    checks.check(
        "kafka.settings",
        inputs.spec().kafka().settings(),
        insteadForKafka,
        inputs.ofBrokers(),
        Optional.of(ofBrokers),
        kafka);
    inputs.kraft().ifPresent(kraft -> checks.checkInherited(kraft, ofBrokers, ofControllers));
    for (TopicSpec topic : inputs.spec().kafka().topics()) {
      checks.check(
          "kafka.topics[" + topic.name() + "].settings",
          topic.settings(),
          key -> Optional.empty(),
          SettingsCatalog.kafkaTopic(version),
          Optional.empty(),
          kafka);
    }
  }

  private void check(
      String place,
      Map<String, String> settings,
      Function<String, Optional<String>> instead,
      SettingsCatalog catalog,
      Optional<ConfigProviders> providers,
      String server) {
    new TreeMap<>(settings)
        .forEach((key, value) -> {
          String there = place + "[" + key + "]";
          Optional<String> owned = instead.apply(key);
          if (owned.isPresent()) {
            problems.add(
                ReservedSettings.isReservedForProduction(key)
                    ? inputs.productionSeverity()
                    : Severity.ERROR,
                ProblemCode.SETTING_OWNED,
                there,
                value,
                "Slipway manages this setting, so a specification can't set it.",
                owned.get());
          } else if (!quorum.supportsSetting(key)) {
            problems.add(
                ReservedSettings.choosesKraft(key) ? Severity.ERROR : inputs.productionSeverity(),
                ProblemCode.SETTING_READ_ONLY,
                there,
                value,
                ReservedSettings.isOfKraft(key)
                    ? "The setting applies only to KRaft, but the cluster uses ZooKeeper."
                    : "The setting applies only to ZooKeeper mode, but the cluster uses KRaft.",
                "remove the setting");
          } else if (!catalog.knows(key)) {
            warnOfUnknown(there, value, key, instead, catalog, server);
          } else if (providers.orElse(ConfigProviders.NONE).leavesPlaceholder(value)
              && hasType(key, value, catalog)) {
            problems.error(
                ProblemCode.SETTING_VALUE,
                there,
                value,
                "a value without an unfilled placeholder",
                "fill in the placeholder, such as with envsubst"
                    + (providers.isEmpty()
                        ? ""
                        : "; Kafka resolves only ${provider:key} of a provider in config.providers"));
          } else {
            catalog
                .rejectionOf(key, value)
                .ifPresent(expectation ->
                    problems.add(
                        severityOfValues(catalog),
                        ProblemCode.SETTING_VALUE,
                        there,
                        value,
                        expectation,
                        "set a valid value" + unit(key)));
          }
        });
  }

  /** Checks the brokers' settings in the files of controllers, which may have other providers. */
  private void checkInherited(
      KraftSpec kraft, ConfigProviders ofBrokers, ConfigProviders ofControllers) {
    new TreeMap<>(inputs.spec().kafka().settings())
        .forEach((key, value) -> {
          if (!kraft.settings().containsKey(key)
              && ofControllers.leavesPlaceholder(value)
              && !ofBrokers.leavesPlaceholder(value)
              && isUnparsable(key, value, inputs.ofBrokers())) {
            problems.error(
                ProblemCode.SETTING_VALUE,
                "kafka.settings[" + key + "]",
                value,
                "a value that the controllers can resolve too, since they inherit it",
                "add the provider to config.providers of the controllers, or give them a value of their own");
          }
        });
  }

  /** Checks whether these checks pass a value whose placeholders no provider resolves. */
  static boolean accepts(String key, String value, SettingsCatalog catalog) {
    return catalog.rejectionOf(key, value).isEmpty()
        && !(ConfigProviders.NONE.leavesPlaceholder(value) && hasType(key, value, catalog));
  }

  /** Checks whether each server refuses an unresolved value, even if it doesn't use the setting. */
  private static boolean isUnparsable(String key, String value, SettingsCatalog catalog) {
    return catalog.rejectionOf(key, value.replace("${", "{")).isPresent()
        || catalog.find(key).filter(setting -> setting.type() == SettingType.CLASS).isPresent();
  }

  /** Checks whether the server would refuse a value, if its placeholders stay as they are. */
  private static boolean hasType(String key, String value, SettingsCatalog catalog) {
    return isUnparsable(key, value, catalog)
        || catalog
            .find(key)
            .filter(setting ->
                // Rules can refer to a named group of their regular expression.
                (setting.type() == SettingType.LIST && !key.endsWith(".rules"))
                    || key.endsWith(".class")
                    || key.endsWith(".class.name"))
            .isPresent();
  }

  /** Returns the severity of an invalid value. Another Kafka than the catalog's may accept it. */
  private Severity severityOfValues(SettingsCatalog catalog) {
    return catalog.equals(SettingsCatalog.zooKeeper())
            || BrokerProtocol.of(catalog.version())
                .equals(BrokerProtocol.of(inputs.spec().kafka().version()))
        ? Severity.ERROR
        : inputs.productionSeverity();
  }

  /**
   * Returns the value of a setting for a warning, which is logged. A misspelt or unknown name may
   * not show that its value is a secret.
   *
   * @param nearest the name of the known setting that is probably meant
   */
  static String valueForWarning(Optional<String> nearest, String value) {
    return nearest
        .map(name -> Secrets.masked(name, value))
        .orElse(value.matches("-?\\d{1,3}|true|false") ? value : Secrets.MASK);
  }

  private void warnOfUnknown(
      String place,
      String specified,
      String key,
      Function<String, Optional<String>> instead,
      SettingsCatalog catalog,
      String server) {
    Optional<String> nearest = catalog.nearest(key);
    String value = valueForWarning(nearest, specified);
    Optional<String> successor = RemovedSettings.instead(key, catalog);
    if (successor.isPresent()) {
      problems.warning(
          ProblemCode.SETTING_UNKNOWN,
          place,
          value,
          PrintableText.of(server) + " has no such setting, since Kafka 4.0 removed it.",
          successor.get());
      return;
    }
    Optional<String> owned = nearest.flatMap(instead);
    if (owned.isPresent()) {
      problems.warning(
          ProblemCode.SETTING_UNKNOWN,
          place,
          value,
          PrintableText.of(server)
              + " has no such setting. Slipway manages the similar setting "
              + nearest.get()
              + ".",
          owned.get());
      return;
    }
    boolean ofTopic = place.startsWith("kafka.topics");
    if (place.startsWith("kafka.settings")
        && SettingsCatalog.kafkaTopic(inputs.spec().kafka().version()).knows(key)) {
      problems.warning(
          ProblemCode.SETTING_UNKNOWN,
          place,
          value,
          PrintableText.of(server) + " has this setting for topics, but not for servers.",
          "move it into the settings of a topic"
              + nearest
                  .map(name ->
                      ", or use "
                          + name
                          + (unit(name).equals(unit(key)) ? "" : unit(name))
                          + " for all topics")
                  .orElse(""));
      return;
    }
    problems.warning(
        ProblemCode.SETTING_UNKNOWN,
        place,
        value,
        PrintableText.of(server)
            + " has no such setting"
            + (ofTopic ? " for topics." : place.startsWith("zookeeper") ? "." : " for servers."),
        nearest
                .map(name -> "use " + name + (unit(name).equals(unit(key)) ? "" : unit(name)))
                .orElse("remove the setting")
            + (ofTopic
                ? "; Kafka refuses a topic with a setting that it doesn't know"
                : ", unless a plug-in reads this setting"));
  }

  /** Names the unit of a setting for a fix, since a retention in the wrong unit deletes records. */
  private static String unit(String key) {
    return switch (key.substring(key.lastIndexOf('.') + 1)) {
      case "ms" -> " in milliseconds (1 day is 86400000)";
      case "minutes" -> " in minutes";
      case "hours" -> " in hours";
      case "bytes" -> " in bytes (1 MiB is 1048576)";
      default -> "";
    };
  }
}
