package dev.slipway.kubernetes.internal.listener;

import dev.slipway.core.plan.AddressSource;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerEndpoints;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.observe.BrokerListeners;
import dev.slipway.kubernetes.internal.session.NodeRequests;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import java.io.IOException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Verifies that new advertised addresses lead to the right brokers, by connecting to them from this
 * JVM.
 */
final class AddressVerifier {
  private static final Duration ANSWER = Duration.ofSeconds(3);
  private static final Duration FIRST_ANSWER = Duration.ofMillis(100);

  private final NodeRequests nodes;
  private final ClusterPlan plan;
  private final ProgressTracker tracker;

  AddressVerifier(KubernetesAccess access, ProgressTracker tracker) {
    this.nodes = access.nodes();
    this.plan = access.plan();
    this.tracker = tracker;
  }

  /**
   * Waits until each new address of a broker leads to that broker. Addresses of load balancers are
   * always verified, because they work only some time after they are assigned. Any other address is
   * verified only if the one that it replaces can be reached from here. This keeps a working
   * address from being replaced by one that doesn't work.
   *
   * @throws NotReadyException if an address does not lead to the broker in time
   */
  void require(int broker, BrokerListeners now, BrokerListeners wanted) {
    List<ListenerEndpoints> listeners = plan.broker(broker).listeners();
    for (int i = 0; i < listeners.size(); i++) {
      ListenerEndpoints listener = listeners.get(i);
      ListenerPlan planned = plan.listeners().get(i);
      String name = listener.listener();
      Optional<Endpoint> address = listener.advertised().whenKnown();
      if (!planned.opensOutside()
          || address.isEmpty()
          || address.get().toString().equals(now.advertised().get(name))) {
        continue;
      }
      if (listener.advertised().source() == AddressSource.LOAD_BALANCER
          || replaced(name, now, wanted)
              .anyMatch(old -> whyNot(broker, planned, old, ANSWER).isEmpty())) {
        prove(broker, planned, address.get());
      }
    }
  }

  /**
   * Returns the addresses that the broker currently advertises for this listener, and those of
   * listeners that are about to be removed.
   */
  private static Stream<Endpoint> replaced(
      String name, BrokerListeners now, BrokerListeners wanted) {
    return now.advertised().entrySet().stream()
        .filter(old -> old.getKey().equals(name) || !wanted.bound().containsKey(old.getKey()))
        .map(Map.Entry::getValue)
        .map(Endpoint::parse);
  }

  /**
   * Connects until the broker responds, with a short timeout at first. If the address doesn't lead
   * anywhere yet, the packets are dropped, and TCP sends them again only after a second.
   */
  private void prove(int broker, ListenerPlan listener, Endpoint address) {
    Iterator<Duration> patience =
        Stream.iterate(
                FIRST_ANSWER, last -> last.compareTo(ANSWER) < 0 ? last.multipliedBy(2) : ANSWER)
            .iterator();
    Optional<String> why =
        tracker
            .deadline()
            .poll(
                Duration.ofMillis(50),
                () -> whyNot(broker, listener, address, patience.next()),
                Optional::isEmpty);
    if (why.isPresent()) {
      throw new NotReadyException(
          FailureCode.ADDRESS_UNAVAILABLE,
          "Cluster '"
              + plan.name()
              + "': "
              + address
              + " does not lead to broker "
              + broker
              + " from here: "
              + why.get()
              + "; the brokers run, and don't advertise it\n  fix: make it reachable from"
              + " this computer, then deploy again; if it is unreachable on purpose, first deploy"
              + " without the old exposure",
          List.of());
    }
  }

  private Optional<String> whyNot(
      int broker, ListenerPlan listener, Endpoint address, Duration patience) {
    try {
      OptionalInt met = nodes.brokerAt(address, listener, broker, patience);
      if (met.isEmpty()) {
        return Optional.of("another server responds");
      }
      return met.getAsInt() == broker
          ? Optional.empty()
          : Optional.of("broker " + met.getAsInt() + " responds");
    } catch (UnknownHostException e) {
      return Optional.of("the name doesn't resolve yet");
    } catch (IOException e) {
      return Optional.of(e.toString());
    }
  }
}
