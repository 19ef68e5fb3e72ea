package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.protocol.SecurityRequests;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.NestedJars;
import dev.slipway.testing.OtherJvm;
import dev.slipway.testing.Until;
import java.io.File;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests clients that authenticate with tokens of ServiceAccounts. */
@Tag("thorough")
class TokensTest {
  private static final ClusterSpec SPEC =
      cluster("tokens")
          .kraft()
          .kafka(kafka -> kafka.brokers(1).version("4.3.1").topic("payments"))
          .secured(security ->
              security.user(
                  "checkout",
                  user -> user.serviceAccount(SecuredClusters.CHECKOUT).produce("payments")))
          .build();

  @Test
  void documentedClientWorksWithDocumentedLibraries(@TempDir Path folder) throws Exception {
    String section =
        Files.readString(Path.of("../../docs/service-account-tokens.md"))
            .split("```properties\n", -1)[1]
            .split("\n## ", -1)[0];
    List<String> artifacts = new ArrayList<>(List.of("kafka-clients", "slf4j-api"));
    Pattern.compile("`[\\w.]+:([\\w-]+)`")
        .matcher(section)
        .results()
        .forEach(library -> artifacts.add(library.group(1)));
    if (artifacts.contains("jackson-databind")) {
      artifacts.addAll(List.of("jackson-core", "jackson-annotations"));
    }
    StringJoiner classPath = new StringJoiner(File.pathSeparator).add("target/test-classes");
    NestedJars jars = new NestedJars("4.3.1");
    for (String name : jars.names()) {
      if (artifacts.contains(name.replaceFirst("-\\d.*", ""))) {
        try (InputStream jar = jars.open(name)) {
          Files.copy(jar, folder.resolve(name));
        }
        classPath.add(folder.resolve(name).toString());
      }
    }

    try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(SPEC)) {
      String tls = kafka.folder().resolve("tls").toUri().getPath();
      UnaryOperator<String> here =
          text ->
              text.replace("/var/run/kafka/token", tls + "checkout.token")
                  .replace("/etc/kafka/", tls);
      Path settings =
          Files.writeString(
              folder.resolve("client.properties"),
              here.apply(section.split("```", -1)[0])
                  + "bootstrap.servers="
                  + kafka.bootstrapServers("client"));
      String option = here.apply(section.replaceFirst("(?s).*system property `([^`]+)`.*", "-D$1"));

      try (OtherJvm client =
          OtherJvm.onClassPath(
              classPath.toString(), TokenClientProgram.class, List.of(option), settings)) {
        assertThat(client.line()).isEqualTo("payments-0@0");
      }
    }
  }

  @Test
  void readsNewSigningKeyAndStartsWithoutIssuer() throws Exception {
    KeyPair former = KeyPairGenerator.getInstance("RSA").generateKeyPair();
    KeyPair next = KeyPairGenerator.getInstance("RSA").generateKeyPair();
    AtomicBoolean rotated = new AtomicBoolean();
    HttpServer issuer =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    issuer.createContext(
        "/keys",
        exchange -> {
          RSAPublicKey current = (RSAPublicKey) (rotated.get() ? next : former).getPublic();
          byte[] keys =
              "{\"keys\":[{\"kty\":\"RSA\",\"kid\":\"%s\",\"n\":\"%s\",\"e\":\"AQAB\"}]}"
                  .formatted(current.hashCode(), base64(current.getModulus().toByteArray()))
                  .getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, keys.length);
          exchange.getResponseBody().write(keys);
          exchange.close();
        });
    issuer.start();
    String url = "http://localhost:" + issuer.getAddress().getPort() + "/keys";

    try (EmbeddedDeployment kafka =
        cluster(SPEC)
            .secured(security -> security.signingKeys(url))
            .deployTo(EmbeddedTarget.create())) {

      assertThat(accepts(kafka, former)).isTrue();

      rotated.set(true);

      Until.met(() -> accepts(kafka, next));
      assertThat(accepts(kafka, former)).isFalse();

      issuer.stop(0);
      kafka.broker(0).stop();
      kafka.broker(0).start();
      assertThat(accepts(kafka, next)).isTrue();
    } finally {
      issuer.stop(0);
    }
  }

  /** Checks whether the broker accepts a token that is signed with a key. */
  private static boolean accepts(EmbeddedDeployment kafka, KeyPair key) throws Exception {
    long now = Instant.now().getEpochSecond();
    String content =
        Stream.of(
                "{\"alg\":\"RS256\",\"kid\":\"%s\"}".formatted(key.getPublic().hashCode()),
                "{\"iss\":\"test\",\"sub\":\"any\",\"aud\":\"%s\",\"iat\":%s,\"exp\":%s}"
                    .formatted(SecurityPlan.audience(SPEC), now, now + 3_600))
            .map(part -> base64(part.getBytes(StandardCharsets.UTF_8)))
            .collect(Collectors.joining("."));
    Signature signature = Signature.getInstance("SHA256withRSA");
    signature.initSign(key.getPrivate());
    signature.update(content.getBytes(StandardCharsets.UTF_8));
    Credentials credentials =
        new Credentials(
            Map.of(
                "ca.crt",
                Files.readString(kafka.folder().resolve("tls/ca.crt")),
                "any.token",
                content + "." + base64(signature.sign())));
    return new SecurityRequests(
            Endpoint.parse(kafka.bootstrapServers("client")),
            credentials.as("any", kafka.plan().listener("client")),
            Until.LIMIT)
        .authenticates();
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
