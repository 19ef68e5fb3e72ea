package dev.slipway.core.model;

/** Selects the method of {@link ExposureNeeds.Cases} for a variant. */
final class ExposureCases {
  private ExposureCases() {}

  static <T> T match(ExposureNeeds needs, ExposureNeeds.Cases<T> cases) {
    if (needs instanceof ExposureNeeds.PortOnEveryMachine variant) {
      return cases.portOnEveryMachine(variant);
    }
    if (needs instanceof ExposureNeeds.PortOfOwnMachine variant) {
      return cases.portOfOwnMachine(variant);
    }
    if (needs instanceof ExposureNeeds.SharedNodePort variant) {
      return cases.sharedNodePort(variant);
    }
    if (needs instanceof ExposureNeeds.ServiceOfOwn variant) {
      return cases.serviceOfOwn(variant);
    }
    if (needs instanceof ExposureNeeds.AliasOfOwn variant) {
      return cases.aliasOfOwn(variant);
    }
    if (needs instanceof ExposureNeeds.GivenAddress variant) {
      return cases.givenAddress(variant);
    }
    if (needs instanceof ExposureNeeds.LoadBalancerOfOwn variant) {
      return cases.loadBalancerOfOwn(variant);
    }
    if (needs instanceof ExposureNeeds.ForwardedPort variant) {
      return cases.forwardedPort(variant);
    }
    if (needs instanceof ExposureNeeds.ServerNameRouting variant) {
      return cases.serverNameRouting(variant);
    }
    if (needs instanceof ExposureNeeds.PortRouting variant) {
      return cases.portRouting(variant);
    }
    throw unsupported(needs, cases);
  }

  static UnsupportedOperationException unsupported(
      ExposureNeeds needs, ExposureNeeds.Cases<?> cases) {
    return new UnsupportedOperationException(
        cases.getClass().getName()
            + " doesn't support exposures that require "
            + needs.getClass().getSimpleName()
            + ".\n  fix: override the method of ExposureNeeds.Cases that takes this type, or use"
            + " another exposure");
  }
}
