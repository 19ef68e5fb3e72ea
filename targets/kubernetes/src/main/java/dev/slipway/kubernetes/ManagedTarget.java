package dev.slipway.kubernetes;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.Target;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.kubernetes.manifest.Manifests;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * A target whose clusters run on Kubernetes and outlive the calling process: a {@link
 * KubernetesTarget} or a {@code StrimziTarget}. Each option returns another target.
 *
 * @param <D> the type of the running cluster
 */
public interface ManagedTarget<D extends Deployment> extends Target<D> {

  /**
   * Sets the time after which a deployment that hasn't finished fails.
   *
   * @throws IllegalArgumentException if the limit is not positive
   */
  @CheckReturnValue
  ManagedTarget<D> readyWithin(Duration limit);

  /**
   * Limits the time of each call. A change that has begun continues, and the repeated call gets its
   * result.
   *
   * @throws IllegalArgumentException if the timeout is not positive
   */
  @CheckReturnValue
  ManagedTarget<D> withTimeout(Duration timeout);

  /** Sets a listener for the progress of deployments. If unspecified, progress is only logged. */
  @CheckReturnValue
  ManagedTarget<D> progress(Consumer<? super Progress> listener);

  /** Takes over fields that another field manager owns. If unspecified, they fail a deployment. */
  @CheckReturnValue
  ManagedTarget<D> forceConflicts();

  /** Returns the changes that {@link #deploy} would make; nothing is changed. */
  @CheckReturnValue
  Changes diff(ClusterSpec spec);

  /** Returns the objects that {@link #deploy} would apply; nothing is changed. */
  @CheckReturnValue
  Manifests manifests(ClusterSpec spec);

  /**
   * Connects to a cluster that such a target has deployed.
   *
   * @param name the cluster's name
   * @param namespace the namespace of its brokers
   */
  D attach(String name, String namespace);

  /** Connects to a cluster whose namespace has the same name as the cluster. */
  D attach(String name);
}
