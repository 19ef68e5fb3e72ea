package dev.slipway.core.planning.internal.input;

import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureNeeds.ServiceType;
import java.util.Optional;

/** The names of the Services that expose a listener. */
public final class ExposureServices {
  private ExposureServices() {}

  /**
   * Returns the Service that leads to a broker; empty if there is none. Brokers that differ by
   * their Kubernetes nodes share one.
   */
  public static Optional<String> ofBroker(
      ResourceNames names, String listener, ExposureNeeds needs, int broker) {
    if (needs.machineOfOwn()) {
      return needs.serviceType().map(type -> names.sharedService(listener));
    }
    return needs
        .serviceType()
        .map(type ->
            type == ServiceType.LOAD_BALANCER
                ? names.loadBalancer(broker, listener)
                : names.externalService(broker, listener));
  }

  /** Returns the Service that leads to all brokers. */
  public static String ofBootstrap(ResourceNames names, String listener, ExposureNeeds needs) {
    return names.sharedService(listener)
        + (needs.hasServices(ServiceType.LOAD_BALANCER) ? "-bootstrap-lb" : "-bootstrap");
  }
}
