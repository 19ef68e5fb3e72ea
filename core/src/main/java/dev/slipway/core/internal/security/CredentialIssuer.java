package dev.slipway.core.internal.security;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.trust.CertificateAuthority;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Completes the credentials of a cluster. It keeps those that are valid, and leaves out those that
 * the plan doesn't need. An instance is for one run.
 */
public final class CredentialIssuer {
  private static final List<String> LOCAL = List.of("127.0.0.1", "localhost");
  static final String CLUSTER = "cluster";
  static final String CLIENTS = "clients";
  private static final int PASSWORD_BYTES = 24;

  /** The room for hosts in a certificate. The JDK ends a handshake at a message of 32 KiB. */
  private static final int HOST_BYTES = 28 * 1024;

  /**
   * The size up to which a certificate keeps the hosts of the former one, which clients may still
   * use.
   */
  private static final int FORMER_HOST_BYTES = 8 * 1024;

  private final SecurityPlan plan;
  private final Credentials existing;
  private final Credentials checked;
  private final Instant now;
  private final CertificateAuthority.Factory factory = CertificateAuthority.Factory.load();
  private final Map<String, CertificateAuthority> authorities = new HashMap<>();
  private final Map<String, String> files = new HashMap<>();

  /**
   * Creates an issuer.
   *
   * @param now the time for renewals: certificates of listeners and users are replaced in the last
   *     third of their validity; {@link Instant#MAX} replaces all of them
   */
  public CredentialIssuer(SecurityPlan plan, Credentials existing, Instant now) {
    this(plan, existing, Credentials.NONE, now);
  }

  /**
   * Creates an issuer that keeps some certificates without parsing them.
   *
   * @param checked certificates of users that are known to be from the issuing CA, and not to be
   *     due
   */
  public CredentialIssuer(
      SecurityPlan plan, Credentials existing, Credentials checked, Instant now) {
    this.checked = checked;
    this.plan = plan;
    this.existing = existing;
    this.now = now;
  }

  /**
   * Returns all certificates and passwords of the plan.
   *
   * @param hosts returns the hosts at which clients reach a listener
   * @param given returns the certificate of a listener, if it isn't from the cluster's CA
   */
  public Credentials run(
      Function<ListenerPlan, Set<String>> hosts,
      Function<ListenerPlan, Optional<GivenCertificate>> given) {
    StringBuilder trust = new StringBuilder(trusted(CLUSTER));
    files.put(SecurityPlan.NODE_CAS, trust.toString());
    files.put(SecurityPlan.ALL_CAS, trust + trusted(CLIENTS));
    ensureLongLived(MutualTls.NODES, CLUSTER, nodeHosts());
    for (UserPlan user : plan.systemUsers()) {
      // Forwarded ports on the caller's computer present the certificate of Slipway.
      boolean isAdmin = user.name().equals(MutualTls.ADMIN);
      ensureLongLived(user.name(), isAdmin ? CLUSTER : CLIENTS, isAdmin ? LOCAL : List.of());
    }
    for (UserPlan user : plan.users()) {
      if (user.authentications().contains(Authentication.MUTUAL_TLS)) {
        String file = user.name() + Credentials.CERTIFICATE;
        checked
            .find(file)
            .ifPresentOrElse(
                pem -> files.put(file, pem),
                () -> ensureRenewable(file, user.name(), CLIENTS, List.of()));
      }
    }
    for (UserPlan user : plan.allUsers()) {
      if (user.authentications().contains(Authentication.SCRAM_SHA_512)) {
        String file = user.name() + Credentials.PASSWORD;
        files.put(file, existing.find(file).orElseGet(CredentialIssuer::password));
      }
    }
    for (ListenerPlan listener : plan.tlsListeners()) {
      Optional<GivenCertificate> certificate = given.apply(listener);
      if (certificate.isPresent()) {
        files.put(SecurityPlan.keyStore(listener), certificate.get().keyStore());
        trust.append(certificate.get().ca());
      } else {
        ensureRenewable(
            SecurityPlan.keyStore(listener),
            MutualTls.NODES,
            CLUSTER,
            Stream.concat(hosts.apply(listener).stream(), LOCAL.stream()).toList());
      }
    }
    files.put(Credentials.CLIENT_TRUST, Pem.certificateText(trust.toString()));
    return new Credentials(files);
  }

  /** Returns a new random password. */
  public static String password() {
    byte[] random = new byte[PASSWORD_BYTES];
    new SecureRandom().nextBytes(random);
    return HexFormat.of().formatHex(random);
  }

  /**
   * Returns the names of the headless Services and of all their pods, so that added nodes need no
   * other certificate.
   */
  private List<String> nodeHosts() {
    Set<String> hosts = new TreeSet<>(LOCAL);
    for (NodePlan node : plan.cluster().nodes()) {
      if (node.host().startsWith(node.name() + ".")) {
        String service = node.host().substring(node.name().length() + 1);
        hosts.addAll(List.of(service, "*." + service));
      }
    }
    return List.copyOf(hosts);
  }

  private String trusted(String kind) {
    return plan.caGenerations().stream()
        .sorted()
        .map(generation -> authority(kind, generation).certificate())
        .collect(Collectors.joining());
  }

  private CertificateAuthority authority(String kind, int generation) {
    String file = Credentials.caFile(kind, generation);
    CertificateAuthority authority =
        authorities.computeIfAbsent(
            file,
            missing ->
                existing
                    .find(file)
                    .map(factory::read)
                    .orElseGet(() ->
                        factory.create(kind + " " + generation + " " + plan.cluster().name())));
    files.computeIfAbsent(file, missing -> existing.find(file).orElseGet(authority::export));
    return authority;
  }

  private CertificateAuthority issuing(String kind) {
    return authority(kind, plan.spec().caGeneration());
  }

  /**
   * Returns the issuing CA as signed by the other trusted one, for running clients that trust only
   * that.
   */
  private String chain(String kind) {
    return plan.caGenerations().stream()
        .skip(1)
        .filter(other -> kind.equals(CLUSTER))
        .map(other -> authority(kind, other).crossSign(issuing(kind).certificate()))
        .collect(Collectors.joining());
  }

  private void ensureLongLived(String name, String kind, List<String> hosts) {
    String file = name + Credentials.CERTIFICATE;
    files.put(
        file,
        existing
            .find(file)
            .filter(pem -> isIssuedBy(kind, pem) && Pem.missingHosts(leaf(pem), hosts).isEmpty())
            .orElseGet(() -> issuing(kind).issueLongLived(name, hosts) + chain(kind)));
  }

  private void ensureRenewable(String file, String name, String kind, List<String> hosts) {
    Optional<String> valid =
        existing
            .find(file)
            .filter(
                pem -> !now.equals(Instant.MAX) && isIssuedBy(kind, pem) && !isDue(leaf(pem), now));
    Set<String> all = new TreeSet<>(hosts);
    // Brokers advertise their former addresses until they restart.
    valid
        .map(pem -> Pem.hosts(leaf(pem)))
        .filter(
            former -> size(former) <= FORMER_HOST_BYTES && size(former) + size(hosts) <= HOST_BYTES)
        .ifPresent(all::addAll);
    if (size(all) > HOST_BYTES) {
      throw new ApplyException(
          FailureCode.CREDENTIALS_UNAVAILABLE,
          "Cluster '"
              + plan.cluster().name()
              + "': the certificate "
              + file
              + " would have "
              + all.size()
              + " hosts in "
              + size(all)
              + " bytes. Java clients refuse a certificate whose hosts take more than "
              + HOST_BYTES
              + " bytes.\n  fix: limit the brokers to fewer Kubernetes nodes with "
              + Option.PLACEMENT
              + ", or use another exposure");
    }
    files.put(
        file,
        valid
            .filter(pem -> Pem.missingHosts(leaf(pem), hosts).isEmpty())
            .orElseGet(() -> issuing(kind).issue(name, List.copyOf(all)) + chain(kind)));
  }

  /** Checks whether a certificate is in the last third of its validity. */
  public static boolean isDue(X509Certificate certificate, Instant now) {
    return now.isAfter(due(certificate));
  }

  /** Returns the beginning of the last third of a certificate's validity. */
  public static Instant due(X509Certificate certificate) {
    Instant end = certificate.getNotAfter().toInstant();
    return end.minus(Duration.between(certificate.getNotBefore().toInstant(), end).dividedBy(3));
  }

  private boolean isIssuedBy(String kind, String pem) {
    try {
      Pem.key(pem);
      leaf(pem).verify(leaf(issuing(kind).certificate()).getPublicKey());
      return true;
    } catch (GeneralSecurityException | IllegalArgumentException damagedOrForeign) {
      return false;
    }
  }

  static X509Certificate leaf(String pem) {
    return Pem.certificates(pem).get(0);
  }

  /** Returns the size of hosts in a certificate, where an address is binary. */
  private static int size(Collection<String> hosts) {
    return hosts.stream()
        .mapToInt(
            host -> 2 + (host.contains(":") ? 16 : host.matches("[0-9.]+") ? 4 : host.length() + 1))
        .sum();
  }
}
