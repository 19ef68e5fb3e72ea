package dev.slipway.mesh.istio.internal;

import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.spi.MeshCode;
import dev.slipway.kubernetes.spi.MeshFinding;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds ports of running pods that bypass their sidecar. Pods that were created without the
 * annotations for included and excluded ports keep those of Istio's installation until they
 * restart. The class sends no requests.
 *
 * <p>All methods are pure functions.
 */
final class BypassedPorts {
  /** The names of injected containers that have the ports among their arguments. */
  private static final Set<String> REDIRECTING = Set.of("istio-init", "istio-validation");

  private static final String INCLUDED = "-b";
  private static final String EXCLUDED = "-d";

  private BypassedPorts() {}

  static Stream<MeshFinding> findings(WorkloadPlan workload, List<Pod> pods) {
    return pods.stream()
        .flatMap(pod -> {
          List<Integer> bypassed =
              workload.ports().stream()
                  .map(PortPlan::number)
                  .filter(port -> isBypassed(String.valueOf(port), pod))
                  .toList();
          return bypassed.isEmpty() ? Stream.of() : Stream.of(finding(workload, pod, bypassed));
        });
  }

  private static boolean isBypassed(String port, Pod pod) {
    return pod.getSpec().getInitContainers().stream()
        .filter(container -> REDIRECTING.contains(container.getName()))
        .anyMatch(container ->
            ports(container, EXCLUDED).filter(excluded -> excluded.contains(port)).isPresent()
                || ports(container, INCLUDED)
                    .filter(included -> !included.contains("*") && !included.contains(port))
                    .isPresent());
  }

  private static Optional<List<String>> ports(Container container, String option) {
    int at = container.getArgs().indexOf(option);
    return at < 0 || at + 1 == container.getArgs().size()
        ? Optional.empty()
        : Optional.of(
            Arrays.stream(container.getArgs().get(at + 1).split(",", -1))
                .map(String::strip)
                .toList());
  }

  private static MeshFinding finding(WorkloadPlan workload, Pod pod, List<Integer> ports) {
    String namespace = pod.getMetadata().getNamespace();
    return MeshFinding.warning(
        MeshCode.EXCLUDED_PORT,
        "Pod " + namespace + "/" + pod.getMetadata().getName(),
        "ports " + ports + " bypass the sidecar",
        "Traffic to "
            + (ports.size() == 1 ? "port " : "ports ")
            + ShortList.of(ports, ports.size())
            + " bypasses the sidecar, without mTLS or authorization.",
        "a cluster's only broker, controller or ZooKeeper server loses its data in a restart, unless it has a volume. If that is acceptable, run 'kubectl rollout restart statefulset -n "
            + namespace
            + " "
            + workload.name()
            + "' and deploy again, which restarts the pods one at a time");
  }
}
