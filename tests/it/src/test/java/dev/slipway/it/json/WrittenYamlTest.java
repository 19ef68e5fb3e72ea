package dev.slipway.it.json;

import static dev.slipway.it.json.SpecDocuments.JSON;
import static dev.slipway.it.json.SpecDocuments.tree;
import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.OriginSpec;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.KubernetesResources;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests the YAML that {@link SpecJson} writes. */
class WrittenYamlTest {
  private static final List<String> PARTS =
      List.of(
          "no",
          "On",
          "y",
          "true",
          "null",
          "~",
          "",
          "0123",
          "1e3",
          "3.10",
          "-1",
          "0x1F",
          "1_000",
          "1:30",
          ".inf",
          "2027-01-08",
          "a: b",
          "a",
          "#",
          " #",
          "- ",
          "? ",
          ":",
          ",",
          "<<",
          "=",
          "---",
          "...",
          "*",
          "&",
          "!",
          "|",
          ">",
          "%",
          "@",
          "`",
          "'",
          "\"",
          "\\",
          "[",
          "}",
          "${X}",
          "{{ x }}",
          " ",
          "  ",
          "\n",
          "\n",
          "\n\n",
          "\r\n",
          "\t",
          "\0",
          "\u001B",
          "\u0085",
          "\u00A0",
          "\u2028",
          "\uFEFF",
          "größe",
          "日本",
          "😀",
          "long ".repeat(40));

  private static final String SECRETS =
      """
      apiVersion: slipway.dev/v1
      spec:
        quorum:
          %s
          settings: {ssl.keyStore.password: hunter2}
          pod: {environment: {OF_QUORUM: hunter2}}
        kafka:
          brokers: 3
          settings: {sasl.jaas.config: hunter2, num.io.threads: 16}
          pod: {environment: {OF_BROKERS: hunter2}}
          sasl: {listeners: [client], passwords: {app: hunter2}}
          topics: [{name: a, settings: {plugin.api.key: hunter2}}]
        origin: {settings: {a/plugin.secret: hunter2}}
      """;

  @Test
  void writesBlocksWithVersionsAndWithoutFixedDefaults() {
    String yaml =
        """
        apiVersion: slipway.dev/v1
        spec:
          name: orders
          quorum:
            kind: kraft
            controllers: 3
          kafka:
            brokers: 3
            version: 3.9.2
            pod:
              annotations:
                note: |
                  two
                  lines
                reviewed: "no"
              gracePeriod: 1h30m
            topics:
              - name: payments
                partitions: 1
                settings:
                  retention.ms: "1000"
          security:
            users:
              - name: checkout
                consumes:
                  - payments
          monitoring:
            nodes: false
          networkPolicies: {}
        """;

    assertThat(JSON.writeYaml(JSON.read(yaml))).isEqualTo(yaml);
  }

  @Test
  void writesEachSpecificationSoThatReaderAndSchemaAcceptIt() throws IOException {
    JsonSchema schema =
        JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V7)
            .getSchema(SchemaGenerator.generate());
    for (String document : SpecDocuments.all()) {
      ClusterSpec spec = JSON.read(document);

      String yaml = JSON.writeYaml(spec);

      assertThat(JSON.read(yaml)).as(yaml).isEqualTo(spec);
      assertThat(schema.validate(tree(yaml))).as(yaml).isEmpty();
    }
  }

  @Test
  void keepsEveryTextAndDuration() {
    Random random = new Random(7);
    for (int i = 0; i < 1_000; i++) {
      Duration time =
          Duration.ofSeconds(
              1 + random.nextInt(10_000_000), List.of(0, 1, 5_000_000).get(random.nextInt(3)));
      ClusterSpec spec =
          ClusterSpec.builder()
              .kraft(kraft -> kraft.controllers(1))
              .kafka(kafka ->
                  kafka
                      .brokers(1)
                      .setting("plugin.text", text(random))
                      .pod(pod -> pod.environment("A", text(random)).gracePeriod(time)))
              .origin(
                  OriginSpec.builder()
                      .omission(text(random))
                      .principal(text(random), text(random))
                      .build())
              .build();

      String yaml = JSON.writeYaml(spec);

      assertThat(JSON.read(yaml)).as(yaml).isEqualTo(spec);
      assertThat(tree(yaml).at("/spec/origin"))
          .as("as the Kubernetes client reads %s", yaml)
          .isEqualTo(tree(JSON.write(spec)).at("/spec/origin"));
    }
  }

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    for (int parts = 1 + random.nextInt(4); parts > 0; parts--) {
      text.append(PARTS.get(random.nextInt(PARTS.size())));
    }
    return text.toString();
  }

  @Test
  void hidesEachSecretSoThatPlansRefuseIt() {
    String zookeeper = SECRETS.formatted("kind: zookeeper\n    servers: 3");
    String migration =
        """
          migration:
            phase: CONTROLLERS
            controllers:
              kind: kraft
              controllers: 3
              settings: {ssl.key.password: hunter2}
              pod: {environment: {OF_CONTROLLERS: hunter2}}
        """;
    for (String document :
        List.of(
            zookeeper,
            zookeeper + migration,
            SECRETS.formatted("kind: kraft\n    controllers: 3"))) {
      ClusterSpec spec = JSON.read(document);
      int secrets = count("hunter2", document);

      String hidden = JSON.writeYamlWithHiddenSecrets(spec);

      assertThat(count("hunter2", JSON.writeYaml(spec))).isEqualTo(secrets);
      assertThat(hidden).doesNotContain("hunter2", "a/plugin").contains("num.io.threads: \"16\"");
      assertThat(count("(hidden)", hidden)).isEqualTo(secrets - 1);
      assertThat(KubernetesResources.problems(JSON.read(hidden)))
          .filteredOn(problem -> problem.code() == ProblemCode.VALUE_MASKED)
          .allMatch(problem -> problem.severity() == Severity.ERROR)
          .extracting(Problem::place)
          .doesNotHaveDuplicates()
          .hasSize(secrets - 1);
    }
  }

  private static int count(String part, String text) {
    return (int) Pattern.compile(Pattern.quote(part)).matcher(text).results().count();
  }
}
