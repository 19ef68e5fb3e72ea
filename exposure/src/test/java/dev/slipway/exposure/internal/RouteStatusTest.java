package dev.slipway.exposure.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.kubernetes.advice.WaysIn.Outcome;
import dev.slipway.kubernetes.advice.WaysIn.Way;
import dev.slipway.kubernetes.spi.ClusterObjects;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how the states that controllers write are read. */
class RouteStatusTest {
  private static final Map<String, Object> PARENT =
      Map.of("namespace", "gateways", "name", "public");

  private final TlsPassthroughRenderer renderer = new TlsPassthroughRenderer();

  private static GenericKubernetesResource object(
      String kind, Map<String, ?> spec, Map<String, ?> status) {
    return new GenericKubernetesResourceBuilder()
        .withKind(kind)
        .withNewMetadata()
        .withNamespace("shop")
        .withName("one")
        .withGeneration(2L)
        .endMetadata()
        .addToAdditionalProperties("spec", spec)
        .addToAdditionalProperties("status", status)
        .build();
  }

  private static List<?> conditions(String type, String status, int generation) {
    return List.of(
        Map.of(
            "type",
            type,
            "status",
            status,
            "reason",
            "Why",
            "message",
            "details",
            "observedGeneration",
            generation));
  }

  private Optional<String> ofTlsRoute(Map<String, Object> parent, String status, int generation) {
    return renderer.whyNotAccepted(
        object(
            "TLSRoute",
            Map.of("parentRefs", List.of(PARENT)),
            Map.of(
                "parents",
                List.of(
                    Map.of(
                        "parentRef",
                        parent,
                        "conditions",
                        conditions("Accepted", status, generation))))));
  }

  @Test
  void acceptsATlsRouteOnlyByTheCurrentStatusOfItsGateway() {
    assertThat(ofTlsRoute(PARENT, "True", 2)).isEmpty();
    assertThat(ofTlsRoute(PARENT, "False", 2).orElseThrow())
        .startsWith("Gateway gateways/public reports that Accepted is False, Why: details");
    assertThat(
            List.of(ofTlsRoute(PARENT, "True", 1), ofTlsRoute(Map.of("name", "public"), "True", 2)))
        .allSatisfy(reason ->
            assertThat(reason.orElseThrow()).contains("no status from Gateway gateways/public"));
  }

  private static Map<String, ?> router(String name, String host, String admitted) {
    return Map.of(
        "routerName", name, "host", host, "conditions", conditions("Admitted", admitted, 2));
  }

  private Optional<String> ofOpenShiftRoute(Object... routers) {
    return renderer.whyNotAccepted(
        object("Route", Map.of("host", "new.example.com"), Map.of("ingress", List.of(routers))));
  }

  @Test
  void acceptsAnOpenShiftRouteIfOneRouterAdmitsItsHost() {
    assertThat(
            ofOpenShiftRoute(
                router("a", "new.example.com", "False"), router("b", "new.example.com", "True")))
        .isEmpty();
    assertThat(ofOpenShiftRoute(router("a", "new.example.com", "False")))
        .contains("router a reports that Admitted is False, Why: details");
    assertThat(ofOpenShiftRoute(router("a", "old.example.com", "True")).orElseThrow())
        .contains("no status for new.example.com");
  }

  private record Cluster(boolean servesAll, Optional<List<GenericKubernetesResource>> objects)
      implements ClusterObjects {
    @Override
    public boolean serves(ServedKind kind) {
      return servesAll;
    }

    @Override
    public Optional<List<GenericKubernetesResource>> list(ServedKind kind) {
      return objects;
    }
  }

  /** Returns the results for a Gateway, an Ingress and a Route. */
  private Stream<Outcome> outcomes(
      boolean servesAll, Optional<List<GenericKubernetesResource>> objects) {
    return renderer.words().entrySet().stream()
        .map(word ->
            renderer
                .check(word.getKey(), word.getValue(), new Cluster(servesAll, objects))
                .orElseThrow())
        .map(Way::outcome);
  }

  private static Optional<List<GenericKubernetesResource>> gateway(String mode, String programmed) {
    return Optional.of(
        List.of(
            object(
                "Gateway",
                Map.of("listeners", List.of(Map.of("port", 443, "tls", Map.of("mode", mode)))),
                Map.of("conditions", conditions("Programmed", programmed, 2)))));
  }

  @Test
  void checksForControllers() {
    assertThat(outcomes(false, Optional.empty()))
        .containsExactly(Outcome.NOT_HERE, Outcome.NOT_HERE, Outcome.NOT_HERE);
    assertThat(outcomes(true, Optional.empty()))
        .containsExactly(Outcome.UNCERTAIN, Outcome.UNCERTAIN, Outcome.UNCERTAIN);
    assertThat(outcomes(true, Optional.of(List.of())))
        .startsWith(Outcome.NOT_HERE, Outcome.NOT_HERE);
    assertThat(outcomes(true, gateway("Terminate", "True")))
        .startsWith(Outcome.NOT_HERE, Outcome.UNCERTAIN);
    assertThat(outcomes(true, gateway("Passthrough", "False"))).startsWith(Outcome.UNCERTAIN);
    assertThat(outcomes(true, gateway("Passthrough", "True"))).startsWith(Outcome.UNCERTAIN);
  }
}
