package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.facts.PortRange;
import dev.slipway.core.plan.Endpoint;
import java.util.Map;
import java.util.Optional;

/**
 * The user's settings for the Kubernetes cluster.
 *
 * @param clusterDomain the domain of its DNS names; empty if it is detected
 * @param nodePorts the range of its NodePorts; empty if the API server checks them
 * @param mapped the addresses at which NodePorts are reached, if not at the Kubernetes nodes
 */
public record PlatformOptions(
    Optional<String> clusterDomain, Optional<PortRange> nodePorts, Map<Integer, Endpoint> mapped) {
  /** The default options, which leave everything open. */
  public static final PlatformOptions UNKNOWN =
      new PlatformOptions(Optional.empty(), Optional.empty(), Map.of());

  /** Copies the map. */
  public PlatformOptions {
    mapped = Map.copyOf(mapped);
  }

  /** Returns a copy with another domain. */
  public PlatformOptions named(String domain) {
    return new PlatformOptions(Optional.of(domain), nodePorts, mapped);
  }

  /** Returns a copy with another range of NodePorts. */
  public PlatformOptions withNodePorts(PortRange range) {
    return new PlatformOptions(clusterDomain, Optional.of(range), mapped);
  }

  /** Returns a copy with other addresses of NodePorts. */
  public PlatformOptions mapping(Map<Integer, Endpoint> ports) {
    return new PlatformOptions(clusterDomain, nodePorts, ports);
  }
}
