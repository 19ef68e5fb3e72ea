package dev.slipway.monitoring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that the documentation lists exactly the metrics of the code. {@code "-Dgolden.update"}
 * rewrites the list.
 */
class MetricsDocumentTest {
  private static final Path PAGE = Path.of("../../docs/metrics.md");
  private static final String HEAD = "| metric | meaning |\n|---|---|\n";

  @Test
  void listsEveryMetric() throws IOException {
    String table =
        Stream.concat(
                Stream.of(KafkaMetric.values())
                    .map(metric ->
                        "| `"
                            + metric.metric()
                            + labels(metric)
                            + "` | "
                            + metric.meaning()
                            + " |"),
                Stream.of(LiveMetric.values())
                    .map(metric ->
                        "| `"
                            + metric.metric()
                            + (metric.labels().isEmpty()
                                ? ""
                                : "{" + String.join(",", metric.labels()) + "}")
                            + "` | "
                            + metric.meaning()
                            + " |"))
            .collect(Collectors.joining("\n", HEAD, "\n"));
    String page = Files.readString(PAGE);
    if (System.getProperty("golden.update") != null) {
      Files.writeString(PAGE, page.substring(0, page.indexOf(HEAD)) + table);
    }

    assertThat(Files.readString(PAGE)).endsWith(table);
  }

  private static String labels(KafkaMetric metric) {
    String labels = String.join(",", metric.labels());
    if (metric.hasQuantiles()) {
      labels += ",quantile";
    }
    return labels.isEmpty() ? "" : "{" + labels + "}";
  }
}
