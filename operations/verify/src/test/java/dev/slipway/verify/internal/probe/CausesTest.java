package dev.slipway.verify.internal.probe;

import static dev.slipway.admin.internal.request.KafkaErrors.NO_BROKER;
import static dev.slipway.admin.internal.request.KafkaErrors.SILENT_BROKER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.probe.ProbeResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CausesTest {
  private static final String ON_REGISTRATION = "depends on the failed probe 'registration'";
  private static final String ON_TOPIC = "depends on the failed probe 'probe topic'";

  @Test
  void doesNotCallRespondingBrokersUnreachable() {
    List<ProbeResult> results =
        reconciled(
            passed("registration", "CLIENT of broker 0"),
            failed("probe topic", "CLIENT", NO_BROKER),
            ProbeResult.inconclusive("replication", "kafka", Duration.ZERO, "none", "all", "none"),
            failed("round trip", "CLIENT of broker 0", "it has just stopped"),
            failed("round trip", "EXTERNAL of broker 0", "it has just stopped"));

    assertThat(results)
        .extracting(ProbeResult::cause)
        .containsExactly("", Causes.SLOW_CLUSTER, ON_TOPIC, ON_TOPIC, ON_TOPIC);
    assertThat(results.get(3))
        .hasToString("NONE  round trip  CLIENT of broker 0  " + ON_TOPIC + "  (0 ms)");
  }

  @Test
  void namesUnreachableAddressOfRespondingBroker() {
    assertThat(
            reconciled(
                passed("registration", "CLIENT of broker 0"),
                failed("registration", "EXTERNAL of broker 0", NO_BROKER),
                passed("round trip", "CLIENT of broker 0"),
                failed("who answers", "EXTERNAL of broker 0", SILENT_BROKER),
                failed("who answers", "EXTERNAL of broker 1", SILENT_BROKER),
                failed("round trip", "EXTERNAL", NO_BROKER)))
        .extracting(ProbeResult::cause)
        .containsExactly(
            "", Causes.unreachable(), "", Causes.unreachable(), SILENT_BROKER, ON_REGISTRATION);
  }

  @Test
  void namesOneCauseIfNoBrokerResponds() {
    assertThat(
            reconciled(
                failed("registration", "CLIENT of broker 0", NO_BROKER),
                failed("replication", "kafka", NO_BROKER),
                failed("probe topic", "CLIENT", NO_BROKER),
                failed("controller", "kafka", NO_BROKER),
                failed("round trip", "CLIENT of broker 0", NO_BROKER)))
        .extracting(ProbeResult::cause)
        .containsExactly(
            NO_BROKER, ON_REGISTRATION, ON_REGISTRATION, ON_REGISTRATION, ON_REGISTRATION);
  }

  @Test
  void keepsOwnFailuresBesideStoppedBroker() {
    assertThat(
            reconciled(
                passed("registration", "CLIENT of broker 0"),
                failed("registration", "CLIENT of broker 1", "it is down"),
                failed("replication", "kafka", "a broker lags"),
                failed("round trip", "CLIENT of broker 0", "too few replicas"),
                failed("round trip", "CLIENT of broker 1", "it has just stopped")))
        .extracting(ProbeResult::cause)
        .containsExactly("", "it is down", "a broker lags", "too few replicas", ON_REGISTRATION);
  }

  /** Tests that a registration, which other brokers report, doesn't count as a response. */
  @Test
  void callsBrokerSlowOnlyIfItHasResponded() {
    assertThat(
            reconciled(
                passed("who answers", "CLIENT of broker 0"),
                passed("registration", "CLIENT of broker 1"),
                failed("round trip", "CLIENT of broker 0", SILENT_BROKER),
                failed("round trip", "CLIENT of broker 1", SILENT_BROKER)))
        .extracting(ProbeResult::cause)
        .containsExactly("", "", Causes.SLOW_BROKER, SILENT_BROKER);
  }

  private static List<ProbeResult> reconciled(ProbeResult... results) {
    List<Endpoint> addresses = List.of(new Endpoint("a", 1), new Endpoint("b", 1));
    List<BrokerAddresses> listeners =
        Stream.of("CLIENT", "EXTERNAL")
            .map(name -> new Door(name, new ListenerProtocol.Plaintext(), addresses))
            .map(listener -> new BrokerAddresses(listener, List.of(0, 1)))
            .toList();
    return new Causes(List.of(results), listeners, Optional.of("CLIENT"), Set.of("EXTERNAL"))
        .reconciled();
  }

  private static ProbeResult passed(String probe, String subject) {
    return ProbeResult.passed(probe, subject, Duration.ZERO, "fine");
  }

  private static ProbeResult failed(String probe, String subject, String cause) {
    return ProbeResult.failed(probe, subject, Duration.ZERO, "a timeout", "a response", cause);
  }
}
