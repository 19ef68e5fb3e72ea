package dev.slipway.verify.internal.admin;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.probe.BrokerSecurity;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.user.QuotaEntity;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.Secrets;
import dev.slipway.core.plan.AclPlan;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity.MutualTls;
import dev.slipway.core.plan.UserPlan;
import dev.slipway.core.probe.SecurityRequests;
import dev.slipway.core.probe.UserUpdate;
import dev.slipway.verify.internal.request.Batches;
import dev.slipway.verify.internal.request.KafkaErrors;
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
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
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
  private static final int ITERATIONS = 4096;

  /** The number of users whose passwords are tried at the same time. */
  private static final int LOGINS = 8;

  private final Admin admin;
  private final UserUpdate update;
  private final ClusterPlan cluster;
  private final List<UserPlan> users;
  private final Set<String> managed = new HashSet<>(Set.of(USER + UserPlan.ANONYMOUS));
  private final Set<AclBinding> acls = new HashSet<>();

  UserSynchronizer(Admin admin, UserUpdate update) {
    this.admin = admin;
    this.update = update;
    this.cluster = update.plan().cluster();
    this.users = update.plan().allUsers();
    Stream.concat(
            update.formerPrincipals().stream(), SharedPermissions.managed(update.plan()).stream())
        .forEach(principal -> managed.add(USER + principal));
    users.forEach(user -> user.acls().forEach(acl -> acls.add(binding(user.principal(), acl))));
    SharedPermissions.acls(update.plan().spec())
        .forEach(acl -> acls.add(binding(SharedPermissions.EVERY_USER, acl)));
  }

  /**
   * Returns the changes of ACLs, passwords and quotas.
   *
   * @param logsIn whether existing passwords are checked
   */
  List<Delta> changes(boolean logsIn) throws ExecutionException, TimeoutException, IOException {
    List<Delta> deltas = new ArrayList<>(Delta.ofAcls(plans(managedAcls()), plans(acls)));
    var existing = KafkaAdmin.answer(admin.describeUserScramCredentials().all());
    for (UserScramCredentialAlteration change : passwordChanges(existing, logsIn)) {
      deltas.add(
          Delta.of(
              new Subject.Password(USER + change.user()),
              "password",
              existing.containsKey(change.user()) ? Secrets.MASK : null,
              change instanceof UserScramCredentialUpsertion ? Secrets.MASK : null));
    }
    Map<QuotaEntity, Map<String, Double>> quotas = managedQuotas();
    plannedQuotas(quotas)
        .forEach(
            (entity, planned) ->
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
  void ensure(Deadline deadline) throws ExecutionException, TimeoutException, IOException {
    alterQuotas();
    List<UserScramCredentialAlteration> passwords = passwordChanges();
    // Kafka refuses two changes of the same user in one request.
    alter(passwords);
    Set<AclBinding> existing = aclsOf(firstBroker());
    if (existing.equals(acls) && passwords.isEmpty()) {
      return;
    }
    replaceAcls(existing);
    // Brokers apply passwords in the order of their changes.
    Optional<String> last =
        passwords.stream()
            .filter(UserScramCredentialUpsertion.class::isInstance)
            .map(UserScramCredentialAlteration::user)
            .reduce((first, next) -> next);
    for (BrokerPlan broker : cluster.brokers()) {
      if (!deadline.until(
          CHECK_INTERVAL,
          () ->
              aclsOf(broker.id()).equals(acls)
                  && (last.isEmpty() || acceptsPassword(broker.id(), last.get()).orElse(true)))) {
        throw new TimeoutException(
            "broker " + broker.id() + " doesn't apply the ACLs and passwords of the users");
      }
    }
  }

  /** Carries out the changes through the brokers that run, and waits for none of them. */
  void ensurePermissions() throws ExecutionException, TimeoutException, IOException {
    replaceAcls(managedAcls());
    alterQuotas();
    // Deletions need no login, for which the brokers may lack the listener.
    alter(passwordDeletions(KafkaAdmin.answer(admin.describeUserScramCredentials().all())));
    alter(
        passwordChanges().stream().filter(UserScramCredentialUpsertion.class::isInstance).toList());
  }

  private Set<AclBinding> managedAcls() throws ExecutionException, TimeoutException {
    return KafkaAdmin.answer(admin.describeAcls(AclBindingFilter.ANY).values()).stream()
        .filter(acl -> isManaged(acl.entry().principal()))
        .collect(Collectors.toSet());
  }

  /** Sends changes of passwords. A request can have only one for each user. */
  private void alter(List<UserScramCredentialAlteration> changes)
      throws ExecutionException, TimeoutException {
    Map<String, Integer> counts = new HashMap<>();
    Map<Integer, List<UserScramCredentialAlteration>> rounds = new TreeMap<>();
    changes.forEach(
        change ->
            rounds
                .computeIfAbsent(
                    counts.merge(change.user(), 1, Integer::sum), round -> new ArrayList<>())
                .add(change));
    for (List<UserScramCredentialAlteration> round : rounds.values()) {
      // The client hashes each password before it sends the request.
      for (List<UserScramCredentialAlteration> batch : Batches.of(round, change -> 10)) {
        KafkaAdmin.answer(admin.alterUserScramCredentials(batch).all());
      }
    }
  }

  private void replaceAcls(Set<AclBinding> existing) throws ExecutionException, TimeoutException {
    // New ACLs come first, since they may replace those that running clients need. Denials come
    // before the permissions that they limit.
    for (List<AclBinding> batch :
        Batches.of(
            without(acls, existing)
                .sorted(
                    Comparator.comparing(
                        acl -> acl.entry().permissionType() != AclPermissionType.DENY))
                .toList())) {
      KafkaAdmin.answer(admin.createAcls(batch).all());
    }
    for (List<AclBinding> batch :
        Batches.of(
            without(existing, acls)
                .sorted(
                    Comparator.comparing(
                        acl -> acl.entry().permissionType() == AclPermissionType.DENY))
                .toList())) {
      KafkaAdmin.answer(admin.deleteAcls(batch.stream().map(AclBinding::toFilter).toList()).all());
    }
  }

  /** Returns the first planned broker that is registered. */
  private int firstBroker() throws ExecutionException, TimeoutException {
    return KafkaAdmin.answer(admin.describeCluster().nodes()).stream()
        .map(Node::id)
        .filter(cluster.brokerIds()::contains)
        .min(Integer::compare)
        .orElseThrow(() -> new TimeoutException("no planned broker is registered"));
  }

  private boolean isManaged(String principal) {
    return update.plan().spec().deleteOtherUsers() || managed.contains(principal);
  }

  private static <T> Stream<T> without(Set<T> all, Set<T> others) {
    return all.stream().filter(one -> !others.contains(one));
  }

  private BrokerSecurity requests(int broker, ListenerPlan listener, String user) {
    return BrokerSecurity.of(update.access(), broker, listener, update.access().as(user, listener));
  }

  private Set<AclBinding> aclsOf(int broker) throws IOException {
    return requests(broker, cluster.interBrokerListener(), MutualTls.ADMIN)
        .acls()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "broker "
                        + broker
                        + " denies reading ACLs (expected: Slipway is a super user)"))
        .stream()
        .filter(acl -> isManaged(acl.principal()))
        .map(UserSynchronizer::binding)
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

  /**
   * Checks a password by a login, since Kafka doesn't return it. The result is empty while no
   * listener for passwords has an address.
   */
  private Optional<Boolean> acceptsPassword(int broker, String user) throws IOException {
    for (ListenerPlan listener : cluster.listeners()) {
      if (listener.security().accepts(Authentication.SCRAM_SHA_512)
          && !cluster.broker(broker).listener(listener.kafkaName()).advertised().comesLater()) {
        return Optional.of(requests(broker, listener, user).authenticates());
      }
    }
    return Optional.empty();
  }

  private List<UserScramCredentialAlteration> passwordChanges()
      throws ExecutionException, TimeoutException, IOException {
    return passwordChanges(KafkaAdmin.answer(admin.describeUserScramCredentials().all()), true);
  }

  private List<UserScramCredentialAlteration> passwordChanges(
      Map<String, UserScramCredentialsDescription> existing, boolean logsIn)
      throws ExecutionException, TimeoutException, IOException {
    List<UserScramCredentialAlteration> changes = passwordDeletions(existing);
    List<String> stored =
        users.stream()
            .map(UserPlan::name)
            .filter(user -> update.password(user).isPresent() && existing.containsKey(user))
            .toList();
    Set<String> accepted =
        logsIn && !stored.isEmpty() ? accepted(stored, firstBroker()) : Set.copyOf(stored);
    for (UserPlan user : users) {
      Optional<String> password = update.password(user.name());
      if (password.isPresent() && !accepted.contains(user.name())) {
        changes.add(
            new UserScramCredentialUpsertion(
                user.name(),
                new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, ITERATIONS),
                password.get()));
      }
    }
    return changes;
  }

  private List<UserScramCredentialAlteration> passwordDeletions(
      Map<String, UserScramCredentialsDescription> existing) {
    Map<String, UserScramCredentialsDescription> former = new TreeMap<>(existing);
    users.stream()
        .map(UserPlan::name)
        .filter(user -> update.password(user).isPresent())
        .forEach(former::remove);
    former.keySet().removeIf(user -> !isManaged(USER + user));
    List<UserScramCredentialAlteration> deletions = new ArrayList<>();
    former.forEach(
        (user, stored) ->
            stored
                .credentialInfos()
                .forEach(
                    credential ->
                        deletions.add(
                            new UserScramCredentialDeletion(user, credential.mechanism()))));
    return deletions;
  }

  private Map<QuotaEntity, Map<String, Double>> managedQuotas()
      throws ExecutionException, TimeoutException {
    Map<QuotaEntity, Map<String, Double>> existing = new HashMap<>();
    KafkaAdmin.answer(admin.describeClientQuotas(ClientQuotaFilter.all()).entities())
        .forEach((entity, quotas) -> existing.put(QuotaEntities.of(entity), quotas));
    existing
        .keySet()
        .removeIf(
            entity ->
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
    return wanted;
  }

  private void alterQuotas() throws ExecutionException, TimeoutException {
    Map<QuotaEntity, Map<String, Double>> existing = managedQuotas();
    List<ClientQuotaAlteration> changes = new ArrayList<>();
    plannedQuotas(existing)
        .forEach(
            (entity, quotas) -> {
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
    for (List<ClientQuotaAlteration> batch : Batches.of(changes, quota -> quota.ops().size())) {
      KafkaAdmin.answer(admin.alterClientQuotas(batch).all());
    }
  }

  /** Returns the users whose passwords a broker accepts. */
  private Set<String> accepted(List<String> names, int broker)
      throws IOException, TimeoutException {
    ExecutorService threads = Executors.newFixedThreadPool(LOGINS);
    try {
      Map<String, Future<Optional<Boolean>>> logins = new LinkedHashMap<>();
      names.forEach(user -> logins.put(user, threads.submit(() -> acceptsPassword(broker, user))));
      Set<String> accepted = new HashSet<>();
      for (Map.Entry<String, Future<Optional<Boolean>>> login : logins.entrySet()) {
        if (login.getValue().get().orElse(false)) {
          accepted.add(login.getKey());
        }
      }
      return accepted;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      }
      throw new IOException(KafkaErrors.seen(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TimeoutException("interrupted");
    } finally {
      threads.shutdownNow();
    }
  }

  private static Set<AclPlan> plans(Set<AclBinding> acls) {
    return acls.stream()
        .map(
            acl ->
                new AclPlan(
                    acl.entry().principal().replaceFirst("^" + USER, ""),
                    acl.pattern().resourceType().name(),
                    acl.pattern().name(),
                    acl.pattern().patternType() == PatternType.PREFIXED,
                    acl.entry().operation().name(),
                    acl.entry().permissionType() == AclPermissionType.DENY,
                    acl.entry().host()))
        .collect(Collectors.toSet());
  }
}
