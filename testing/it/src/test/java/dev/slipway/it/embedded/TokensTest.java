package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.it.settings.NestedJars;
import java.io.File;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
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
          .secured(
              security ->
                  security.user(
                      "checkout",
                      user -> user.serviceAccount(SecuredClusters.CHECKOUT).produce("payments")))
          .build();

  @Test
  void documentedClientWorksWithDocumentedLibraries(@TempDir Path folder) throws Exception {
    String section =
        Files.readString(Path.of("../../docs/security.md"))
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

    try (EmbeddedDeployment kafka = EmbeddedTarget.create().readyWithin(Until.LIMIT).deploy(SPEC)) {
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
      String option = here.apply(section.replaceFirst("(?s).*`(-D[^`]+)`.*", "$1"));

      try (OtherJvm client =
          OtherJvm.onClassPath(
              classPath.toString(), TokenClientProgram.class, List.of(option), settings)) {
        assertThat(client.line()).isEqualTo("payments-0@0");
      }
    }
  }
}
