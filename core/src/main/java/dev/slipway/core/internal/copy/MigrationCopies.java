package dev.slipway.core.internal.copy;

import dev.slipway.core.internal.builder.SpecAttribute;
import dev.slipway.core.internal.text.ClassNames;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.SecuritySpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Derives the specifications before and after a migration to KRaft, and compares them. */
public final class MigrationCopies {
  private MigrationCopies() {}

  /** Returns a copy without {@link ClusterSpec#migration()}. */
  public static ClusterSpec withoutMigration(ClusterSpec spec) {
    return (ClusterSpec)
        SpecAttribute.replaced(spec, ClusterSpec.builder(), "migration", Optional.empty());
  }

  /**
   * Returns a copy with controllers as its quorum, and without the broker settings for ZooKeeper.
   */
  public static ClusterSpec withKraft(ClusterSpec spec, KraftSpec controllers) {
    Map<String, String> settings = new TreeMap<>(spec.kafka().settings());
    settings
        .keySet()
        .removeIf(
            key -> key.startsWith("zookeeper.") || key.equals("inter.broker.protocol.version"));
    settings.replace(
        "authorizer.class.name",
        "kafka.security.authorizer.AclAuthorizer",
        ClassNames.kafka("metadata.authorizer.StandardAuthorizer"));
    return withoutMigration(spec).toBuilder()
        .quorum(controllers)
        .kafka(
            (KafkaSpec)
                SpecAttribute.replaced(spec.kafka(), KafkaSpec.builder(), "settings", settings))
        .build();
  }

  /** Returns the paths of the attributes that differ, such as {@code kafka.version}. */
  public static List<String> differences(ClusterSpec one, ClusterSpec other) {
    return Stream.concat(
            differing(one, other).filter(name -> !name.equals("kafka")),
            differing(one.kafka(), other.kafka()).map(name -> "kafka." + name))
        .toList();
  }

  /** Returns a copy whose brokers lack a setting. */
  public static ClusterSpec withoutSetting(ClusterSpec spec, String key) {
    Map<String, String> settings = new TreeMap<>(spec.kafka().settings());
    settings.remove(key);
    return spec.toBuilder()
        .kafka(
            (KafkaSpec)
                SpecAttribute.replaced(spec.kafka(), KafkaSpec.builder(), "settings", settings))
        .build();
  }

  /** Returns a copy that isn't secured. */
  public static ClusterSpec withoutSecurity(ClusterSpec spec) {
    return (ClusterSpec)
        SpecAttribute.replaced(spec, ClusterSpec.builder(), "security", Optional.empty());
  }

  /** Returns a copy without users. */
  public static SecuritySpec withoutUsers(SecuritySpec security) {
    return (SecuritySpec)
        SpecAttribute.replaced(security, SecuritySpec.builder(), "users", List.of());
  }

  private static Stream<String> differing(Object one, Object other) {
    return SpecAttribute.of(one).stream()
        .filter(attribute -> !attribute.read(one).equals(attribute.read(other)))
        .map(SpecAttribute::name);
  }
}
