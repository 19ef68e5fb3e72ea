package dev.slipway.exposure.internal;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.advice.Options;
import dev.slipway.exposure.TlsPassthrough;
import dev.slipway.kubernetes.advice.WaysIn.Outcome;
import dev.slipway.kubernetes.advice.WaysIn.Way;
import dev.slipway.kubernetes.spi.ClusterObjects;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The Routes of OpenShift. */
final class OpenShiftRoutes implements RouteApi {
  private static final ServedKind ROUTE = new ServedKind("route.openshift.io/v1", "Route");

  @Override
  public ServedKind kind() {
    return ROUTE;
  }

  @Override
  public HasMetadata render(TlsPassthrough exposure, ObjectMeta metadata, String host, int port) {
    return generic(
        metadata,
        Fields.sorted(
            Map.of(
                "host",
                host,
                "to",
                Fields.sorted(Map.of("kind", "Service", "name", metadata.getName())),
                "port",
                Map.of("targetPort", port),
                "tls",
                Map.of("termination", "passthrough"))));
  }

  /**
   * One router that admits the current host name is enough, since others may serve other domains.
   */
  @Override
  public Optional<String> whyNotAccepted(GenericKubernetesResource route) {
    Fields fields = Fields.of(route);
    String host = fields.object("spec").text("host");
    List<Optional<String>> refusals =
        fields
            .object("status")
            .list("ingress")
            .filter(router -> router.text("host").equals(host))
            .flatMap(router ->
                router.condition("Admitted").stream()
                    .map(condition ->
                        condition
                            .whyNotTrue()
                            .map(reason ->
                                "router " + router.text("routerName") + " reports that " + reason)))
            .toList();
    if (refusals.isEmpty()) {
      return Optional.of(
          "the Route has no status for "
              + host
              + ". Check that an OpenShift router selects the Route's namespace and labels");
    }
    return refusals.contains(Optional.<String>empty()) ? Optional.empty() : refusals.get(0);
  }

  @Override
  public Way check(String expression, ClusterObjects cluster) {
    return cluster.serves(ROUTE)
        ? new Way(
            expression,
            Outcome.UNCERTAIN,
            "the API server has the Routes of OpenShift; no connection was tried",
            "")
        : new Way(
            expression,
            Outcome.NOT_HERE,
            "the API server has no " + ROUTE,
            "use "
                + Option.VIA_GATEWAY.with(Options.ANY)
                + " or "
                + Option.VIA_INGRESS.with(Options.ANY)
                + ", since this is not OpenShift");
  }
}
