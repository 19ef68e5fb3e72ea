package dev.slipway.exposure.internal;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.exposure.AddressSharing;
import dev.slipway.exposure.Exposures;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.ContributionException;
import dev.slipway.kubernetes.spi.ExposureRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Renders a Service of type LoadBalancer for each broker, and the bootstrap Service. */
public final class LoadBalancerRenderer implements ExposureRenderer<LoadBalancerPerBroker> {
  /**
   * The annotation of {@link AddressSharing#METALLB} before MetalLB 0.14.9. Later versions read it
   * only if the annotation of {@link AddressSharing#METALLB} is missing.
   *
   * @see <a href="https://metallb.io/release-notes/#version-0-14-9">MetalLB: release notes</a>
   */
  private static final String METALLB_BEFORE_0_14_9 = "metallb.universe.tf/allow-shared-ip";

  @Override
  public Class<LoadBalancerPerBroker> specType() {
    return LoadBalancerPerBroker.class;
  }

  @Override
  public Map<String, LoadBalancerPerBroker> words() {
    return Map.of(Option.LOAD_BALANCER_PER_BROKER.toString(), Exposures.loadBalancerPerBroker());
  }

  @Override
  public Contribution contribute(
      LoadBalancerPerBroker exposure, ListenerPlan listener, RenderContext context) {
    PodServices pods = PodServices.of(listener, context);
    List<HasMetadata> services =
        services(pods, context.plan().brokers().get(0).id(), listener.name(), exposure, context);
    Optional<String> address =
        exposure.bootstrapAddress().or(() -> exposure.sharing().flatMap(by -> exposure.address(0)));
    listener
        .allotment()
        .flatMap(Allotment::bootstrap)
        .ifPresent(bootstrap ->
            services.add(
                options(
                    pods.bootstrap(
                        PodServices.LOAD_BALANCER, bootstrap.service(), bootstrap.address().port()),
                    exposure.annotationsOfBootstrap(),
                    address,
                    exposure,
                    listener.name(),
                    context)));
    return Contribution.of(services.stream());
  }

  @Override
  public Contribution open(
      LoadBalancerPerBroker exposure, EntrancePlan exposedPort, RenderContext context) {
    return Contribution.of(
        services(
            PodServices.of(exposedPort, context),
            0,
            context.name(exposedPort.of()),
            exposure,
            context)
            .stream());
  }

  private static List<HasMetadata> services(
      PodServices pods,
      int firstId,
      String shared,
      LoadBalancerPerBroker exposure,
      RenderContext context) {
    requireClasses(exposure, context);
    List<HasMetadata> services = new ArrayList<>();
    for (HasMetadata plain : pods.forEach(PodServices.LOAD_BALANCER).objects()) {
      int ordinal = services.size();
      services.add(
          options(
              (Service) plain,
              exposure.annotationsOfBroker(ordinal, firstId + ordinal),
              exposure.address(ordinal),
              exposure,
              shared,
              context));
    }
    return services;
  }

  /**
   * Rejects a load balancer class if the API server would ignore it. Otherwise the default load
   * balancer would serve the Services, possibly at a public address.
   */
  private static void requireClasses(LoadBalancerPerBroker exposure, RenderContext context) {
    if (exposure.loadBalancerClass().isPresent() && !context.version().atLeast(1, 22)) {
      throw new ContributionException(
          context.plan().name(),
          List.of(
              "loadBalancerClass: "
                  + exposure.loadBalancerClass().get()
                  + " on Kubernetes "
                  + context.version()
                  + " (expected: Kubernetes 1.22 or later)\n  fix: remove "
                  + Option.LOAD_BALANCER_CLASS
                  + ", and select the load balancer with "
                  + Option.ANNOTATION));
    }
  }

  private static Service options(
      Service plain,
      Map<String, String> annotations,
      Optional<String> address,
      LoadBalancerPerBroker exposure,
      String shared,
      RenderContext context) {
    ServiceBuilder service = new ServiceBuilder(plain);
    service.editMetadata().addToAnnotations(annotations).endMetadata();
    exposure
        .sharing()
        .ifPresent(by -> {
          String key = context.plan().name() + "-" + shared;
          service.editMetadata().addToAnnotations(by.annotation(), key).endMetadata();
          if (by == AddressSharing.METALLB) {
            service.editMetadata().addToAnnotations(METALLB_BEFORE_0_14_9, key).endMetadata();
          }
        });
    boolean since122 = context.version().atLeast(1, 22);
    service
        .editSpec()
        .withLoadBalancerIP(address.orElse(null))
        .withLoadBalancerSourceRanges(exposure.sourceRanges())
        .withExternalTrafficPolicy(exposure.isLocal() ? "Local" : null)
        .withLoadBalancerClass(exposure.loadBalancerClass().orElse(null))
        .withAllocateLoadBalancerNodePorts(
            (since122 && !exposure.hasNodePorts()) ? Boolean.FALSE : null)
        .endSpec();
    return service.build();
  }
}
