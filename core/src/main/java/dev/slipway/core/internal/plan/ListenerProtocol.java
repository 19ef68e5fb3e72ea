package dev.slipway.core.internal.plan;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.ListenerSecurity;
import java.util.Map;

/** The variants of {@link ListenerSecurity}. Stored plans have their simple names. */
public sealed interface ListenerProtocol extends ListenerSecurity {
  /** TLS, with which clients may present a certificate but don't have to. */
  record Tls() implements ListenerProtocol {
    @Override
    public String protocol() {
      return "SSL";
    }

    @Override
    public Map<String, String> clientSettings() {
      return Map.of("security.protocol", protocol());
    }

    @Override
    public boolean accepts(Authentication authentication) {
      return authentication == Authentication.NONE || authentication == Authentication.MUTUAL_TLS;
    }
  }

  /**
   * SASL, with which clients authenticate by passwords.
   *
   * @param tls whether connections use TLS
   * @param tokens whether clients can also authenticate by tokens of ServiceAccounts
   */
  record Sasl(boolean tls, boolean tokens) implements ListenerProtocol {
    @Override
    public String protocol() {
      return tls ? "SASL_SSL" : "SASL_PLAINTEXT";
    }

    @Override
    public Map<String, String> clientSettings() {
      return Map.of("security.protocol", protocol());
    }

    @Override
    public boolean accepts(Authentication authentication) {
      return authentication == Authentication.SCRAM_SHA_512
          || (tokens && authentication == Authentication.SERVICE_ACCOUNT_TOKEN);
    }
  }

  /** TLS, with which clients authenticate by certificates of a CA that isn't the cluster's. */
  record ExternalTls() implements ListenerProtocol {
    @Override
    public String protocol() {
      return "SSL";
    }

    @Override
    public Map<String, String> clientSettings() {
      return Map.of("security.protocol", protocol());
    }

    @Override
    public boolean accepts(Authentication authentication) {
      return authentication == Authentication.EXTERNAL_TLS;
    }
  }

  /**
   * SASL, with which clients authenticate by tokens of an identity provider, or by passwords.
   *
   * @param tls whether connections use TLS
   */
  record OAuth(boolean tls) implements ListenerProtocol {
    @Override
    public String protocol() {
      return tls ? "SASL_SSL" : "SASL_PLAINTEXT";
    }

    @Override
    public Map<String, String> clientSettings() {
      return Map.of("security.protocol", protocol());
    }

    @Override
    public boolean accepts(Authentication authentication) {
      return authentication == Authentication.OAUTH
          || authentication == Authentication.SCRAM_SHA_512;
    }
  }

  /** SASL without TLS, with the users and passwords of a {@code SaslSpec}. */
  record GivenSasl() implements ListenerProtocol {
    @Override
    public String protocol() {
      return "SASL_PLAINTEXT";
    }

    @Override
    public Map<String, String> clientSettings() {
      return Map.of("security.protocol", protocol());
    }
  }

  /**
   * The protocol of a listener with the credentials of one client. It is never part of a plan.
   *
   * @param protocol the name of the protocol in Kafka's settings
   * @param clientSettings the settings of the client, which contain secrets
   */
  record WithCredentials(String protocol, Map<String, String> clientSettings)
      implements ListenerProtocol {
    /** Copies the map. */
    public WithCredentials {
      clientSettings = Map.copyOf(clientSettings);
    }

    /** Returns the protocol, without the credentials. */
    @Override
    public String toString() {
      return protocol;
    }
  }

  /**
   * TLS, with which clients authenticate by certificates. All files are in the PEM format.
   *
   * @param folder the folder with the certificates of the certificate authority, the nodes and the
   *     users
   */
  record MutualTls(String folder) implements ListenerProtocol {
    /** The name in the certificates of nodes. */
    public static final String NODES = "slipway-node";

    /** The name in the certificate of Slipway itself. */
    public static final String ADMIN = "slipway";

    @Override
    public String protocol() {
      return "SSL";
    }

    @Override
    public boolean accepts(Authentication authentication) {
      return authentication == Authentication.MUTUAL_TLS;
    }

    /** Returns the path of the certificate of the certificate authority. */
    public String authority() {
      return folder + "/ca.crt";
    }

    /**
     * Returns the path of a certificate with its private key.
     *
     * @param name the name of a user, or one of the constants
     */
    public String certificate(String name) {
      return folder + "/" + name + ".pem";
    }

    /** Returns the settings of a client that may do everything. */
    @Override
    public Map<String, String> clientSettings() {
      return clientSettings(ADMIN);
    }

    /** Returns the settings with which a user connects. */
    public Map<String, String> clientSettings(String user) {
      return Map.of(
          "security.protocol",
          protocol(),
          "ssl.truststore.type",
          "PEM",
          "ssl.truststore.location",
          authority(),
          "ssl.keystore.type",
          "PEM",
          "ssl.keystore.location",
          certificate(user));
    }
  }

  /** A protocol without encryption and authentication by Kafka. A mesh may add both. */
  record Plaintext() implements ListenerProtocol {
    @Override
    public boolean accepts(Authentication authentication) {
      return authentication == Authentication.NONE;
    }

    @Override
    public String protocol() {
      return "PLAINTEXT";
    }

    @Override
    public Map<String, String> clientSettings() {
      return Map.of("security.protocol", protocol());
    }
  }
}
