package dev.slipway.kubernetes.internal.call.access;

import dev.slipway.core.internal.probe.Plaintext;
import dev.slipway.core.internal.probe.Plaintext.Met;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.render.StrangerPod;
import dev.slipway.kubernetes.internal.render.StrangerPod.Target;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks that ports reserved for members of the mesh refuse plaintext connections, by connecting to
 * each of them from a pod outside the mesh.
 */
public final class PlaintextProber {
  /** The part of the time limit that is reserved for reading the pod's log and deleting the pod. */
  private static final Duration AFTERWARDS = Duration.ofSeconds(1);

  private final TargetContext target;
  private final KubernetesClient client;
  private final ClusterPlan plan;
  private final String namespace;

  PlaintextProber(TargetContext target, ClusterPlan plan) {
    this.target = target;
    this.client = target.client();
    this.plan = plan;
    this.namespace = PodNames.namespace(plan, NodeRole.BROKER);
  }

  /** A port of one node. The address is empty if the node's pod has none. */
  private record ProbedPort(WorkloadPlan workload, PortPlan port, String node, String address) {
    Target target() {
      return new Target(address, workload.role(), port);
    }

    Plaintext met(Met met, String detail) {
      return new Plaintext(workload.name(), port, node, met, met == Met.UNKNOWN ? detail : "");
    }
  }

  List<Plaintext> probe(Duration limit) {
    return probe(endpoints(this::meshPorts), StrangerPod::met, limit);
  }

  /** Connects to one port of each node that the NetworkPolicies keep to the pods of the cluster. */
  List<Plaintext> probeForbiddenPorts(Duration limit) {
    return probe(endpoints(this::forbiddenPort), StrangerPod::connections, limit);
  }

  private List<Plaintext> probe(List<ProbedPort> ports, LogReader reader, Duration limit) {
    List<Plaintext> results = new ArrayList<>();
    ports.stream()
        .filter(probed -> probed.address().isEmpty())
        .forEach(probed ->
            results.add(probed.met(Met.UNKNOWN, "the pod with this port has no IP address")));
    List<ProbedPort> reachable =
        ports.stream().filter(probed -> !probed.address().isEmpty()).toList();
    if (!reachable.isEmpty()) {
      results.addAll(connect(reachable, reader, limit));
    }
    return results;
  }

  private List<Plaintext> connect(List<ProbedPort> ports, LogReader reader, Duration limit) {
    List<Target> targets = ports.stream().map(ProbedPort::target).toList();
    try {
      List<Met> met = reader.read(runProbePod(targets, limit), targets);
      List<Plaintext> results = new ArrayList<>();
      for (int i = 0; i < ports.size(); i++) {
        results.add(
            ports
                .get(i)
                .met(
                    met.get(i),
                    "the "
                        + podName()
                        + " can't connect to anything, not even to the API"
                        + " server; fix: check that no NetworkPolicy in namespace "
                        + namespace
                        + " blocks its egress"));
      }
      return Collections.unmodifiableList(results);
    } catch (KubernetesClientException e) {
      String reason =
          "the check from a "
              + podName()
              + " failed: "
              + ApiServerError.message(e)
              + ". The check needs the permissions create, get, list, watch and delete of pods and get of pods/log in namespace "
              + namespace
              + ". If you can't grant them, ignore this failure of the report";
      return ports.stream().map(probed -> probed.met(Met.UNKNOWN, reason)).toList();
    }
  }

  private String podName() {
    return plan.mesh().isPresent() ? "pod outside the mesh" : "pod outside the cluster";
  }

  /** Reads the result of each target from the log of the pod. */
  private interface LogReader {
    List<Met> read(String log, List<Target> targets);
  }

  /** Returns the selected ports of every node. */
  private List<ProbedPort> endpoints(Function<WorkloadPlan, List<PortPlan>> selected) {
    Map<String, String> addresses = addresses();
    List<ProbedPort> ports = new ArrayList<>();
    for (WorkloadPlan workload : plan.workloads()) {
      for (PortPlan port : selected.apply(workload)) {
        for (String node : PodNames.nodes(plan, workload.role())) {
          ports.add(new ProbedPort(workload, port, node, addresses.getOrDefault(node, "")));
        }
      }
    }
    return ports;
  }

  /** Returns the ports that only members of the mesh may use. */
  private List<PortPlan> meshPorts(WorkloadPlan workload) {
    List<Integer> open = new ArrayList<>(plan.excludedPorts(workload.party()));
    open.addAll(plan.permissivePorts(workload.party()));
    return workload.ports().stream().filter(port -> !open.contains(port.number())).toList();
  }

  /**
   * Returns a port at which every node of a workload listens, unless it is exposed. A closed port
   * could not be told from one that a policy blocks.
   */
  private List<PortPlan> forbiddenPort(WorkloadPlan workload) {
    PortPlan port =
        workload.role() == NodeRole.BROKER
            ? workload.ports().stream()
                .filter(one -> one.number() == plan.interBrokerListener().port())
                .findFirst()
                .orElseThrow()
            : workload.ports().get(0);
    boolean isExposed =
        plan.traffic().stream()
            .anyMatch(edge ->
                edge.from() instanceof Party.Outsiders
                    && edge.to().equals(workload.party())
                    && edge.port() == port.number());
    return isExposed ? List.of() : List.of(port);
  }

  private Map<String, String> addresses() {
    Map<String, String> addresses = new HashMap<>();
    for (String each : PodNames.namespaces(plan)) {
      for (Pod pod :
          client
              .pods()
              .inNamespace(each)
              .withLabels(Ownership.selector(plan.name()))
              .list()
              .getItems()) {
        if (pod.getStatus() != null && pod.getStatus().getPodIP() != null) {
          addresses.put(pod.getMetadata().getName(), pod.getStatus().getPodIP());
        }
      }
    }
    return addresses;
  }

  private String runProbePod(List<Target> targets, Duration limit) {
    Pod wanted =
        StrangerPod.render(new RenderContext(plan, target.version()), target.providers(), targets);
    Pod made = target.writer().createProbe(wanted);
    PodResource pod = client.pods().inNamespace(namespace).withName(made.getMetadata().getName());
    try {
      pod.waitUntilCondition(
          PlaintextProber::hasEnded,
          Math.max(1, limit.minus(AFTERWARDS).toMillis()),
          TimeUnit.MILLISECONDS);
      return pod.getLog();
    } catch (KubernetesClientTimeoutException e) {
      throw new KubernetesClientException(
          "the probe pod did not complete within " + limit.toSeconds() + " s: " + state(pod.get()),
          e);
    } finally {
      remove(made);
    }
  }

  private static boolean hasEnded(@Nullable Pod pod) {
    return pod == null
        || (pod.getStatus() != null
            && List.of("Succeeded", "Failed").contains(pod.getStatus().getPhase()));
  }

  private static String state(@Nullable Pod pod) {
    return pod == null
        ? "the pod was deleted"
        : PodHealth.of(pod).map(PodHealth::reason).orElse("the pod is still running");
  }

  /** Deletes the pod, even if this thread was interrupted because the time limit is over. */
  private void remove(Pod probePod) {
    boolean interrupted = Thread.interrupted();
    try {
      target.writer().deleteProbe(probePod);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Returns the probe pods in the brokers' namespace. A JVM that is killed during a check leaves
   * its pod behind.
   */
  public static List<Pod> left(KubernetesClient client, ClusterPlan plan) {
    return client
        .pods()
        .inNamespace(PodNames.namespace(plan, NodeRole.BROKER))
        .withLabel(InternalLabels.STRANGER_TO, plan.name())
        .list()
        .getItems();
  }
}
