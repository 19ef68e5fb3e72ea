package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.AclPlans;
import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.admin.IncompleteOperationException;
import dev.slipway.core.internal.admin.UserUpdate;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.probe.BrokerSecurity;
import dev.slipway.core.internal.protocol.SecurityRequests;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.user.BrokerPasswords;
import dev.slipway.core.internal.user.QuotaEntity;
import dev.slipway.core.internal.user.ScopedUsers;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Compares the ACLs, passwords and quotas of a cluster with those of the planned users, and changes
 * them.
 */
final class UserSynchronizer {
  private static final String USER = "User:";

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);
  private final KafkaRequests kafka;
  private final UserUpdate update;
  private final ClusterPlan cluster;
  private final Predicate<String> isInScope;

  private final Set<String> managed = new HashSet<>(Set.of(USER + UserPlan.ANONYMOUS));
  private final Set<AclBinding> acls = new HashSet<>();

  UserSynchronizer(KafkaRequests kafka, UserUpdate update) {
    this.kafka = kafka;
    this.update = update;
    this.cluster = update.plan().cluster();
    this.isInScope = ScopedUsers.scopeOf(update);

    Stream.concat(
            update.formerPrincipals().stream(), SharedPermissions.managed(update.plan()).stream())
        .forEach(principal -> managed.add(USER + principal));
    update
        .plan()
        .allUsers()
        .forEach(user -> user.acls().forEach(acl -> acls.add(binding(user.principal(), acl))));
    SharedPermissions.acls(update.plan().spec())
        .forEach(acl -> acls.add(binding(SharedPermissions.EVERY_USER, acl)));
    acls.removeIf(acl -> !isManaged(acl.entry().principal()));
  }

  /**
   * Returns the changes of ACLs, passwords and quotas.
   *
   * @param logsIn whether existing passwords are checked
   */
  List<Delta> changes(boolean logsIn) {
    List<Delta> deltas = new ArrayList<>(Delta.ofAcls(plans(managedAcls()), plans(acls)));
    deltas.addAll(passwords().deltas(logsIn));
    Map<QuotaEntity, Map<String, Double>> quotas = managedQuotas();
    plannedQuotas(quotas)
        .forEach((entity, planned) ->
            deltas.addAll(
                Delta.between(
                    new Subject.Quotas(
                        entity.onlyUser().map(user -> USER + user).orElseGet(entity::toString)),
                    quotas.getOrDefault(entity, Map.of()),
                    planned)));
    return deltas.stream().distinct().toList();
  }

  /**
   * Carries out the changes, and waits until each broker applies the ACLs and accepts the
   * passwords.
   */
  void ensure(Deadline deadline) {
    alterQuotas();
    PasswordSynchronizer passwords = passwords();
    boolean hasDeleted = passwords.deleteOthers();
    // Brokers apply passwords in the order of their changes.
    Optional<String> last =
        passwords.setPlanned(new BrokerPasswords(update).missingAt(registeredBrokers()));
    Set<AclBinding> existing = aclsOf(firstBroker());
    if (existing.equals(acls) && !hasDeleted && last.isEmpty()) {
      return;
    }
    replaceAcls(existing);
    for (BrokerPlan broker : cluster.brokers()) {
      if (!deadline.until(
          CHECK_INTERVAL,
          () ->
              aclsOf(broker.id()).equals(acls)
                  && (last.isEmpty() || passwords.accepts(broker.id(), last.get()).orElse(true)))) {
        throw KafkaErrors.timeout(
            "broker " + broker.id() + " doesn't apply the ACLs and passwords of the users");
      }
    }
  }

  /** Carries out the changes through the brokers that run, and waits for none of them. */
  void ensurePermissions() {
    replaceAcls(managedAcls());
    alterQuotas();
    PasswordSynchronizer passwords = passwords();
    // Deletions need no login, for which the brokers may lack the listener.
    passwords.deleteOthers();
    passwords.setPlanned(Set.of());
  }

  PasswordSynchronizer passwords() {
    return new PasswordSynchronizer(
        kafka, update, user -> isManaged(USER + user), this::firstBroker);
  }

  private Set<AclBinding> managedAcls() {
    return kafka.await(kafka.admin().describeAcls(AclBindingFilter.ANY).values()).stream()
        .filter(acl -> isManaged(acl.entry().principal()) && !isKept(acl))
        .collect(Collectors.toSet());
  }

  private boolean isKept(AclBinding acl) {
    return !acls.contains(acl) && ScopedUsers.keeps(update, AclPlans.of(acl));
  }

  private void replaceAcls(Set<AclBinding> existing) {
    // New ACLs come first, since they may replace those that running clients need. Denials come
    // before the permissions that they limit.
    Comparator<AclBinding> denialsLast =
        Comparator.comparing(acl -> acl.entry().permissionType() == AclPermissionType.DENY);
    kafka.inBatches(
        without(acls, existing).sorted(denialsLast.reversed()).toList(),
        acl -> 1,
        batch -> kafka.admin().createAcls(batch).all());
    kafka.inBatches(
        without(existing, acls).sorted(denialsLast).map(AclBinding::toFilter).toList(),
        acl -> 1,
        batch -> kafka.admin().deleteAcls(batch).all());
  }

  /** Returns the first planned broker that is registered. */
  private int firstBroker() {
    return registeredBrokers().stream()
        .min(Integer::compare)
        .orElseThrow(() -> KafkaErrors.timeout("no planned broker is registered"));
  }

  private List<Integer> registeredBrokers() {
    return kafka.brokers().stream().map(Node::id).filter(cluster.brokerIds()::contains).toList();
  }

  private boolean isManaged(String principal) {
    return isInScope.test(
            principal.startsWith(USER) ? principal.substring(USER.length()) : principal)
        && (update.plan().spec().deleteOtherUsers() || managed.contains(principal));
  }

  private static <T> Stream<T> without(Set<T> all, Set<T> others) {
    return all.stream().filter(one -> !others.contains(one));
  }

  private Set<AclBinding> aclsOf(int broker) {
    ListenerPlan listener = cluster.interBrokerListener();
    Optional<List<SecurityRequests.Acl>> applied;
    try {
      applied =
          BrokerSecurity.of(
                  update.access(), broker, listener, update.access().as(MutualTls.ADMIN, listener))
              .acls();
    } catch (IOException e) {
      throw KafkaErrors.failure("the ACLs of broker " + broker + " can't be read", e);
    }
    return applied
        .orElseThrow(() ->
            new IncompleteOperationException(
                "broker "
                    + broker
                    + " denies reading ACLs, so Slipway's user is not among its super.users"))
        .stream()
        .filter(acl -> isManaged(acl.principal()))
        .map(UserSynchronizer::binding)
        .filter(acl -> !isKept(acl))
        .collect(Collectors.toSet());
  }

  private static AclBinding binding(SecurityRequests.Acl acl) {
    return new AclBinding(
        new ResourcePattern(
            ResourceType.fromCode(acl.resourceType()),
            acl.name(),
            PatternType.fromCode(acl.patternType())),
        new AccessControlEntry(
            acl.principal(),
            acl.host(),
            AclOperation.fromCode(acl.operation()),
            AclPermissionType.fromCode(acl.permissionType())));
  }

  private static AclBinding binding(String principal, AclPlan acl) {
    return new AclBinding(
        new ResourcePattern(
            ResourceType.valueOf(acl.resource()),
            acl.name(),
            acl.isPrefix() ? PatternType.PREFIXED : PatternType.LITERAL),
        new AccessControlEntry(
            USER + principal,
            acl.host(),
            AclOperation.valueOf(acl.operation()),
            acl.isDenied() ? AclPermissionType.DENY : AclPermissionType.ALLOW));
  }

  private Map<QuotaEntity, Map<String, Double>> managedQuotas() {
    Map<QuotaEntity, Map<String, Double>> existing = new HashMap<>();
    kafka
        .await(kafka.admin().describeClientQuotas(ClientQuotaFilter.all()).entities())
        .forEach((entity, quotas) -> existing.put(QuotaEntities.of(entity), quotas));
    existing
        .keySet()
        .removeIf(entity ->
            !managed.contains(USER + entity.word())
                && entity.onlyUser().filter(user -> isManaged(USER + user)).isEmpty());
    return existing;
  }

  /** Returns the planned quotas, and empty ones for the existing entities that have none. */
  private Map<QuotaEntity, Map<String, Double>> plannedQuotas(
      Map<QuotaEntity, Map<String, Double>> existing) {
    Map<QuotaEntity, Map<String, Double>> wanted = new LinkedHashMap<>();
    existing.keySet().forEach(entity -> wanted.put(entity, Map.of()));
    wanted.putAll(SharedPermissions.quotas(update.plan()));
    wanted.keySet().removeIf(entity -> !isInScope.test(entity.onlyUser().orElseGet(entity::word)));
    return wanted;
  }

  private void alterQuotas() {
    Map<QuotaEntity, Map<String, Double>> existing = managedQuotas();
    List<ClientQuotaAlteration> changes = new ArrayList<>();
    plannedQuotas(existing)
        .forEach((entity, quotas) -> {
          Map<String, Double> before = existing.getOrDefault(entity, Map.of());
          if (!before.equals(quotas)) {
            changes.add(
                new ClientQuotaAlteration(
                    QuotaEntities.inKafka(entity),
                    Stream.concat(before.keySet().stream(), quotas.keySet().stream())
                        .distinct()
                        .map(name -> new ClientQuotaAlteration.Op(name, quotas.get(name)))
                        .toList()));
          }
        });
    kafka.inBatches(
        changes,
        quota -> quota.ops().size(),
        batch -> kafka.admin().alterClientQuotas(batch).all());
  }

  private static Set<AclPlan> plans(Set<AclBinding> acls) {
    return acls.stream().map(AclPlans::of).collect(Collectors.toSet());
  }
}
