package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.version.KafkaRelease;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * Refuses what the version of an embedded cluster lacks, and names the first version that has it.
 */
final class OlderKafkaChecks {
  private static final String TABLE = "/dev/slipway/core/internal/settings/first-versions.tsv";

  private OlderKafkaChecks() {}

  static void run(PlanningContext inputs, BrokerProtocol running, ProblemList problems) {
    // The settings of such a release have complete catalogs, which other checks use.
    if (KafkaRelease.of(running.toString()).flatMap(KafkaRelease::bundle).isPresent()) {
      return;
    }
    ClusterSpec spec = inputs.spec();
    BiConsumer<String, String> require =
        (place, first) -> {
          if (running.compareTo(BrokerProtocol.of(first).orElseThrow()) < 0) {
            // A broker ignores a setting that it doesn't know.
            problems.add(
                place.startsWith("kafka.settings") ? inputs.productionSeverity() : Severity.ERROR,
                ProblemCode.TARGET_VERSION,
                place,
                "with Kafka " + spec.kafka().version(),
                "Kafka "
                    + first
                    + " introduced this option, but the cluster has Kafka "
                    + PrintableText.of(spec.kafka().version())
                    + ".",
                "remove the option, or use a later version");
          }
        };
    if (spec.security().isPresent() && inputs.controllers() > 0) {
      // Users have SCRAM credentials, which controllers store since KIP-900.
      require.accept("security", "3.5");
    }
    if (inputs.controllers() > 0
        && inputs
            .sasl()
            .filter(sasl -> !new SaslUsers(sasl).scramMechanisms().isEmpty())
            .isPresent()) {
      require.accept("kafka.sasl.mechanisms", "3.5");
    }
    for (String line : table()) {
      String[] row = line.split("\t", -1);
      if (row[0].equals("broker") && spec.kafka().settings().containsKey(row[1])) {
        require.accept("kafka.settings[" + row[1] + "]", row[2]);
      }
      if (row[0].equals("topic")) {
        spec.kafka().topics().stream()
            .filter(topic -> topic.settings().containsKey(row[1]))
            .forEach(topic ->
                require.accept(
                    "kafka.topics[" + topic.name() + "].settings[" + row[1] + "]", row[2]));
      }
    }
  }

  private static List<String> table() {
    try (InputStream file =
        Objects.requireNonNull(OlderKafkaChecks.class.getResourceAsStream(TABLE), TABLE)) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(TABLE + ": can't be read", e);
    }
  }
}
