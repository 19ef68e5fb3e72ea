package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.access.PortAccess;
import dev.slipway.core.internal.access.Reach;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.planning.internal.input.ListenerProtocols;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Reports the listeners and exposed ports through which unknown clients get access. */
final class AccessChecks {
  private final PlanningContext inputs;
  private final List<ListenerPlan> listeners;
  private final ProblemList problems;

  private AccessChecks(PlanningContext inputs, List<ListenerPlan> listeners, ProblemList problems) {
    this.inputs = inputs;
    this.listeners = listeners;
    this.problems = problems;
  }

  static void run(PlanningContext inputs, List<ListenerPlan> listeners, ProblemList problems) {
    AccessChecks checks = new AccessChecks(inputs, listeners, problems);
    List<PortAccess> ports = access(inputs);
    // Other targets listen only on the loopback address.
    if (inputs.facts() instanceof KubernetesFacts) {
      ports.forEach(checks::checkExposure);
    }
    inputs
        .security()
        .filter(security -> !security.allowUnlistedUsers())
        .ifPresent(security -> checks.checkSharedAcls(security, ports));
  }

  private static List<PortAccess> access(PlanningContext of) {
    return PortAccess.of(of.spec(), of.security(), of.needs(), new ListenerProtocols(of)::of);
  }

  private void checkExposure(PortAccess port) {
    if (port.exposure().isEmpty() || port.reach() == Reach.FORWARDED) {
      return;
    }
    ExposureSpec exposure = port.exposure().get();
    if (port.isOpenLoadBalancer() && !exposure.declaresOpenToAll()) {
      problems.warning(
          ProblemCode.OPEN_LOAD_BALANCER,
          port.place(),
          exposure.kind(),
          (exposure.sourceRanges().isEmpty()
                  ? "The load balancer admits every address. "
                  : "The source ranges of the load balancer admit every address. ")
              + consequence(port),
          (port.server() == PortAccess.Server.KAFKA ? requireCredentials() + ", or " : "")
              + (exposure.sourceRanges().isEmpty()
                  ? "add " + Option.SOURCE_RANGE + " to the exposure"
                  : "narrow the source ranges")
              + "; if everybody is meant, add "
              + Option.OPEN_TO_ALL
              + " to the exposure");
    }
    if (port.server() == PortAccess.Server.KAFKA && inputs.mesh().isPresent() && !port.encrypts()) {
      warnOfBypassedMesh(port, exposure);
    } else if (port.isOpen() && (port.reach() == Reach.NODES || port.reach() == Reach.PROXY)) {
      problems.warning(
          port.server() == PortAccess.Server.ZOOKEEPER
              ? ProblemCode.ZOOKEEPER_EXPOSED
              : ProblemCode.OPEN_EXPOSURE,
          port.place(),
          exposure.kind(),
          (port.reach() == Reach.NODES
                  ? "The port is open on the Kubernetes nodes. "
                  : "The port is open behind a proxy. ")
              + consequence(port),
          (port.server() == PortAccess.Server.KAFKA
                  ? requireCredentials()
                  : "use " + Option.PORT_FORWARD)
              + ", or restrict access to the port with a firewall");
    }
  }

  private String requireCredentials() {
    return inputs.security().isPresent()
        ? "give the listener an " + Option.AUTHENTICATION + ", such as SCRAM_SHA_512"
        : "add " + Option.SECURED;
  }

  private static String consequence(PortAccess port) {
    return "Whoever reaches it may "
        + switch (port.server()) {
          case KAFKA ->
              port.isUnlimited()
                  ? "read, write and delete all topics"
                  : "use the permissions of anonymous clients";
          case ZOOKEEPER -> "change the metadata of all brokers";
          case JMX, PROMETHEUS -> "read all metrics";
        }
        + ", without credentials.";
  }

  private void warnOfBypassedMesh(PortAccess port, ExposureSpec exposure) {
    problems.warning(
        ProblemCode.EXPOSURE_BYPASSES_MESH,
        port.place(),
        exposure.kind() + " in " + inputs.mesh().orElseThrow().kind(),
        "Port "
            + listeners.stream()
                .filter(listener -> listener.name().equals(port.name()))
                .findFirst()
                .orElseThrow()
                .port()
            + " is open to clients outside the mesh, without TLS"
            + (port.isOpen() ? " and without credentials." : ".")
            + (inputs.takesOpenPortsOut()
                ? " The policies of the mesh don't apply to this port."
                : ""),
        "restrict access to the port with a firewall, or add the clients to the mesh");
  }

  /** Refuses an ALLOW of all users that reaches unlisted clients, unless the cluster runs so. */
  private void checkSharedAcls(SecuritySpec security, List<PortAccess> ports) {
    Set<AclPlan> allowed = allowed(security);
    if (allowed.isEmpty()) {
      return;
    }
    List<PortAccess> unchanged =
        inputs
            .former()
            .filter(former ->
                former.security().filter(all -> allowed(all).containsAll(allowed)).isPresent())
            .map(former -> access(PlanningContext.of(former, inputs.facts())))
            .orElse(List.of());
    // A copy of another cluster has that cluster's ACLs.
    boolean isCopy = inputs.isTemporary() && inputs.spec().origin().isPresent();
    for (PortAccess port : ports) {
      for (PortAccess.Unlisted clients : port.unlisted()) {
        boolean runsSo =
            unchanged.stream()
                .anyMatch(former -> former.place().equals(port.place()) && admits(former, clients));
        problems.add(
            runsSo || isCopy ? Severity.WARNING : Severity.ERROR,
            ProblemCode.ACL_OF_UNLISTED_USERS,
            "security.acls",
            port.name(),
            "An ACL of all users also allows "
                + describe(clients)
                + ", through the listener "
                + PrintableText.of(port.name())
                + ".",
            "give the ACL to each user that needs it; if these clients are meant, add "
                + Option.ALLOW_UNLISTED_USERS.with(true)
                + " to "
                + Option.SECURED);
      }
    }
  }

  private static boolean admits(PortAccess port, PortAccess.Unlisted clients) {
    return clients == PortAccess.Unlisted.ANONYMOUS
        ? port.anonymous().isPresent()
        : port.unlisted().contains(clients);
  }

  private static Set<AclPlan> allowed(SecuritySpec security) {
    return SharedPermissions.acls(security).stream()
        .filter(acl -> !acl.isDenied())
        .collect(Collectors.toSet());
  }

  private static String describe(PortAccess.Unlisted clients) {
    return switch (clients) {
      case ANONYMOUS -> "clients without credentials";
      case ACCOUNTS -> "every account of the identity provider";
      case CERTIFICATES -> "every certificate of the CA";
      case SERVICE_ACCOUNTS -> "every ServiceAccount of the Kubernetes cluster";
    };
  }
}
