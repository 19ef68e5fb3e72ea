package dev.slipway.kubernetes.internal.call.credential;

import dev.slipway.core.internal.credential.CipherSuites;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.security.CredentialIssuer;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.security.GivenCertificate;
import dev.slipway.core.internal.trust.CertificateAuthority;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.observe.ServiceAccountTokens;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.SkippedEntities;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.render.image.CredentialSecrets;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Collects the credentials that a cluster is to have: from its CA, from given Secrets, from
 * cert-manager and from the API server.
 */
public final class CredentialSources {
  private final KubernetesWriter writer;
  private final KubernetesClient client;
  private final SecurityPlan plan;
  private final CertificateHosts hosts;
  private final String namespace;
  private final CredentialStore store;
  private final Set<Problem> skipped = new LinkedHashSet<>();

  public CredentialSources(KubernetesWriter writer, SecurityPlan plan) {
    this(writer, plan, new CredentialStore(writer, plan));
  }

  /** Creates sources that share what a store has read. */
  public CredentialSources(KubernetesWriter writer, SecurityPlan plan, CredentialStore store) {
    this.store = store;
    this.writer = writer;
    this.client = writer.client();
    this.plan = plan;
    this.hosts = new CertificateHosts(client, plan);
    this.namespace = PodNames.namespace(plan.cluster(), NodeRole.BROKER);
  }

  /**
   * Throws if a source is missing or invalid. A user that is as in the deployed specification can
   * keep its password. Nothing is changed.
   */
  public void requirePossible(ExistingObjects observed, Optional<ClusterSpec> deployed) {
    CertificateAuthority.Factory.load();
    CaReplacementCheck.run(plan, observed, store.in(observed).read());
    tokenKeys();
    new GivenCas(client, plan, namespace).files(Credentials.NONE, Credentials.NONE);
    Set<UserSpec> unchanged =
        deployed.flatMap(ClusterSpec::security).stream()
            .flatMap(security -> security.users().stream())
            .collect(Collectors.toSet());
    givenPasswords().read(user -> !unchanged.contains(user));
    for (ListenerPlan listener : plan.tlsListeners()) {
      object(listener)
          .ifPresentOrElse(
              CertificateObject::requirePossible, () -> readGivenCertificate(listener));
    }
  }

  /** Returns the Certificates that cert-manager has to issue. */
  public List<ChangeItem> pendingCertificates() {
    List<ChangeItem> changes = new ArrayList<>();
    forEachObject((object, names) ->
        object
            .whyNotIssued(names)
            .ifPresent(reason ->
                changes.add(
                    ChangeItem.of(
                        Action.PATCH,
                        new ChangeSubject.Resource(object.ref()),
                        ChangeReason.DESCRIBED.of(reason)))));
    return changes;
  }

  /** Waits until cert-manager has issued all Certificates. */
  public void awaitCertificates(ProgressTracker tracker) {
    forEachObject((object, names) -> object.issue(names, tracker));
  }

  private void forEachObject(BiConsumer<CertificateObject, Set<String>> action) {
    for (ListenerPlan listener : plan.tlsListeners()) {
      object(listener)
          .filter(object -> hasAddress(listener))
          .ifPresent(object -> action.accept(object, hosts.all(listener)));
    }
  }

  /**
   * Checks whether a certificate can be requested. Until then, brokers start with one of the
   * cluster's CA.
   */
  private boolean hasAddress(ListenerPlan listener) {
    return !hosts.all(listener).isEmpty();
  }

  /**
   * Returns the complete credentials, with those stored ones that are still valid at a time. A user
   * whose given password can't be read keeps the stored one, and gets no other.
   */
  public Credentials complete(Credentials stored, Instant now) {
    return complete(stored, now, givenPasswords().read(user -> false));
  }

  /** Returns the complete credentials for a change of users, which must have their passwords. */
  public Credentials completeUsers(Credentials stored) {
    return complete(stored, Instant.now(), givenPasswords().read(user -> true));
  }

  /** Returns the warnings about the users whose given passwords could not be read. */
  public List<Problem> skipped() {
    return List.copyOf(skipped);
  }

  private GivenPasswords givenPasswords() {
    UpdateScope scope = writer.admission().updateScope();
    return new GivenPasswords(
        client,
        plan,
        namespace,
        plan.spec().users().stream().filter(user -> scope.hasUser(user.name())).toList());
  }

  private Credentials complete(Credentials stored, Instant now, GivenPasswords.Result given) {
    Map<String, String> files = new HashMap<>(issue(stored.with(given.files()), now).files());
    given
        .missing()
        .forEach((user, reason) -> {
          skipped.add(
              SkippedEntities.user(
                  user, reason + " The user keeps its password.", GivenPasswords.fix()));
          files.compute(
              user + Credentials.PASSWORD, (file, issued) -> stored.find(file).orElse(null));
        });
    return new Credentials(files);
  }

  private Credentials issue(Credentials stored, Instant now) {
    try {
      Credentials issued =
          new CredentialIssuer(plan, stored, store.validAt(now), now)
              .run(hosts::all, this::readGivenCertificate);
      return issued
          .with(tokenKeys())
          .with(new GivenCas(client, plan, namespace).files(issued, stored));
    } catch (IllegalArgumentException e) {
      throw new ApplyException(
          FailureCode.CREDENTIALS_UNAVAILABLE,
          "Secret "
              + namespace
              + "/"
              + new CredentialSecrets(plan).ofCas()
              + " has unusable CA data: "
              + e.getMessage()
              + "\n  fix: restore the Secret from a backup",
          e);
    }
  }

  private Map<String, String> tokenKeys() {
    return plan.storesSigningKeys()
        ? Map.of(SecurityPlan.TOKEN_KEYS, new ServiceAccountTokens(client).keys())
        : Map.of();
  }

  private Optional<CertificateObject> object(ListenerPlan listener) {
    return new CredentialSecrets(plan)
        .ofCertManager(listener)
        .map(name ->
            new CertificateObject(
                writer,
                namespace,
                name,
                plan.spec().listener(listener.name()),
                suites(listener).filter(suites -> !suites.fit("RSA")).isPresent()));
  }

  private Optional<CipherSuites> suites(ListenerPlan listener) {
    return CipherSuites.ofListener(
        plan.cluster().spec().kafka().settings(), SecurityPlan.prefix(listener));
  }

  private Optional<GivenCertificate> readGivenCertificate(ListenerPlan listener) {
    return plan.spec()
        .listener(listener.name())
        .certificate()
        .or(() ->
            object(listener).filter(object -> hasAddress(listener)).map(CertificateObject::name))
        .map(secret -> read(secret, listener));
  }

  private GivenCertificate read(String name, ListenerPlan listener) {
    Map<String, String> secret =
        CredentialStore.texts(client.secrets().inNamespace(namespace).withName(name).get());
    String key = secret.get("tls.key");
    String chain = secret.get("tls.crt");
    try {
      if (key == null || chain == null) {
        throw new IllegalArgumentException(
            SecretKeys.describe(secret) + ". It must have tls.crt and tls.key");
      }
      GivenCertificate certificate =
          GivenCertificate.of(
              CertificateAuthority.Factory.load().toPkcs8(key),
              chain,
              secret.getOrDefault("ca.crt", ""),
              hosts.required(listener));
      Optional<CipherSuites> unusable =
          suites(listener).filter(suites -> !suites.fit(certificate.algorithm()));
      if (unusable.isPresent()) {
        throw new IllegalArgumentException(
            "the certificate has a key for "
                + certificate.algorithm()
                + ", which fits no cipher suite in "
                + unusable.get().setting());
      }
      return certificate;
    } catch (IllegalArgumentException e) {
      throw UnusableSecret.of(plan, listener, namespace + "/" + name, "their certificates", e);
    }
  }
}
