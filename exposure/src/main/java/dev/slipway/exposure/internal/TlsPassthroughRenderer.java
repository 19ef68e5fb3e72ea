package dev.slipway.exposure.internal;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.advice.Options;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.exposure.Exposures;
import dev.slipway.exposure.TlsPassthrough;
import dev.slipway.exposure.TlsPassthrough.RouteType;
import dev.slipway.kubernetes.advice.WaysIn;
import dev.slipway.kubernetes.spi.ClusterObjects;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.ContributionException;
import dev.slipway.kubernetes.spi.ExposureRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Renders a Service of type ClusterIP and a route for each broker, and for the bootstrap name. */
public final class TlsPassthroughRenderer implements ExposureRenderer<TlsPassthrough> {
  @Override
  public Class<TlsPassthrough> specType() {
    return TlsPassthrough.class;
  }

  @Override
  public Stream<ServedKind> kinds() {
    return Stream.of(RouteType.values()).map(type -> api(type).kind());
  }

  @Override
  public Map<String, TlsPassthrough> words() {
    TlsPassthrough.Hosts hosts =
        Exposures.tlsPassthrough("kafka.example.com", "broker-{id}.kafka.example.com");
    Map<String, TlsPassthrough> words = new LinkedHashMap<>();
    words.put(
        Option.TLS_PASSTHROUGH
            .with(Options.ANY)
            .and(Option.VIA_GATEWAY.with(Options.ANY))
            .toString(),
        hosts.viaGateway("gateways", "public"));
    words.put(
        Option.TLS_PASSTHROUGH
            .with(Options.ANY)
            .and(Option.VIA_INGRESS.with(Options.ANY))
            .toString(),
        hosts.viaIngress("nginx"));
    words.put(
        Option.TLS_PASSTHROUGH.with(Options.ANY).and(Option.VIA_OPEN_SHIFT_ROUTER).toString(),
        hosts.viaOpenShiftRouter());
    return words;
  }

  @Override
  public Contribution contribute(
      TlsPassthrough exposure, ListenerPlan listener, RenderContext context) {
    Allotment given = listener.allotment().orElseThrow();
    Allotment.Bootstrap bootstrap = given.bootstrap().orElseThrow();
    PodServices services = PodServices.of(listener, context);
    List<HasMetadata> objects = new ArrayList<>(services.forEach(PodServices.CLUSTER_IP).objects());
    objects.add(
        services.bootstrap(
            PodServices.CLUSTER_IP, bootstrap.service(), bootstrap.address().port()));
    objects.add(
        route(exposure, listener, bootstrap.service(), bootstrap.address().host(), context));
    for (Allotment.Share share : given.shares()) {
      objects.add(
          route(
              exposure,
              listener,
              share.service().orElseThrow(),
              share.advertised().hostWhenKnown().orElseThrow(),
              context));
    }
    return Contribution.of(objects.stream());
  }

  private static HasMetadata route(
      TlsPassthrough exposure,
      ListenerPlan listener,
      String service,
      String host,
      RenderContext context) {
    ObjectMeta own = context.routeMetadata(listener, service);
    exposure
        .labels()
        .forEach((key, value) -> {
          if (own.getLabels().containsKey(key)) {
            throw new ContributionException(
                context.plan().name(),
                List.of(
                    "listeners["
                        + listener.name()
                        + "].exposure.labels["
                        + key
                        + "]: The routes already have this label, so it can't be set to '"
                        + value
                        + "'.\n  fix: remove this "
                        + Option.LABEL
                        + " from the exposure"));
          }
        });
    ObjectMeta metadata =
        new ObjectMetaBuilder(own)
            .addToLabels(exposure.labels())
            .addToAnnotations(exposure.annotations())
            .build();
    return api(exposure.routeType()).render(exposure, metadata, host, listener.port());
  }

  @Override
  public Optional<WaysIn.Way> check(
      String expression, TlsPassthrough exposure, ClusterObjects cluster) {
    return Optional.of(api(exposure.routeType()).check(expression, cluster));
  }

  @Override
  public Optional<String> whyNotAccepted(GenericKubernetesResource route) {
    return Stream.of(RouteType.values())
        .map(TlsPassthroughRenderer::api)
        .filter(api -> api.kind().kind().equals(route.getKind()))
        .findFirst()
        .flatMap(api -> api.whyNotAccepted(route));
  }

  private static RouteApi api(RouteType type) {
    return switch (type) {
      case TLS_ROUTE -> new GatewayRoutes();
      case INGRESS -> new Ingresses();
      case OPENSHIFT_ROUTE -> new OpenShiftRoutes();
    };
  }
}
