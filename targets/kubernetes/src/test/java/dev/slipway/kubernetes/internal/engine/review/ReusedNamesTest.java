package dev.slipway.kubernetes.internal.engine.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.user.RemovedCertificate;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the risk of users that get the name of a removed one. */
class ReusedNamesTest {
  @ParameterizedTest
  @CsvSource({
    "ann, 1, 0, ann",
    "eve, 1, 0, ''",
    "ann, 2, 0, ''",
    "ann, 1, -1, ''",
    "*, 1, 0, ann bob"
  })
  void namesUsersThatValidCertificateFits(
      String user, int generation, int secondsLeft, String expected) {
    Instant now = Instant.ofEpochSecond(1_000_000);

    List<ChangeRisk> risks =
        ReusedNames.of(
            Set.of("ann", "bob"),
            List.of(1),
            Set.of(new RemovedCertificate(user, generation, now.plusSeconds(secondsLeft))),
            now);

    assertThat(
            risks.stream()
                .flatMap(risk -> risk.deltas().stream())
                .map(delta -> delta.after().orElseThrow())
                .collect(Collectors.joining(" ")))
        .isEqualTo(expected);
    assertThat(risks)
        .hasSize(expected.isEmpty() ? 0 : 1)
        .allMatch(risk -> risk.kind() == Risk.Kind.WEAKENS_SECURITY);
  }
}
