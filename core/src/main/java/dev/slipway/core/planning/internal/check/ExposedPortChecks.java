package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.advice.Options;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureNeeds.ServiceType;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import dev.slipway.core.planning.internal.input.ExposedPortRequest;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.HashMap;
import java.util.Map;

/** Checks the exposure of ports other than the brokers' listeners. */
final class ExposedPortChecks {
  private final PlanningContext inputs;
  private final ProblemList problems;
  private final Map<Integer, String> taken = new HashMap<>();

  private ExposedPortChecks(PlanningContext inputs, ProblemList problems) {
    this.inputs = inputs;
    this.problems = problems;
  }

  static void run(PlanningContext inputs, ProblemList problems) {
    ExposedPortChecks checks = new ExposedPortChecks(inputs, problems);
    for (int i = 0; i < inputs.needs().needs().size(); i++) {
      String place = "listeners[" + inputs.needs().names().get(i) + "].exposure";
      ExposureNeeds needs = inputs.needs().needs().get(i);
      needs.namedNodePorts(inputs.brokers()).forEach(port -> checks.taken.put(port, place));
      needs.bootstrapNodePort().ifPresent(port -> checks.taken.put(port, place + ".bootstrapPort"));
    }
    inputs.exposedPorts().forEach(checks::check);
  }

  private void check(ExposedPortRequest exposedPort) {
    if (exposedPort.needs().hasBootstrapService() && !exposedPort.needs().routedByServerName()) {
      problems.error(
          ProblemCode.EXPOSURE_OF_BROKERS,
          exposedPort.place(),
          exposedPort.exposure().kind(),
          "The exposure has a bootstrap Service, which works only for Kafka listeners.",
          "remove the bootstrap options from this exposure");
    } else if (exposedPort.name().equals(EntrancePlan.JMX)) {
      checkJmx(exposedPort);
    } else {
      checkExposure(exposedPort);
    }
    checkNumbers(exposedPort);

    checkInMesh(exposedPort);
  }

  private static boolean isZooKeeper(ExposedPortRequest exposedPort) {
    return exposedPort.of() instanceof Party.Nodes nodes && nodes.role() == NodeRole.ZOOKEEPER;
  }

  private void checkExposure(ExposedPortRequest exposedPort) {
    ExposureNeeds needs = exposedPort.needs();
    if (needs.machineOfOwn() || needs.clientNamespace().isPresent() || needs.routedByServerName()) {
      problems.error(
          ProblemCode.EXPOSURE_OF_BROKERS,
          exposedPort.place(),
          exposedPort.exposure().kind(),
          "The exposure " + exposedPort.exposure().kind() + " works only for Kafka listeners.",
          "use a NodePort, a load balancer or forwarded ports");
    }
  }

  /**
   * Checks the exposure of JMX. A JVM sends its own host and port to JMX clients, so both must be
   * known before it starts.
   */
  private void checkJmx(ExposedPortRequest exposedPort) {
    ExposureNeeds needs = exposedPort.needs();
    boolean hasFixedHost =
        needs.forwarded()
            || needs
                .hostSource()
                .filter(hosts ->
                    hosts instanceof HostSource.OfNodes
                        ? needs.hasServices(ServiceType.NODE_PORT)
                        : !needs.routedByServerName())
                .isPresent();
    if (!hasFixedHost || needs.namedPorts(inputs.brokers()).isEmpty()) {
      problems.error(
          ProblemCode.EXPOSURE_OF_BROKERS,
          exposedPort.place(),
          exposedPort.exposure(),
          "JMX needs fixed ports on known hosts, since a broker advertises them to"
              + " JMX clients. The exposure "
              + exposedPort.exposure().kind()
              + " doesn't set them.",
          "use "
              + Option.NODE_PORT_PER_BROKER.and(Option.FROM)
              + ", "
              + Option.PORT_FORWARD.and(Option.FROM)
              + ", or "
              + Option.GIVEN.with(Options.ANY).and(Option.FROM)
              + " for your own load balancer");
    }
  }

  private void checkNumbers(ExposedPortRequest exposedPort) {
    for (int port : exposedPort.needs().namedNodePorts(exposedPort.pods().size())) {
      String other = taken.putIfAbsent(port, exposedPort.place());
      if (other != null) {
        problems.error(
            ProblemCode.PORT_COLLISION,
            exposedPort.place(),
            port,
            "another port than that of " + other,
            "begin at another port, or remove the port number");
        return;
      }
    }
  }

  /**
   * Checks the exposure of a port in a service mesh. Members of the mesh can't use a port that is
   * excluded from it.
   */
  private void checkInMesh(ExposedPortRequest exposedPort) {
    if (!inputs.takesOpenPortsOut() || exposedPort.needs().forwarded()) {
      return;
    }
    if (isZooKeeper(exposedPort)) {
      reportExcludedPort(exposedPort, "the brokers", "use " + Option.PORT_FORWARD);
    } else if (exposedPort.of() instanceof Party.Companion && isReadInside()) {
      reportExcludedPort(
          exposedPort,
          "the clients of " + Option.READ_BY,
          "use " + Option.PORT_FORWARD + ", or leave " + Option.READ_BY + " out");
    }
  }

  private boolean isReadInside() {
    return inputs
        .monitoring()
        .flatMap(MonitoringSpec::prometheus)
        .map(prometheus -> !prometheus.readers().isEmpty())
        .orElse(false);
  }

  private void reportExcludedPort(ExposedPortRequest exposedPort, String meshClients, String fix) {
    problems.error(
        ProblemCode.EXPOSURE_OF_BROKERS,
        exposedPort.place(),
        exposedPort.exposure().kind() + " in " + inputs.mesh().orElseThrow().kind(),
        "The exposure "
            + exposedPort.exposure().kind()
            + " would exclude the port from the mesh "
            + inputs.mesh().orElseThrow().kind()
            + ", but "
            + meshClients
            + " connect to the port through the mesh.",
        fix);
  }
}
