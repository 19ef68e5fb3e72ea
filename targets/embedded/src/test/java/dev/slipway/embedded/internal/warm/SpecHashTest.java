package dev.slipway.embedded.internal.warm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.Feature;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Tests that the hashes of two specifications are equal if, and only if, the specifications are.
 */
class SpecHashTest {
  private static ClusterSpec.Builder builder() {
    return ClusterSpec.builder().zookeeper(zookeeper -> zookeeper.servers(1));
  }

  private static String text(Object... values) {
    SpecHash hash = new SpecHash();
    List.of(values).forEach(hash::with);
    return hash.toString();
  }

  @Test
  void isEqualForEqualValues() {
    ClusterSpec spec =
        builder()
            .kafka(kafka ->
                kafka.brokers(3).setting("a", "1").setting("b", "2").topic("orders", t -> {}))
            .build();
    ClusterSpec otherOrder =
        builder()
            .kafka(kafka -> kafka.topic("orders").setting("b", "2").setting("a", "1").brokers(3))
            .build();

    assertThat(text(spec)).isEqualTo(text(otherOrder));
    assertThat(text(SpecJson.create().read(SpecJson.create().write(spec)))).isEqualTo(text(spec));
    assertThat(text(Set.of(Feature.MESH, Feature.HEAP)))
        .isEqualTo(text(Set.of(Feature.HEAP, Feature.MESH)));
    assertThat(text(spec)).as("hash codes change with the JVM").doesNotContain("@");
  }

  @Test
  void differsForDifferentValues() {
    assertThat(
            List.of(
                text(builder().kafka(kafka -> kafka.brokers(1)).build()),
                text(builder().kafka(kafka -> kafka.brokers(2)).build()),
                text(builder().name("other").kafka(kafka -> kafka.brokers(1)).build()),
                text(builder().kafka(kafka -> kafka.brokers(1).topic("orders")).build()),
                text(builder().kafka(secret("one")).build()),
                text(builder().kafka(secret("two")).build()),
                text("a", "b"),
                text("a\nb"),
                text(List.of("a", "b")),
                text(List.of("a, b")),
                text(Feature.MESH),
                text("MESH")))
        .doesNotHaveDuplicates();
  }

  /** Returns a configuration with a secret, which the text of a specification hides. */
  private static Consumer<KafkaSpec.Builder> secret(String password) {
    return kafka -> kafka.brokers(1).setting("ssl.key.password", password);
  }

  @Test
  void hasSixteenHexDigits() {
    assertThat(new SpecHash().digest()).isEqualTo("0000000000000000");
    assertThat(new SpecHash().with("a").digest()).hasSize(16).matches("[0-9a-f]+");
  }
}
