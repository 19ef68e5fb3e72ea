package dev.slipway.examples;

import dev.slipway.strimzi.StrimziApi;
import dev.slipway.strimzi.StrimziResources;

/**
 * An example that prints the resources of {@link DeployUnderStrimzi}, without a Kubernetes cluster.
 */
public final class PrintStrimziResources {
  private PrintStrimziResources() {}

  /** Prints the resources for Strimzi 0.45. */
  public static void main(String[] arguments) {
    System.out.print(
        StrimziResources.manifests(DeployUnderStrimzi.spec(), StrimziApi.V1BETA2).toYaml());
  }
}
