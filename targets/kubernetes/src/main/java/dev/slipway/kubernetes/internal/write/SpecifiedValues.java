package dev.slipway.kubernetes.internal.write;

import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.internal.write.Retentions;
import dev.slipway.core.plan.AclPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The values of a specification that decide which records stay, and who is denied.
 *
 * @param retentions the values by {@code topic/setting}. The empty topic has the defaults of the
 *     brokers.
 * @param denials a digest of each DENY ACL
 */
public record SpecifiedValues(Map<String, String> retentions, Set<String> denials) {

  static final String DENIAL = "deny:";

  public static SpecifiedValues of(ClusterPlan plan) {
    Map<String, String> retentions = new TreeMap<>();
    for (String name : Retentions.OF_TOPICS) {
      retentions.put(key("", name), Retentions.inherited(name, plan.spec().kafka().settings()));
      for (TopicPlan topic : plan.topics()) {
        Optional.ofNullable(topic.settings().get(name))
            .ifPresent(
                value ->
                    retentions.put(key(topic.name(), name), SettingValues.canonical(name, value)));
      }
    }
    return new SpecifiedValues(
        retentions,
        PlannedUsers.aclsInKafka(plan).stream()
            .filter(AclPlan::isDenied)
            .map(SpecifiedValues::digest)
            .collect(Collectors.toSet()));
  }

  /** Reads the {@link #words()} of an annotation. */
  public static SpecifiedValues of(Collection<String> words) {
    Map<String, String> retentions = new TreeMap<>();
    words.stream()
        .map(word -> word.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(
            parts -> retentions.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8)));
    return new SpecifiedValues(
        retentions,
        words.stream().filter(word -> word.startsWith(DENIAL)).collect(Collectors.toSet()));
  }

  /** Returns a word for each value and denial. */
  public Set<String> words() {
    Set<String> words = new TreeSet<>(denials);
    retentions.forEach((key, value) -> words.add(key + "=" + encoded(value)));
    return words;
  }

  /** Returns the values of a cluster that has these defaults, but no topics and users yet. */
  public SpecifiedValues onlyDefaults() {
    Map<String, String> defaults = new TreeMap<>(retentions);
    defaults.keySet().removeIf(key -> !key.startsWith("/"));
    return new SpecifiedValues(defaults, Set.of());
  }

  /** Returns the defaults as settings of brokers. */
  public Map<String, String> ofBrokers() {
    Map<String, String> settings = new TreeMap<>();
    Retentions.OF_TOPICS.forEach(
        name -> own("", name).ifPresent(value -> settings.put(Retentions.ofBrokers(name), value)));
    return settings;
  }

  /** Returns the value of a topic, or for the empty name that of the brokers. */
  public Optional<String> own(String topic, String name) {
    return Optional.ofNullable(retentions.get(key(topic, name)));
  }

  /** Returns the value of a topic, or else that of the brokers. */
  String effective(String topic, String name) {
    return own(topic, name)
        .or(() -> own("", name))
        .orElseGet(() -> Retentions.inherited(name, Map.of()));
  }

  static String key(String topic, String name) {
    return topic + "/" + name;
  }

  static String encoded(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8);
  }

  static String digest(AclPlan acl) {
    String text =
        String.join(
            "\n",
            acl.user(),
            acl.resource(),
            acl.name(),
            Boolean.toString(acl.isPrefix()),
            acl.operation(),
            acl.host());
    return DENIAL + UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
  }
}
