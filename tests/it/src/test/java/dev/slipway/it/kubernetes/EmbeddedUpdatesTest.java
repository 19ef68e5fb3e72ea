package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.serviceAccount;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.kubernetes.ManagedClusterStatus;
import dev.slipway.kubernetes.UpdatableTarget;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the contract of updates on an embedded cluster. */
@Tag("thorough")
class EmbeddedUpdatesTest extends UpdatableTargetTestBase {

  private EmbeddedDeployment kafka;

  @BeforeAll
  void deploy() {
    kafka = EmbeddedTarget.create().deploy(spec());
  }

  @AfterAll
  void close() {
    kafka.close();
  }

  @Override
  Deployment kafka() {
    return kafka;
  }

  @Override
  UpdatableTarget target() {
    return UpdatableTarget.embedded(kafka);
  }

  @Test
  void refusesOtherChanges() {
    assertThatThrownBy(() -> update(spec -> team("more").apply(cluster(spec).kafka(3).build())))
        .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE))
        .hasMessageContaining("kafka.brokers");
    assertThat(kafka.spec().kafka().topics()).extracting(TopicSpec::name).doesNotContain("more");
  }

  @Test
  void refusesUserThatNeedsToken() {
    ClusterSpec spec =
        cluster("tokens")
            .kraft()
            .kafka(brokers -> brokers.brokers(1).version("4.3.1"))
            .secured(security -> security.listener("client", Authentication.SERVICE_ACCOUNT_TOKEN))
            .build();
    try (EmbeddedDeployment own = EmbeddedTarget.create().deploy(withToken(spec, "first"))) {
      assertThatThrownBy(() ->
              UpdatableTarget.embedded(own)
                  .update("tokens", "tokens", now -> withToken(now, "till")))
          .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE))
          .hasMessageContaining("issues tokens only at its start");
    }
  }

  private static ClusterSpec withToken(ClusterSpec spec, String name) {
    return spec.editUser(name, user -> user.serviceAccount(serviceAccount(name, "shop")));
  }

  @Test
  void storesUpdateInDataFolder(@TempDir Path folder) {
    EmbeddedTarget kept = EmbeddedTarget.create().dataIn(folder);
    UpdatableTarget target;
    try (EmbeddedDeployment first = kept.deploy(cluster("kept").kraft().kafka(1).build())) {
      target = UpdatableTarget.embedded(first);
      target.update(
          "kept",
          "kept",
          spec -> spec.editTopic("added", topic -> topic.setting("retention.ms", "-1")));
      first.broker(0).stop();
      assertThat(target.status("kept", "kept").phase())
          .isEqualTo(ManagedClusterStatus.Phase.DEGRADED);
    }

    assertThatThrownBy(() -> target.update("kept", "kept", spec -> spec))
        .satisfies(hasCode(FailureCode.NOT_FOUND))
        .hasMessageContaining("closed");
    assertThat(folder)
        .isDirectoryContaining(file ->
            file.toString().endsWith(".json") && contentOf(file.toFile()).contains("added"));
  }
}
