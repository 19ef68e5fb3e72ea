package dev.slipway.verify.existing;

import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.TopicDefaults;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.internal.user.QuotaEntity;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.OriginSpec;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.TopicSpec;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the parts of two specifications that can be read from a running cluster. */
final class SpecDifferences {
  private static final String SETTING = "setting ";
  private static final String TOPIC = "topic ";

  private SpecDifferences() {}

  /**
   * Returns a line for each difference. The parts of a topic or user that only one has aren't
   * listed.
   */
  static List<String> between(ClusterSpec stored, ClusterSpec running) {
    // The file of an earlier version has neither principals nor other permissions.
    boolean hasOrigin = stored.origin().isPresent() || stored.security().isEmpty();
    Map<List<String>, String> before = facts(stored, stored.origin());
    Map<List<String>, String> now = facts(running, running.origin().filter(any -> hasOrigin));
    for (String name : equalDurations(stored.kafka(), running.kafka())) {
      before.remove(List.of(SETTING + name));
      now.remove(List.of(SETTING + name));
    }
    return Stream.concat(before.keySet().stream(), now.keySet().stream())
        .distinct()
        .filter(place -> !Objects.equals(before.get(place), now.get(place)))
        .filter(place ->
            place.size() == 1
                || (before.containsKey(place.subList(0, 1))
                    && now.containsKey(place.subList(0, 1))))
        .map(place ->
            PrintableText.escaped(
                String.join(", ", place) + ": " + difference(before.get(place), now.get(place))))
        .sorted()
        .toList();
  }

  /** Returns the settings that give the same duration in both, in whatever unit. */
  private static List<String> equalDurations(KafkaSpec one, KafkaSpec other) {
    TopicDefaults defaults = new TopicDefaults(other.version());
    return Stream.concat(one.settings().keySet().stream(), other.settings().keySet().stream())
        .filter(name -> {
          Optional<String> duration = defaults.duration(name, one.settings());
          return duration.isPresent() && duration.equals(defaults.duration(name, other.settings()));
        })
        .toList();
  }

  private static String difference(@Nullable String stored, @Nullable String running) {
    if (stored == null) {
      return (Objects.requireNonNull(running).isEmpty() ? "" : running + " ")
          + "only in the cluster";
    }
    return running == null
        ? (stored.isEmpty() ? "" : stored + " ") + "only in the specification"
        : running + " in the cluster, " + stored + " in the specification";
  }

  /** Returns the values by their places. A place has a name, and a second one for a part. */
  private static Map<List<String>, String> facts(ClusterSpec spec, Optional<OriginSpec> origin) {
    Map<List<String>, String> facts = new HashMap<>();
    Map<String, String> principals = origin.map(OriginSpec::principals).orElse(Map.of());
    UnaryOperator<String> principal = name -> principals.getOrDefault(name, name);
    origin.ifPresent(
        known -> known.otherPermissions().forEach(other -> facts.put(List.of(other), "")));
    KafkaSpec kafka = spec.kafka();
    facts.put(List.of("brokers"), Integer.toString(kafka.brokers()));
    facts.put(List.of("version"), kafka.version());
    facts.put(
        List.of("quorum"),
        spec.quorum() instanceof KraftSpec || spec.quorum() instanceof CombinedKraft
            ? "KRaft"
            : "ZooKeeper");
    kafka.settings().forEach((key, value) -> facts.put(List.of(SETTING + key), text(key, value)));
    for (TopicSpec topic : kafka.topics()) {
      String name = TOPIC + topic.name();
      facts.put(List.of(name), "");
      facts.put(List.of(name, "partitions"), Integer.toString(topic.partitions()));
      topic
          .replicas()
          .ifPresent(replicas -> facts.put(List.of(name, "replicas"), Integer.toString(replicas)));
      topic.settings().forEach((key, value) -> facts.put(List.of(name, key), text(key, value)));
    }
    spec.origin()
        .ifPresent(known -> known.settings().forEach((name, value) -> restore(name, value, facts)));
    spec.security()
        .ifPresent(security -> {
          security
              .users()
              .forEach(user -> facts.put(List.of("user " + principal.apply(user.name())), ""));
          AclPlan.of(security)
              .forEach(
                  acl -> facts.put(List.of("user " + principal.apply(acl.user()), text(acl)), ""));
          SharedPermissions.acls(security)
              .forEach(acl -> facts.put(List.of("every user, " + text(acl)), ""));
          for (QuotaSpec quota : security.quotas()) {
            Map<String, String> entity = new TreeMap<>(QuotaEntity.of(quota, List.of()).names());
            entity.computeIfPresent(QuotaEntity.USER, (key, name) -> principal.apply(name));
            quota
                .limits()
                .forEach((limit, value) ->
                    facts.put(
                        List.of("quota of " + new QuotaEntity(entity) + ", " + limit),
                        number(value)));
          }
        });
    return facts;
  }

  /** Replaces a lowered or omitted setting with its value in the original. */
  private static void restore(String name, String value, Map<List<String>, String> facts) {
    List<String> parts = List.of(name.split(AcceptedSettings.SEPARATOR, 2));
    facts.compute(
        parts.size() == 1 ? List.of(SETTING + name) : List.of(TOPIC + parts.get(0), parts.get(1)),
        (place, lowered) -> value.isEmpty() ? null : text(parts.get(parts.size() - 1), value));
  }

  private static String number(String quota) {
    try {
      return BigDecimal.valueOf(Double.parseDouble(quota)).stripTrailingZeros().toPlainString();
    } catch (NumberFormatException e) {
      return quota;
    }
  }

  private static String text(String setting, String value) {
    return Secrets.masked(setting, SettingValues.canonical(setting, value));
  }

  private static String text(AclPlan acl) {
    return "%s %s of %s %s%s%s"
        .formatted(
            acl.isDenied() ? "deny" : "allow",
            acl.operation(),
            acl.resource(),
            acl.isPrefix() ? "with the prefix " : "",
            acl.name(),
            acl.host().equals("*") ? "" : " from " + acl.host());
  }
}
