package dev.slipway.verify.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.probe.Plaintext;
import dev.slipway.core.internal.probe.Plaintext.Met;
import dev.slipway.core.internal.probe.SecurityAccess;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.ProbeResult.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NetworkPolicyProbeTest {
  private record Attempts(List<Met> results) implements Access, SecurityAccess {
    @Override
    public Optional<Endpoint> server(int id) {
      return Optional.empty();
    }

    @Override
    public List<Access.Door> doors() {
      return List.of();
    }

    @Override
    public List<Plaintext> forbiddenPorts(Duration limit) {
      return results.stream()
          .map(met ->
              new Plaintext(
                  "brokers", new PortPlan("internal", 9093, ""), "node-" + met, met, "why"))
          .toList();
    }
  }

  private static ProbeResult result(Met... results) {
    return NetworkPolicyProbe.run(
            "orders", new Attempts(List.of(results)), Deadline.exact(Duration.ofMinutes(1)))
        .get(0);
  }

  @Test
  void passesIfConnectionsAreDroppedOrRejected() {
    assertThat(result(Met.UNREACHABLE, Met.REFUSED).outcome()).isEqualTo(Outcome.PASSED);
  }

  @Test
  void namesTheNodesThatWereReached() {
    ProbeResult result = result(Met.UNREACHABLE, Met.HELD_OPEN, Met.UNKNOWN);

    assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
    assertThat(result.seen()).contains("node-HELD_OPEN").doesNotContain("node-UNREACHABLE");
  }

  @Test
  void isInconclusiveIfANodeWasNotTested() {
    assertThat(List.of(result(), result(Met.REFUSED, Met.UNKNOWN)))
        .extracting(ProbeResult::outcome)
        .containsOnly(Outcome.INCONCLUSIVE);
  }
}
