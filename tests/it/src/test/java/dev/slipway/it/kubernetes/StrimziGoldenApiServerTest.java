package dev.slipway.it.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.strimzi.StrimziTarget;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.StrimziDefinitions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Sends the golden specifications, as Strimzi's resources, to an API server with the definitions of
 * both generations.
 */
@Tag("api-server")
@ResourceLock(StrimziDefinitions.LOCK)
class StrimziGoldenApiServerTest {
  @RegisterExtension static final ApiServerExtension SERVER = new ApiServerExtension();

  private static List<ClusterSpec> specs() throws IOException {
    List<ClusterSpec> specs = new ArrayList<>(ManifestCase.all().map(ManifestCase::spec).toList());
    try (Stream<Path> cases = Files.list(Path.of("src/test/resources/golden/plan"))) {
      for (Path folder : cases.sorted().toList()) {
        specs.add(SpecJson.create().read(Files.readString(folder.resolve("spec.json"))));
      }
    }
    return specs;
  }

  @Test
  void acceptsWhatIsNotRefused() throws IOException {
    StrimziDefinitions.install(SERVER.client(), "0.45.0");
    assertThat(specs().stream().filter(StrimziGoldenApiServerTest::isAccepted))
        .hasSizeGreaterThanOrEqualTo(12);
    StrimziDefinitions.install(SERVER.client(), "1.2.0");
    assertThat(
            specs().stream()
                .map(StrimziGoldenApiServerTest::withKraft)
                .filter(StrimziGoldenApiServerTest::isAccepted))
        .hasSizeGreaterThanOrEqualTo(12);
  }

  private static ClusterSpec withKraft(ClusterSpec spec) {
    return spec.quorum() instanceof ZooKeeperSpec servers
        ? spec.toBuilder()
            .kraft(kraft ->
                kraft
                    .controllers(servers.servers())
                    .storage(servers.storage())
                    .resources(servers.resources())
                    .placement(servers.placement())
                    .pod(servers.pod()))
            .build()
        : spec;
  }

  private static boolean isAccepted(ClusterSpec spec) {
    Manifests manifests;
    try {
      manifests =
          StrimziTarget.of(SERVER.client())
              .manifests(
                  spec.toBuilder()
                      .namespaces(NamespacesSpec.existing("default", "default"))
                      .build());
    } catch (InvalidPlanException e) {
      assertThat(e.problems()).anyMatch(problem -> problem.code() == ProblemCode.TARGET_CANNOT);
      return false;
    }
    for (HasMetadata object : manifests.objects()) {
      HasMetadata accepted =
          SERVER.client().resource(object).dryRun().fieldValidation(Validation.STRICT).create();
      assertThat(accepted.getMetadata().getUid()).isNotEmpty();
    }
    return true;
  }
}
