package dev.slipway.backup;

import dev.slipway.core.plan.SecurityPlan;
import dev.slipway.verify.internal.request.Batches;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;

/**
 * Restores ACLs, quotas, and the settings of brokers, groups and client metrics subscriptions, as
 * far as the cluster accepts them.
 */
final class AclRestorer {
  private final Admin admin;
  private final List<String> notes = new ArrayList<>();

  AclRestorer(Admin admin) {
    this.admin = admin;
  }

  /** Restores everything, and returns notes on the differences to the backup. */
  List<String> restore(ClusterSnapshot moment, Optional<SecurityPlan> security) {
    RestoredPermissions permissions = new RestoredPermissions(moment, security);
    notes.addAll(permissions.notes());
    restoreAcls(permissions.acls());
    restoreQuotas(permissions.quotas());
    restoreSettings(moment.brokerSettings());
    new ConfigResources(admin, notes).restore(moment.resourceSettings());
    return notes;
  }

  private void restoreAcls(List<ClusterSnapshot.Acl> acls) {
    if (acls.isEmpty()) {
      return;
    }
    if (hasAuthorizerWithoutSuperUsers() && !allowsClusterActions(acls)) {
      notes.add(
          "ACLs: none, since this cluster has no super users: a resource with ACLs would deny"
              + " access to all other users, even to brokers");
      return;
    }
    List<AclBinding> known = new ArrayList<>();
    for (ClusterSnapshot.Acl acl : acls) {
      try {
        known.add(AclsAndQuotas.binding(acl));
      } catch (IllegalArgumentException e) {
        notes.add("ACLs: without " + acl + ", which this version of kafka-clients doesn't support");
      }
    }
    try {
      for (List<AclBinding> batch : Batches.of(known)) {
        AdminCalls.of(admin.createAcls(batch).all());
      }
    } catch (ExecutionException e) {
      notes.add(
          "ACLs: "
              + (e.getCause() instanceof SecurityDisabledException
                  ? "none, since the cluster has no authorizer"
                  : e.getCause()));
    }
  }

  private static boolean allowsClusterActions(List<ClusterSnapshot.Acl> acls) {
    return acls.stream()
        .filter(acl -> acl.resource().equals("CLUSTER") && acl.permission().equals("ALLOW"))
        .anyMatch(acl -> Set.of("ALL", "CLUSTER_ACTION").contains(acl.operation()));
  }

  private boolean hasAuthorizerWithoutSuperUsers() {
    Config brokers = configOfAnyBroker(admin);
    ConfigEntry authorizer = brokers.get("authorizer.class.name");
    return authorizer != null
        && authorizer.value() != null
        && !authorizer.value().isEmpty()
        && brokers.get("super.users") == null;
  }

  private void restoreQuotas(List<ClusterSnapshot.Quota> quotas) {
    if (quotas.isEmpty()) {
      return;
    }
    try {
      for (List<ClientQuotaAlteration> batch :
          Batches.of(
              quotas.stream().map(AclsAndQuotas::alteration).toList(),
              quota -> quota.ops().size())) {
        AdminCalls.of(admin.alterClientQuotas(batch).all());
      }
    } catch (ExecutionException e) {
      notes.add("quotas: " + e.getCause());
    }
  }

  /**
   * Restores dynamic broker settings. Values that are configured for this cluster have priority
   * over those of the backup.
   */
  private void restoreSettings(Map<String, String> settings) {
    if (settings.isEmpty()) {
      return;
    }
    Config now = configOfAnyBroker(admin);
    settings.forEach(
        (key, value) -> {
          ConfigEntry there = now.get(key);
          if (there == null || there.source() == ConfigSource.DEFAULT_CONFIG) {
            configureBrokers(key, value);
          } else if (!value.equals(there.value())) {
            notes.add(
                "the broker setting %s is %s (in the backup: %s), as configured for this cluster"
                    .formatted(key, there.value(), value));
          }
        });
  }

  /** Returns all settings of an arbitrary broker, including defaults. */
  static Config configOfAnyBroker(Admin admin) {
    Node some =
        AdminCalls.of("brokers can't be listed", admin.describeCluster().nodes()).iterator().next();
    ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, some.idString());
    return AdminCalls.of(
            "settings of brokers can't be read", admin.describeConfigs(List.of(broker)).all())
        .getOrDefault(broker, new Config(List.of()));
  }

  private void configureBrokers(String key, String value) {
    ConfigResource all = new ConfigResource(ConfigResource.Type.BROKER, "");
    AlterConfigOp change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    try {
      AdminCalls.of(admin.incrementalAlterConfigs(Map.of(all, List.of(change))).all());
    } catch (ExecutionException e) {
      notes.add("the broker setting " + key + "=" + value + ": " + e.getCause());
    }
  }
}
