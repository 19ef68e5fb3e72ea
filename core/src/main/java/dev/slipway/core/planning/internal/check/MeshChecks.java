package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.MeshRules;
import dev.slipway.core.model.MeshRules.Outsiders;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerPlan.Audience;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.internal.input.KubernetesPorts;
import dev.slipway.core.planning.internal.input.ListenerProtocols;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks ports, identities and listeners for external clients against the rules of the service
 * mesh.
 */
public final class MeshChecks {
  private final PlanningContext inputs;
  private final List<ListenerPlan> external;
  private final ProblemList problems;

  private MeshChecks(PlanningContext inputs, List<ListenerPlan> external, ProblemList problems) {
    this.inputs = inputs;
    this.external = external;
    this.problems = problems;
  }

  static void run(PlanningContext inputs, List<ListenerPlan> listeners, ProblemList problems) {
    List<ListenerPlan> external =
        listeners.stream().filter(listener -> listener.audience() == Audience.OUTSIDERS).toList();
    MeshChecks checks = new MeshChecks(inputs, external, problems);
    if (inputs.mesh().isPresent()) {
      checks.checkInMesh(inputs.mesh().get(), inputs.mesh().get().rules());
    } else {
      checks.checkWithoutMesh();
    }
  }

  private void checkWithoutMesh() {
    ClusterSpec spec = inputs.spec();
    if (!spec.clients().isEmpty()
        && inputs.facts() instanceof KubernetesFacts
        && !new ListenerProtocols(inputs).acceptTokens()) {
      problems.warning(
          ProblemCode.CLIENTS_UNENFORCED,
          "clients",
          spec.clients(),
          "Without a mesh, " + Option.ALLOW + " has no effect, so other clients can connect too.",
          "add " + Option.MESH + ", or leave " + Option.ALLOW + " out");
    }
  }

  private void checkInMesh(MeshSpec mesh, MeshRules rules) {
    checkReservedPorts(mesh, rules);
    rules
        .reservedUid()
        .ifPresent(uid -> {
          if (inputs.nodes().keySet().stream()
              .anyMatch(role -> inputs.names().layout(role).userId() == uid)) {
            problems.error(
                ProblemCode.MESH_UID_RESERVED,
                "mesh",
                uid,
                "The sidecar and Kafka or ZooKeeper both run with user id "
                    + uid
                    + ", so the traffic of these nodes would bypass the mesh.",
                "set another user id for the sidecar of " + mesh.kind());
          }
        });
    if (!rules.dotInIdentityAllowed()) {
      checkIdentities(mesh, "clients", inputs.spec().clients());
    }
    List<ListenerPlan> bypassing =
        external.stream().filter(listener -> !listener.forwarded()).toList();

    rules
        .mostExcludedPorts()
        .ifPresent(max -> {
          if (rules.outsiders() == Outsiders.PORT_EXCLUDED && bypassing.size() > max) {
            problems.error(
                ProblemCode.MESH_EXCLUDES_TOO_MANY,
                "listeners",
                bypassing.size() + " listeners for external clients",
                "<= " + max + ", the most ports that " + mesh.kind() + " can exclude",
                "expose fewer listeners");
          }
        });
    if (!rules.authorizesOnServer()) {
      problems.warning(
          ProblemCode.MESH_AUTHORIZES_CLIENT_SIDE,
          "mesh",
          mesh.kind(),
          "The mesh "
              + mesh.kind()
              + " checks its policies only in the client's sidecar. The sidecars of the"
              + " brokers accept every member of the mesh.",
          "do not rely on this mesh alone; restrict clients with "
              + Option.SECURED
              + " or "
              + Option.NETWORK_POLICIES);
    }
    if (inputs.spec().quorum() instanceof ExistingZooKeeper existing) {
      problems.warning(
          ProblemCode.MESH_EGRESS,
          "zookeeper.connect",
          existing.connect(),
          "The mesh may block connections from the brokers to the existing ZooKeeper at "
              + PrintableText.of(existing.connect())
              + ".",
          "add a mesh policy that lets ServiceAccount "
              + inputs.names().identity(NodeRole.BROKER)
              + " connect to these servers");
    }
  }

  private void checkReservedPorts(MeshSpec mesh, MeshRules rules) {
    ClusterSpec spec = inputs.spec();
    Stream.concat(
            Stream.of(
                new ExposedPort("kafka.clientPort", spec.kafka().clientPort()),
                new ExposedPort("kafka.internalPort", inputs.internalPort())),
            spec.listeners().stream()
                .filter(listener -> listener.port().isPresent())
                .map(listener ->
                    new ExposedPort(
                        "listeners[" + listener.name() + "].port", listener.port().getAsInt())))
        .filter(port -> rules.reservedPorts().contains(port.number))
        .forEach(port ->
            problems.error(
                ProblemCode.MESH_PORT_RESERVED,
                port.place,
                port.number,
                "a port that the containers of " + mesh.kind() + " do not use",
                "choose another port, such as " + KubernetesPorts.FIRST_EXTERNAL));
  }

  private void checkIdentities(MeshSpec mesh, String place, List<ServiceAccount> identities) {
    for (ServiceAccount identity : identities) {
      if (identity.name().indexOf('.') >= 0) {
        problems.error(
            ProblemCode.MESH_IDENTITY_DOT,
            place + "[" + identity + "].name",
            identity.name(),
            "a name without a dot, since " + mesh.kind() + " splits identities at dots",
            "run the client under a ServiceAccount without a dot in its name");
      }
    }
  }

  private record ExposedPort(String place, int number) {}
}
