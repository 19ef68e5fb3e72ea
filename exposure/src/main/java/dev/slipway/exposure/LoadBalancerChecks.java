package dev.slipway.exposure;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.text.InvalidValueException;
import dev.slipway.core.model.HostSource;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Refuses options of {@link LoadBalancerPerBroker} that contradict each other. */
final class LoadBalancerChecks {
  private LoadBalancerChecks() {}

  static void requireHosts(Optional<HostSource> host, Map<String, String> brokerAnnotations) {
    if (host.orElse(null) instanceof HostSource.OfNodes) {
      throw new InvalidValueException(
          "host", HostOptions.describe(host.get()), "DNS names of the load balancers");
    }
    brokerAnnotations.forEach((key, value) -> {
      if (value.contains(LoadBalancerPerBroker.HOST) && host.isEmpty()) {
        throw new IllegalStateException(
            "brokerAnnotation "
                + key
                + " uses "
                + LoadBalancerPerBroker.HOST
                + " in '"
                + value
                + "', but the brokers have no host names.\n  fix: set "
                + Option.HOST_TEMPLATE
                + " or "
                + Option.HOSTS
                + " before "
                + Option.BROKER_ANNOTATION);
      }
    });
  }

  static void requireBootstrap(
      boolean hasBootstrap, Map<String, String> bootstrapAnnotations, OptionalInt from) {
    if (!hasBootstrap && !bootstrapAnnotations.isEmpty()) {
      throw new IllegalStateException(
          "bootstrapAnnotation "
              + String.join(", ", bootstrapAnnotations.keySet())
              + " needs a bootstrap load balancer.\n  fix: set "
              + Option.WITH_BOOTSTRAP
              + " or "
              + Option.BOOTSTRAP
              + " before "
              + Option.BOOTSTRAP_ANNOTATION);
    }
    if (hasBootstrap && from.isPresent()) {
      ExposureValidation.requirePort("port of the bootstrap load balancer", from.getAsInt() - 1);
    }
  }

  static void requireSharable(Optional<AddressSharing> sharing, boolean local, OptionalInt port) {
    if (local && sharing.equals(Optional.of(AddressSharing.METALLB))) {
      throw new IllegalStateException(
          Option.LOCAL
              + " can't be combined with "
              + Option.SHARING.with(AddressSharing.METALLB)
              + ". MetalLB shares no address among Services with externalTrafficPolicy Local that select different pods.\n  fix: remove "
              + Option.LOCAL
              + " or "
              + Option.SHARING);
    }
    if (sharing.isPresent() && port.isPresent()) {
      throw new IllegalStateException(
          Option.PORT.with(port.getAsInt())
              + " can't be combined with "
              + Option.SHARING
              + ". Brokers that share an address need different ports.\n  fix: replace "
              + Option.PORT
              + " with "
              + Option.FROM
              + ", or remove "
              + Option.PORT);
    }
  }
}
