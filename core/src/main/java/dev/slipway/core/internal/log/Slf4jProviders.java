package dev.slipway.core.internal.log;

/**
 * The providers for SLF4J on a class path. Finding them doesn't initialize SLF4J.
 *
 * @param hasApi2 whether the API has version 2.0 or later
 * @param hasProviderFor1 whether there is a provider for SLF4J 1.7
 * @param hasProviderFor2 whether there is a provider for SLF4J 2.0
 */
record Slf4jProviders(boolean hasApi2, boolean hasProviderFor1, boolean hasProviderFor2) {
  /** The providers that Slipway's class loader has. */
  static final Slf4jProviders PRESENT =
      new Slf4jProviders(
          has("org/slf4j/spi/SLF4JServiceProvider.class"),
          has("org/slf4j/impl/StaticLoggerBinder.class"),
          has("META-INF/services/org.slf4j.spi.SLF4JServiceProvider")
              || System.getProperty("slf4j.provider") != null);

  private static boolean has(String resource) {
    return Slf4jProviders.class.getClassLoader().getResource(resource) != null;
  }

  /** Checks whether the API accepts one of the providers. */
  boolean isUsable() {
    return hasApi2 ? hasProviderFor2 : hasProviderFor1;
  }

  boolean isEmpty() {
    return !hasProviderFor1 && !hasProviderFor2;
  }
}
