package dev.slipway.core.model;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import java.util.List;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * The NetworkPolicies of a cluster. They restrict only connections to its pods, and need a network
 * plug-in that enforces them.
 *
 * <p>The ports of ZooKeeper, controllers and replication admit only the pods of the cluster, and
 * those of metrics only the programs that collect them. A listener for clients is open unless
 * {@link #clients()} has a peer for it.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/services-networking/network-policies/">Kubernetes:
 *     Network Policies</a>
 */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableNetworkPolicySpec.class)
public abstract class NetworkPolicySpec {
  NetworkPolicySpec() {}

  /**
   * The pods that may connect to listeners. A listener that is named here admits no others. If
   * unspecified, all listeners for clients are open.
   */
  public abstract List<NetworkPeerSpec> clients();

  /**
   * The pods that may collect metrics, besides the cluster's own Prometheus. If unspecified, the
   * namespaces of {@link MonitoringSpec#scrapers()}, or all pods with {@link
   * MonitoringSpec#scrapedFromOutside()}.
   */
  public abstract List<NetworkPeerSpec> scrapers();

  /** Returns a new builder of NetworkPolicies. */
  public static Builder builder() {
    return ImmutableNetworkPolicySpec.builder();
  }

  /** Returns a builder that starts with the content of this value. Elements of lists are added. */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("NetworkPolicySpec")
        .list("clients", clients())
        .list("scrapers", scrapers())
        .toString();
  }

  /** Builds {@link NetworkPolicySpec}. */
  public interface Builder {
    /** Adds an element to {@link NetworkPolicySpec#clients()}. */
    Builder client(NetworkPeerSpec peer);

    /** Adds an element to {@link NetworkPolicySpec#clients()}. */
    default Builder client(Consumer<? super NetworkPeerSpec.Builder> described) {
      NetworkPeerSpec.Builder peer = NetworkPeerSpec.builder();
      described.accept(peer);
      return client(peer.build());
    }

    /** Adds an element to {@link NetworkPolicySpec#scrapers()}. */
    Builder scraper(NetworkPeerSpec peer);

    /** Adds an element to {@link NetworkPolicySpec#scrapers()}. */
    default Builder scraper(Consumer<? super NetworkPeerSpec.Builder> described) {
      NetworkPeerSpec.Builder peer = NetworkPeerSpec.builder();
      described.accept(peer);
      return scraper(peer.build());
    }

    /** Builds the value. */
    @CheckReturnValue
    NetworkPolicySpec build();
  }
}
