package dev.slipway.kubernetes.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.kubernetes.advice.WaysIn.Outcome;
import dev.slipway.kubernetes.advice.WaysIn.Way;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaysInTest {
  @Test
  void printsTableWithWorkingExposuresFirst() {
    WaysIn ways =
        new WaysIn(
            "3 brokers",
            List.of(
                new Way("hostPort()", Outcome.NOT_HERE, "it is forbidden", "allow it"),
                new Way("given(...)", Outcome.WORKS, "it is given", ""),
                new Way("one()", Outcome.UNCERTAIN, "it is hidden", "look"),
                new Way("another()", Outcome.WORKS, "it is there", "")));

    assertThat(ways)
        .hasToString(
            """
            3 brokers
              given(...)  works      it is given
              another()   works      it is there
              one()       uncertain  it is hidden
                                     fix: look
              hostPort()  not here   it is forbidden
                                     fix: allow it\
            """);
  }

  @Test
  void printsOnlySubjectWithoutExposures() {
    assertThat(new WaysIn("3 brokers", List.of())).hasToString("3 brokers");
  }
}
