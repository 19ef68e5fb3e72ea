package dev.slipway.kubernetes.internal.call.credential;

import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.security.CredentialIssuer;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import dev.slipway.kubernetes.internal.change.json.JsonLeaves;
import dev.slipway.kubernetes.internal.render.image.CredentialSecrets;
import dev.slipway.kubernetes.internal.render.image.SecretData;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the credentials of a cluster in its Secrets. The Secrets of users have the keys
 * that Strimzi uses, and {@link ClientProperties}.
 *
 * <p>A store lists the Secrets once, and then sees only its own changes. Use one for each step.
 */
public final class CredentialStore {
  static final String CERTIFICATE = "user.crt";
  static final String KEY = "user.key";
  private static final String STORE = "user.p12";
  private static final String STORE_PASSWORD = "user.password";
  static final String PASSWORD = "password";

  static final String JAAS = "sasl.jaas.config";
  private static final String METRICS_PREFIX = "metrics_";
  private static final String VERSION = "slipway.dev/certificates-version";

  /** The uses of the contents of Secrets. */
  private enum Purpose {
    COMPARE,
    WRITE,
    WRITE_WITHOUT_PASSWORDS
  }

  /** A Secret with its decoded data. */
  private record Stored(Secret secret, Map<String, String> texts) {
    Stored(Secret secret) {
      this(secret, SecretData.texts(secret));
    }
  }

  private final KubernetesWriter writer;
  private final KubernetesClient client;
  private final SecurityPlan plan;
  private final CredentialSecrets names;

  private final Function<Credentials, Map<String, String>> metrics;
  private final Supplier<Stream<Secret>> secrets;
  private @Nullable Map<String, Stored> listed;
  private @Nullable Map<String, UserPlan> users;

  public CredentialStore(KubernetesWriter writer, SecurityPlan plan) {
    this(writer, plan, credentials -> Map.of());
  }

  /**
   * Creates a store that also writes.
   *
   * @param metrics returns the files with which brokers report the validity of certificates
   */
  public CredentialStore(
      KubernetesWriter writer,
      SecurityPlan plan,
      Function<Credentials, Map<String, String>> metrics) {
    this(
        writer,
        plan,
        metrics,
        () ->
            PodNames.namespaces(plan.cluster()).stream()
                .flatMap(namespace ->
                    PagedList.of(
                        writer
                            .client()
                            .secrets()
                            .inNamespace(namespace)
                            .withLabels(Ownership.selector(plan.cluster().name())))
                        .stream()));
  }

  private CredentialStore(
      KubernetesWriter writer,
      SecurityPlan plan,
      Function<Credentials, Map<String, String>> metrics,
      Supplier<Stream<Secret>> secrets) {
    this.secrets = secrets;
    this.metrics = metrics;
    this.writer = writer;
    this.client = writer.client();
    this.plan = plan;
    this.names = new CredentialSecrets(plan);
  }

  /** Returns a store for a comparison, which uses the Secrets that are listed already. */
  public CredentialStore in(ExistingObjects observed) {
    return new CredentialStore(writer, plan, metrics, () -> observed.all(Secret.class));
  }

  /** Reads all credentials. Those of missing Secrets are left out. */
  public Credentials read() {
    Map<String, String> files = new HashMap<>();
    users().forEach((secret, user) -> files.putAll(filesOf(user.name(), data(secret))));
    files.putAll(data(names.ofNodes(NodeRole.BROKER)));
    files.putAll(data(names.ofCas()));
    return new Credentials(files);
  }

  /** Reads the credentials of one user, with the CAs that it trusts. */
  public Credentials read(String user) {
    return new Credentials(filesOf(user, texts(secret(names.ofUser(user)).get())));
  }

  /**
   * Returns the certificates of users that are unchanged since their check, and aren't due at a
   * time.
   */
  Credentials validAt(Instant now) {
    Map<String, String> files = new HashMap<>();
    users()
        .forEach((secret, user) ->
            due(secret)
                .filter(now::isBefore)
                .ifPresent(
                    due -> files.put(user.name() + Credentials.CERTIFICATE, pem(data(secret)))));
    return new Credentials(files);
  }

  private Optional<Instant> due(String secret) {
    return Optional.ofNullable(list().get(secret))
        .filter(stored -> stored.texts().containsKey(KEY))
        .flatMap(stored -> check(stored.texts()).due(stored.secret()));
  }

  private CertificateCheck check(Map<String, String> secret) {
    return new CertificateCheck(
        data(names.ofCas()).getOrDefault(issuingCa(plan), ""),
        secret.getOrDefault(KEY, ""),
        secret.getOrDefault(CERTIFICATE, ""));
  }

  /** Returns the name of the file with the CA that issues the certificates of users. */
  static String issuingCa(SecurityPlan plan) {
    return Credentials.CA_PREFIX
        + "clients_"
        + plan.spec().caGeneration()
        + Credentials.CERTIFICATE;
  }

  private static String pem(Map<String, String> secret) {
    return secret.getOrDefault(KEY, "") + secret.getOrDefault(CERTIFICATE, "");
  }

  private static Map<String, String> filesOf(String user, Map<String, String> secret) {
    Map<String, String> files = new HashMap<>(secret);
    files.keySet().retainAll(Set.of(Credentials.CLIENT_TRUST, SecurityPlan.ALL_CAS));
    files.put(user + Credentials.CERTIFICATE, pem(secret));
    files.put(user + Credentials.PASSWORD, password(secret.getOrDefault(PASSWORD, "")));
    return files;
  }

  /** Removes the line breaks with which a password from a file or a shell often ends. */
  static String password(String text) {
    int end = text.length();
    while (end > 0 && (text.charAt(end - 1) == '\n' || text.charAt(end - 1) == '\r')) {
      end--;
    }
    return text.substring(0, end);
  }

  /** Returns the Secrets that differ from these credentials, with the names of the keys. */
  public List<ChangeItem> changes(Credentials wanted) {
    List<ChangeItem> changes = new ArrayList<>();
    contents(wanted, Purpose.COMPARE)
        .forEach((name, content) -> {
          Set<String> keys = differing(data(name), content);
          if (!keys.isEmpty()) {
            changes.add(change(name, keys));
          }
        });
    return changes;
  }

  private ChangeItem change(String secret, Set<String> keys) {
    return ChangeItem.of(
        Action.PATCH,
        new ChangeSubject.Resource(new ResourceRef("Secret", namespace(secret), secret)),
        ChangeReason.OTHER_KEYS.of(String.join(", ", keys)));
  }

  /**
   * Writes the Secrets that differ, that of the CAs first. Their data has its own field manager, so
   * applying the manifests keeps it.
   */
  public void write(Credentials wanted) {
    update(contents(wanted, Purpose.WRITE));
  }

  /**
   * Makes the kubelets update the mounted Secrets of the brokers at once. Without the permission to
   * patch pods, that takes about a minute.
   */
  public void refreshPods() {
    Secret mounted = secret(names.ofNodes(NodeRole.BROKER)).require();
    String version = mounted.getMetadata().getResourceVersion();
    List<String> brokers = PodNames.nodes(plan.cluster(), NodeRole.BROKER);
    for (Pod pod :
        PagedList.of(
            client
                .pods()
                .inNamespace(mounted.getMetadata().getNamespace())
                .withLabels(Ownership.selector(plan.cluster().name())))) {
      if (!brokers.contains(pod.getMetadata().getName())
          || version.equals(pod.getMetadata().getAnnotations().get(VERSION))) {
        continue;
      }
      try {
        writer.mergeUnrendered(
            pod, Map.of("metadata", Map.of("annotations", Map.of(VERSION, version))));
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
          FactsReader.requireForbidden(e);
          return;
        }
      }
    }
  }

  /** Writes the Secrets of some users of applications. All others stay. */
  public void writeUsers(Credentials wanted, Set<String> changed) {
    Map<String, Map<String, String>> contents = contents(wanted, Purpose.WRITE);
    contents.keySet().retainAll(changed.stream().map(names::ofUser).collect(Collectors.toSet()));
    update(contents);
  }

  /**
   * Writes everything but passwords, which only a deployment sets in Kafka. The {@linkplain
   * #missingSecrets missing Secrets} of users are left out.
   */
  public List<ChangeItem> writeCertificates(Credentials wanted) {
    Map<String, Map<String, String>> contents = contents(wanted, Purpose.WRITE_WITHOUT_PASSWORDS);
    missingSecrets().values().forEach(contents::remove);
    return update(contents);
  }

  /** Returns the names of the missing or empty Secrets of applications' users, by user. */
  public Map<String, String> missingSecrets() {
    Map<String, String> missing = new TreeMap<>();
    plan.users().forEach(user -> missing.put(user.name(), names.ofUser(user.name())));
    missing.values().removeIf(secret -> !data(secret).isEmpty());
    return missing;
  }

  private List<ChangeItem> update(Map<String, Map<String, String>> contents) {
    List<ChangeItem> changes = new ArrayList<>();
    contents.forEach((name, content) -> {
      Set<String> keys = differing(data(name), content);
      if (!keys.isEmpty()) {
        Stored before = list().get(name);
        Secret secret = before == null ? secret(name).require() : before.secret();
        list().put(name, new Stored(writer.mergeUnrendered(secret, patch(name, keys, content))));
        changes.add(change(name, keys));
      }
    });
    return changes;
  }

  /**
   * Returns the keys that change. The key store follows from the key, and isn't part of the
   * content.
   */
  private static Set<String> differing(Map<String, String> before, Map<String, String> content) {
    Set<String> keys = new TreeSet<>(JsonLeaves.differing(before, content));
    if (content.containsKey(KEY)) {
      Set<String> ofStore = Set.of(STORE, STORE_PASSWORD);
      keys.removeAll(ofStore);
      if (keys.contains(KEY) || !before.keySet().containsAll(ofStore)) {
        keys.addAll(ofStore);
      }
    }
    return keys;
  }

  /** Returns the patch of some keys of a Secret. Null deletes a key. */
  private Map<String, ?> patch(String secret, Set<String> keys, Map<String, String> content) {
    Map<String, @Nullable String> data = new TreeMap<>();
    for (String key : keys) {
      String text = content.get(key);
      data.put(key, text == null ? null : base64(text));
    }
    if (content.containsKey(KEY) && keys.contains(STORE)) {
      String password = CredentialIssuer.password();
      data.put(STORE_PASSWORD, base64(password));
      data.put(STORE, pkcs12(pem(content), password.toCharArray()));
    }
    // The issuer hasn't checked the certificate of a user that no longer needs one.
    UserPlan user = users().get(secret);
    boolean isChecked =
        content.containsKey(KEY)
            && user != null
            && user.authentications().contains(Authentication.MUTUAL_TLS);
    return Map.of(
        "data",
        data,
        "metadata",
        Map.of(
            "annotations",
            Collections.singletonMap(
                CertificateCheck.ANNOTATION, isChecked ? check(content).text() : null)));
  }

  /**
   * Returns the times at which the checked certificates of applications' users that stay are due,
   * by user.
   */
  private Map<String, Instant> unchanged(Credentials wanted) {
    Map<String, Instant> unchanged = new TreeMap<>();
    users()
        .forEach((secret, user) ->
            due(secret)
                .filter(due ->
                    user.authentications().contains(Authentication.MUTUAL_TLS)
                        && pem(data(secret))
                            .equals(wanted.files().get(user.name() + Credentials.CERTIFICATE)))
                .ifPresent(due -> unchanged.put(user.name(), due)));
    plan.systemUsers().forEach(user -> unchanged.remove(user.name()));
    return unchanged;
  }

  private Map<String, Map<String, String>> contents(Credentials credentials, Purpose purpose) {
    Map<String, Instant> unchanged = unchanged(credentials);
    // The metrics report only the certificate that is due first.
    Map<String, String> reported = new HashMap<>(credentials.files());
    unchanged.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .skip(1)
        .forEach(user -> reported.remove(user.getKey() + Credentials.CERTIFICATE));
    Credentials all = credentials.with(metrics.apply(new Credentials(reported)));
    Map<String, Map<String, String>> contents = new LinkedHashMap<>();
    String node = MutualTls.NODES + Credentials.CERTIFICATE;
    contents.put(
        names.ofCas(),
        select(
            all,
            all.files().keySet().stream().filter(file -> file.startsWith(Credentials.CA_PREFIX))));
    contents.put(
        names.ofNodes(NodeRole.BROKER),
        select(
            all,
            Stream.concat(
                Stream.of(
                    node, SecurityPlan.NODE_CAS, SecurityPlan.ALL_CAS, SecurityPlan.TOKEN_KEYS),
                all.files().keySet().stream()
                    .filter(file ->
                        file.startsWith(SecurityPlan.KEY_STORE_PREFIX)
                            || file.startsWith(METRICS_PREFIX)))));
    if (!plan.cluster().servers().isEmpty()) {
      contents.put(
          names.ofNodes(NodeRole.ZOOKEEPER), select(all, Stream.of(node, SecurityPlan.NODE_CAS)));
    }
    ClientProperties properties =
        new ClientProperties(client, plan.cluster(), purpose == Purpose.COMPARE);
    List<UserPlan> system = plan.systemUsers();
    UpdateScope scope = writer.admission().updateScope();
    users()
        .forEach((secret, user) -> {
          Map<String, String> before = data(secret);
          boolean isInScope = system.contains(user) || scope.hasUser(user.name());
          if (before.isEmpty() && !isInScope) {
            // A lost Secret would get a certificate without its password.
            return;
          }
          Map<String, String> content =
              select(
                  all,
                  user.name().equals(MutualTls.ADMIN)
                      ? Stream.of(Credentials.CLIENT_TRUST, SecurityPlan.ALL_CAS)
                      : Stream.of(Credentials.CLIENT_TRUST));
          content.putAll(
              unchanged.containsKey(user.name())
                  ? only(before, KEY, CERTIFICATE)
                  : certificateOf(user, all));
          content.putAll(
              purpose == Purpose.WRITE_WITHOUT_PASSWORDS || !isInScope
                  ? only(before, PASSWORD, JAAS)
                  : passwordOf(user, all));
          if (!system.contains(user)) {
            content.putAll(properties.of(user, content, before));
          }
          contents.put(secret, content);
        });
    return contents;
  }

  private static Map<String, String> certificateOf(UserPlan user, Credentials all) {
    return all.find(user.name() + Credentials.CERTIFICATE)
        .map(pem -> Map.of(KEY, Pem.keyText(pem), CERTIFICATE, Pem.certificateText(pem)))
        .orElse(Map.of());
  }

  private static Map<String, String> passwordOf(UserPlan user, Credentials all) {
    return all.find(user.name() + Credentials.PASSWORD)
        .map(password ->
            Map.of(PASSWORD, password, JAAS, Credentials.jaasConfig(user.name(), password)))
        .orElse(Map.of());
  }

  private static Map<String, String> only(Map<String, String> secret, String... keys) {
    Map<String, String> selected = new HashMap<>(secret);
    selected.keySet().retainAll(Set.of(keys));
    return selected;
  }

  private static Map<String, String> select(Credentials all, Stream<String> files) {
    Map<String, String> selected = new HashMap<>();
    files.forEach(file -> all.find(file).ifPresent(text -> selected.put(file, text)));
    return selected;
  }

  private static String pkcs12(String pem, char[] password) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      Pem.keyStore(pem, "PKCS12", password).store(bytes, password);
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(STORE + ": the PKCS#12 key store can't be written", e);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the users by the names of their Secrets. */
  private Map<String, UserPlan> users() {
    if (users == null) {
      Map<String, UserPlan> all = new LinkedHashMap<>();
      plan.allUsers().forEach(user -> all.put(names.ofUser(user.name()), user));
      users = all;
    }
    return users;
  }

  private Map<String, String> data(String secret) {
    Stored stored = list().get(secret);
    return stored == null ? Map.of() : stored.texts();
  }

  private Map<String, Stored> list() {
    if (listed == null) {
      listed =
          secrets
              .get()
              .filter(secret ->
                  namespace(secret.getMetadata().getName())
                      .equals(secret.getMetadata().getNamespace()))
              .collect(
                  Collectors.toMap(
                      secret -> secret.getMetadata().getName(),
                      Stored::new,
                      (one, same) -> one,
                      HashMap::new));
    }
    return listed;
  }

  /** Returns the decoded data of a Secret; empty if it is missing. */
  static Map<String, String> texts(@Nullable Secret secret) {
    return secret == null ? Map.of() : SecretData.texts(secret);
  }

  private Resource<Secret> secret(String name) {
    return client.secrets().inNamespace(namespace(name)).withName(name);
  }

  private String namespace(String secret) {
    NamespacesSpec namespaces = plan.cluster().spec().namespaces();
    return secret.equals(names.ofNodes(NodeRole.ZOOKEEPER))
        ? namespaces.zookeeper()
        : namespaces.kafka();
  }
}
