package dev.slipway.core.internal.machine;

/** The environment variable from which a broker reads the address of its Kubernetes node. */
public final class NodeAddressVariable {
  /** The name of the variable. */
  public static final String NAME = "SLIPWAY_MACHINE";

  /** The name of the configuration provider that reads environment variables. */
  public static final String PROVIDER = "slipway";

  private NodeAddressVariable() {}
}
