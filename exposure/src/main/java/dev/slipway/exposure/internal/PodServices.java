package dev.slipway.exposure.internal;

import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.ServiceSpecBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** Renders Services that select one pod each, or all pods, at one port. */
final class PodServices {
  static final String NODE_PORT = "NodePort";
  static final String CLUSTER_IP = "ClusterIP";
  static final String LOAD_BALANCER = "LoadBalancer";

  // Kubernetes sets this label on the pods of every StatefulSet.
  private static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

  private final String name;
  private final Party.Member of;
  private final List<One> pods;
  private final RenderContext context;

  private PodServices(String name, Party.Member of, List<One> pods, RenderContext context) {
    this.name = name;
    this.of = of;
    this.pods = pods;
    this.context = context;
  }

  /** Creates a renderer of Services for a listener of the brokers. */
  static PodServices of(ListenerPlan listener, RenderContext context) {
    List<One> pods = new ArrayList<>();
    for (BrokerPlan broker : context.plan().brokers()) {
      Allotment.Share share =
          listener
              .allotment()
              .orElseThrow()
              .shares()
              .get(context.plan().ordinalOfBroker(broker.id()));
      pods.add(
          new One(broker.name(), share.service().orElseThrow(), listener.port(), share.port()));
    }
    return new PodServices(
        listener.name(),
        context.plan().workload(NodeRole.BROKER).orElseThrow().party(),
        pods,
        context);
  }

  /** Creates a renderer of Services for another exposed port, such as JMX or ZooKeeper. */
  static PodServices of(EntrancePlan exposedPort, RenderContext context) {
    return new PodServices(
        exposedPort.name(),
        exposedPort.of(),
        exposedPort.gates().stream()
            .map(port ->
                new One(port.pod(), port.service().orElseThrow(), port.port(), port.dialled()))
            .toList(),
        context);
  }

  /**
   * A Service for one pod.
   *
   * @param pod the name of the pod
   * @param service the name of the Service
   * @param port the port in the pod
   * @param dialled the port that clients connect to, if it is known
   */
  private record One(String pod, String service, int port, OptionalInt dialled) {}

  /** Renders one Service of this type for each pod. */
  Contribution forEach(String type) {
    return Contribution.of(
        pods.stream()
            .map(one -> service(one, begin(type, one).addToSelector(POD_NAME, one.pod()))));
  }

  /**
   * Renders one Service for all pods, which must have the same port. It forwards only to pods on
   * the same Kubernetes node.
   */
  HasMetadata local(String type) {
    One first = pods.get(0);
    return service(
        first,
        begin(type, first).withExternalTrafficPolicy("Local").addToSelector(context.selector(of)));
  }

  /**
   * Renders the Service that forwards to any pod that is ready.
   *
   * @param port the port of the load balancer, or the NodePort
   */
  Service bootstrap(String type, String service, int port) {
    One any = new One("", service, pods.get(0).port(), OptionalInt.of(port));
    return service(
        any,
        new ServiceSpecBuilder()
            .withType(type)
            .withPorts(port(type, any))
            .addToSelector(context.selector(of)));
  }

  /**
   * Starts a Service that also forwards to pods that are not ready. A recovering broker then
   * answers clients with an error instead of a timeout.
   */
  private ServiceSpecBuilder begin(String type, One one) {
    return new ServiceSpecBuilder()
        .withType(type)
        .withPublishNotReadyAddresses(true)
        .withPorts(port(type, one));
  }

  /**
   * Returns the port of the Service. It contains the NodePort if one is configured or already
   * assigned; otherwise the API server assigns one.
   */
  private ServicePort port(String type, One one) {
    ServicePortBuilder port =
        new ServicePortBuilder()
            .withName("tcp-" + name)
            .withProtocol("TCP")
            .withAppProtocol(PortPlan.APP_PROTOCOL)
            .withPort(type.equals(LOAD_BALANCER) ? one.dialled().orElseThrow() : one.port())
            .withTargetPort(new IntOrString(one.port()));
    if (type.equals(NODE_PORT)) {
      one.dialled().ifPresent(port::withNodePort);
    }
    return port.build();
  }

  private Service service(One one, ServiceSpecBuilder spec) {
    return new ServiceBuilder()
        .withMetadata(context.metadata(of, one.service()))
        .withSpec(spec.build())
        .build();
  }
}
