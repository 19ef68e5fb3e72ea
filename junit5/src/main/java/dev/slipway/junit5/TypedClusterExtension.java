package dev.slipway.junit5;

import dev.slipway.core.model.CheckReturnValue;
import dev.slipway.core.target.Deployment;

/**
 * A {@link ClusterExtension} whose target is fully configured. {@link #deployment()} returns the
 * target's own type of deployment.
 *
 * @param <D> the type of deployment that the target returns
 */
public final class TypedClusterExtension<D extends Deployment> extends ClusterLifecycle {
  TypedClusterExtension(ClusterRequest request) {
    super(request);
  }

  /** Sets which tests share a cluster, like {@link ClusterExtension#sharedBy}. */
  @CheckReturnValue
  public TypedClusterExtension<D> sharedBy(Sharing sharing) {
    return new TypedClusterExtension<>(request.shared(sharing));
  }

  /** Keeps the cluster's files if a test fails, like {@link ClusterExtension#keepOnFailure()}. */
  @CheckReturnValue
  public TypedClusterExtension<D> keepOnFailure() {
    return new TypedClusterExtension<>(request.kept());
  }

  /** Serves a web page for the cluster, like {@link ClusterExtension#page()}. */
  @CheckReturnValue
  public TypedClusterExtension<D> page() {
    return new TypedClusterExtension<>(request.withPage());
  }

  /**
   * Returns the running cluster, like {@link ClusterExtension#deployment()}.
   *
   * @throws IllegalStateException if no test that uses the cluster has begun, or if tests with
   *     different clusters of this extension run in parallel
   */
  @SuppressWarnings("unchecked") // A target of D deploys nothing else.
  public D deployment() {
    return (D) onlyOne();
  }

  /**
   * Returns {@link Deployment#bootstrapServers()} of the running cluster.
   *
   * @throws IllegalStateException in the same cases as {@link #deployment()}
   */
  public String bootstrapServers() {
    return deployment().bootstrapServers();
  }
}
