package dev.slipway.kubernetes.internal.step.listener;

import dev.slipway.core.internal.access.PortAccess;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.plan.LiveListeners;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.AddressSource;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerEndpoints;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.observe.BrokerListeners;
import dev.slipway.kubernetes.internal.call.session.NodeRequests;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import javax.security.sasl.SaslException;

/**
 * Verifies that new advertised addresses lead to the right brokers, by connecting to them from this
 * JVM.
 */
public final class AddressVerifier {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration FIRST_TIMEOUT = Duration.ofMillis(100);
  private static final Duration LOAD_BALANCERS = Duration.ofMinutes(2);

  private static final String LOGIN_FIX =
      "deploy again, which sets the passwords that brokers lack. If the login still fails, see the broker's log";

  private final NodeRequests nodes;
  private final ClusterPlan plan;
  private final ProgressTracker tracker;

  /** The wait for load balancers that replace no working address, which all brokers share. */
  private final Deadline forLoadBalancers;

  public AddressVerifier(KubernetesAccess access, ProgressTracker tracker) {
    this.nodes = access.nodes();
    this.plan = access.plan();
    this.tracker = tracker;
    this.forLoadBalancers =
        Deadline.exact(Collections.min(List.of(LOAD_BALANCERS, tracker.left().dividedBy(2))));
  }

  /**
   * Waits until each new address of a broker leads to that broker, if the one that it replaces can
   * be reached from here. This keeps a working address from being replaced by one that doesn't
   * work. The same holds for a load balancer if that of another broker can be reached. Any other
   * address of a load balancer is awaited for a limited time: it works only some time after it is
   * assigned, but never from here if the load balancer is private.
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
      boolean isOfLoadBalancer = listener.advertised().source() == AddressSource.LOAD_BALANCER;
      // The former address of a load balancer is usually gone, so trying it takes the whole
      // timeout.
      if ((isOfLoadBalancer && reachesAnother(broker, planned))
          || replaced(broker, name, now, wanted)
              .anyMatch(old -> whyNot(broker, planned, old, RESPONSE_TIMEOUT, true).isEmpty())) {
        prove(broker, planned, address.get(), true);
      } else if (isOfLoadBalancer) {
        awaitLoadBalancer(broker, planned, address.get());
      }
    }
  }

  /**
   * Waits until the planned addresses lead to those brokers that already have their listener, as
   * long as some broker has yet to give up an address that can be reached from here. A new port and
   * a new certificate can only be checked after the first restart.
   *
   * @param running the present listeners, by broker id
   * @throws NotReadyException if an address does not lead to its broker in time
   */
  void requireBeforeRestart(Map<Integer, BrokerListeners> running) {
    for (ListenerPlan listener : plan.listeners()) {
      if (listener.opensOutside() && replacesReachableAddress(listener, running)) {
        running.forEach((broker, now) ->
            planned(broker, listener)
                .ifPresent(address -> proveIfOpen(broker, now, listener, address)));
      }
    }
  }

  /**
   * Runs the restart of a broker, and waits for those of its external addresses that could be
   * reached from here before. A load balancer or a proxy may notice a ready pod late.
   *
   * @throws NotReadyException if such an address does not respond in time
   */
  public void keepReachable(BrokerPlan broker, Runnable restart) {
    Map<ListenerPlan, Endpoint> reached = findReachable(broker);
    restart.run();
    reached.forEach((listener, address) ->
        prove(
            broker.id(),
            listener,
            address,
            admitsAdmin(listener),
            ". The address worked before the broker's restart, so the next broker was not restarted\n  fix: repair the load balancer or proxy, then deploy again"));
  }

  /**
   * Returns the other brokers that can't be reached from here at a listener at which this one can,
   * each with the reason. Only planned addresses that clients get count: a former address may be
   * the reason of the deployment, and the name of a new broker may have no DNS record yet.
   */
  public Map<NodePlan, String> unreachableOthers(BrokerPlan broker) {
    Map<NodePlan, String> unreachable = new LinkedHashMap<>();
    for (ListenerPlan listener : findReachable(broker).keySet()) {
      Map<Integer, Endpoint> advertised = advertisedBy(broker, listener);
      for (BrokerPlan other : plan.brokers()) {
        Endpoint address = advertised.get(other.id());
        if (address != null
            && other.id() != broker.id()
            && planned(other.id(), listener).equals(Optional.of(address))) {
          whyNot(other.id(), listener, address, RESPONSE_TIMEOUT, admitsAdmin(listener))
              .filter(why -> !new InetSocketAddress(address.host(), address.port()).isUnresolved())
              .ifPresent(why ->
                  unreachable.put(
                      other,
                      why.describe(address, other.id())
                          + (why.isRefusedLogin()
                              ? "; " + LOGIN_FIX
                              : "; repair its load balancer or proxy, or use a machine that reaches all brokers")));
        }
      }
    }
    return unreachable;
  }

  private Map<Integer, Endpoint> advertisedBy(BrokerPlan broker, ListenerPlan listener) {
    try {
      return nodes.advertised(broker.id(), listener.port());
    } catch (IOException e) {
      tracker.report(
          "restart",
          "the addresses of the other brokers at listener "
              + listener.kafkaName()
              + " can't be checked: "
              + e);
      return Map.of();
    }
  }

  /** Returns the planned external addresses of a broker that lead to it from here. */
  private Map<ListenerPlan, Endpoint> findReachable(BrokerPlan broker) {
    Map<ListenerPlan, Endpoint> reached = new LinkedHashMap<>();
    for (ListenerPlan listener : plan.listeners()) {
      // The address of the broker's own Kubernetes node changes if the pod moves.
      if (listener.opensOutside()
          && listener.allotment().filter(given -> given.needs().machineOfOwn()).isEmpty()) {
        planned(broker.id(), listener)
            .filter(address ->
                whyNot(broker.id(), listener, address, SHORT_TIMEOUT, admitsAdmin(listener))
                    .isEmpty())
            .ifPresent(address -> reached.put(listener, address));
      }
    }
    return reached;
  }

  private Optional<Endpoint> planned(int broker, ListenerPlan listener) {
    return plan.broker(broker).listener(listener.kafkaName()).advertised().whenKnown();
  }

  /** Tries the first broker that gets a new address, since each attempt can take seconds. */
  private boolean replacesReachableAddress(
      ListenerPlan listener, Map<Integer, BrokerListeners> running) {
    for (Map.Entry<Integer, BrokerListeners> now : running.entrySet()) {
      int broker = now.getKey();
      if (planned(broker, listener)
          .filter(address -> !advertises(now.getValue(), listener, address))
          .isPresent()) {
        BrokerListeners wanted =
            BrokerListeners.of(plan.broker(broker).config().described()::value).orElseThrow();
        return replaced(broker, listener.kafkaName(), now.getValue(), wanted)
            .anyMatch(old -> whyNot(broker, listener, old, RESPONSE_TIMEOUT, false).isEmpty());
      }
    }
    return false;
  }

  private static boolean advertises(BrokerListeners now, ListenerPlan listener, Endpoint address) {
    return address.toString().equals(now.advertised().get(listener.kafkaName()));
  }

  private void proveIfOpen(
      int broker, BrokerListeners now, ListenerPlan listener, Endpoint address) {
    boolean hasRestarted = advertises(now, listener, address);
    boolean isOpen =
        Objects.equals(now.ports().get(listener.kafkaName()), listener.port())
            && listener.security().protocol().equals(now.protocols().get(listener.kafkaName()))
            && listener.allotment().filter(given -> given.needs().hostPort()).isEmpty();
    if (hasRestarted || isOpen) {

      prove(
          broker,
          listener,
          address,
          admitsAdmin(listener) && (hasRestarted || !listener.security().encrypts()));
    }
  }

  private boolean admitsAdmin(ListenerPlan listener) {
    return PortAccess.admitsAdmin(plan, listener);
  }

  /**
   * Returns the addresses that the broker currently advertises for this listener, and those of
   * listeners that are about to be removed.
   */
  private Stream<Endpoint> replaced(
      int broker, String name, BrokerListeners now, BrokerListeners wanted) {
    return now.advertised().entrySet().stream()
        .filter(old -> old.getKey().equals(name) || !wanted.bound().containsKey(old.getKey()))

        // A broker advertises the name of its pod until its load balancer has an address.
        .filter(old ->
            !(old.getKey().equals(name)
                && Endpoint.parse(old.getValue()).host().equals(plan.broker(broker).host())))
        .map(Map.Entry::getValue)
        .map(Endpoint::parse);
  }

  /**
   * Connects until the broker responds, with a short timeout at first. If the address doesn't lead
   * anywhere yet, the packets are dropped, and TCP sends them again only after a second.
   */
  private void prove(int broker, ListenerPlan listener, Endpoint address, boolean identifies) {
    prove(
        broker,
        listener,
        address,
        identifies,
        (LiveListeners.canChange(plan)
                ? "; the brokers run, and don't advertise this address"
                : "; brokers that haven't restarted keep their addresses")
            + "\n  fix: make the address reachable from this computer, then deploy again. If the address is unreachable on purpose, first deploy without the old exposure");
  }

  private void prove(
      int broker, ListenerPlan listener, Endpoint address, boolean identifies, String stateAndFix) {
    Optional<Failure> why = await(broker, listener, address, identifies, tracker.deadline());
    if (why.isPresent()) {
      boolean isRefusedLogin = why.get().isRefusedLogin();
      throw new NotReadyException(
          isRefusedLogin ? FailureCode.KAFKA_REFUSED : FailureCode.ADDRESS_UNAVAILABLE,
          "Cluster '"
              + plan.name()
              + "': "
              + why.get().describe(address, broker)
              + (isRefusedLogin ? "\n  fix: " + LOGIN_FIX : stateAndFix),
          List.of());
    }
  }

  /** Tries the address of one other broker, since each attempt can take seconds. */
  private boolean reachesAnother(int broker, ListenerPlan listener) {
    return plan.brokers().stream()
        .map(BrokerPlan::id)
        .filter(other -> other != broker && planned(other, listener).isPresent())
        .limit(1)
        .anyMatch(other ->
            whyNot(other, listener, planned(other, listener).orElseThrow(), RESPONSE_TIMEOUT, true)
                .isEmpty());
  }

  private void awaitLoadBalancer(int broker, ListenerPlan listener, Endpoint address) {
    await(broker, listener, address, true, forLoadBalancers)
        .ifPresent(why ->
            tracker.warn(
                "advertise",
                why.isRefusedLogin()
                    ? why.describe(address, broker)
                    : "broker %d advertises %s, which does not lead to it from here: %s. That is expected if the load balancer is private; run %s where the clients are"
                        .formatted(broker, address, why.reason(), Operation.VERIFY)));
  }

  private Optional<Failure> await(
      int broker, ListenerPlan listener, Endpoint address, boolean identifies, Deadline limit) {
    Iterator<Duration> timeout =
        Stream.iterate(
                FIRST_TIMEOUT,
                last ->
                    last.compareTo(RESPONSE_TIMEOUT) < 0 ? last.multipliedBy(2) : RESPONSE_TIMEOUT)
            .iterator();
    return limit.poll(
        Duration.ofMillis(50),
        () -> whyNot(broker, listener, address, timeout.next(), identifies),
        Optional::isEmpty);
  }

  /**
   * Returns the reason why an address doesn't lead to a broker.
   *
   * @param identifies false if any server that responds counts, since the broker may lack the
   *     certificate for this host, or may deny the request
   */
  private Optional<Failure> whyNot(
      int broker, ListenerPlan listener, Endpoint address, Duration timeout, boolean identifies) {
    try {
      OptionalInt met = nodes.brokerAt(address, listener, broker, timeout);
      if (!identifies) {
        return Optional.empty();
      }
      if (met.isEmpty()) {
        return Failure.ofRoute("a server responds that is no broker of this cluster");
      }
      return met.getAsInt() == broker
          ? Optional.empty()
          : Failure.ofRoute("broker " + met.getAsInt() + " responds");
    } catch (UnknownHostException e) {
      return Failure.ofRoute("the name doesn't resolve yet");
    } catch (SocketException | SocketTimeoutException e) {
      return Failure.ofRoute(e.toString());
    } catch (SaslException e) {
      return Optional.of(new Failure(String.valueOf(e.getMessage()), /* isRefusedLogin= */ true))
          .filter(failure -> identifies);
    } catch (IOException e) {
      return Failure.ofRoute(e.toString()).filter(failure -> identifies);
    }
  }

  /**
   * The reason why the broker at an address isn't identified.
   *
   * @param isRefusedLogin whether a broker responds there, and refuses the credentials
   */
  private record Failure(String reason, boolean isRefusedLogin) {
    static Optional<Failure> ofRoute(String reason) {
      return Optional.of(new Failure(reason, /* isRefusedLogin= */ false));
    }

    String describe(Endpoint address, int broker) {
      return (isRefusedLogin
              ? "%s, the address of broker %d, can be reached, but Kafka refuses Slipway's login: %s"
              : "%s does not lead to broker %d from here: %s")
          .formatted(address, broker, reason);
    }
  }
}
