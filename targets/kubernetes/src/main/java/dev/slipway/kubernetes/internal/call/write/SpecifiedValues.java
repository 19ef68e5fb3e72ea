package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.kubernetes.internal.call.state.KeptValues;
import dev.slipway.kubernetes.internal.call.state.TopicSetting;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** The values of a specification that decide which records stay, and who is denied. */
public final class SpecifiedValues {

  static final SpecifiedValues NONE = new SpecifiedValues(Map.of(), Set.of());

  private final Map<SettingKey, String> settings;

  /** A digest of each DENY ACL. */
  private final Set<String> denials;

  private SpecifiedValues(Map<SettingKey, String> settings, Set<String> denials) {
    this.settings = settings;
    this.denials = denials;
  }

  public static SpecifiedValues of(ClusterPlan plan) {
    Map<SettingKey, String> settings = new HashMap<>();
    for (String name : Retentions.OF_TOPICS) {
      settings.put(
          new SettingKey("", name), Retentions.inherited(name, plan.spec().kafka().settings()));
      for (TopicPlan topic : plan.topics()) {
        Optional.ofNullable(topic.settings().get(name))
            .ifPresent(value ->
                settings.put(
                    new SettingKey(topic.name(), name), SettingValues.canonical(name, value)));
      }
    }
    return new SpecifiedValues(
        settings,
        PlannedUsers.aclsInKafka(plan).stream()
            .filter(AclPlan::isDenied)
            .map(SpecifiedValues::digest)
            .collect(Collectors.toSet()));
  }

  /** Returns the values that a deleted cluster has left. */
  public static SpecifiedValues ofKept(KeptValues kept) {
    Map<SettingKey, String> settings = new HashMap<>();
    kept.settings()
        .forEach(
            (setting, value) -> SettingKey.of(setting).ifPresent(key -> settings.put(key, value)));
    return new SpecifiedValues(settings, kept.denials());
  }

  /** Returns what a deleted cluster leaves on a claim. */
  public KeptValues toKept() {
    Map<TopicSetting, String> stored = new HashMap<>();
    settings.forEach((key, value) -> stored.put(key.toStored(), key.canonical(value)));
    return new KeptValues(stored, denials);
  }

  /** Returns the values of a cluster that has these defaults, but no topics and users yet. */
  public SpecifiedValues onlyDefaults() {
    Map<SettingKey, String> defaults = new HashMap<>(settings);
    defaults.keySet().removeIf(key -> !key.topic().isEmpty());
    return new SpecifiedValues(defaults, Set.of());
  }

  /** Returns the defaults that differ from those of Kafka, as settings of brokers. */
  public Map<String, String> ofBrokers() {
    return Retentions.OF_TOPICS.stream()
        .filter(name ->
            !effective(new SettingKey("", name)).equals(NONE.effective(new SettingKey("", name))))
        .collect(
            Collectors.toMap(Retentions::ofBrokers, name -> effective(new SettingKey("", name))));
  }

  /** Returns the settings that have a value. */
  public Set<TopicSetting> names() {
    return keys().stream().map(SettingKey::toStored).collect(Collectors.toSet());
  }

  Set<SettingKey> keys() {
    return settings.keySet();
  }

  Set<String> denials() {
    return denials;
  }

  Optional<String> own(SettingKey key) {
    return Optional.ofNullable(settings.get(key));
  }

  /** Returns the value of a topic, or else that of the brokers. */
  String effective(SettingKey key) {
    return own(key)
        .or(() -> own(key.ofBrokers()))
        .orElseGet(() -> Retentions.inherited(key.name(), Map.of()));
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
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }
}
