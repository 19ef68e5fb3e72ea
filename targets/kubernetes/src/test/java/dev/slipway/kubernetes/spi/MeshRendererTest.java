package dev.slipway.kubernetes.spi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.MeshSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the checks of renderers that don't override {@code beforePrepare}. */
class MeshRendererTest {
  private static final MeshFinding FINDING =
      MeshFinding.error(MeshCode.WEBHOOK_MISSING, "webhooks", "none", "one", "install it");

  private static class Checking implements MeshRenderer<MeshSpec> {
    @Override
    public Class<MeshSpec> specType() {
      return MeshSpec.class;
    }

    @Override
    public Contribution contribute(MeshSpec mesh, RenderContext context) {
      return Contribution.of(Stream.of());
    }

    @Override
    public Stream<MeshFinding> preflight(
        MeshSpec mesh, RenderContext context, KubernetesClient client) {
      return Stream.of(FINDING);
    }
  }

  private static final class Preparing extends Checking {
    @Override
    public void prepare(MeshSpec mesh, KubernetesClient client) {}
  }

  @Test
  @SuppressWarnings("NullAway") // These renderers read no argument.
  void defersChecksThatPreparationMayCorrect() {
    assertThat(new Checking().beforePrepare(null, null, null)).containsExactly(FINDING);
    assertThat(new Preparing().beforePrepare(null, null, null)).isEmpty();
  }
}
