package dev.slipway.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.strimzi.StrimziDeployment;
import dev.slipway.strimzi.StrimziTarget;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.StrimziDefinitions;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests that the next deployment finds a released cluster under Strimzi, and changes nothing. */
@Tag("api-server")
@ResourceLock(RestoredObjects.NODES)
@ResourceLock(StrimziDefinitions.LOCK)
class ReleasedStrimziApiServerTest {
  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();
  @RegisterExtension final RestoredObjects restored = new RestoredObjects(API);

  @Test
  void attachesAndFindsNoDifference() throws IOException {
    StrimziDefinitions.install(API.client(), "1.2.0");
    restored.create(StoredObjects.of(Release.THIRD, "operated"));
    StrimziTarget target = StrimziTarget.of(API.client());

    try (StrimziDeployment kafka = target.attach("operated")) {
      assertThat(kafka.plan().spec().kafka().topics())
          .isEqualTo(ReleasedLayoutSpecs.operated().kafka().topics());
      assertThat(kafka.plan().clusterId()).isPresent();
    }
    assertThat(target.diff(ReleasedLayoutSpecs.operated()).steps()).isEmpty();
  }
}
