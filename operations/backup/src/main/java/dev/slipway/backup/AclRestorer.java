package dev.slipway.backup;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.core.internal.plan.SecurityPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Restores the settings of groups and client metrics subscriptions, quotas and ACLs, as far as the
 * cluster accepts them.
 */
final class AclRestorer {
  private final KafkaRequests kafka;
  private final List<String> notes = new ArrayList<>();

  AclRestorer(KafkaRequests kafka) {
    this.kafka = kafka;
  }

  /** Restores everything, and returns notes on the differences to the backup. */
  List<String> restore(ClusterSnapshot snapshot, Optional<SecurityPlan> security) {
    RestoredPermissions permissions = new RestoredPermissions(snapshot, security);
    notes.addAll(permissions.notes());
    new ConfigResources(kafka, notes).restore(snapshot.resourceSettings());
    restoreQuotas(permissions.quotas());
    restoreAcls(permissions.acls());
    return notes;
  }

  private void restoreAcls(List<ClusterSnapshot.Acl> acls) {
    if (acls.isEmpty()) {
      return;
    }
    if (RestoredPermissions.lockOutBrokers(acls, new BrokerSettings(kafka).ofAnyBroker())) {
      notes.add(
          "ACLs were not restored, since this cluster has no super users. A resource with ACLs would deny access to all other users, even to brokers");
      return;
    }
    List<AclBinding> known = new ArrayList<>();
    for (ClusterSnapshot.Acl acl : acls) {
      try {
        known.add(AclsAndQuotas.binding(acl));
      } catch (IllegalArgumentException e) {
        notes.add(
            "the ACL "
                + acl
                + " was not restored, since this version of kafka-clients doesn't support it");
      }
    }
    for (List<AclBinding> stage : stages(known)) {
      Optional<Throwable> refusal =
          send(stage, acl -> 1, batch -> kafka.admin().createAcls(batch).all());
      if (refusal.isPresent()) {
        notes.add(
            refusal.get() instanceof SecurityDisabledException
                ? "ACLs were not restored: the cluster has no authorizer"
                : "some or all ACLs were not restored: " + refusal.get());
        return;
      }
    }
  }

  /**
   * Divides ACLs into stages, so that no permission precedes a denial that limits it. The ACLs of
   * the cluster resource come last and together: the first of them can deny further requests to
   * this client and to the brokers.
   */
  static List<List<AclBinding>> stages(List<AclBinding> acls) {
    Predicate<AclBinding> denies = acl -> acl.entry().permissionType() == AclPermissionType.DENY;
    Predicate<AclBinding> isOfCluster = acl -> acl.pattern().resourceType() == ResourceType.CLUSTER;
    return Stream.of(denies.and(isOfCluster.negate()), denies.or(isOfCluster).negate(), isOfCluster)
        .map(stage ->
            acls.stream()
                .filter(stage)
                .sorted(Comparator.comparing(denies.negate()::test))
                .toList())
        .filter(stage -> !stage.isEmpty())
        .toList();
  }

  /** Sends items, and returns Kafka's reason if it refuses them. */
  private <T> Optional<Throwable> send(
      List<T> items, ToIntFunction<T> records, Function<List<T>, KafkaFuture<?>> request) {
    return Response.of(
            () -> {
              kafka.inBatches(items, records, request);
              return items;
            })
        .refusal();
  }

  private void restoreQuotas(List<ClusterSnapshot.Quota> quotas) {
    send(
            quotas.stream().map(AclsAndQuotas::alteration).toList(),
            quota -> quota.ops().size(),
            batch -> kafka.admin().alterClientQuotas(batch).all())
        .ifPresent(error -> notes.add("some or all quotas were not restored: " + error));
  }
}
