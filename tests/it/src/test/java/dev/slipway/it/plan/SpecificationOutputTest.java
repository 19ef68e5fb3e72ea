package dev.slipway.it.plan;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.testing.GoldenFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests what users see if a specification is wrong. */
class SpecificationOutputTest {
  private static final String YAML =
      """
      apiVersion: slipway.dev/v1
      spec:
        name: orders
        quorum:
          kind: kraft
          controllers: 3
        kafka:
          brokers: 3
          storage: {kind: persistent, size: 100Gi}
          topics:
            - name: payments
              partitions: 12
      """;

  @Test
  void matchesGoldenFiles() throws IOException {
    new GoldenFolder(Path.of("src/test/resources/output/specification"))
        .matches(new TreeMap<>(Map.of("errors.txt", errors(), "yaml-typos.txt", typos())));
  }

  private static String errors() {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name("orders")
            .zookeeper(z -> z.servers(4))
            .kafka(k ->
                k.brokers(3)
                    .setting("log.dirs", "/data")
                    .setting("log.retention.ms", "7d")
                    .topic(TopicSpec.builder().name("payments").replicas(5).build()))
            .build();
    return catchThrowableOfType(
                InvalidPlanException.class,
                () -> Planner.plan(spec, KubernetesFacts.builder().build()))
            .getMessage()
        + "\n";
  }

  /** Returns a message for each typo, since reading stops at the first. */
  private static String typos() {
    return String.join(
        "\n",
        typo("partitions: 12", "partitons: 12"),
        typo("kind: kraft", "kind: craft"),
        typo("brokers: 3", "brokers: three"),
        typo("size: 100Gi", "size: 100GB"),
        typo("controllers: 3", "controllers:3"));
  }

  private static String typo(String right, String wrong) {
    return "## "
        + wrong
        + "\n"
        + catchThrowableOfType(
                MalformedSpecException.class,
                () -> SpecJson.create().read(YAML.replace(right, wrong)))
            .getMessage()
        + "\n";
  }
}
