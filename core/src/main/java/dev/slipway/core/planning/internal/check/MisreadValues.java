package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.metric.ExporterRules;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.internal.text.BooleanWords;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.TextFormat;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Finds booleans and placeholders in texts, wildcards that match nothing, and metric rules that are
 * dropped. A new value of these kinds is refused. A stored one keeps its effect, with a warning.
 */
public final class MisreadValues {
  /** The options that take a name, but can be mistaken for switches. */
  private static final Set<String> LIKE_SWITCHES =
      Set.of(
          ("agent audience bootstrap ca certificate clientCa clientService clusterIssuer gateway"
                  + " headlessService host hosts image imagePullSecrets ingressClass issuer"
                  + " loadBalancerClass login passwordSecret priorityClass rackLabel revision"
                  + " rulesConfigMap statefulSet storageClass")
              .split(" ", -1));

  /** The further words with which people turn something on or off. */
  private static final Pattern SWITCH_WORDS =
      Pattern.compile("(?i)[01yn]|none|never|(dis|en)abled?");

  private static final String FILL_IN = "fill in the placeholder, such as with envsubst";

  private final ClusterSpec spec;
  private final boolean isStored;
  private final List<MisreadValue> found = new ArrayList<>();

  private MisreadValues(ClusterSpec spec, boolean isStored) {
    this.spec = spec;
    this.isStored = isStored;
  }

  /**
   * Returns the problems of a specification.
   *
   * @param texts its texts that have a valid format
   */
  static List<Problem> problems(
      ClusterSpec spec, List<SpecText> texts, Optional<ClusterSpec> stored) {
    List<Problem> problems =
        new MisreadValues(spec, false).find(texts).stream().map(MisreadValue::asNew).toList();
    return stored.map(former -> tolerateStored(problems, former)).orElse(problems);
  }

  /** Replaces the errors for misread values that a stored specification has by warnings. */
  public static List<Problem> tolerateStored(List<Problem> problems, ClusterSpec stored) {
    if (problems.isEmpty()) {
      return problems;
    }
    Map<Problem, Problem> warnings = new HashMap<>();
    for (MisreadValue value : new MisreadValues(stored, true).find(TextChecks.texts(stored))) {
      warnings.put(value.asNew(), value.asStored());
    }
    return problems.stream().map(problem -> warnings.getOrDefault(problem, problem)).toList();
  }

  /** Returns the warnings for the rules in a ConfigMap, which running clusters read again. */
  static List<Problem> ofConfigMap(String rules) {
    return repeatedKeys("monitoring.rulesConfigMap", rules, Optional.empty()).stream()
        .map(MisreadValue::asNew)
        .toList();
  }

  private List<MisreadValue> find(List<SpecText> texts) {
    texts.forEach(this::checkText);
    checkSettings();
    spec.security().ifPresent(this::checkSecurity);
    spec.monitoring()
        .flatMap(MonitoringSpec::rules)
        .map(rules ->
            repeatedKeys("monitoring.rules", rules, Optional.of(ProblemCode.MONITORING_VALUE)))
        .ifPresent(found::addAll);
    return found;
  }

  /** Checks whether the users were read from another cluster, in which Kafka took every name. */
  private boolean hasCopiedUsers() {
    return spec.origin().isPresent();
  }

  private void checkText(SpecText text) {
    // The controllers of a migration are checked as those of its result.
    String place = text.place().replace("migration.kraft.", "kraft.");
    String value = text.value();
    boolean isPermission =
        text.format() == TextFormat.ID_PATTERN
            || text.format() == TextFormat.RESOURCE_NAME
            || (text.format() == TextFormat.IDENTITY && place.endsWith(".subject"));
    if ((isPermission && hasCopiedUsers()) || value.equals(QuotaSpec.DEFAULT)) {
      return;
    }
    if (text.format() == TextFormat.REGULAR_EXPRESSION
        ? Placeholders.isInText(value)
        : Placeholders.isInName(value)) {
      refusePlaceholder(place, value);
    } else if (BooleanWords.parse(value).isPresent()
        && LIKE_SWITCHES.contains(place.substring(place.lastIndexOf('.') + 1))) {
      refuse(
          place,
          value,
          "The option takes a name, and is no switch. Its value is the name '" + value + "'.",
          "remove the option, or set a real name");
    }
  }

  private void checkSettings() {
    String version = spec.kafka().version();
    if (spec.quorum() instanceof ZooKeeperSpec zookeeper) {
      checkSettings("zookeeper", zookeeper.settings(), SettingsCatalog.zooKeeper());
    }
    SettingsCatalog ofBrokers = SettingsCatalog.kafkaBroker(version);
    Migrations.controllersOf(spec)
        .ifPresent(kraft -> checkSettings("kraft", kraft.settings(), ofBrokers));
    checkSettings("kafka", spec.kafka().settings(), ofBrokers);
    for (TopicSpec topic : spec.kafka().topics()) {
      if (!topic.settings().isEmpty()) {
        checkSettings(
            "kafka.topics[" + topic.name() + "]",
            topic.settings(),
            SettingsCatalog.kafkaTopic(version));
      }
    }
    new TreeMap<>(spec.kafka().sasl().map(SaslSpec::passwords).orElse(Map.of()))
        .forEach((user, password) -> {
          if (Placeholders.isInText(password)) {
            refusePlaceholder("kafka.sasl.passwords[" + user + "]", Secrets.MASK);
          }
        });
  }

  /** Checks the settings of the server itself, since a plug-in may fill in placeholders. */
  private void checkSettings(String of, Map<String, String> settings, SettingsCatalog catalog) {
    new TreeMap<>(settings)
        .forEach((key, value) -> {
          if ((isStored && Secrets.isMasked(value))
              || (Placeholders.isInText(value)
                  && catalog.knows(key)
                  && SettingChecks.accepts(key, value, catalog))) {
            refusePlaceholder(of + ".settings[" + key + "]", PrintableText.ofSetting(key, value));
          }
        });
  }

  private void checkSecurity(SecuritySpec security) {
    security.listeners().forEach(this::checkReason);
    if (hasCopiedUsers()) {
      return;
    }
    security.acls().forEach(acl -> checkWildcard("security.acls", acl));
    security
        .users()
        .forEach(user ->
            user.acls()
                .forEach(acl -> checkWildcard("security.users[" + user.name() + "].acls", acl)));
    for (QuotaSpec quota : security.quotas()) {
      for (Optional<String> name : List.of(quota.user(), quota.clientId())) {
        name.filter(text -> !text.equals(QuotaSpec.DEFAULT) && Placeholders.isInName(text))
            .ifPresent(text -> refusePlaceholder("security.quotas", text));
      }
    }
  }

  private void checkReason(ListenerSecuritySpec listener) {
    String place = "security.listeners[" + listener.name() + "].plaintext";
    String reason = listener.plaintext().orElse("").strip();
    if (BooleanWords.parse(reason).isPresent() || SWITCH_WORDS.matcher(reason).matches()) {
      refuse(
          place,
          reason,
          "The option takes the reason why a listener has no TLS, and is no switch. The reason '"
              + reason
              + "' turns TLS off.",
          "remove the option to use TLS, or give a real reason for plaintext");
    } else if (Placeholders.isInText(reason)) {
      refuse(
          place,
          reason,
          "The reason '"
              + PrintableText.of(reason)
              + "' has an unfilled placeholder, and turns TLS off.",
          "remove the option to use TLS, or give a real reason for plaintext");
    }
  }

  /** Checks for a {@code *} that Kafka compares as a character, since the pattern type is set. */
  private void checkWildcard(String place, AclSpec acl) {
    // UserChecks refuses such names of topics.
    if (acl.resource() != AclSpec.Resource.TOPIC && acl.name().matches("(?s).*\\*.+")) {
      found.add(
          new MisreadValue(
              place,
              acl.name(),
              "The * in '%s' is no wildcard, since Kafka knows only whole names and prefixes."
                  .formatted(PrintableText.of(acl.name())),
              "name each resource, or use a prefix with * at its end",
              Optional.of(ProblemCode.USER_INVALID).filter(any -> !acl.denies().isEmpty())));
      return;
    }
    if (!acl.name().endsWith("*") || (acl.name().equals("*") && !acl.prefixed())) {
      return;
    }
    boolean denies = !acl.denies().isEmpty();
    found.add(
        new MisreadValue(
            place,
            acl.name(),
            "The * in '%s' is no wildcard, since the ACL has prefixed: %s. It %s only %s that %s the character *."
                .formatted(
                    PrintableText.of(acl.name()),
                    acl.prefixed(),
                    denies ? "denies" : "allows",
                    acl.prefixed() ? "names" : "the one name",
                    acl.prefixed() ? "contain" : "ends with"),
            "remove the option prefixed, so that the * stands for any characters",
            denies && acl.prefixed() ? Optional.of(ProblemCode.USER_INVALID) : Optional.empty()));
  }

  private static List<MisreadValue> repeatedKeys(
      String place, String rules, Optional<ProblemCode> refusal) {
    return ExporterRules.repeatedLists(rules).stream()
        .map(key ->
            new MisreadValue(
                place,
                key,
                "The rules have the list '"
                    + key
                    + "' more than once. The JMX exporter gets only the last one.",
                "join the lists under one key",
                refusal))
        .toList();
  }

  private void refusePlaceholder(String place, String value) {
    refuse(
        place,
        value,
        (Secrets.isMasked(value) ? "The value" : "The value '" + PrintableText.of(value) + "'")
            + " has an unfilled placeholder, which is used as it is written.",
        FILL_IN);
  }

  private void refuse(String place, String value, String description, String fix) {
    found.add(
        new MisreadValue(place, value, description, fix, Optional.of(ProblemCode.TEXT_INVALID)));
  }
}
