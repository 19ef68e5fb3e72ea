package dev.slipway.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.testing.LoggedWarnings;
import dev.slipway.testing.Repeat;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that each deployment logs each warning of its plan once. */
class WarningsTest {
  private static final EmbeddedTarget TARGET = EmbeddedTarget.create();
  private static final ClusterSpec MISSPELT =
      ClusterSpec.builder()
          .name("misspelt")
          .zookeeper(zookeeper -> zookeeper.servers(1))
          .kafka(kafka -> kafka.brokers(1).setting("auto.create.topic.enable", "false"))
          .build();

  private static void assertLogsOnce(Runnable deployment) {
    assertThat(LoggedWarnings.during(deployment))
        .singleElement()
        .asString()
        .startsWith("Cluster 'misspelt': [PLAN-042]")
        .contains("fix: use auto.create.topics.enable");
  }

  @Test
  void logsInEachDeployment() {
    assertLogsOnce(() -> TARGET.deploy(MISSPELT).close());
    // This one can start in the JVM of the first.
    assertLogsOnce(() -> TARGET.deploy(MISSPELT).close());
  }

  @Test
  void namesNearestSettingOfRefusedTopic() {
    ClusterSpec spec =
        ClusterSpec.builder()
            .zookeeper(zookeeper -> zookeeper.servers(1))
            .kafka(kafka -> kafka.brokers(1).topic("orders", t -> t.setting("retension.ms", "1")))
            .build();

    List<String> logged =
        LoggedWarnings.during(() ->
            assertThatThrownBy(() -> TARGET.deploy(spec))
                .isInstanceOfSatisfying(
                    NotReadyException.class,
                    e -> {
                      assertThat(e.code()).isEqualTo(FailureCode.KAFKA_REFUSED);
                      assertThat(e.getMessage())
                          .contains("Unknown topic config name", "fix: use retention.ms")
                          .hasLineCount(5);
                    }));

    assertThat(logged).singleElement().asString().contains("fix: use retention.ms");
  }

  @Tag("thorough")
  @Test
  void logsWhenLaunchingAndWhenReusing() {
    List<String> addresses = new ArrayList<>();
    for (int run = 0; run < 2; run++) {
      assertLogsOnce(() -> {
        try (EmbeddedDeployment kafka = TARGET.reused(Duration.ofSeconds(10)).deploy(MISSPELT)) {
          addresses.add(kafka.bootstrapServers());
        }
      });
    }

    assertThat(addresses.get(1)).isEqualTo(addresses.get(0));
  }

  @Tag("thorough")
  @Test
  @Repeat
  void logsOnceForAllPhasesOfMigration(@TempDir Path folder) {
    EmbeddedTarget target = TARGET.dataIn(folder);
    ClusterSpec kraft = MISSPELT.toBuilder().kraft(nodes -> nodes.controllers(1)).build();

    assertLogsOnce(() -> target.deploy(MISSPELT).close());
    assertLogsOnce(() -> assertThat(target.rehearse(kraft)).isNotNull());
    assertLogsOnce(() -> target.deploy(kraft).close());
  }
}
