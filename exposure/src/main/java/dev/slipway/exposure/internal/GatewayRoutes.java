package dev.slipway.exposure.internal;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.exposure.TlsPassthrough;
import dev.slipway.kubernetes.advice.WaysIn.Outcome;
import dev.slipway.kubernetes.advice.WaysIn.Way;
import dev.slipway.kubernetes.spi.ClusterObjects;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The TLSRoutes of the Gateway API. */
final class GatewayRoutes implements RouteApi {
  private static final String GROUP = "gateway.networking.k8s.io";
  private static final ServedKind ROUTE = new ServedKind(GROUP + "/v1", "TLSRoute");
  private static final ServedKind GATEWAY = new ServedKind(GROUP + "/v1", "Gateway");

  @Override
  public ServedKind kind() {
    return ROUTE;
  }

  @Override
  public HasMetadata render(TlsPassthrough exposure, ObjectMeta metadata, String host, int port) {
    Map<String, Object> parent =
        Fields.sorted(
            Map.of(
                "group",
                GROUP,
                "kind",
                GATEWAY.kind(),
                "namespace",
                exposure.gatewayNamespace().orElseThrow(),
                "name",
                exposure.gateway().orElseThrow()));
    exposure.sectionName().ifPresent(name -> parent.put("sectionName", name));
    Map<String, Object> backend = Fields.sorted(Map.of("name", metadata.getName(), "port", port));
    return generic(
        metadata,
        Fields.sorted(
            Map.of(
                "parentRefs",
                List.of(parent),
                "hostnames",
                List.of(host),
                "rules",
                List.of(Map.of("backendRefs", List.of(backend))))));
  }

  /**
   * Reads the condition Accepted. ResolvedRefs isn't awaited: some controllers report it as false
   * until the broker runs, and a new broker starts only after its route is accepted.
   */
  @Override
  public Optional<String> whyNotAccepted(GenericKubernetesResource route) {
    Fields fields = Fields.of(route);
    String gateway =
        fields
            .object("spec")
            .list("parentRefs")
            .findFirst()
            .map(parent -> name(parent, route))
            .orElse("");
    String generation = String.valueOf(route.getMetadata().getGeneration());
    List<Fields> conditions =
        fields
            .object("status")
            .list("parents")
            .filter(parent -> name(parent.object("parentRef"), route).equals(gateway))
            .flatMap(parent -> parent.condition("Accepted").stream())
            .filter(condition ->
                condition.text("observedGeneration").isEmpty()
                    || condition.text("observedGeneration").equals(generation))
            .toList();
    if (conditions.isEmpty()) {
      return Optional.of(
          "the route has no status from "
              + gateway
              + ". Check that the Gateway exists, and that its controller runs and supports TLSRoute");
    }
    return conditions.stream().anyMatch(condition -> condition.whyNotTrue().isEmpty())
        ? Optional.empty()
        : conditions
            .get(0)
            .whyNotTrue()
            .map(reason ->
                gateway
                    + " reports that "
                    + reason
                    + ". The Gateway needs a listener with TLS passthrough that allows the route's namespace and host name");
  }

  private static String name(Fields parent, GenericKubernetesResource route) {
    String namespace = parent.text("namespace");
    String section = parent.text("sectionName");
    return "Gateway "
        + (namespace.isEmpty() ? route.getMetadata().getNamespace() : namespace)
        + "/"
        + parent.text("name")
        + (section.isEmpty() ? "" : ", listener " + section);
  }

  @Override
  public Way check(String expression, ClusterObjects cluster) {
    if (!cluster.serves(ROUTE) || !cluster.serves(GATEWAY)) {
      return new Way(
          expression,
          Outcome.NOT_HERE,
          "the API server has no " + ROUTE,
          "install Gateway API 1.5 or later, and a controller that supports TLSRoute");
    }
    Optional<List<GenericKubernetesResource>> gateways = cluster.list(GATEWAY);
    if (gateways.isEmpty()) {
      return new Way(
          expression,
          Outcome.UNCERTAIN,
          "this account may not list Gateways",
          "grant 'list' of gateways in all namespaces; only this check needs that permission");
    }
    return gateways.get().stream()
        .flatMap(gateway ->
            Fields.of(gateway)
                .object("spec")
                .list("listeners")
                .filter(listener -> listener.object("tls").text("mode").equals("Passthrough"))
                .map(listener -> check(expression, gateway, listener)))
        .min(Comparator.comparing(Way::outcome))
        .orElseGet(() ->
            new Way(
                expression,
                Outcome.NOT_HERE,
                "no Gateway has a listener with TLS passthrough",
                "add a listener with the protocol TLS and the mode Passthrough to a Gateway"));
  }

  private static Way check(String expression, GenericKubernetesResource gateway, Fields listener) {
    String name =
        "Gateway " + gateway.getMetadata().getNamespace() + "/" + gateway.getMetadata().getName();
    return Fields.of(gateway)
        .object("status")
        .condition("Programmed")
        .map(Fields::whyNotTrue)
        .orElse(Optional.of("its controller has reported no status"))
        .map(reason ->
            new Way(
                expression,
                Outcome.UNCERTAIN,
                name + " is not ready: " + reason,
                "check the controller of its GatewayClass"))
        .orElseGet(() ->
            new Way(
                expression,
                Outcome.UNCERTAIN,
                name
                    + " passes TLS through at port "
                    + listener.text("port")
                    + "; no connection was tried",
                ""));
  }
}
