package dev.slipway.verify.internal.probe;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.core.internal.protocol.BrokerQuestion;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.ProbeResult;
import java.io.IOException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/**
 * Checks that the right broker responds at an advertised address. A Kafka client does not detect a
 * wrong one: it gets the error of a broker that is not the leader, and retries forever.
 */
final class BrokerIdentityProbe {
  static final String NAME = "who answers";

  /** The limit for one request, so that an unresponsive broker is tried more than once. */
  private static final Duration ANSWER = Duration.ofSeconds(2);

  private final BrokerAddresses brokers;
  private final int broker;

  BrokerIdentityProbe(BrokerAddresses brokers, int broker) {
    this.brokers = brokers;
    this.broker = broker;
  }

  String subject() {
    return brokers.subject(broker);
  }

  List<ProbeResult> run(Deadline deadline) {
    return List.of(deadline.check(() -> now(deadline), ProbeResult::passed));
  }

  private ProbeResult now(Deadline deadline) {
    Stopwatch begin = Stopwatch.start();
    Endpoint address = brokers.address(broker);
    try {
      OptionalInt met =
          BrokerQuestion.whoAnswers(
              address,
              brokers.door().security(),
              broker,
              brokers.ids(),
              deadline.attemptLimit(ANSWER));
      if (met.isPresent() && met.getAsInt() == broker) {
        return ProbeResult.passed(
            NAME, subject(), begin.elapsed(), "broker " + broker + " at " + address);
      }
      return failed(
          begin,
          (met.isPresent() ? "broker " + met.getAsInt() : "a broker of another cluster")
              + " at "
              + address,
          met.isPresent()
              ? "the address leads to another broker than the one that advertises it: addresses"
                  + " were swapped, are shared, or a proxy balances connections across the brokers"
              : "the address belongs to another cluster");
    } catch (UnknownHostException e) {
      return failed(begin, "DNS has no address of " + address.host(), KafkaErrors.cause(e));
    } catch (IOException e) {
      return failed(
          begin,
          "no response from " + address + ": " + KafkaErrors.seen(e),
          KafkaErrors.SILENT_BROKER);
    }
  }

  private ProbeResult failed(Stopwatch begin, String seen, String cause) {
    return ProbeResult.failed(NAME, subject(), begin.elapsed(), seen, "broker " + broker, cause);
  }
}
