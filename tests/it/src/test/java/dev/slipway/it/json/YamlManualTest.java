package dev.slipway.it.json;

import static dev.slipway.core.model.SpreadSpec.overZones;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.it.json.SpecDocuments.JSON;
import static dev.slipway.it.json.SpecDocuments.ROOT;
import static dev.slipway.it.json.SpecDocuments.text;
import static dev.slipway.it.json.SpecDocuments.tree;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.kubernetes.KubernetesResources;
import dev.slipway.testing.GoldenFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests the parts of the manual from which users write YAML. */
class YamlManualTest {
  private static final Pattern SENTENCE = Pattern.compile("(?s)var spec =.*?\\.build\\(\\);");

  @Test
  void hasReferenceOfAllProperties() throws IOException {
    Path page = ROOT.resolve("docs/properties.md");
    JsonNode schema = tree(SchemaGenerator.generate());
    String generated = PropertyReference.of(schema);
    if (GoldenFolder.updates()) {
      Files.writeString(page, generated);
    }

    assertThat(text(page)).as("use \"-Dgolden.update\"").isEqualTo(generated);
    assertThat(generated.lines().filter(line -> line.startsWith("## ")))
        .hasSize(schema.path("definitions").size());
  }

  @Test
  void hasProductionExampleInBothLanguages() {
    var spec =
        cluster("orders")
            .kraft(k ->
                k.controllers(3)
                    .storage("20Gi")
                    .resources(r -> r.memory("4Gi").cpu("1"))
                    .placement(p -> p.spread(overZones(3))))
            .kafka(k ->
                k.brokers(6)
                    .version("4.3.1")
                    .storage("2Ti")
                    .resources(r -> r.memory("32Gi").cpu("4"))
                    .placement(p -> p.spread(overZones(3)))
                    .zonesAsRacks()
                    .pod(p -> p.gracePeriod(Duration.ofMinutes(10)))
                    .topic("payments", t -> t.partitions(24)))
            .expose(
                loadBalancerPerBroker().port(9094).hostTemplate("broker-{id}.kafka.example.com"))
            .secured(s -> s.user("checkout", u -> u.produce("payments")))
            .build();
    String page = text(ROOT.resolve("docs/production.md"));
    String source = text(Path.of("src/test/java/dev/slipway/it/json/YamlManualTest.java"));

    assertThat(sentence(source.substring(source.indexOf("@Test")))).isEqualTo(sentence(page));
    assertThat(JSON.read(page.split("```(yaml)?\n", -1)[1])).isEqualTo(spec);
    assertThat(KubernetesResources.problems(spec)).isEmpty();
  }

  private static String sentence(String text) {
    return SENTENCE.matcher(text).results().findFirst().orElseThrow().group().replaceAll("\\s", "");
  }
}
