package dev.slipway.kubernetes.internal.engine.advice;

import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.layout.NodeSelection;
import dev.slipway.core.internal.listener.ListenerNeeds;
import dev.slipway.core.internal.machine.KubernetesNodes;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureNeeds.ServiceType;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.kubernetes.advice.WaysIn;
import dev.slipway.kubernetes.advice.WaysIn.Outcome;
import dev.slipway.kubernetes.advice.WaysIn.Way;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Rates exposures by comparing their requirements with the properties of the Kubernetes cluster. It
 * sends no requests.
 *
 * <p>All methods are pure functions.
 */
final class ExposureAdvisor {
  private static final String WITHOUT = "no exposure";

  private final ClusterSpec spec;
  private final ClusterEnvironment site;

  ExposureAdvisor(ClusterSpec spec, ClusterEnvironment site) {
    this.spec = spec;
    this.site = site;
  }

  /**
   * Rates exposures by their requirements.
   *
   * @param exposures the exposures, by the expressions that create them
   * @param checked the results of the exposures that their renderers have checked themselves
   */
  WaysIn exposures(Map<String, ExposureSpec> exposures, Map<String, Way> checked) {
    ListenerNeeds requirements = ListenerNeeds.of(exposedBy(exposures));
    List<Way> ways = new ArrayList<>();
    for (int i = 0; i < requirements.names().size(); i++) {
      String expression = requirements.names().get(i);
      Way known = checked.get(expression);
      ways.add(
          known != null ? known : new ExposureRater(expression).rate(requirements.needs().get(i)));
    }
    ways.add(new ExposureRater(WITHOUT).forwarded());
    return new WaysIn(subject(), ways);
  }

  /** Returns a cluster with the same brokers that has one listener for each exposure. */
  private ClusterSpec exposedBy(Map<String, ExposureSpec> exposures) {
    ClusterSpec.Builder all = ClusterSpec.builder().quorum(spec.quorum()).kafka(spec.kafka());
    exposures.forEach((word, exposure) ->
        all.listener(ListenerSpec.builder().name(word).exposure(exposure).build()));
    return all.build();
  }

  private String subject() {
    int brokers = spec.kafka().brokers();
    return (brokers == 1 ? "1 broker" : brokers + " brokers")
        + " in namespace "
        + spec.namespaces().kafka()
        + (site.distribution() == KubernetesDistribution.UNKNOWN
            ? ""
            : ", on " + site.distribution().words());
  }

  /** Rates one exposure. */
  private final class ExposureRater {
    private final String exposure;

    private ExposureRater(String exposure) {
      this.exposure = exposure;
    }

    private Way rate(ExposureNeeds needs) {
      if (needs.forwarded()) {
        return forwarded();
      }
      if (needs.machineOfOwn()) {
        Way onOwnNodes = worst(reached(ClusterEnvironment::addressesOfOwn), freePorts(needs));
        return needs.hostPort() ? worst(onOwnNodes, permission()) : onOwnNodes;
      }
      if (needs.hasServices(ServiceType.LOAD_BALANCER)) {
        return site.balancer().value().map(this::like).orElseGet(this::firstBalancer);
      }
      if (needs.hostSource().isPresent()) {
        return needs.hostSource().get() instanceof HostSource.OfNodes
            ? atAnyNode()
            : uncertain("it works if the configured addresses lead to the brokers", "");
      }
      return uncertain(
          needs.clientNamespace().isPresent()
              ? "it is for pods in every namespace, by DNS names in an existing one"
              : "it is for pods in every namespace; external clients need a route to Services",
          "");
    }

    private Way atAnyNode() {
      return site.kubernetesNodes().visible()
          ? reached(ClusterEnvironment::addressesOfAny)
          : notHere(
              "brokers would advertise addresses of Kubernetes nodes, which this account may not"
                  + " list",
              "set " + Option.HOST + ", or grant 'list' of nodes");
    }

    /**
     * Rates load balancers by an existing Service, which has got an address or still waits for one.
     */
    private Way like(LoadBalancerStatus other) {
      if (other.address().isEmpty()) {
        return uncertain("Service " + other.service() + " waits for an address too", balancers());
      }
      String seen = "Service " + other.service() + " has address " + other.address().get();
      if (!site.answering().contains(other.address().get())) {
        return uncertain(
            seen + ", which is not reachable from here",
            "run this check where the clients are, or use " + Option.PORT_FORWARD);
      }
      return way(
          Outcome.WORKS,
          seen + ", which is reachable from here",
          other
              .loadBalancerClass()
              .map(
                  name -> "set " + Option.LOAD_BALANCER_CLASS.with(name) + ", as this Service does")
              .orElse(""));
    }

    /**
     * Rates load balancers by the distribution, if no Service uses one or the account may not list
     * Services.
     */
    private Way firstBalancer() {
      return switch (site.distribution()) {
        case K3S ->
            worst(
                works("k3s assigns addresses of its nodes; the brokers differ by port"),
                reached(ClusterEnvironment::addressesOfAny));
        case DOCKER_DESKTOP ->
            uncertain("Docker Desktop assigns localhost, but no Service was found to try it", "");
        case AWS, GOOGLE_CLOUD, AZURE ->
            uncertain(
                site.distribution().words()
                    + " provides load balancers, but no Service with one was found",
                "");
        case MINIKUBE, OTHER_PROVIDER ->
            uncertain("no Service with an assigned address was found", balancers());
        case KIND, UNKNOWN ->
            site.installed()
                .map(name ->
                    uncertain(
                        name + " is installed, but no Service that uses it was found", balancers()))
                .orElseGet(this::unknownBalancer);
      };
    }

    private Way unknownBalancer() {
      return site.balancer().visible()
          ? notHere("no load balancer implementation was found", balancers())
          : uncertain(
              "this account may not check whether other Services have an address",
              "grant 'list' of services in all namespaces");
    }

    /** Returns the advice for getting load balancers that assign addresses. */
    private String balancers() {
      Optional<String> pool =
          site.installed().map(name -> "check that " + name + " has an address pool");
      return switch (site.distribution()) {
        case MINIKUBE -> "run 'minikube tunnel'";
        case KIND -> pool.orElse("run cloud-provider-kind");
        case AWS, GOOGLE_CLOUD, AZURE, OTHER_PROVIDER ->
            "ask the administrator of the Kubernetes cluster";
        case K3S, DOCKER_DESKTOP, UNKNOWN ->
            pool.orElse(
                "install a load balancer such as MetalLB, or ask the administrator of the"
                    + " Kubernetes cluster");
      };
    }

    /**
     * Rates forwarded ports on the caller's computer, which are available without any exposure too.
     */
    private Way forwarded() {
      return site.forwarding()
          ? works("on this computer, by ports that are forwarded while the deployment is open")
          : notHere(
              "this account may not forward ports in namespace " + spec.namespaces().kafka(),
              "grant 'get' and 'create' of pods/portforward, which every deployment needs");
    }

    /**
     * Checks whether Kubernetes nodes accept connections at the addresses that brokers would
     * advertise.
     */
    private Way reached(Function<List<MachineFacts>, List<String>> advertised) {
      Optional<List<MachineFacts>> kubernetesNodes = site.kubernetesNodes().value();
      if (kubernetesNodes.isEmpty()) {
        return uncertain(
            "this account may not list Kubernetes nodes",
            "grant 'list' of nodes; a deployment does not require it");
      }
      List<String> addresses = advertised.apply(kubernetesNodes.get());
      if (addresses.isEmpty()) {
        return notHere(
            "no schedulable Kubernetes node has an address",
            "repair or uncordon a Kubernetes node");
      }
      return addresses.stream()
          .filter(site.answering()::contains)
          .findFirst()
          .map(address -> works("Kubernetes nodes are reachable from here, such as " + address))
          .orElseGet(() -> silent(addresses.get(0)));
    }

    private Way silent(String address) {
      String seen = "Kubernetes nodes are not reachable from here, such as " + address;
      String inside = seen + "; they run inside " + site.distribution().words();
      return switch (site.distribution()) {
        case KIND ->
            notHere(
                inside,
                "use "
                    + Option.PORT_FORWARD
                    + ", or map ports by kind's extraPortMappings and use "
                    + Option.NODE_PORT_PER_BROKER
                        .and(Option.FROM)
                        .and(Option.HOST.with("localhost")));
        case MINIKUBE, DOCKER_DESKTOP ->
            notHere(
                inside, "use " + Option.PORT_FORWARD + " or " + Option.LOAD_BALANCER_PER_BROKER);
        default ->
            uncertain(
                seen,
                "open the firewall, run this check where the clients are, or use "
                    + Option.PORT_FORWARD);
      };
    }

    /** Checks whether there are enough Kubernetes nodes for each broker to have its own. */
    private Way freePorts(ExposureNeeds needs) {
      Map<String, String> labels = new TreeMap<>(spec.kafka().placement().nodeSelector());
      labels.putAll(needs.machineLabels());
      long fit =
          site.kubernetesNodes().value().stream()
              .flatMap(List::stream)
              .filter(node ->
                  KubernetesNodes.hasLabels(node, labels)
                      && NodeSelection.matches(spec.kafka().placement(), node.labels()))
              .filter(node -> KubernetesNodes.admits(node, spec.kafka().placement().tolerations()))
              .count();
      String seen =
          "brokers can run on "
              + Quantities.count(fit, "Kubernetes node")
              + (labels.isEmpty() ? "" : " with the labels " + labels);
      return fit >= spec.kafka().brokers() || !site.kubernetesNodes().visible()
          ? works(seen)
          : notHere(
              seen + ", but each broker needs its own node",
              "add Kubernetes nodes, deploy fewer brokers, or use " + Option.NODE_PORT_PER_BROKER);
    }

    /** Checks whether pods may use ports of their Kubernetes nodes. */
    private Way permission() {
      String namespace = "namespace " + spec.namespaces().kafka();
      if (!site.podSecurity().visible()) {
        return uncertain(
            "this account may not check whether " + namespace + " allows host ports",
            "use " + Option.SHARED_NODE_PORT + ", which needs no host port");
      }
      return site.podSecurity()
          .value()
          .filter(level -> !level.equals("privileged"))
          .map(level ->
              notHere(
                  namespace + " enforces " + level + ", which forbids host ports",
                  "use " + Option.SHARED_NODE_PORT + ", which needs no host port"))
          .orElseGet(() -> works(namespace + " allows host ports"));
    }

    /** Returns the worst of the results, or the first of several equal ones. */
    private static Way worst(Way... ways) {
      return Stream.of(ways).max(Comparator.comparing(Way::outcome)).orElseThrow();
    }

    private Way works(String reason) {
      return way(Outcome.WORKS, reason, "");
    }

    private Way uncertain(String reason, String fix) {
      return way(Outcome.UNCERTAIN, reason, fix);
    }

    private Way notHere(String reason, String fix) {
      return way(Outcome.NOT_HERE, reason, fix);
    }

    private Way way(Outcome outcome, String reason, String fix) {
      return new Way(exposure, outcome, reason, fix);
    }
  }
}
