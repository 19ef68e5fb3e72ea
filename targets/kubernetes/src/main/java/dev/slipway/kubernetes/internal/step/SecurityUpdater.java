package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.IncompleteOperationException;
import dev.slipway.core.internal.admin.UserUpdate;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.credential.CertificateExpiry;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.security.CertificateReloader;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.security.StoredUsers;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.PortSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.credential.AcceptedPasswords;
import dev.slipway.kubernetes.internal.call.credential.CredentialSources;
import dev.slipway.kubernetes.internal.call.credential.CredentialStore;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.SkippedEntities;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.render.image.CredentialSecrets;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Compares and updates the credentials of a secured cluster, and the certificates and users of its
 * running brokers.
 */
public final class SecurityUpdater {
  /** The time in which a kubelet updates a mounted Secret several times. */
  private static final Duration RELOAD_LIMIT = Duration.ofMinutes(5);

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

  private final SecurityPlan plan;
  private final CredentialStore store;
  private final CredentialSources sources;
  private final StateStore annotations;
  private final ProgressTracker tracker;
  private final UpdateScope scope;
  private final SkippedEntities skipped;

  private SecurityUpdater(
      TargetContext target,
      SecurityPlan plan,
      ProgressTracker tracker,
      UnaryOperator<CredentialStore> source) {
    KubernetesWriter writer = target.writer();
    this.plan = plan;
    this.store =
        source.apply(
            new CredentialStore(
                writer, plan, credentials -> metrics(target, plan, credentials, tracker)));
    this.sources = new CredentialSources(writer, plan, store);
    this.annotations = target.state();
    this.tracker = tracker;
    this.scope = target.admission().updateScope();
    this.skipped = target.skipped();
  }

  /** Returns the updater of a cluster; empty if it isn't secured. */
  public static Optional<SecurityUpdater> of(
      TargetContext target, ClusterPlan cluster, ProgressTracker tracker) {
    return SecurityPlan.of(cluster)
        .map(plan -> new SecurityUpdater(target, plan, tracker, store -> store));
  }

  /** Returns an updater that only compares, with the Secrets that were read for a difference. */
  public static Optional<SecurityUpdater> comparing(
      TargetContext target, Difference difference, ProgressTracker tracker) {
    return SecurityPlan.of(difference.rendered().plan())
        .map(plan ->
            new SecurityUpdater(target, plan, tracker, store -> store.in(difference.observed())));
  }

  private static Map<String, String> metrics(
      TargetContext target, SecurityPlan plan, Credentials credentials, ProgressTracker tracker) {
    if (plan.cluster()
        .workload(NodeRole.BROKER)
        .flatMap(brokers -> brokers.port(MonitoringPlan.PORT))
        .isEmpty()) {
      return Map.of();
    }
    if (plan.cluster().spec().monitoring().flatMap(MonitoringSpec::rulesConfigMap).isPresent()
        && plan.cluster().monitoring().flatMap(MonitoringPlan::rules).isEmpty()) {
      tracker.warn(
          "security",
          "the ConfigMap with the rules for metrics is missing or has a mistake, so the brokers keep their rules");
      return Map.of();
    }
    CertificateExpiry first = CertificateExpiry.of(plan, credentials).get(0);
    return target
        .providers()
        .monitoring()
        .certificateMetrics(plan.cluster(), first.owner(), first.due());
  }

  private Credentials complete(Credentials stored, Instant now) {
    Credentials complete = sources.complete(stored, now);
    skipped.addAll(sources.skipped(), tracker);
    return complete;
  }

  /** Renews certificates in the Secrets that exist, and returns the changes. */
  private List<ChangeItem> writeCertificates(Credentials former, Instant now) {
    store
        .missingSecrets()
        .forEach((user, secret) ->
            skipped.addAll(
                List.of(
                    SkippedEntities.user(
                        user,
                        "Its Secret " + secret + " is missing.",
                        "restore the Secret, or deploy the stored specification, which issues new credentials")),
                tracker));
    return store.writeCertificates(former.with(complete(former, now).files()));
  }

  /** Returns what {@link #issue} would store. Nothing is changed. */
  IssuedCredentials preview(KubernetesAccess access) {
    Credentials stored = store.read();
    List<ChangeItem> pending = sources.pendingCertificates();
    Credentials next = pending.isEmpty() ? complete(stored, Instant.now()) : stored;
    AcceptedPasswords planned = users(next, access);
    Map<String, String> present = storedPasswords();
    Set<String> withSource =
        plan.spec().users().stream()
            .filter(user -> user.passwordSecret().isPresent())
            .map(UserSpec::name)
            .collect(Collectors.toSet());
    Set<String> generated = new HashSet<>();
    Map<String, Boolean> given = new HashMap<>();
    Set<String> unaccepted = new HashSet<>();
    for (UserPlan user : plan.allUsers()) {
      String name = user.name();
      if (!present.containsKey(name) && !withSource.contains(name)) {
        generated.add(name);
      } else if (planned
          .password(name)
          .filter(password -> !password.equals(present.get(name)))
          .isPresent()) {
        given.put(name, planned.wasAccepted(name));
      } else if (!planned.wasAccepted(name)) {
        unaccepted.add(name);
      }
    }
    return new IssuedCredentials(
        pending.isEmpty() ? store.changes(next) : pending,
        generated,
        given,
        unaccepted,
        !stored.hasCa(plan.spec().caGeneration()));
  }

  /**
   * Returns the listeners of running brokers that present other certificates than the stored ones.
   */
  public List<ChangeItem> certificateChanges(KubernetesAccess access, ClusterAdmin admin) {
    Credentials stored = store.read();
    List<ChangeItem> changes = new ArrayList<>();
    if (plan.tlsListeners().stream()
        .allMatch(listener -> stored.find(SecurityPlan.keyStore(listener)).isPresent())) {
      new CertificateReloader(plan, access, admin)
          .differences(stored)
          .forEach((listener, reason) -> changes.add(certificateChange(listener, reason)));
    }
    return changes;
  }

  private static ChangeItem certificateChange(String listener, String reason) {
    return ChangeItem.of(
        Action.PATCH,
        new ChangeSubject.Named("listener", listener),
        ChangeReason.DESCRIBED.of(reason));
  }

  /**
   * Returns the changes of ACLs, passwords and quotas.
   *
   * @param logsIn whether the brokers have the planned listeners, so that passwords can be checked
   */
  public List<Delta> userChanges(KubernetesAccess access, ClusterAdmin admin, boolean logsIn) {
    return admin.userChanges(storedUsers(access), logsIn);
  }

  /** Returns the users in the scope of the call, with the passwords in their Secrets. */
  UserUpdate storedUsers(KubernetesAccess access) {
    return annotations.admission().restrict(users(store.read(), access));
  }

  /** Sets the stored passwords of some users, and waits for no broker. */
  void setPasswords(Set<String> names, KubernetesAccess access) {
    try (ClusterAdmin admin = access.admin()) {
      admin.setPasswords(annotations.admission().restrict(beginChange(access)), names);
    }
  }

  /** Returns the passwords in the Secrets, by user. */
  public Map<String, String> storedPasswords() {
    Credentials stored = store.read();
    Map<String, String> passwords = new HashMap<>();
    for (UserPlan user : plan.allUsers()) {
      stored
          .find(user.name() + Credentials.PASSWORD)
          .filter(password -> !password.isEmpty())
          .ifPresent(password -> passwords.put(user.name(), password));
    }
    return passwords;
  }

  /**
   * Stores the credentials that are missing or due, and returns the former ones. Those that the
   * plan doesn't need are kept for the running brokers.
   */
  Credentials issue() {
    sources.awaitCertificates(tracker);
    Credentials former = store.read();
    store.write(former.with(complete(former, Instant.now()).files()));
    return former;
  }

  /**
   * Renews the certificates, and returns their serial numbers by listener when the running brokers
   * present them.
   */
  public Map<String, BigInteger> renew(KubernetesAccess access) {
    requireCas();
    sources.awaitCertificates(tracker);
    Credentials former = store.read();
    writeCertificates(former, Instant.MAX);
    return withBrokers(access, admin -> reload(former, access, admin));
  }

  /**
   * Updates the certificates and the users of all brokers.
   *
   * @param former the credentials before this deployment
   */
  void update(Credentials former, KubernetesAccess access) {
    // The addresses of Kubernetes nodes may be known only now that the pods run.
    sources.awaitCertificates(tracker);
    store.write(complete(store.read(), Instant.now()));
    recordPrincipals();
    withBrokers(
        access,
        admin -> {
          RegisteredBrokers.await(
              plan.cluster().name(), plan.cluster().brokers().size(), admin, tracker);
          reload(former, access, admin);
          new CertificateReloader(plan, access, admin).deleteStoredPaths();
          ensureUsers(access, admin);
          registerTemporaryListeners(access, admin);
          return true;
        });
    forgetPrincipals();
    tracker.report("security", "all brokers have their certificates and users");
  }

  /** Sets the stored ACLs, passwords and quotas again, after the loss of the metadata. */
  void restoreUsers(KubernetesAccess access) {
    withBrokers(
        access,
        admin -> {
          ensureUsers(access, admin);
          return true;
        });
  }

  private void ensureUsers(KubernetesAccess access, ClusterAdmin admin) {
    AcceptedPasswords users = beginChange(access);
    admin.ensureUsers(annotations.admission().restrict(users), tracker.left());
    annotations.write(StateField.PASSWORDS, users.recordedWith(scope::hasPrincipal));
  }

  /**
   * Sets the ACLs, passwords and quotas through the brokers that run. A failure is only reported,
   * since the deployment may repair them.
   */
  void updatePermissions(KubernetesAccess access) {
    recordPrincipals();
    try (ClusterAdmin admin = access.admin()) {
      admin.ensurePermissions(annotations.admission().restrict(beginChange(access)));
      tracker.report(
          "security", "the permissions are set, without waiting for the rest of the deployment");
    } catch (KafkaRequestException e) {
      tracker.report(
          "security",
          "the permissions can't be set yet, so a later step tries again: " + e.getMessage());
    }
  }

  /**
   * Returns the users as {@link #updateUsers} would set them, and throws if a credential can't be
   * issued. Nothing is changed.
   */
  public UserUpdate previewUsers(KubernetesAccess access) {
    requireCas();
    return users(sources.completeUsers(store.read()), access);
  }

  /**
   * Issues the credentials of some users, and records what Kafka has accepted.
   *
   * @param inKafka sets the ACLs, passwords and quotas in the scope of the call
   */
  public void updateUsers(
      Set<String> changed, KubernetesAccess access, Consumer<UserUpdate> inKafka) {
    requireCas();
    store.writeUsers(sources.completeUsers(store.read()), changed);
    recordPrincipals();
    AcceptedPasswords users = beginChange(access);
    inKafka.accept(users);
    annotations.write(StateField.PASSWORDS, users.recordedWith(scope::hasPrincipal));
    forgetPrincipals();
  }

  /** Removes the principals in the scope from the record if the plan no longer has them. */
  private void forgetPrincipals() {
    Set<String> principals = new HashSet<>(annotations.read(StateField.PRINCIPALS));
    principals.removeIf(scope::hasPrincipal);
    principals.addAll(SharedPermissions.managed(plan));
    annotations.write(StateField.PRINCIPALS, principals);
  }

  private void recordPrincipals() {
    Set<String> principals = new HashSet<>(annotations.read(StateField.PRINCIPALS));
    principals.addAll(SharedPermissions.managed(plan));
    annotations.write(StateField.PRINCIPALS, principals);
  }

  private Map<String, BigInteger> reload(
      Credentials former, KubernetesAccess access, ClusterAdmin admin) {
    store.refreshPods();
    return new CertificateReloader(plan, access, admin)
        .reload(
            store.read(),
            former,
            restored -> {
              store.writeCertificates(restored);
              store.refreshPods();
            },
            Collections.min(List.of(RELOAD_LIMIT, tracker.left())));
  }

  /**
   * Stores the controllers' temporary listeners in the quorum, to which the next stage of a
   * migration may connect.
   */
  private void registerTemporaryListeners(KubernetesAccess access, ClusterAdmin admin) {
    if (plan.spec().migrationStage() == 0
        || !(plan.cluster().quorum() instanceof QuorumPlan.Kraft kraft && kraft.canChange())) {
      return;
    }
    UpdateVoters.ensureMembers(admin, plan.cluster(), tracker);
    Optional<String> incomplete =
        tracker
            .deadline()
            .poll(
                Duration.ofMillis(500),
                () -> access.quorum(kraft.voters(), RESPONSE_TIMEOUT).whyNotWhole(),
                Optional::isEmpty);
    if (incomplete.isPresent()) {
      throw new IncompleteOperationException(incomplete.get());
    }
    // The workload with the controllers is the first one.
    int regular =
        NodeLayout.of(plan.cluster().spec(), plan.cluster().workloads().get(0).role())
            .port(PortSpec.Use.CONTROLLER);
    admin.ensureMemberListeners(
        kraft.voters(),
        Map.of(
            "CONTROLLER",
            regular,
            SecurityPlan.MIGRATION_CONTROLLER,
            SecurityPlan.MIGRATION_CONTROLLER_PORT),
        tracker.left());
  }

  private <T> T withBrokers(KubernetesAccess access, Function<ClusterAdmin, T> work) {
    try (ClusterAdmin admin = access.admin()) {
      return tracker.whenBrokersRespond("security", () -> work.apply(admin));
    } catch (KafkaRequestException e) {
      throw new NotReadyException(
          e.code(),
          "Cluster '"
              + plan.cluster().name()
              + "': "
              + e.getMessage()
              + "\n  fix: deploy again to continue",
          List.of(),
          e);
    }
  }

  /** Returns the users, after removing the passwords that they no longer have from the record. */
  private AcceptedPasswords beginChange(KubernetesAccess access) {
    AcceptedPasswords users = users(store.read(), access);
    annotations.write(StateField.PASSWORDS, users.recordedWith(user -> false));
    return users;
  }

  private AcceptedPasswords users(Credentials stored, KubernetesAccess access) {
    return new AcceptedPasswords(
        new StoredUsers(plan, stored, annotations.read(StateField.PRINCIPALS), access),
        annotations.read(StateField.PASSWORDS));
  }

  /**
   * Renews the certificates that are due, reads the signing keys, and returns the changes.
   * Passwords stay.
   */
  public List<ChangeItem> renewDue(KubernetesAccess access) {
    requireCas();
    sources.awaitCertificates(tracker);
    Credentials former = store.read();
    List<ChangeItem> changes = new ArrayList<>(writeCertificates(former, Instant.now()));
    withBrokers(
        access,
        admin -> {
          Map<String, String> outdated =
              new CertificateReloader(plan, access, admin).differences(store.read());
          outdated.forEach((object, reason) -> changes.add(certificateChange(object, reason)));
          return outdated.isEmpty() ? Map.of() : reload(former, access, admin);
        });
    return changes;
  }

  private void requireCas() {
    if (!plan.caGenerations().stream().allMatch(store.read()::hasCa)) {
      throw new ApplyException(
          FailureCode.CREDENTIALS_UNAVAILABLE,
          "Secret "
              + new CredentialSecrets(plan).ofCas()
              + " is missing or outdated. Certificates can't be issued without the CA that the running nodes trust\n  fix: restore this Secret from a backup");
    }
  }
}
