package dev.slipway.kubernetes.internal.render.origin;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.problem.FailureCode;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateOriginTest {
  private static final StateLocation STATE =
      StateLocation.of(
          new ConfigMapBuilder()
              .withNewMetadata()
              .withNamespace("prod")
              .withName("state")
              .endMetadata()
              .build());

  @ParameterizedTest
  @CsvSource({"prod, state, false", "other, state, true", "prod, other, true"})
  void refusesCopy(String namespace, String name, boolean isRefused) {
    assertThat(
            refusal(() -> STATE.requireOriginal("orders", namespace, name)).startsWith("NOT_OWNED"))
        .isEqualTo(isRefused);
  }

  @ParameterizedTest
  @CsvSource({
    "99.0.0, false, true",
    "0.0.1, true, false",
    "OWN, true, true",
    "OWN, false, false",
    ", true, false"
  })
  void namesOnlyNewerWriter(@Nullable String writer, boolean hasUnknownOption, boolean isNewer) {
    SpecJson json = SpecJson.create();
    String text =
        hasUnknownOption
            ? json.write(combined(1)).replace("\"brokers\"", "\"later\": 1, \"brokers\"")
            : "{";
    MalformedSpecException malformed =
        catchThrowableOfType(MalformedSpecException.class, () -> json.read(text));

    assertThat(
            StateVersion.failure(
                    STATE,
                    Optional.ofNullable(writer).map(name -> name.replace("OWN", StateVersion.OWN)),
                    malformed)
                .code())
        .isEqualTo(isNewer ? FailureCode.NEWER_STATE : malformed.code());
  }

  @Test
  void knowsOwnVersion() {
    assertThat(StateVersion.read()).matches("\\d+\\.\\d+.*");
  }
}
