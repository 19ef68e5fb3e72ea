package dev.slipway.core.planning.internal.address;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.model.PortSpec.Use;
import dev.slipway.core.plan.AddressSource;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.planning.internal.address.AddressScheme.ServerPort;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ResourceNames;
import dev.slipway.core.planning.internal.input.SecurityStage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The addresses of nodes on Kubernetes: DNS names of pods in the headless Service of their
 * StatefulSet, with the same ports in every pod.
 */
public final class KubernetesAddresses implements AddressScheme {
  private static final String ZOOKEEPER_VOLUME = "/data/";
  private static final String KAFKA_VOLUME = "/var/lib/kafka/data/";

  private final ResourceNames names;
  private final String domain;
  private final Map<String, Integer> listenerPorts;
  private final NodeRole controllers;
  private final int controllerPort;

  KubernetesAddresses(PlanningContext inputs, KubernetesFacts facts) {
    this.names = inputs.names();
    this.domain = facts.clusterDomain();
    this.listenerPorts = facts.listenerPorts();
    this.controllerPort =
        SecurityStage.of(inputs).usesTemporaryListeners()
            ? SecurityPlan.MIGRATION_CONTROLLER_PORT
            : inputs.layoutOfVoters().port(Use.CONTROLLER);
    this.controllers = inputs.layoutOfVoters().role();
  }

  @Override
  public Endpoint server(int ordinal, ServerPort port) {
    return new Endpoint(
        host(NodeRole.ZOOKEEPER, ordinal), names.layout(NodeRole.ZOOKEEPER).port(port.use()));
  }

  @Override
  public String bindHost() {
    return "";
  }

  @Override
  public Endpoint broker(int ordinal, int listener, int port) {
    return new Endpoint(host(NodeRole.BROKER, ordinal), port);
  }

  @Override
  public Endpoint controller(int ordinal) {
    return new Endpoint(host(controllers, ordinal), controllerPort);
  }

  @Override
  public Optional<Endpoint> controllers() {
    return Optional.of(new Endpoint(service(controllers), controllerPort));
  }

  @Override
  public String dataFolder(NodeRole role, int ordinal) {
    return (role == NodeRole.ZOOKEEPER ? ZOOKEEPER_VOLUME : KAFKA_VOLUME)
        + names.layout(role).dataFolder();
  }

  @Override
  public Endpoint exposed(int ordinal, int listener, int port, OptionalInt allotted) {
    return broker(ordinal, listener, port);
  }

  @Override
  public int commonPort(int port) {
    return port;
  }

  @Override
  public List<PortPlan> declared(List<PortPlan> ports) {
    return ports;
  }

  @Override
  public Map<String, Integer> listenerPorts() {
    return listenerPorts;
  }

  @Override
  public int controllerPort(VoterPlan voter, int port) {
    return port;
  }

  @Override
  public AddressSource source() {
    return AddressSource.CLUSTER_DNS;
  }

  private String host(NodeRole role, int ordinal) {
    return names.node(role, ordinal) + "." + service(role);
  }

  private String service(NodeRole role) {
    return names.layout(role).headlessService() + "." + names.namespace(role) + ".svc." + domain;
  }
}
