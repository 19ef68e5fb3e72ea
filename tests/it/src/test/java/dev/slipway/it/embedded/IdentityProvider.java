package dev.slipway.it.embedded;

import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.trust.CertificateAuthority;
import dev.slipway.core.model.ListenerSecuritySpec;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.OAuth2Config;
import no.nav.security.mock.oauth2.http.MockWebServerWrapper;
import no.nav.security.mock.oauth2.http.Ssl;
import no.nav.security.mock.oauth2.http.SslKeystore;
import no.nav.security.mock.oauth2.token.KeyProvider;
import no.nav.security.mock.oauth2.token.OAuth2TokenProvider;

/** An OpenID Connect server in this JVM. Each start has a new signing key. */
public final class IdentityProvider implements AutoCloseable {
  public static final String AUDIENCE = "kafka";
  private static final String ISSUER = "https://login.example.com/default";

  private final InetAddress address;
  private final Optional<CertificateAuthority> ca;
  private final String host;
  private MockOAuth2Server server;
  private final int port;

  /** Starts a server, with TLS if it has a CA. */
  public IdentityProvider(InetAddress address, Optional<CertificateAuthority> ca)
      throws IOException, GeneralSecurityException {
    this(address, address.getHostAddress(), ca);
  }

  /** Starts a server that brokers reach by a host name. */
  public IdentityProvider(InetAddress address, String host, Optional<CertificateAuthority> ca)
      throws IOException, GeneralSecurityException {
    this.address = address;
    this.host = host;
    this.ca = ca;
    this.port = freePort();
    this.server = started();
  }

  /** Returns a port that no outgoing connection can take while the server restarts. */
  private static int freePort() throws IOException {
    while (true) {
      try (ServerSocket free =
          new ServerSocket(16_000 + ThreadLocalRandom.current().nextInt(1_000))) {
        return free.getLocalPort();
      } catch (BindException taken) {
        // Tries another port.
      }
    }
  }

  public int port() {
    return port;
  }

  private String keys() {
    return (ca.isPresent() ? "https://" : "http://") + host + ":" + port + "/default/jwks";
  }

  private MockOAuth2Server started() throws IOException, GeneralSecurityException {
    Ssl tls = null;
    if (ca.isPresent()) {
      String pem = ca.get().issue("provider", List.of(host));
      tls = new Ssl(new SslKeystore("", Pem.keyStore(pem, "JKS", new char[0])));
    }
    MockOAuth2Server started =
        new MockOAuth2Server(
            new OAuth2Config(
                false,
                null,
                null,
                false,
                new OAuth2TokenProvider(new KeyProvider(List.of())),
                Set.of(),
                new MockWebServerWrapper(tls)));
    started.start(address, port);
    // On a busy machine, the first response would take longer than a broker waits.
    started.getConfig().getTokenProvider().publicJwkSet("default");
    if (ca.isEmpty()) {
      URI.create(keys()).toURL().openStream().close();
    }
    return started;
  }

  /** Adds this provider to a listener. */
  public void addTo(ListenerSecuritySpec.Builder listener) {
    addTo(listener, ISSUER);
  }

  /** Adds this provider to a listener, for tokens in which the issuer is replaced. */
  public void addTo(ListenerSecuritySpec.Builder listener, String issuer) {
    listener.oauth(provider -> {
      provider.issuer(issuer).signingKeys(keys()).audience(AUDIENCE).userClaim("client");
      ca.ifPresent(any -> provider.ca("provider-ca"));
    });
  }

  public String token(String user) {
    return token(user, Map.of(), Duration.ofHours(1));
  }

  /** Returns a token in which some claims are replaced. An empty Optional removes a claim. */
  public String token(String user, Map<String, Object> replaced, Duration validity) {
    Map<String, Object> claims =
        new HashMap<>(Map.of("iss", ISSUER, "aud", AUDIENCE, "sub", "7f3a", "client", user));
    claims.putAll(replaced);
    claims.values().removeIf(Optional.empty()::equals);
    return server.getConfig().getTokenProvider().jwt(claims, validity, "default").serialize();
  }

  /** Starts the server again, with another key. */
  public void restart() throws IOException, GeneralSecurityException {
    stop();
    server = started();
  }

  /** Returns the settings of a client with a token in place of its other credentials. */
  public static Map<String, Object> withToken(Map<String, Object> settings, String token) {
    Map<String, Object> own = new HashMap<>(settings);
    own.put("sasl.mechanism", "OAUTHBEARER");
    own.put("sasl.login.callback.handler.class", "dev.slipway.verify.TokenLoginCallbackHandler");
    own.put(
        "sasl.jaas.config",
        "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required token=\""
            + token
            + "\";");
    return own;
  }

  public void stop() {
    server.shutdown();
  }

  @Override
  public void close() {
    stop();
  }
}
