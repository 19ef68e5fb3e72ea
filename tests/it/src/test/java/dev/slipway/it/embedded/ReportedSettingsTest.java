package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.admin.internal.client.KafkaAdmin;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.protocol.BrokerQuestion;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Until;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a verification goes by what each broker reports. */
@Tag("thorough")
class ReportedSettingsTest {
  @Test
  void findsBrokerThatHasStartedWithOtherFile() throws Exception {
    try (EmbeddedDeployment kafka =
        cluster("reported").kraft(1).kafka(2).deployTo(EmbeddedTarget.create())) {
      assertThat(kafka.verify().notes()).noneMatch(note -> note.contains("specification"));
      try (KafkaAdmin admin = new KafkaAdmin(KafkaRequests.open(kafka.clientSettings()))) {
        admin.changeAll(Map.of("log.retention.bytes", Optional.of("5000000")), Until.LIMIT);
      }
      Until.met(() -> kafka.verify().notes().toString().contains("log.retention.bytes=5000000"));
      kafka.broker(1).stop();
      Files.writeString(
          kafka.folder().resolve("reported-broker-1/server.properties"),
          "log.retention.ms=3600000\n",
          StandardOpenOption.APPEND);
      kafka.broker(1).start();

      VerificationReport report = kafka.verify();

      assertThat(report.passed()).as(report.toString()).isFalse();
      assertThat(report.toString())
          .contains("log.retention.ms is -1 on brokers [0] and 3600000 on brokers [1]");
      assertThat(
              BrokerQuestion.metadataLevel(
                  Endpoint.parse(kafka.bootstrapServers().split(",", -1)[0]),
                  new ListenerProtocol.Plaintext(),
                  Until.LIMIT))
          .isEqualTo(21);
    }
  }
}
