package dev.slipway.exposure.internal;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.advice.Options;
import dev.slipway.core.model.BootstrapAlias;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.exposure.Exposures;
import dev.slipway.exposure.ExternalNames;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.ExposureRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Renders Services of type ExternalName: one for the DNS name of each broker pod, and one for each
 * bootstrap name.
 */
public final class ExternalNamesRenderer implements ExposureRenderer<ExternalNames> {

  @Override
  public Class<ExternalNames> specType() {
    return ExternalNames.class;
  }

  @Override
  public Map<String, ExternalNames> words() {
    return Map.of(
        Option.EXTERNAL_NAMES.with(Options.ANY).toString(), Exposures.externalNames("clients"));
  }

  @Override
  public Contribution contribute(
      ExternalNames exposure, ListenerPlan listener, RenderContext context) {
    Allotment given = listener.allotment().orElseThrow();
    String namespace = given.needs().clientNamespace().orElseThrow();
    List<Service> names = new ArrayList<>();
    for (BrokerPlan broker : context.plan().brokers()) {
      names.add(
          alias(
              context.aliasMetadata(
                  namespace,
                  given
                      .shares()
                      .get(context.plan().ordinalOfBroker(broker.id()))
                      .service()
                      .orElseThrow()),
              broker.host()));
    }
    for (BootstrapAlias old : given.needs().bootstraps()) {
      names.add(alias(context.aliasMetadata(namespace, old.name()), allBrokers(context)));
    }
    return Contribution.of(names.stream());
  }

  /**
   * Returns the DNS name of the headless Service, which resolves to all broker pods. It is the
   * pod's host name without its first part.
   */
  private static String allBrokers(RenderContext context) {
    BrokerPlan any = context.plan().brokers().get(0);
    return any.host().substring(any.name().length() + 1);
  }

  /** Creates a Service without ports, because Istio before 1.21 would listen at them. */
  private static Service alias(ObjectMeta metadata, String leadsTo) {
    return new ServiceBuilder()
        .withMetadata(metadata)
        .withNewSpec()
        .withType("ExternalName")
        .withExternalName(leadsTo)
        .endSpec()
        .build();
  }
}
