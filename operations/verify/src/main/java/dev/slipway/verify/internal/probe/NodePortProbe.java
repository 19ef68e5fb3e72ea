package dev.slipway.verify.internal.probe;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.core.internal.protocol.BrokerQuestion;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.probe.ProbeResult;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds listeners at ports of Kubernetes nodes that can't be reached from here, although brokers
 * respond through forwarded ports. Every other probe of such a listener would use up its time.
 */
final class NodePortProbe {

  static final String NAME = "reachability";

  /** The time in which kube-proxy opens a port. A load balancer can take minutes. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final Duration ATTEMPT = Duration.ofSeconds(1);
  private static final int MAX_BROKERS = 3;

  private NodePortProbe() {}

  /** Returns a failure for each such listener, with its name as the subject. */
  static List<ProbeResult> run(ClusterPlan plan, List<Door> doors, Deadline deadline) {
    List<Door> forwarded = select(plan, doors, listener -> !listener.opensOutside());
    List<ProbeResult> failures = new ArrayList<>();
    Deadline limit =
        Deadline.exact(
            Collections.min(
                List.of(deadline.atPresentLoad(TIMEOUT), deadline.left().dividedBy(4))));
    for (Door door : select(plan, doors, NodePortProbe::isAtNodes)) {
      Stopwatch begin = Stopwatch.start();
      if (whyNotConnected(door, deadline).isPresent()
          && forwarded.stream().limit(1).anyMatch(other -> responds(other, deadline))) {
        limit
            .poll(Duration.ofMillis(200), () -> whyNotConnected(door, deadline), Optional::isEmpty)
            .ifPresent(seen ->
                failures.add(
                    ProbeResult.failed(
                        NAME,
                        door.listener(),
                        begin.elapsed(),
                        seen,
                        "a connection to each broker",
                        Causes.unreachable())));
      }
    }
    return failures;
  }

  /** Returns the listeners whose plan passes a test. */
  static List<Door> select(ClusterPlan plan, List<Door> doors, Predicate<ListenerPlan> which) {
    return doors.stream()
        .filter(door ->
            plan.listeners().stream()
                .anyMatch(listener ->
                    listener.kafkaName().equals(door.listener()) && which.test(listener)))
        .toList();
  }

  private static boolean isAtNodes(ListenerPlan listener) {
    return listener.opensOutside()
        && listener
            .allotment()
            .filter(given ->
                given.needs().hostPort()
                    || given.needs().hasServices(ExposureNeeds.ServiceType.NODE_PORT))
            .isPresent();
  }

  /** Returns the last error if none of the first brokers accepts a connection. */
  private static Optional<String> whyNotConnected(Door door, Deadline deadline) {
    Optional<String> error = Optional.empty();
    for (Endpoint address : door.brokers().stream().limit(MAX_BROKERS).toList()) {
      try (Socket socket = new Socket()) {
        socket.connect(
            new InetSocketAddress(address.host(), address.port()),
            Deadline.toMillis(deadline.attemptLimit(ATTEMPT)));
        return Optional.empty();
      } catch (UnknownHostException e) {
        // The other probes wait for DNS.
        return Optional.empty();
      } catch (IOException e) {
        error = Optional.of("no connection to " + address + ": " + KafkaErrors.seen(e));
      }
    }
    return error;
  }

  private static boolean responds(Door door, Deadline deadline) {
    try {
      return !door.brokers().isEmpty()
          && !BrokerQuestion.advertised(
                  door.brokers().get(0), door.security(), deadline.attemptLimit(TIMEOUT))
              .isEmpty();
    } catch (IOException down) {
      return false;
    }
  }
}
