package consumer;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Test classes with SASL. The property {@code listener} has the name of Spring's listener. */
final class Logins {
  static final List<Class<?>> IN_ORDER = List.of(Passwords.class, Tokens.class);

  private static final String PROTOCOLS = "listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,EXTERNAL:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT";
  private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
  private static final String OAUTH = "org.apache.kafka.common.security.oauthbearer.OAuthBearer";

  private Logins() {}

  @Configuration
  static class Empty {}

  /** Returns whether the brokers accept a login. */
  static boolean accepts(EmbeddedKafkaBroker broker, Map<String, String> login) throws Exception {
    Map<String, Object> settings = new HashMap<>(login);
    settings.put("bootstrap.servers", broker.getBrokersAsString());
    settings.put("security.protocol", "SASL_PLAINTEXT");
    try (Admin admin = Admin.create(settings)) {
      return admin.listTopics().names().get() != null;
    } catch (java.util.concurrent.ExecutionException e) {
      assertThat(e).hasCauseInstanceOf(SaslAuthenticationException.class);
      return false;
    }
  }

  @SpringJUnitConfig(Empty.class)
  @DirtiesContext
  @EmbeddedKafka(brokerProperties = {PROTOCOLS, "inter.broker.listener.name=${listener}", "sasl.enabled.mechanisms=PLAIN", "sasl.mechanism.inter.broker.protocol=PLAIN"})
  static class Passwords {
    static {
      try {
        Path file = Files.writeString(Path.of("target", "jaas.conf"), "KafkaServer { " + PLAIN + "username=broker password=secret user_broker=secret user_shop=\"tea time\"; };");
        System.setProperty("java.security.auth.login.config", file.toString());
      } catch (IOException e) {
        throw new IllegalStateException(e);
      }
    }

    @Test
    void checksPassword(@Autowired EmbeddedKafkaBroker broker) throws Exception {
      assertThat(accepts(broker, login("tea time"))).isTrue();
      assertThat(accepts(broker, login("coffee"))).isFalse();
    }

    private static Map<String, String> login(String password) {
      return Map.of("sasl.mechanism", "PLAIN", "sasl.jaas.config", PLAIN + "username=shop password=\"" + password + "\";");
    }
  }

  /** A handler of the test, which refuses one subject although its token is valid. */
  public static class Validator extends OAuthBearerValidatorCallbackHandler {
    @Override
    public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
      super.handle(callbacks);
      if (callbacks[0] instanceof OAuthBearerValidatorCallback check && check.token() != null && check.token().principalName().equals("banned")) {
        check.error("invalid_token", null, null);
      }
    }
  }

  @SpringJUnitConfig(Empty.class)
  @DirtiesContext
  @EmbeddedKafka(
      brokerProperties = {
        PROTOCOLS,
        "inter.broker.listener.name=${listener}",
        "sasl.enabled.mechanisms=OAUTHBEARER",
        "sasl.mechanism.inter.broker.protocol=OAUTHBEARER",
        "sasl.oauthbearer.jwks.endpoint.url=${issuer}/keys",
        "sasl.oauthbearer.token.endpoint.url=${issuer}/token",
        "sasl.oauthbearer.expected.audience=kafka",
        "sasl.oauthbearer.expected.issuer=test",
        "listener.name.${listener}.oauthbearer.sasl.jaas.config=" + OAUTH + "LoginModule required clientId=broker clientSecret=secret;",
        "listener.name.${listener}.oauthbearer.sasl.login.callback.handler.class=" + OAUTH + "LoginCallbackHandler",
        "listener.name.${listener}.oauthbearer.sasl.server.callback.handler.class=consumer.Logins$Validator"
      })
  static class Tokens {
    private static final String ISSUER = startIssuer();

    @Test
    void checksToken(@Autowired EmbeddedKafkaBroker broker) throws Exception {
      assertThat(accepts(broker, login("shop"))).isTrue();
      assertThat(accepts(broker, login("banned"))).isFalse();
    }

    private static Map<String, String> login(String client) {
      return Map.of(
          "sasl.mechanism", "OAUTHBEARER",
          "sasl.oauthbearer.token.endpoint.url", ISSUER + "/token",
          "sasl.login.callback.handler.class", OAUTH + "LoginCallbackHandler",
          "sasl.jaas.config", OAUTH + "LoginModule required clientId=" + client + " clientSecret=secret;");
    }
  }

  /** Starts an endpoint that gives each client a token with its name, and returns its URL. */
  private static String startIssuer() {
    try {
      KeyPair keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
      String modulus = encode(((RSAPublicKey) keys.getPublic()).getModulus().toByteArray());
      HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.createContext("/keys", request -> respond(request, "{'keys':[{'kty':'RSA','kid':'one','e':'AQAB','n':'" + modulus + "'}]}"));
      server.createContext("/token", request -> respond(request, "{'access_token':'" + token(request, keys) + "'}"));
      server.start();
      String url = "http://localhost:" + server.getAddress().getPort();
      System.setProperty("issuer", url);
      System.setProperty("org.apache.kafka.sasl.oauthbearer.allowed.urls", url + "/keys," + url + "/token");
      return url;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String token(HttpExchange request, KeyPair keys) {
    String client = new String(Base64.getDecoder().decode(request.getRequestHeaders().getFirst("Authorization").substring("Basic ".length())), StandardCharsets.UTF_8).split(":")[0];
    long now = Instant.now().getEpochSecond();
    String content = encode(json("{'alg':'RS256','kid':'one'}")) + "." + encode(json("{'sub':'%s','iss':'test','aud':'kafka','iat':%d,'exp':%d}".formatted(client, now, now + 3600)));
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(keys.getPrivate());
      signature.update(content.getBytes(StandardCharsets.UTF_8));
      return content + "." + encode(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void respond(HttpExchange request, String text) throws IOException {
    try (request) {
      request.sendResponseHeaders(200, 0);
      request.getResponseBody().write(json(text));
    }
  }

  private static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
