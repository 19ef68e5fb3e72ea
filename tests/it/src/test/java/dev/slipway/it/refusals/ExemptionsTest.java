package dev.slipway.it.refusals;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.it.refusals.Exemptions.Result;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExemptionsTest {
  private static final Result REACHED = new Result("Check.run: no replica", 1, true);
  private static final Result UNREACHED = new Result("Check.run: no leader", 2, false);

  private static Exemptions of(String line, Result... results) {
    return new Exemptions(List.of("# A reason.", "", line), List.of(results));
  }

  @Test
  void acceptsLineThatMatchesOnlyUnreachedSites() {
    assertThat(of("Check.run: no l", REACHED, UNREACHED).errors()).isEmpty();
  }

  @Test
  void refusesUnreachedSiteWithoutLine() {
    assertThat(of("", REACHED, UNREACHED).errors())
        .singleElement()
        .asString()
        .contains("no reason for it:\n  - Check.run: no leader (line 2)\n  fix:");
  }

  @Test
  void refusesLineThatMatchesNoCode() {
    for (String line : List.of("Other.run:", "~ Other.run:")) {
      assertThat(of(line, REACHED).errors())
          .singleElement()
          .asString()
          .contains("match no code:\n  - " + line + "\n");
      assertThat(of(line, REACHED).note()).isEmpty();
    }
  }

  @Test
  void refusesLineThatTestsReach() {
    assertThat(of("Check.run:", REACHED).errors())
        .singleElement()
        .asString()
        .contains("match:\n  - Check.run:\n  fix: remove them");
  }

  @Test
  void namesReplacementOfLineThatAlsoMatchesReachedSite() {
    assertThat(of("Check.run:", REACHED, UNREACHED).errors())
        .singleElement()
        .asString()
        .contains("\n  - Check.run:\n    + Check.run: no leader\n  fix: replace");
    assertThat(of("Check.run: no leader", REACHED, UNREACHED).errors()).isEmpty();
  }

  @Test
  void acceptsReachedSiteThatNoLineCanLeaveOut() {
    Result sameName = new Result(UNREACHED.name(), 3, true);
    Result longerName = new Result(UNREACHED.name() + " is known", 4, true);

    assertThat(of("Check.run:", UNREACHED, sameName, longerName).errors()).isEmpty();
  }

  @Test
  void acceptsEachResultOfLineThatDependsOnTiming() {
    assertThat(of("~ Check.run:", REACHED).errors()).isEmpty();
    assertThat(of("~ Check.run:", UNREACHED).errors()).isEmpty();
    assertThat(of("~ Check.run:", REACHED, UNREACHED).errors()).isEmpty();
    assertThat(of("~ Check.run:", REACHED).note().orElseThrow()).endsWith("\n  - ~ Check.run:");
    assertThat(of("~ Check.run:", UNREACHED).note()).isEmpty();
  }
}
