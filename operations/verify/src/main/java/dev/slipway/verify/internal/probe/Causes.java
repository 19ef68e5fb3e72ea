package dev.slipway.verify.internal.probe;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.probe.ProbeResult;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares the failures of a verification with its other results. Each probe names a cause from its
 * own requests only, and a timeout looks the same whether a broker is down or slow.
 *
 * @param results the results of all probes
 * @param listeners the listeners that were checked
 * @param first the listener through which the probes of the whole cluster send their requests
 * @param external the listeners that are reached at their advertised addresses, and not through
 *     forwarded ports
 */
record Causes(
    List<ProbeResult> results,
    List<BrokerAddresses> listeners,
    Optional<String> first,
    Set<String> external) {
  static final String PROBE_TOPIC = "probe topic";
  static final String SLOW_CLUSTER =
      "brokers respond to other probes, so this request was too slow: a node or this machine is overloaded, or a node has stopped responding";
  static final String SLOW_BROKER =
      "the broker responds to other probes, so this request was too slow: the broker or this machine is overloaded";

  private static final String REGISTRATION = "registration";
  private static final String REPLICATION = "replication";

  /** The probes that pass only if the broker of their subject has responded. */
  private static final Set<String> OF_ONE_BROKER = Set.of(BrokerIdentityProbe.NAME, RoundTrip.NAME);

  /** The probes that need a response of any broker. */
  private static final Set<String> OF_CLUSTER =
      Set.of("controller", REPLICATION, PROBE_TOPIC, RackProbe.NAME);

  /** Returns the results, in which no cause contradicts another result or repeats a failure. */
  List<ProbeResult> reconciled() {
    return results.stream().map(result -> result.passed() ? result : reconciled(result)).toList();
  }

  private ProbeResult reconciled(ProbeResult failure) {
    Optional<String> prerequisite = failedPrerequisite(failure);
    if (prerequisite.isPresent()) {
      String text = "depends on the failed probe '" + prerequisite.get() + "'";
      return ProbeResult.inconclusive(
          failure.probe(), failure.subject(), failure.duration(), text, "", text);
    }
    if (failure.cause().equals(KafkaErrors.NO_BROKER) && anyBrokerResponded(failure)) {
      return withCause(failure, SLOW_CLUSTER);
    }
    if (failure.cause().equals(KafkaErrors.SILENT_BROKER)
        && results.stream().anyMatch(other -> showsResponseOf(failure.subject(), other))) {
      return withCause(failure, SLOW_BROKER);
    }
    return isUnreachable(failure) ? withCause(failure, unreachable()) : failure;
  }

  /**
   * Checks whether an external address is silent, although its broker responds at a forwarded one.
   */
  private boolean isUnreachable(ProbeResult failure) {
    if (!List.of(KafkaErrors.NO_BROKER, KafkaErrors.SILENT_BROKER).contains(failure.cause())
        || listener(failure).filter(external::contains).isEmpty()) {
      return false;
    }
    return listeners.stream()
        .flatMap(brokers ->
            brokers.ids().stream().filter(id -> brokers.subject(id).equals(failure.subject())))
        .anyMatch(this::respondsAtForwardedPort);
  }

  private boolean respondsAtForwardedPort(int broker) {
    return listeners.stream()
        .filter(brokers -> !external.contains(brokers.door().listener()))
        .anyMatch(brokers ->
            results.stream().anyMatch(other -> showsResponseOf(brokers.subject(broker), other)));
  }

  private Optional<String> failedPrerequisite(ProbeResult failure) {
    boolean isRoundTrip = failure.probe().equals(RoundTrip.NAME);
    if (!isRoundTrip && !OF_CLUSTER.contains(failure.probe())) {
      return Optional.empty();
    }
    List<String> unregistered =
        failures(REGISTRATION)
            .filter(registration -> listener(registration).equals(listener(failure)))
            .map(ProbeResult::subject)
            .toList();
    // The topic of the probes has a partition on each broker.
    if (!unregistered.isEmpty()
        && (!anyBrokerResponded(failure)
            || failure.probe().equals(PROBE_TOPIC)
            || (isRoundTrip && unregistered.contains(failure.subject())))) {
      return Optional.of(REGISTRATION);
    }
    boolean needsTopic =
        isRoundTrip
            || (failure.probe().equals(REPLICATION)
                && failure.outcome() == ProbeResult.Outcome.INCONCLUSIVE);
    return needsTopic ? failures(PROBE_TOPIC).map(ProbeResult::probe).findAny() : Optional.empty();
  }

  private Stream<ProbeResult> failures(String probe) {
    return results.stream()
        .filter(result -> result.probe().equals(probe))
        .filter(result -> result.outcome() == ProbeResult.Outcome.FAILED);
  }

  /** Checks whether a probe has passed through the listener of a failure, or through any. */
  private boolean anyBrokerResponded(ProbeResult failure) {
    Optional<String> own = listener(failure);
    return results.stream()
        .filter(ProbeResult::passed)
        .map(this::listener)
        .anyMatch(other -> other.isPresent() && (own.isEmpty() || own.equals(other)));
  }

  private static boolean showsResponseOf(String broker, ProbeResult result) {
    return result.passed()
        && OF_ONE_BROKER.contains(result.probe())
        && result.subject().equals(broker);
  }

  /** Returns the listener through which a probe has sent its requests; empty for other probes. */
  private Optional<String> listener(ProbeResult result) {
    if (OF_CLUSTER.contains(result.probe())) {
      return first;
    }
    return listeners.stream()
        .filter(brokers -> brokers.hasSubject(result.subject()))
        .map(brokers -> brokers.door().listener())
        .findAny();
  }

  private static ProbeResult withCause(ProbeResult failure, String cause) {
    return ProbeResult.failed(
        failure.probe(),
        failure.subject(),
        failure.duration(),
        failure.seen(),
        failure.expected(),
        cause);
  }

  static String unreachable() {
    return "brokers respond through a forwarded port, so this address can't be reached from here: it is private, a firewall blocks it, or Kubernetes runs in a virtual machine. For clients on this computer, use "
        + Option.PORT_FORWARD
        + "; "
        + Operation.CHECK_EXPOSURES
        + " rates the other exposures";
  }
}
