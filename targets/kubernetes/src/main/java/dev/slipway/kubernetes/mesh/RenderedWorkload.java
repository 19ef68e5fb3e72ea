package dev.slipway.kubernetes.mesh;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A rendered object that creates pods, with its pod template.
 *
 * <p>All methods are pure functions.
 *
 * @param object a StatefulSet or a Deployment
 * @param template the template of its pods
 */
public record RenderedWorkload(HasMetadata object, PodTemplateSpec template) {
  static final String DEFAULT_ACCOUNT = "default";

  /** Returns the workloads among a cluster's objects. */
  public static List<RenderedWorkload> all(List<HasMetadata> objects) {
    return objects.stream().flatMap(RenderedWorkload::of).toList();
  }

  private static Stream<RenderedWorkload> of(HasMetadata object) {
    if (object instanceof StatefulSet set) {
      return Stream.of(new RenderedWorkload(set, set.getSpec().getTemplate()));
    }
    return object instanceof Deployment deployment
        ? Stream.of(new RenderedWorkload(deployment, deployment.getSpec().getTemplate()))
        : Stream.of();
  }

  /** Returns {@code Kind namespace/name}. */
  public String named() {
    return RenderedObjects.named(object);
  }

  /** Returns the namespace of the workload. */
  public String namespace() {
    return object.getMetadata().getNamespace();
  }

  /** Returns the specification of its pods. */
  public PodSpec pod() {
    return template.getSpec();
  }

  /** Checks whether a selector matches its pods. */
  public boolean isSelectedBy(Map<String, String> selector) {
    return labels().entrySet().containsAll(selector.entrySet());
  }

  /** Returns the labels of its pods. */
  public Map<String, String> labels() {
    return Objects.requireNonNullElse(template.getMetadata().getLabels(), Map.of());
  }

  /** Returns the annotations of its pods. */
  public Map<String, String> annotations() {
    return Objects.requireNonNullElse(template.getMetadata().getAnnotations(), Map.of());
  }

  /** Returns the container ports of its pods. */
  public Set<Integer> ports() {
    Set<Integer> ports = new HashSet<>();
    for (Container container : pod().getContainers()) {
      for (ContainerPort port : container.getPorts()) {
        ports.add(port.getContainerPort());
      }
    }
    return ports;
  }

  /** Returns the name of the ServiceAccount of its pods, which is their identity. */
  public String account() {
    return Objects.requireNonNullElse(pod().getServiceAccountName(), DEFAULT_ACCOUNT);
  }

  /**
   * Returns the containers whose probes use the network, by the kind of probe: {@code liveness},
   * {@code readiness}, {@code startup}.
   */
  public Map<String, List<Container>> networkProbed() {
    Map<String, List<Container>> probed = new HashMap<>();
    Map<String, Function<Container, Probe>> kinds =
        Map.of(
            "liveness", Container::getLivenessProbe,
            "readiness", Container::getReadinessProbe,
            "startup", Container::getStartupProbe);
    kinds.forEach((kind, probe) ->
        probed.put(
            kind,
            pod().getContainers().stream()
                .filter(container -> isOfNetwork(Optional.ofNullable(probe.apply(container))))
                .toList()));
    return probed;
  }

  private static boolean isOfNetwork(Optional<Probe> probe) {
    return probe.isPresent() && probe.get().getExec() == null;
  }
}
