package dev.slipway.it.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.Repeat;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that no acknowledged record is lost and that clients recover, whichever node is killed. */
@Repeat
@Tag("thorough")
class ChaosTest {
  private static final long SEED = 20_261_120;

  @ParameterizedTest
  @EnumSource
  void losesNoAcknowledgedRecord(MetadataMode mode) throws Exception {
    List<Chaos.Outcome> outcomes = new ArrayList<>();

    new Chaos(mode, SEED).run(outcomes::add);

    assertThat(outcomes)
        .hasSameSizeAs(Chaos.Victim.values())
        .allMatch(outcome -> outcome.acknowledged() > 0)
        .allMatch(outcome -> outcome.lost() == 0);
  }
}
