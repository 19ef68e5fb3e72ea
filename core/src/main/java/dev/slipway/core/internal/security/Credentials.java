package dev.slipway.core.internal.security;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.text.ClassNames;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The keys, certificates, passwords and tokens of a secured cluster, or some of them.
 *
 * @param files the texts by the names of their files
 */
public record Credentials(Map<String, String> files) {
  /** The credentials of a new cluster. */
  public static final Credentials NONE = new Credentials(Map.of());

  /** The file with the CAs that clients trust. */
  public static final String CLIENT_TRUST = "ca.crt";

  /** The beginning of the names of files with the keys of CAs. */
  public static final String CA_PREFIX = "ca_";

  /** The suffix of a user's file with its key and certificate. */
  public static final String CERTIFICATE = ".pem";

  /** The suffix of a user's file with its password. */
  public static final String PASSWORD = ".password";

  /** The suffix of a user's file with its token. */
  public static final String TOKEN = ".token";

  /** Copies the map. */
  public Credentials {
    files = Map.copyOf(files);
  }

  /** Returns the text of a file; empty if it is missing or blank. */
  public Optional<String> find(String file) {
    return Optional.ofNullable(files.get(file)).filter(text -> !text.isBlank());
  }

  /** Checks whether the keys of a generation of the CA are present. */
  public boolean hasCa(int generation) {
    return Stream.of(CredentialIssuer.CLUSTER, CredentialIssuer.CLIENTS)
        .allMatch(kind -> find(caFile(kind, generation)).isPresent());
  }

  static String caFile(String kind, int generation) {
    return CA_PREFIX + kind + "_" + generation + CERTIFICATE;
  }

  /** Returns a copy with further files, which replace those of the same names. */
  @CheckReturnValue
  public Credentials with(Map<String, String> more) {
    Map<String, String> all = new HashMap<>(files);
    all.putAll(more);
    return new Credentials(all);
  }

  /** Returns the protocol of a listener with those credentials of a user that it accepts. */
  public ListenerSecurity as(String user, ListenerPlan listener) {
    ListenerSecurity security = listener.security();
    Map<String, String> settings = new HashMap<>(Map.of("security.protocol", security.protocol()));
    if (security.encrypts()) {
      settings.put("ssl.truststore.type", "PEM");
      find(CLIENT_TRUST).ifPresent(cas -> settings.put("ssl.truststore.certificates", cas));
    }
    if (security.accepts(Authentication.MUTUAL_TLS)
        || security.accepts(Authentication.EXTERNAL_TLS)) {
      find(user + CERTIFICATE)
          .ifPresent(pem ->
              settings.putAll(
                  Map.of(
                      "ssl.keystore.type",
                      "PEM",
                      "ssl.keystore.key",
                      Pem.keyText(pem),
                      "ssl.keystore.certificate.chain",
                      Pem.certificateText(pem))));
    }
    if (security.accepts(Authentication.SCRAM_SHA_512)) {
      find(user + PASSWORD)
          .ifPresent(password ->
              settings.putAll(
                  Map.of(
                      "sasl.mechanism",
                      "SCRAM-SHA-512",
                      "sasl.jaas.config",
                      localJaasConfig(user, password))));
    }
    if (security.accepts(Authentication.SERVICE_ACCOUNT_TOKEN)
        || security.accepts(Authentication.OAUTH)) {
      find(user + TOKEN)
          .ifPresent(token ->
              settings.putAll(
                  Map.of(
                      "sasl.mechanism",
                      "OAUTHBEARER",
                      "sasl.login.callback.handler.class",
                      "dev.slipway.verify.TokenLoginCallbackHandler",
                      "sasl.jaas.config",
                      "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required token="
                          + quoted(token)
                          + ";")));
    }
    return new ListenerProtocol.WithCredentials(security.protocol(), settings);
  }

  /** Returns the value of {@code sasl.jaas.config} for a password, for other processes. */
  public static String jaasConfig(String user, String password) {
    return ClassNames.originalJaas(localJaasConfig(user, password));
  }

  private static String localJaasConfig(String user, String password) {
    return "org.apache.kafka.common.security.scram.ScramLoginModule required username="
        + quoted(user)
        + " password="
        + quoted(password)
        + ";";
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Returns the names of the files, without their content. */
  @Override
  public String toString() {
    return "Credentials" + new TreeSet<>(files.keySet());
  }
}
