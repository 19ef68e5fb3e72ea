package dev.slipway.bitnami;

import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.exposure.Exposures;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.exposure.NodePortPerBroker;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Translates one listener for external clients.
 *
 * @param advertised the address of each broker, in the order of their pods
 * @param services the Services of the release
 */
record ExternalAccess(
    ChartNodes brokers,
    String kafkaName,
    int port,
    List<Endpoint> advertised,
    List<Service> services,
    ReleaseFindings findings) {
  /** The label by which a Service selects one pod of a StatefulSet. */
  static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

  Optional<ListenerSpec> read() {
    String name = ChartListeners.name(kafkaName);
    List<Service> own =
        brokers.names().stream()
            .flatMap(pod ->
                services.stream()
                    .filter(service -> service.getMetadata().getName().equals(pod + "-" + name)))
            .toList();
    if (own.stream()
        .anyMatch(service ->
            "NodePort".equals(service.getSpec().getType())
                && "Local".equals(service.getSpec().getExternalTrafficPolicy()))) {
      findings.refuse(
          "Services of the listener " + kafkaName,
          "externalTrafficPolicy Local",
          "With externalTrafficPolicy Local, clients can't reach a broker whose new pod runs on another Kubernetes node.",
          "upgrade the release with externalTrafficPolicy Cluster");
    }
    Optional<ExposureSpec> managed = Optional.empty();
    if (own.size() == advertised.size()
        && all(index -> own.get(index).getSpec().getPorts().size() == 1)) {
      managed = nodePorts(own).or(() -> loadBalancers(own));
    }
    if (managed.isEmpty() && !own.isEmpty()) {
      findings.omit(
          Impact.AVAILABILITY,
          "the Services of the listener "
              + kafkaName
              + " will not be managed by Slipway, since the brokers advertise other addresses; create a Service yourself for each broker that you add");
    }
    return managed
        .or(this::given)
        .map(exposure -> ListenerSpec.builder().name(name).port(port).exposure(exposure).build());
  }

  private Optional<ExposureSpec> nodePorts(List<Service> own) {
    if (!all(
        index ->
            "NodePort".equals(own.get(index).getSpec().getType())
                && own.get(index).getSpec().getPorts().get(0).getNodePort()
                    == advertised.get(index).port())) {
      return Optional.empty();
    }
    String[] hosts = hosts();
    NodePortPerBroker exposure =
        hosts.length == 1
            ? Exposures.nodePortPerBroker().host(hosts[0])
            : Exposures.nodePortPerBroker().hosts(hosts);
    if (brokers.variable("HOST_IP").isPresent() || hosts.length > 1) {
      findings.omit(
          Impact.AVAILABILITY,
          "the listener "
              + kafkaName
              + " keeps its present hosts, also if pods move to other Kubernetes nodes");
    }
    return Optional.of(haveStep(1) ? exposure.from(firstPort()) : exposure);
  }

  private Optional<ExposureSpec> loadBalancers(List<Service> own) {
    if (!(haveStep(0) || haveStep(1))
        || !all(index ->
            own.get(index).getSpec().getPorts().get(0).getPort() == advertised.get(index).port()
                && FactsReader.loadBalancerAddresses(own.get(index))
                        .indexOf(advertised.get(index).host())
                    == 0)) {
      return Optional.empty();
    }
    ServiceSpec first = own.get(0).getSpec();
    LoadBalancerPerBroker exposure =
        haveStep(0)
            ? Exposures.loadBalancerPerBroker().port(firstPort())
            : Exposures.loadBalancerPerBroker().from(firstPort());
    // The annotations of single Services stay on them.
    for (Map.Entry<String, String> annotation :
        NodeOptions.ofUser(own.get(0).getMetadata().getAnnotations()).entrySet()) {
      if (all(
          index -> own.get(index).getMetadata().getAnnotations().entrySet().contains(annotation))) {
        exposure = exposure.annotation(annotation.getKey(), annotation.getValue());
      }
    }
    for (String range : sourceRanges(own)) {
      exposure = exposure.sourceRange(range);
    }
    if (first.getLoadBalancerClass() != null) {
      exposure = exposure.loadBalancerClass(first.getLoadBalancerClass());
    }
    if (all(index -> own.get(index).getSpec().getLoadBalancerIP() != null)) {
      exposure =
          exposure.addresses(
              own.stream()
                  .map(service -> service.getSpec().getLoadBalancerIP())
                  .toArray(String[]::new));
    }
    if ("Local".equals(first.getExternalTrafficPolicy())) {
      exposure = exposure.local();
    }
    return Optional.of(
        Boolean.FALSE.equals(first.getAllocateLoadBalancerNodePorts())
            ? exposure.withoutNodePorts()
            : exposure);
  }

  private Optional<ExposureSpec> given() {
    if (haveStep(0) || haveStep(1)) {
      return Optional.of(
          haveStep(0)
              ? Exposures.given(hosts()).port(firstPort())
              : Exposures.given(hosts()).from(firstPort()));
    }
    findings.refuse(
        "addresses of the listener " + kafkaName,
        advertised,
        "the addresses of the brokers' Services, or the same port for all, or consecutive ports",
        "change externalAccess, and upgrade the release");
    return Optional.empty();
  }

  /** Returns one host if all brokers have it, and otherwise that of each. */
  private String[] hosts() {
    List<String> hosts = advertised.stream().map(Endpoint::host).toList();
    return (Set.copyOf(hosts).size() == 1 ? hosts.subList(0, 1) : hosts).toArray(String[]::new);
  }

  private int firstPort() {
    return advertised.get(0).port();
  }

  private boolean haveStep(int step) {
    return all(index -> advertised.get(index).port() == firstPort() + step * index);
  }

  private boolean all(IntPredicate condition) {
    return IntStream.range(0, advertised.size()).allMatch(condition);
  }

  /** Returns the ranges of all Services, so that a Service without any doesn't open the others. */
  private Set<String> sourceRanges(List<Service> own) {
    Set<String> ranges = new LinkedHashSet<>();
    own.forEach(service -> ranges.addAll(service.getSpec().getLoadBalancerSourceRanges()));
    if (!own.stream()
        .allMatch(service -> service.getSpec().getLoadBalancerSourceRanges().containsAll(ranges))) {
      findings.omit(
          Impact.ACCESS,
          "the Services of the listener "
              + kafkaName
              + " have different source ranges, so each will admit exactly "
              + String.join(", ", ranges));
    }
    return ranges;
  }
}
