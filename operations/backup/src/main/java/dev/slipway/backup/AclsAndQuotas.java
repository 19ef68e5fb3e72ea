package dev.slipway.backup;

import dev.slipway.backup.ClusterSnapshot.Acl;
import dev.slipway.backup.ClusterSnapshot.Quota;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Converts ACLs and quotas between Kafka's classes and those of {@link ClusterSnapshot}. */
final class AclsAndQuotas {
  private AclsAndQuotas() {}

  static Acl acl(AclBinding binding) {
    ResourcePattern pattern = binding.pattern();
    AccessControlEntry entry = binding.entry();
    return new Acl(
        pattern.resourceType().name(),
        pattern.name(),
        pattern.patternType().name(),
        entry.principal(),
        entry.host(),
        entry.operation().name(),
        entry.permissionType().name());
  }

  static AclBinding binding(Acl acl) {
    return new AclBinding(
        new ResourcePattern(
            ResourceType.valueOf(acl.resource()), acl.name(), PatternType.valueOf(acl.pattern())),
        new AccessControlEntry(
            acl.principal(),
            acl.host(),
            AclOperation.valueOf(acl.operation()),
            AclPermissionType.valueOf(acl.permission())));
  }

  /**
   * Converts a quota. Kafka uses null for the default quota of an entity type; the snapshot uses
   * the empty string.
   */
  static Quota quota(ClientQuotaEntity entity, Map<String, Double> values) {
    Map<String, String> of = new TreeMap<>();
    entity.entries().forEach((type, name) -> of.put(type, name == null ? "" : name));
    return new Quota(of, new TreeMap<>(values));
  }

  static ClientQuotaAlteration alteration(Quota quota) {
    Map<String, String> entity = new HashMap<>();
    quota.entity().forEach((type, name) -> entity.put(type, name.isEmpty() ? null : name));
    List<ClientQuotaAlteration.Op> values =
        quota.values().entrySet().stream()
            .map(value -> new ClientQuotaAlteration.Op(value.getKey(), value.getValue()))
            .toList();
    return new ClientQuotaAlteration(new ClientQuotaEntity(entity), values);
  }
}
