package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.settings.Setting;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.internal.text.Finding;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.version.KafkaDefect;
import dev.slipway.core.internal.version.StoredSettings;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares the settings in the metadata of a cluster with the version to which it is upgraded.
 *
 * <ul>
 *   <li>A topic's value outside the new limits is refused. A broker with a replica can't start.
 *   <li>A topic's removed setting is refused if the upgrade brings {@link
 *       KafkaDefect#REMOVED_TOPIC_SETTINGS}. Other versions ignore it, which is a warning.
 *   <li>A broker ignores a dynamic setting that is removed or outside the new limits, and keeps its
 *       other ones. That is a warning, too.
 * </ul>
 */
final class StoredSettingsCheck {
  private static final int MAX_REFUSALS = 1000;
  private static final int MAX_IGNORED = 30;
  private static final Pattern MINIMUM = Pattern.compile("\\[(\\d+),\\.\\.\\.]");
  private static final Pattern TOPIC_NAME = Pattern.compile("[\\w.-]+");

  private final KafkaUpgrade upgrade;
  private final Map<String, Map<String, String>> specified;
  private final List<Finding> refusals = new ArrayList<>();
  private final List<String> ignored = new ArrayList<>();

  /**
   * Compares the settings.
   *
   * @param specified the settings of each topic in the specification that was deployed last
   */
  StoredSettingsCheck(
      KafkaUpgrade upgrade, StoredSettings stored, Map<String, Map<String, String>> specified) {
    this.upgrade = upgrade;
    this.specified = specified;
    checkBroker("all brokers", stored.clusterWide());
    stored.brokers().forEach((id, settings) -> checkBroker("broker " + id, settings));
    stored
        .topics()
        .forEach((topic, own) -> own.forEach((name, value) -> checkTopic(topic, name, value)));
  }

  /** Throws an {@link ApplyException} with each topic that the new version can't work with. */
  void require(String cluster) {
    if (!refusals.isEmpty()) {
      throw new ApplyException(
          FailureCode.UNSUPPORTED_CHANGE,
          "Cluster '%s' can't be upgraded to Kafka %s with these settings of existing topics; nothing was changed%s"
              .formatted(cluster, upgrade.to(), ShortList.lines("\n  - ", refusals, MAX_REFUSALS)));
    }
  }

  /** Returns a warning with the settings that lose their effect, if there are any. */
  Optional<String> warning() {
    return ignored.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Kafka %s will ignore these stored settings:%s"
                .formatted(upgrade.to(), ShortList.lines("\n  - ", ignored, MAX_IGNORED)));
  }

  private void checkBroker(String owner, Map<String, Optional<String>> settings) {
    SettingsCatalog next = SettingsCatalog.kafkaBroker(upgrade.to());
    settings.forEach((name, value) -> {
      if (isRemoved(name, SettingsCatalog.kafkaBroker(), next)) {
        ignored.add(place(owner, name, value) + " (removed)");
      }
      value
          .flatMap(text -> next.rejectionOf(name, text))
          .ifPresent(
              limit -> ignored.add(place(owner, name, value) + " (expected: " + limit + ")"));
    });
  }

  private void checkTopic(String topic, String name, Optional<String> value) {
    SettingsCatalog next = SettingsCatalog.kafkaTopic(upgrade.to());
    String owner = "topic " + topic;
    if (isRemoved(name, SettingsCatalog.kafkaTopic(), next)) {
      if (KafkaDefect.REMOVED_TOPIC_SETTINGS.affects(upgrade.to())
          && !KafkaDefect.REMOVED_TOPIC_SETTINGS.affects(upgrade.from())) {
        refusals.add(
            Finding.of(
                place(owner, name, value),
                "Kafka %s has removed this setting, and would refuse each change of the topic's other settings (%s)."
                    .formatted(upgrade.to(), KafkaDefect.REMOVED_TOPIC_SETTINGS.id()),
                isSpecified(topic, name, value)
                    ? deployFirst("without this setting")
                    : command(topic, "--delete-config " + name)));
      } else {
        ignored.add(place(owner, name, value) + " (removed)");
      }
    } else if (!(name.equals("segment.bytes")
        && KafkaDefect.UNCHECKED_SEGMENT_SIZE.affects(upgrade.to()))) {
      value
          .flatMap(text -> next.rejectionOf(name, text))
          .ifPresent(limit -> {
            String valid = name + "=" + minimum(next, name).orElse("VALUE");
            refusals.add(
                Finding.of(
                    place(owner, name, value),
                    "",
                    limit + ", or the brokers with this topic can't start",
                    isSpecified(topic, name, value)
                        ? deployFirst("with " + valid)
                        : command(topic, "--add-config " + valid)));
          });
    }
  }

  /** Checks whether Kafka 3 has a setting that the next version lacks. Plug-ins have other ones. */
  private static boolean isRemoved(String name, SettingsCatalog former, SettingsCatalog next) {
    return former.find(name).isPresent() && next.find(name).isEmpty();
  }

  /** Returns the lowest valid value of a setting that has no other limit. */
  private static Optional<String> minimum(SettingsCatalog catalog, String name) {
    return catalog
        .find(name)
        .flatMap(Setting::validValues)
        .map(MINIMUM::matcher)
        .filter(Matcher::matches)
        .map(range -> range.group(1));
  }

  private boolean isSpecified(String topic, String name, Optional<String> value) {
    String own = specified.getOrDefault(topic, Map.of()).get(name);
    return own != null && value.filter(text -> SettingValues.areSame(name, own, text)).isPresent();
  }

  private String deployFirst(String change) {
    return "keep Kafka %s, and deploy the topic %s first; an upgrade changes topics only after the restarts"
        .formatted(upgrade.from(), change);
  }

  private static String command(String topic, String change) {
    return "kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type topics --entity-name '%s' %s"
        .formatted(TOPIC_NAME.matcher(topic).matches() ? topic : "TOPIC", change);
  }

  private static String place(String owner, String name, Optional<String> value) {
    return PrintableText.escaped(owner + ", " + name)
        + value.map(text -> "=" + PrintableText.ofSetting(name, text)).orElse("");
  }
}
