package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.facts.PortRange;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.model.BootstrapAlias;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureNeeds.ServiceType;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.planning.internal.input.KubernetesPorts;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Checks the ports of listeners, and those to which external clients connect. */
public final class PortChecks {
  /** The range of ports that processes can use without special privileges. */
  static final PortRange UNPRIVILEGED = new PortRange(1_024, 65_535);

  private final PlanningContext inputs;
  private final ProblemList problems;

  private PortChecks(PlanningContext inputs, ProblemList problems) {
    this.inputs = inputs;
    this.problems = problems;
  }

  static void run(
      PlanningContext inputs,
      List<ListenerPlan> listeners,
      List<BrokerPlan> brokers,
      ProblemList problems) {
    PortChecks checks = new PortChecks(inputs, problems);
    if (inputs.facts() instanceof KubernetesFacts facts) {
      checks.checkClientPorts(
          needs -> needs.namedNodePorts(inputs.brokers()),
          facts.nodePorts().orElse(PortRange.ALL),
          facts.takenNodePorts());
      checks.checkClientPorts(
          needs ->
              needs.forwarded() ? needs.namedPorts(inputs.brokers()) : Collections.emptySortedSet(),
          UNPRIVILEGED,
          Set.of());
      checks.checkBootstrapPorts(listeners, facts);
      checks.checkProxies();
      checks.checkPod();
      checks.checkHostPorts(listeners);
      checks.checkAliases(listeners);
      checks.checkFreeNodePorts(facts);
    } else {
      checks.checkClientPorts(needs -> needs.namedPorts(inputs.brokers()), UNPRIVILEGED, Set.of());
      checks.checkLoopback(brokers);
    }
  }

  /**
   * Checks the bootstrap NodePorts, also against those that the API server has given to brokers.
   */
  private void checkBootstrapPorts(List<ListenerPlan> listeners, KubernetesFacts facts) {
    Map<Integer, String> taken = new HashMap<>();
    for (ListenerPlan listener : listeners) {
      listener.allotment().stream()
          .filter(given -> given.needs().hasServices(ServiceType.NODE_PORT))
          .flatMap(given -> given.shares().stream())
          .forEach(share ->
              share
                  .port()
                  .ifPresent(
                      port -> taken.putIfAbsent(port, "Service " + share.service().orElseThrow())));
    }
    PortRange range = facts.nodePorts().orElse(PortRange.ALL);
    for (ListenerPlan listener : listeners) {
      OptionalInt requested =
          listener
              .allotment()
              .map(Allotment::needs)
              .map(ExposureNeeds::bootstrapNodePort)
              .orElse(OptionalInt.empty());
      if (requested.isEmpty()) {
        continue;
      }
      int port = requested.getAsInt();
      String place = "listeners[" + listener.name() + "].exposure.bootstrapPort";
      String other = taken.putIfAbsent(port, place);
      if (!range.contains(port)) {
        problems.error(
            ProblemCode.PORT_OUT_OF_RANGE,
            place,
            port,
            "within " + range,
            "choose a port in this range");
      } else if (other != null) {
        problems.error(
            ProblemCode.PORT_COLLISION,
            place,
            port,
            "another port than that of " + other,
            "choose another port; one below the ports of the brokers stays free when brokers are added");
      } else if (facts.takenNodePorts().contains(port)) {
        problems.error(
            ProblemCode.PORT_TAKEN,
            place,
            port,
            "a NodePort that no other Service uses",
            "choose another port");
      }
    }
  }

  /** Checks that the port of the last broker at a proxy or a load balancer is a valid number. */
  private void checkProxies() {
    int brokers = inputs.brokers();
    for (int i = 0; i < inputs.spec().listeners().size(); i++) {
      ExposureNeeds needs = inputs.needs().needs().get(i);
      SortedSet<Integer> named = needs.namedPorts(brokers);
      boolean hasOwnRange = needs.forwarded() || !needs.namedNodePorts(brokers).isEmpty();
      if (!hasOwnRange && !named.isEmpty() && !PortRange.ALL.contains(named.last())) {
        problems.error(
            ProblemCode.PORT_OUT_OF_RANGE,
            "listeners[" + inputs.spec().listeners().get(i).name() + "].exposure",
            named.first() + "-" + named.last() + " for " + Quantities.count(brokers, "broker"),
            "within " + PortRange.ALL,
            "begin at port " + (PortRange.ALL.last() - brokers + 1) + " or below");
      }
    }
  }

  /** Checks the ports at which a broker listens in its pod. */
  private void checkPod() {
    Map<Integer, String> taken = new HashMap<>();
    KafkaSpec kafka = inputs.spec().kafka();
    if (inputs.measuresNodes()) {
      take(taken, "monitoring", KubernetesPorts.KAFKA_METRICS);
    }
    take(taken, "kafka.clientPort", kafka.clientPort());
    take(taken, "kafka.internalPort", inputs.internalPort());
    for (ListenerSpec listener : inputs.spec().listeners()) {
      listener
          .port()
          .ifPresent(port -> take(taken, "listeners[" + listener.name() + "].port", port));
    }
  }

  private void take(Map<Integer, String> taken, String place, int port) {
    if (!UNPRIVILEGED.contains(port)) {
      problems.error(
          ProblemCode.PORT_OUT_OF_RANGE,
          place,
          port,
          UNPRIVILEGED + ", since brokers run without privileges",
          "choose another port, such as " + KubernetesPorts.FIRST_EXTERNAL);
    }
    String other = taken.putIfAbsent(port, place);
    if (other != null) {
      problems.error(
          ProblemCode.PORT_COLLISION,
          place,
          port,
          inputs.runningInternalPort().equals(Optional.of(port))
              ? "The brokers of this running cluster use port "
                  + port
                  + " among themselves. Only a new cluster leaves it to a listener."
              : "another port than that of " + other,
          "choose another port, or remove the port number");
    }
  }

  /**
   * Checks the specified ports to which external clients connect at the same hosts.
   *
   * @param clientPorts returns the specified ports of one listener
   * @param range the valid range
   * @param others the ports of other Services
   */
  private void checkClientPorts(
      Function<ExposureNeeds, SortedSet<Integer>> clientPorts,
      PortRange range,
      Set<Integer> others) {
    Map<Integer, String> taken = new HashMap<>();
    for (int i = 0; i < inputs.spec().listeners().size(); i++) {
      SortedSet<Integer> named = clientPorts.apply(inputs.needs().needs().get(i));
      if (named.isEmpty()) {
        continue;
      }
      String place = place(inputs.spec().listeners().get(i));
      int first = named.first();
      int last = named.last();
      if (!range.contains(first) || !range.contains(last)) {
        problems.error(
            ProblemCode.PORT_OUT_OF_RANGE,
            place,
            first + "-" + last + " for " + Quantities.count(inputs.brokers(), "broker"),
            "within " + range,
            range.last() - range.first() + 1 < named.size()
                ? "remove the port number"
                : "begin at a port from "
                    + range.first()
                    + " to "
                    + (range.last() - named.size() + 1)
                    + ", or remove the port number");
      }
      for (int port : named) {
        String other = taken.putIfAbsent(port, place);
        if (other != null) {
          problems.error(
              ProblemCode.PORT_COLLISION,
              place,
              port,
              "another port than that of " + other,
              "choose first ports that are at least " + inputs.brokers() + " apart");
          break;
        }
        if (others.contains(port)) {
          problems.error(
              ProblemCode.PORT_TAKEN,
              place,
              port,
              "a NodePort that no other Service uses",
              "begin at another port, or remove the port number");
        }
      }
    }
  }

  /** Checks the host ports of brokers, which are bound on their Kubernetes nodes. */
  private void checkHostPorts(List<ListenerPlan> listeners) {
    Map<Integer, String> taken = new HashMap<>();
    for (ListenerPlan listener : listeners) {
      listener.allotment().stream()
          .filter(given -> given.needs().hostPort())
          .flatMap(given -> given.shares().stream().limit(1))
          .flatMapToInt(share -> share.port().stream())
          .forEach(port -> {
            String place = "listeners[" + listener.name() + "].exposure.port";
            String other = taken.putIfAbsent(port, place);
            if (other != null) {
              problems.error(
                  ProblemCode.PORT_COLLISION,
                  place,
                  port,
                  "another host port than that of " + other,
                  "choose another port, or remove the port number");
            }
          });
    }
  }

  /**
   * Checks the ports of bootstrap aliases. A DNS alias can't change the port, so brokers must
   * listen at the port of the alias.
   */
  private void checkAliases(List<ListenerPlan> listeners) {
    List<Integer> served =
        listeners.stream()
            .filter(listener -> listener.audience() != ListenerPlan.Audience.BROKERS)
            .map(ListenerPlan::port)
            .toList();
    for (ListenerPlan listener : listeners) {
      listener.allotment().stream()
          .flatMap(given -> given.needs().bootstraps().stream())
          .filter(alias -> alias.port().isPresent())
          .filter(alias -> !served.contains(alias.port().getAsInt()))
          .forEach(alias -> reportAliasPort(listener, alias, served));
    }
  }

  private void reportAliasPort(ListenerPlan listener, BootstrapAlias alias, List<Integer> served) {
    problems.error(
        ProblemCode.ALIAS_PORT,
        "listeners[" + listener.name() + "].exposure.bootstrap[" + alias.name() + "].port",
        alias.port().getAsInt(),
        "a port on which the brokers listen for clients, here "
            + served.stream().map(String::valueOf).collect(Collectors.joining(", "))
            + ", since a DNS alias can't change the port",
        "let the brokers listen on this port, with "
            + Option.CLIENT_PORT
            + " or with "
            + Option.PORT
            + " of the listener");
  }

  /** Checks that there are enough free NodePorts for all listeners together. */
  private void checkFreeNodePorts(KubernetesFacts facts) {
    int needed =
        inputs.needs().needs().stream().mapToInt(needs -> needs.nodePorts(inputs.brokers())).sum();
    PortRange range = facts.nodePorts().orElse(PortRange.ALL);
    long free =
        range.last()
            - range.first()
            + 1
            - facts.takenNodePorts().stream().filter(range::contains).count();
    if (needed > free) {
      problems.error(
          ProblemCode.PORT_OUT_OF_RANGE,
          "listeners",
          needed + " NodePorts",
          "<= " + free + ", the free ports of " + range,
          "expose fewer listeners or brokers, or configure a wider range in the API server");
    }
  }

  /** Checks that all ports are different on the embedded target, where nodes share one address. */
  private void checkLoopback(List<BrokerPlan> brokers) {
    Map<Integer, String> taken = new HashMap<>();
    ((LoopbackFacts) inputs.facts()).ports().forEach(port -> taken.put(port, "a reserved port"));
    for (int i = 0; i < inputs.spec().listeners().size(); i++) {
      for (int port : inputs.needs().needs().get(i).namedPorts(brokers.size())) {
        if (taken.containsKey(port)) {
          problems.error(
              ProblemCode.PORT_COLLISION,
              place(inputs.spec().listeners().get(i)),
              port,
              "a port that is not reserved for another listener",
              "begin at another port, or remove the port number");
        }
      }
    }
  }

  private static String place(ListenerSpec listener) {
    return "listeners[" + listener.name() + "].exposure.from";
  }
}
