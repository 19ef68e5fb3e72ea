package dev.slipway.core.internal.plan;

import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerPlan.Audience;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The users of a secured cluster and the names of its files. It contains no credentials.
 *
 * @param cluster the plan of the cluster
 * @param spec the specified security
 * @param folder the folder in which the nodes find their certificates
 */
public record SecurityPlan(ClusterPlan cluster, SecuritySpec spec, String folder) {
  /**
   * The user without permissions with which a verification tests the authorizer. No user of a
   * specification can have this name.
   */
  public static final String PROBE = "slipway_probe";

  /** The user of the exporter for consumer lag. No user of a specification can have this name. */
  public static final String LAG_EXPORTER = "slipway_lag_exporter";

  /**
   * The file with the CAs of the nodes. ZooKeeper trusts only these, so that users can't connect to
   * it.
   */
  public static final String NODE_CAS = "nodes.crt";

  /** The file with the CAs of nodes and users, which Kafka trusts. */
  public static final String ALL_CAS = "trusted.crt";

  /** The file with the public keys that verify tokens, as a JSON Web Key Set. */
  public static final String TOKEN_KEYS = "jwks.json";

  /** The beginning of the names of files with the certificates of listeners. */
  public static final String KEY_STORE_PREFIX = "listener_";

  /**
   * The name of the listener that controllers have during a migration between plaintext and TLS.
   */
  public static final String MIGRATION_CONTROLLER = "CONTROLLER_MIGRATION";

  /** The port of {@link #MIGRATION_CONTROLLER}. */
  public static final int MIGRATION_CONTROLLER_PORT = 9089;

  /** Returns the security of a cluster; empty if it isn't secured. */
  public static Optional<SecurityPlan> of(ClusterPlan cluster) {
    return cluster
        .spec()
        .security()
        .flatMap(spec ->
            cluster.listeners().stream()
                .map(ListenerPlan::security)
                .filter(MutualTls.class::isInstance)
                .findFirst()
                .map(tls -> new SecurityPlan(cluster, spec, ((MutualTls) tls).folder())));
  }

  /** Returns the audience that tokens for a cluster must have. */
  public static String audience(ClusterSpec spec) {
    return "slipway/" + spec.namespaces().kafka() + "/" + spec.name();
  }

  /** Returns the name of the file with the key and the certificate of a listener for clients. */
  public static String keyStore(ListenerPlan listener) {
    return KEY_STORE_PREFIX + listener.name() + ".pem";
  }

  /** Returns the prefix of the settings that apply to one listener. */
  public static String prefix(ListenerPlan listener) {
    return "listener.name." + listener.kafkaName().toLowerCase(Locale.ROOT) + ".";
  }

  /** Returns the generations of the CA that are trusted, the issuing one first. */
  public List<Integer> caGenerations() {
    return Stream.of(spec.caGeneration(), spec.trustedCaGeneration())
        .filter(generation -> generation > 0)
        .distinct()
        .toList();
  }

  /** Returns the listeners for clients that use TLS. Each has its own certificate. */
  public List<ListenerPlan> tlsListeners() {
    return cluster.listeners().stream()
        .filter(
            listener -> listener.audience() != Audience.BROKERS && listener.security().encrypts())
        .toList();
  }

  /** Checks whether some listener for clients accepts this authentication. */
  public boolean accepts(Authentication authentication) {
    return UserPlan.isAccepted(authentication, cluster.listeners());
  }

  /** Checks whether brokers verify tokens with a copy of the API server's keys. */
  public boolean storesSigningKeys() {
    return accepts(Authentication.SERVICE_ACCOUNT_TOKEN) && spec.signingKeys().isEmpty();
  }

  /** Returns the users of applications. */
  public List<UserPlan> users() {
    return UserPlan.of(cluster.spec(), cluster.listeners());
  }

  /** Returns the users of Slipway and of the monitoring. */
  public List<UserPlan> systemUsers() {
    Set<Authentication> all =
        accepts(Authentication.SCRAM_SHA_512)
            ? Set.of(Authentication.MUTUAL_TLS, Authentication.SCRAM_SHA_512)
            : Set.of(Authentication.MUTUAL_TLS);
    List<UserPlan> users =
        new ArrayList<>(
            List.of(
                systemUser(MutualTls.ADMIN, all, List.of()), systemUser(PROBE, all, List.of())));
    if (cluster.companions().stream()
        .anyMatch(workload -> workload.role() == CompanionPlan.Role.LAG_EXPORTER)) {
      users.add(
          systemUser(
              LAG_EXPORTER,
              Set.of(Authentication.MUTUAL_TLS),
              Stream.of("TOPIC", "GROUP")
                  .map(type -> new AclPlan(LAG_EXPORTER, type, "*", false, "DESCRIBE"))
                  .toList()));
    }
    return users;
  }

  private static UserPlan systemUser(
      String name, Set<Authentication> authentications, List<AclPlan> acls) {
    return new UserPlan(name, name, authentications, Optional.empty(), acls, Map.of());
  }

  /** Returns the users of Slipway, of the monitoring and of applications. */
  public List<UserPlan> allUsers() {
    return Stream.concat(systemUsers().stream(), users().stream()).toList();
  }

  /** Returns the principals of {@link #allUsers()}. */
  public Set<String> principals() {
    return allUsers().stream().map(UserPlan::principal).collect(Collectors.toSet());
  }

  /** Checks whether clients that don't authenticate are specified to have all permissions. */
  public boolean anonymousIsAdmin() {
    return spec.allowAnonymous()
        || spec.users().stream()
            .anyMatch(user ->
                user.admin() && user.authentication().equals(Optional.of(Authentication.NONE)));
  }

  /**
   * Checks whether Slipway has all permissions at a listener. It can't authenticate at a plaintext
   * one, and has no certificate of another CA.
   */
  public boolean admitsAdmin(ListenerPlan listener) {
    if (listener.security() instanceof ListenerProtocol.ExternalTls) {
      return false;
    }
    return !(listener.security() instanceof ListenerProtocol.Plaintext)
        || listener.audience() == Audience.BROKERS
        || anonymousIsAdmin();
  }

  /**
   * Returns a user of applications.
   *
   * @throws IllegalArgumentException if the cluster isn't secured, or has no such user
   */
  public static UserPlan user(ClusterPlan cluster, String name) {

    List<UserPlan> users =
        of(cluster)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "Cluster '"
                        + cluster.name()
                        + "' isn't secured, so it has no user "
                        + PrintableText.of(name)
                        + ".\n  fix: add the user with secured(...)"))
            .users();
    return users.stream()
        .filter(user -> user.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                users.isEmpty()
                    ? "Cluster '"
                        + cluster.name()
                        + "' has no users.\n  fix: add the user "
                        + PrintableText.of(name)
                        + " in secured(...)"
                    : "user: "
                        + PrintableText.of(name)
                        + " (expected: one of "
                        + users.stream().map(UserPlan::name).toList()
                        + ")"));
  }

  /**
   * Checks whether a name is that of a user.
   *
   * @throws IllegalArgumentException if it is also that of a listener
   */
  public static boolean isUser(ClusterPlan cluster, String name) {
    boolean isUser =
        of(cluster).stream()
            .flatMap(security -> security.users().stream())
            .anyMatch(user -> user.name().equals(name));
    if (isUser && cluster.listeners().stream().anyMatch(listener -> listener.name().equals(name))) {
      throw new IllegalArgumentException(
          ("The name %s is ambiguous, since both a user and a listener have it.\n"
                  + "  fix: use clientSettingsAs(\"%s\") for the user, or clientSettings() for"
                  + " a client that may do everything")
              .formatted(name, name));
    }
    return isUser;
  }
}
