package dev.slipway.bitnami;

import static dev.slipway.verify.internal.source.Literals.literal;

import dev.slipway.core.internal.listener.ListenerNeeds;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.verify.internal.source.Literals;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the exposures of {@link ExternalAccess} as calls of a method of {@code Exposures}. */
final class ExposureSource {
  private ExposureSource() {}

  static String of(ExposureSpec exposure) {
    ExposureNeeds requirements =
        ListenerNeeds.of(
                ClusterSpec.builder()
                    .quorum(new CombinedKraft())
                    .kafka(kafka -> kafka.brokers(1))
                    .listener(ListenerSpec.of(exposure))
                    .build())
            .needs()
            .get(0);
    if (requirements instanceof ExposureNeeds.PortOnEveryMachine ports) {
      return "nodePortPerBroker()"
          + (ports.host() instanceof HostSource.OneEach ? ".hosts(" : ".host(")
          + hosts(ports.host())
          + ")"
          + port("from", ports.firstPort());
    }
    if (requirements instanceof ExposureNeeds.GivenAddress given) {
      return "given("
          + hosts(given.host())
          + ")"
          + port(given.step() == 0 ? "port" : "from", given.firstPort());
    }
    ExposureNeeds.LoadBalancerOfOwn ports = (ExposureNeeds.LoadBalancerOfOwn) requirements;
    LoadBalancerPerBroker balancers = (LoadBalancerPerBroker) exposure;
    StringBuilder source =
        new StringBuilder("loadBalancerPerBroker()")
            .append(port(ports.step() == 0 ? "port" : "from", ports.firstPort()));
    Literals.entries(".annotation", new TreeMap<>(balancers.annotations())).forEach(source::append);
    balancers
        .loadBalancerClass()
        .ifPresent(name -> source.append(".loadBalancerClass(").append(literal(name)).append(')'));
    balancers
        .sourceRanges()
        .forEach(range -> source.append(".sourceRange(").append(literal(range)).append(')'));
    return source
        + (balancers.addresses().isEmpty()
            ? ""
            : ".addresses(" + literals(balancers.addresses()) + ")")
        + (balancers.isLocal() ? ".local()" : "")
        + (balancers.hasNodePorts() ? "" : ".withoutNodePorts()");
  }

  private static String hosts(HostSource source) {
    return literals(
        source instanceof HostSource.OneEach each
            ? each.hosts()
            : source.given(0).stream().toList());
  }

  private static String literals(List<String> texts) {
    return texts.stream().map(Literals::literal).collect(Collectors.joining(", "));
  }

  private static String port(String method, OptionalInt port) {
    return port.isPresent() ? "." + method + "(" + port.getAsInt() + ")" : "";
  }
}
