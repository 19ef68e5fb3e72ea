package dev.slipway.testkit.internal;

import dev.slipway.core.internal.page.RecordDecoder;
import dev.slipway.core.target.Deployment;
import java.util.Optional;

/**
 * Lets the servers beside a cluster decode its records. Loaded by {@link java.util.ServiceLoader}.
 */
public final class ServerDecoder implements RecordDecoder {
  @Override
  public Optional<String> decode(Deployment cluster, byte[] bytes) {
    return ClusterServers.withPlanOf(cluster)
        .flatMap(server -> server.decode(bytes).stream())
        .findFirst();
  }
}
