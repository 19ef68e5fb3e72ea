package dev.slipway.embedded;

import java.util.List;

/**
 * A cluster that this JVM has just launched.
 *
 * @param ports the ports that were chosen for it
 */
record LaunchResult(EmbeddedDeployment deployment, ExclusiveRuntime runtime, List<Integer> ports) {}
