package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.advice.Options;
import dev.slipway.core.internal.machine.KubernetesNodes;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerPlan.Audience;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.internal.address.ListenerPlanner;
import dev.slipway.core.planning.internal.address.NodeAddresses;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.input.TextSyntax;
import dev.slipway.core.problem.ProblemCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the advertised addresses of brokers. Kafka refuses only duplicates, when the second broker
 * registers: "Configured end points … in advertised listeners are already registered by broker 0".
 * For an empty host, it silently uses its own host name.
 */
public final class AdvertisedChecks {
  private static final Set<String> LOOPBACK_HOSTS = Set.of("127.0.0.1", "localhost");

  private final PlanningContext inputs;
  private final ProblemList problems;

  private AdvertisedChecks(PlanningContext inputs, ProblemList problems) {
    this.inputs = inputs;
    this.problems = problems;
  }

  static void run(
      PlanningContext inputs,
      List<ListenerPlan> listeners,
      List<BrokerPlan> brokers,
      ProblemList problems) {
    AdvertisedChecks checks = new AdvertisedChecks(inputs, problems);
    for (ListenerPlan listener : listeners) {
      listener.allotment().ifPresent(given -> checks.checkHostCount(listener, given.needs()));
      listener.allotment().ifPresent(given -> checks.checkBootstrap(listener, given, listeners));
      listener
          .allotment()
          .filter(given -> given.needs().routedByServerName())
          .ifPresent(given -> checks.checkServerNames(listener, given));
    }
    if (inputs.facts() instanceof KubernetesFacts facts) {
      for (int i = ListenerPlanner.FIRST_EXTERNAL; i < listeners.size(); i++) {
        if (source(listeners.get(i)) instanceof HostSource.OfNodes) {
          checks.checkKubernetesNodes(listeners.get(i), i, brokers, facts);
        }
      }
    }
    for (int i = ListenerPlanner.FIRST_EXTERNAL; i < listeners.size(); i++) {
      for (BrokerPlan broker : brokers) {
        ListenerPlan listener = listeners.get(i);
        broker
            .listeners()
            .get(i)
            .advertised()
            .hostWhenKnown()
            .ifPresent(host -> checks.checkHost(listener, broker, host));
      }
    }
    checks.checkDuplicates(listeners, brokers);
  }

  /** Checks that there is one host for each broker, if the hosts are listed. */
  private void checkHostCount(ListenerPlan listener, ExposureNeeds needs) {
    String place = place(listener);
    if (needs.hostSource().orElse(null) instanceof HostSource.OneEach given
        && given.hosts().size() != inputs.brokers()) {
      problems.error(
          ProblemCode.ADVERTISED_UNCOVERED,
          place + ".hosts",
          given.hosts().size() + " hosts",
          "The list has "
              + Quantities.count(given.hosts().size(), "host")
              + " for "
              + Quantities.count(inputs.brokers(), "broker")
              + ".",
          "set a host for each broker, or one for all with " + Option.HOST);
    }
  }

  /** Checks that the bootstrap address is used for nothing else. */
  private void checkBootstrap(
      ListenerPlan listener, Allotment given, List<ListenerPlan> listeners) {
    String place = place(listener) + ".bootstrap";
    if (inputs.facts() instanceof LoopbackFacts && given.needs().hostSource().isEmpty()) {
      given
          .needs()
          .bootstrapHost()
          .ifPresent(host ->
              problems.error(
                  ProblemCode.HOST_NOT_LOCAL,
                  place,
                  host,
                  "An embedded cluster can't have a bootstrap host, since no Service leads to"
                      + " all brokers.",
                  "remove the bootstrap host"));
    }
    listener
        .bootstrapAddress()
        // The collision of a NodePort is reported for its number.
        .filter(address -> given.needs().bootstrapNodePort().isEmpty())
        .filter(address ->
            listeners.stream().flatMap(AdvertisedChecks::addresses).filter(address::equals).count()
                > 1)
        .ifPresent(address ->
            problems.error(
                ProblemCode.ADVERTISED_DUPLICATE,
                place,
                address,
                "an address that no broker and no other listener has",
                given.needs().bootstrapHost().isPresent()
                    ? "set another host for the bootstrap address"
                    : "give the bootstrap load balancer its own address with "
                        + Option.BOOTSTRAP_ADDRESS));
  }

  private static Stream<Endpoint> addresses(ListenerPlan listener) {
    return Stream.concat(
        listener.bootstrapAddress().stream(),
        listener.allotment().stream()
            .flatMap(given -> given.shares().stream())
            .flatMap(share -> share.advertised().whenKnown().stream()));
  }

  /** Checks that clients send the host name by which a proxy selects the broker. */
  private void checkServerNames(ListenerPlan listener, Allotment given) {
    if (inputs.facts() instanceof LoopbackFacts) {
      return;
    }
    if (!listener.security().encrypts()) {
      problems.error(
          ProblemCode.LISTENER_SECURITY,
          place(listener),
          listener.exposure().orElseThrow().kind() + " with " + listener.security().protocol(),
          "The listener uses "
              + listener.security().protocol()
              + ", but "
              + listener.exposure().orElseThrow().kind()
              + " needs TLS. The proxy selects the broker by the host name in the TLS handshake.",
          (inputs.security().isPresent()
                  ? "remove " + Option.PLAINTEXT + " from the listener"
                  : "add " + Option.SECURED.with())
              + ", or use "
              + Option.LOAD_BALANCER_PER_BROKER);
    }
    given
        .needs()
        .bootstrapHost()
        .ifPresent(host -> checkServerName(place(listener) + ".bootstrap", host));
    given
        .shares()
        .get(0)
        .advertised()
        .hostWhenKnown()
        .ifPresent(host -> checkServerName(place(listener) + ".hostTemplate", host));
  }

  /** Java sends no server name for an address, or for a name without a dot. */
  private void checkServerName(String place, String host) {
    if (TextSyntax.isHost(host)
        && (TextSyntax.isAddress(host)
            || !TextSyntax.isDnsSubdomain(host)
            || host.indexOf('.') < 0)) {
      problems.error(
          ProblemCode.ADVERTISED_HOST_INVALID,
          place,
          host,
          "a DNS name in lower case with a dot, which clients send in the TLS handshake",
          "use names such as kafka.example.com and broker-{id}.kafka.example.com");
    }
  }

  private static @Nullable HostSource source(ListenerPlan listener) {
    return listener.allotment().flatMap(given -> given.needs().hostSource()).orElse(null);
  }

  /**
   * Adds warnings about the Kubernetes nodes whose addresses are advertised: those that aren't
   * ready, and those with different types of addresses.
   */
  private void checkKubernetesNodes(
      ListenerPlan listener, int index, List<BrokerPlan> brokers, KubernetesFacts facts) {
    NodeAddresses kubernetesNodes = new NodeAddresses(facts.machines());
    String place = place(listener) + ".host";
    if (inputs.spec().kafka().storage() instanceof StorageSpec.Persistent) {
      problems.warning(
          ProblemCode.NODE_ADDRESS_TEMPORARY,
          place,
          "addresses of Kubernetes nodes",
          "The brokers advertise the addresses of Kubernetes nodes. If such a node"
              + " fails or is replaced, clients can't reach the broker that advertises it.",
          "set DNS names with "
              + Option.HOST_TEMPLATE
              + ", or use "
              + Option.LOAD_BALANCER_PER_BROKER
              + " or "
              + Option.TLS_PASSTHROUGH.with(Options.ANY));
    }
    Set<String> hosts =
        brokers.stream()
            .flatMap(broker -> broker.listeners().get(index).advertised().hostWhenKnown().stream())
            .distinct()
            .filter(host -> !kubernetesNodes.kinds(host).isEmpty())
            .collect(Collectors.toCollection(TreeSet::new));
    Set<NodeAddressType> common = kubernetesNodes.common(hosts);
    if (!hosts.isEmpty() && common.isEmpty()) {
      problems.warning(
          ProblemCode.NODE_ADDRESSES_DIFFER,
          place,
          hosts.stream()
              .map(host -> host + " (" + kubernetesNodes.kinds(host).iterator().next() + ")")
              .collect(Collectors.joining(", ")),
          "addresses of one type, so that a client that reaches one broker reaches all",
          "choose the type with " + Option.PREFER + ", or set the hosts");
    }
    common.stream()
        .findFirst()
        .ifPresent(kind -> {
          List<String> without =
              facts.machines().stream()
                  .filter(node -> node.state() == MachineFacts.State.READY)
                  .filter(node -> KubernetesNodes.address(node, kind).isEmpty())
                  .map(MachineFacts::name)
                  .toList();
          if (!without.isEmpty()) {
            problems.warning(
                ProblemCode.NODE_ADDRESSES_DIFFER,
                place,
                "no " + kind + " of " + listed(without),
                "Some Kubernetes nodes have no "
                    + kind
                    + ", so no broker advertises them: "
                    + PrintableText.of(listed(without))
                    + ".",
                "give these nodes an "
                    + kind
                    + ", or choose another type of address with "
                    + Option.PREFER);
          }
        });
    new TreeMap<>(kubernetesNodes.silent(hosts))
        .forEach((host, node) ->
            problems.warning(
                ProblemCode.NODE_NOT_READY,
                place,
                host + " of " + node.name() + ", which is " + stateOf(node),
                "A broker advertises "
                    + PrintableText.of(host)
                    + ", the address of Kubernetes node "
                    + PrintableText.of(node.name())
                    + ", which is "
                    + stateOf(node)
                    + ". The broker keeps this address as long as the node exists.",
                "repair the node. If the node and the data on its disks are lost for good,"
                    + " delete its Node object and deploy again, which gives the broker another"
                    + " address"));
  }

  private static String listed(List<String> names) {
    return ShortList.of(names, 3);
  }

  /** Checks the advertised host of one broker. */
  private void checkHost(ListenerPlan listener, BrokerPlan broker, String host) {
    HostSource source = source(listener);
    if (inputs.facts() instanceof LoopbackFacts) {
      if (!LOOPBACK_HOSTS.contains(host)) {
        SpecifiedValue specified = advertised(listener, broker, source, host);
        problems.error(
            ProblemCode.HOST_NOT_LOCAL,
            specified.place,
            specified.value,
            "127.0.0.1 or localhost, where this target's brokers listen",
            "leave the host out");
      }
      return;
    }
    boolean given =
        source != null
            && inputs
                .hostOfBroker(source, inputs.names().layout(NodeRole.BROKER).ordinal(broker.id()))
                .isPresent();
    if (given && LOOPBACK_HOSTS.contains(host)) {
      SpecifiedValue specified = advertised(listener, broker, source, host);
      problems.warning(
          ProblemCode.ADVERTISED_HOST_INVALID,
          specified.place,
          specified.value,
          "The brokers advertise " + host + ", so each client connects to its own computer.",
          "set a host that external clients can resolve, unless all clients run on"
              + " the computer that forwards the ports");
    }
    if (host.isEmpty() && source instanceof HostSource.OfNodes) {
      List<MachineFacts> kubernetesNodes =
          inputs.facts() instanceof KubernetesFacts facts ? facts.machines() : List.of();
      if (!kubernetesNodes.isEmpty()) {
        problems.error(
            ProblemCode.NODE_ADDRESS_UNKNOWN,
            place(listener) + ".host",
            listed(
                kubernetesNodes.stream().map(node -> node.name() + ": " + stateOf(node)).toList()),
            "a node that is ready, not cordoned, and has an address",
            "repair or uncordon a node, or set the host with "
                + Option.HOST
                + ", "
                + Option.HOSTS
                + " or "
                + Option.HOST_TEMPLATE);
        return;
      }
      problems.error(
          ProblemCode.NODE_ADDRESS_UNKNOWN,
          place(listener) + ".host",
          "none",
          "The brokers should advertise addresses of Kubernetes nodes, but Slipway"
              + " can't see any node.",
          "set the advertised host with "
              + Option.HOST
              + ", "
              + Option.HOSTS
              + " or "
              + Option.HOST_TEMPLATE
              + ", or grant 'list' on nodes");
    }
  }

  /**
   * Returns the location and the value to report. A host or template for all brokers gives the same
   * result for each of them, so it is reported once.
   */
  private static SpecifiedValue advertised(
      ListenerPlan listener, BrokerPlan broker, @Nullable HostSource source, String host) {
    if (source instanceof HostSource.OneForAll) {
      return new SpecifiedValue(place(listener) + ".host", host);
    }
    return source instanceof HostSource.Template template
        ? new SpecifiedValue(place(listener) + ".hostTemplate", template.template())
        : new SpecifiedValue(place(listener) + ".host of broker " + broker.id(), host);
  }

  private void checkDuplicates(List<ListenerPlan> listeners, List<BrokerPlan> brokers) {
    Map<Endpoint, Integer> owners = new HashMap<>();
    for (BrokerPlan broker : brokers) {
      for (int i = 0; i < listeners.size(); i++) {
        Endpoint known =
            broker
                .listeners()
                .get(i)
                .advertised()
                .whenKnown()
                .filter(address -> !address.host().isEmpty())
                .orElse(null);
        if (known == null) {
          continue;
        }
        if (i == ListenerPlanner.INTERNAL && known.equals(client(broker))) {
          continue; // a port collision, which is reported elsewhere
        }
        Integer owner = owners.putIfAbsent(known, broker.id());
        if (owner != null) {
          problems.error(
              ProblemCode.ADVERTISED_DUPLICATE,
              "listeners[" + listeners.get(i).name() + "] of broker " + broker.id(),
              known,
              owner == broker.id()
                  ? "a separate address for each listener"
                  : "another address than that of broker "
                      + owner
                      + ", or this broker fails with 'already registered by broker "
                      + owner
                      + "'",
              "set a separate host or port for each broker");
        }
      }
    }
  }

  private static Endpoint client(BrokerPlan broker) {
    return broker.listeners().get(ListenerPlanner.CLIENT).inCluster();
  }

  private static String place(ListenerPlan listener) {
    return (listener.audience() == Audience.OUTSIDERS ? "listeners[" + listener.name() + "]" : "")
        + ".exposure";
  }

  private record SpecifiedValue(String place, String value) {}

  private static String stateOf(MachineFacts node) {
    return switch (node.state()) {
      case READY -> "ready";
      case CORDONED -> "cordoned";
      case NOT_READY -> "not ready";
    };
  }
}
