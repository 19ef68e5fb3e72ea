package dev.slipway.verify.internal.probe;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.core.internal.protocol.BrokerQuestion;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.probe.ProbeResult;
import java.io.IOException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** Checks that the bootstrap address of a listener leads to a broker of this cluster. */
final class BootstrapProbe {
  static final String NAME = "bootstrap";

  private static final Duration RESPONSE = Duration.ofSeconds(2);

  private final Door listener;
  private final Endpoint address;

  BootstrapProbe(Door listener, Endpoint address) {
    this.listener = listener;
    this.address = address;
  }

  /** Returns the result for a bootstrap Service whose address isn't known. */
  static ProbeResult unassigned(Door listener, String service) {
    return ProbeResult.failed(
        NAME,
        listener.listener(),
        Duration.ZERO,
        "no address of Service " + service,
        "an address that leads to the brokers",
        "no load balancer was assigned during the deployment; check the events of the Service, then deploy again");
  }

  List<ProbeResult> run(Deadline deadline) {
    return List.of(deadline.check(() -> now(deadline), ProbeResult::passed));
  }

  private ProbeResult now(Deadline deadline) {
    Stopwatch begin = Stopwatch.start();
    try {
      Collection<Endpoint> brokers =
          BrokerQuestion.advertised(address, listener.security(), deadline.attemptLimit(RESPONSE))
              .values();
      return !brokers.isEmpty() && listener.brokers().containsAll(brokers)
          ? ProbeResult.passed(
              NAME,
              listener.listener(),
              begin.elapsed(),
              Quantities.count(brokers.size(), "broker") + " from " + address)
          : failed(
              begin,
              (brokers.isEmpty() ? "no brokers" : "brokers " + brokers) + " from " + address,
              "the address leads to another cluster or listener");
    } catch (UnknownHostException e) {
      return failed(begin, "DNS has no address of " + address.host(), KafkaErrors.cause(e));
    } catch (IOException e) {
      return failed(
          begin,
          "no response from " + address + ": " + KafkaErrors.seen(e),
          "no broker is ready, or the address can't be reached from here");
    }
  }

  private ProbeResult failed(Stopwatch begin, String seen, String cause) {
    return ProbeResult.failed(
        NAME, listener.listener(), begin.elapsed(), seen, "the addresses of the brokers", cause);
  }
}
