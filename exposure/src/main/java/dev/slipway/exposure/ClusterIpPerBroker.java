package dev.slipway.exposure;

import com.fasterxml.jackson.annotation.JsonCreator;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;

/**
 * An exposure with one Service of type ClusterIP for each broker. Clients connect to the Service's
 * DNS name.
 *
 * <p>The brokers are reachable from every namespace of the Kubernetes cluster. They are reachable
 * from outside if the Service network is routed and its DNS names resolve there. The listener
 * CLIENT has the names of pods, but this address stays the same when the pod moves. So clients that
 * cache addresses, and proxies without support for headless Services, find the broker again. This
 * exposure costs one Service for each broker.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/services-networking/service/#type-clusterip">Kubernetes:
 *     type ClusterIP</a>
 */
@CheckReturnValue
public final class ClusterIpPerBroker implements ExposureSpec {
  /** The name of this kind of exposure. */
  public static final String KIND = "cluster-ip-per-broker";

  static final ClusterIpPerBroker UNSPECIFIED = new ClusterIpPerBroker();

  private ClusterIpPerBroker() {}

  @JsonCreator
  private static ClusterIpPerBroker read() {
    return UNSPECIFIED;
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public ExposureNeeds.ServiceOfOwn needs() {
    return new ExposureNeeds.ServiceOfOwn();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ClusterIpPerBroker;
  }

  @Override
  public int hashCode() {
    return KIND.hashCode();
  }

  @Override
  public String toString() {
    return KIND;
  }
}
