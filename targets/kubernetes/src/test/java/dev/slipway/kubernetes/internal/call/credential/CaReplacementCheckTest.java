package dev.slipway.kubernetes.internal.call.credential;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.render.image.CredentialSecrets;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CaReplacementCheckTest {
  private static ClusterSpec spec(int signing, int trusted) {
    return combined(1).toBuilder()
        .security(security -> security.caGeneration(signing).trustedCaGeneration(trusted))
        .build();
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, 0, 1, ''",
    "1, 1, 2, 1, ''",
    "1 2, 2, 1, 1 2, ''",
    "2 1, 2, 0, 2, ''",
    ", 2, 0, 3, ''",
    "1, 2, 1, 1, UNSUPPORTED_CHANGE",
    "1 2, 2, 0, 1 2, UNSUPPORTED_CHANGE",
    "1, 1, 0, 2, CREDENTIALS_UNAVAILABLE"
  })
  void allowsOnlyStepsAfterWhichNodesTrustEachOther(
      @Nullable String ofPod, int signing, int trusted, String stored, String code) {
    Pod pod = new PodBuilder().withNewMetadata().withName("orders-broker-0").endMetadata().build();
    Optional.ofNullable(ofPod)
        .ifPresent(text ->
            pod.getMetadata().setAnnotations(Map.of(CredentialSecrets.CA_GENERATIONS, text)));
    Map<String, String> files = new HashMap<>();
    for (String generation : stored.split(" ", -1)) {
      Stream.of("cluster", "clients")
          .forEach(kind ->
              files.put(
                  Credentials.CA_PREFIX + kind + "_" + generation + Credentials.CERTIFICATE,
                  "key"));
    }
    SecurityPlan next = SecurityPlan.of(plan(spec(signing, trusted))).orElseThrow();

    assertThat(
            refusal(() ->
                    CaReplacementCheck.run(
                        next, ExistingObjects.of(List.of(pod)), new Credentials(files)))
                .split(":", -1)[0])
        .isEqualTo(code);
  }
}
