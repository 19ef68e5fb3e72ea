package dev.slipway.strimzi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.testing.Repeat;
import dev.slipway.verify.existing.Twin;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads files at and above the limits, in a JVM with a heap of 256 MiB. */
@Tag("thorough")
@Repeat
class LargeFilesTest {
  private static final String TOPIC =
      """
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaTopic
      metadata: {name: t@, labels: {strimzi.io/cluster: shop}}
      """;
  private static final String EXPORTED =
      """
      - apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata:
          annotations: {kubectl.kubernetes.io/last-applied-configuration: %s}
          finalizers: [strimzi.io/topic-operator]
          generation: 1
          labels: {strimzi.io/cluster: shop, team: €}
          name: orders-of-customer-@
          namespace: kafka
          uid: u@
        spec:
          config: {cleanup.policy: delete, retention.ms: 1@, segment.ms: 2@, min.insync.replicas: 2}
          partitions: 3
          replicas: 3
        status:
          conditions: [{lastTransitionTime: t@, status: "True", type: Ready}]
          topicId: i@
      """
          .formatted("a".repeat(650));

  @Test
  void reachesLimitsBeforeTheHeapIsFull(@TempDir Path folder) throws Exception {
    Path log = folder.resolve("log");
    Process reader =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseG1GC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                LargeFilesTest.class.getName(),
                folder.resolve("large.yaml").toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(reader.waitFor(15, TimeUnit.MINUTES)).isTrue();
      assertThat(reader.exitValue()).as(Files.readString(log)).isZero();
    } finally {
      reader.destroyForcibly();
    }
  }

  public static void main(String[] arguments) throws IOException {
    readResources(Path.of(arguments[0]));
    readSpecifications(Path.of(arguments[0]));
  }

  private static void readResources(Path file) throws IOException {
    write(file, "items:\n", EXPORTED, 25_000, "kind: List");
    assertThat(topics(file)).isEqualTo(25_000);
    write(file, TOPIC.replace("@", ""), TOPIC.replace("shop", "logs"), 25_000, "");
    assertThat(topics(file)).isOne();
    write(file, "# €\n", TOPIC, 200_000, "");
    assertThatThrownBy(() -> topics(file)).hasMessageContaining("600000 values");

    String fields =
        IntStream.range(0, 100)
            .mapToObj(i -> "k" + i + ".@: v" + i + ".@")
            .collect(Collectors.joining(", ", "{", "}\n"));
    write(file, "", TOPIC + "spec:\n  config: " + fields, 5_400, "");
    assertThat(topics(file)).isEqualTo(5_400);
    write(file, "", TOPIC + "spec: " + fields.replace("{", "{partitions: 1, "), 5_400, "");
    assertThatThrownBy(() -> topics(file)).hasMessageContaining("60000 fields");
    write(file, "# €\n", "k@: {a@: {}} # " + "a".repeat(70) + "\n", 310_000, "");
    assertThatThrownBy(() -> topics(file)).hasMessageContaining("600000 values");
    write(file, "a:\tb\nc: €", "a".repeat(1_000), 33_000, "");
    assertThatThrownBy(() -> topics(file)).hasMessageContaining("too long a value");
  }

  private static void readSpecifications(Path file) throws IOException {
    assertThatThrownBy(() -> Twin.of(file)).hasMessageContaining("20000000 characters");
    write(file, "a: €", "a".repeat(1_000), 19_000, "");
    assertThatThrownBy(() -> Twin.of(file)).hasMessageContaining("too long a value");
    write(file, "# €\n", "key-@: value-@\n", 760_000, "");
    assertThatThrownBy(() -> Twin.of(file)).hasMessageContaining("1500000 names");
    write(file, "# €\n", "- @.125\n", 1_501_000, "");
    assertThatThrownBy(() -> Twin.of(file)).hasMessageContaining("1500000 names");
    write(file, "", "- &a@ b\n", 1_000_000, "");
    assertThatThrownBy(() -> Twin.of(file)).hasMessageContaining("too many anchors");
    write(file, "[", "\"aaaaaaaaaaaa@\",", 1_490_000, "\"€\"]");
    assertThatThrownBy(() -> Twin.of(file)).hasMessageContaining("(expected: an object");
    write(file, "[\"€", "a".repeat(1_000), 19_900, "\"]");
    assertThatThrownBy(() -> Twin.of(file)).hasMessageContaining("too long a value");
    write(file, "", "a".repeat(1_000), 34_000, "");
    assertThatThrownBy(() -> Twin.of(file)).hasMessageContainingAll("at most 32 MiB", "fix: ");

    String start =
        "# €\napiVersion: slipway.dev/v1\nspec:\n quorum: {kind: combined-kraft}\n kafka:\n  brokers: 1\n  topics:\n";
    write(file, start, "  - name: orders-of-the-customer-with-number-@\n", 370_000, "");
    assertThat(Twin.of(file).spec().kafka().topics().size()).isEqualTo(370_000);
    String json =
        "\uFEFF{'$schema': '€', 'apiVersion': 'slipway.dev/v1', 'spec': {'quorum': {'kind': 'combined-kraft'}, 'kafka': {'brokers': 1, 'topics': [{'name': 'a'}";
    write(
        file,
        json.replace('\'', '"'),
        ",\n" + " ".repeat(30) + "{\"name\": \"orders-of-the-customer-with-number-@\"}",
        370_000,
        "]}}}");
    assertThat(Twin.of(file).spec().kafka().topics().size()).isEqualTo(370_001);
  }

  private static int topics(Path file) {
    return Twin.of(StrimziResources.read(file, "shop").spec()).spec().kafka().topics().size();
  }

  /** Writes a file that repeats a part, with its number in the place of each {@code @}. */
  private static void write(Path file, String start, String part, int count, String end)
      throws IOException {
    try (Writer writer = Files.newBufferedWriter(file)) {
      writer.write(start);
      for (int i = 0; i < count; i++) {
        writer.write(part.replace("@", Integer.toString(i)));
      }
      writer.write(end);
    }
  }
}
