package dev.slipway.testkit;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.Target;
import dev.slipway.core.target.TestTarget;
import dev.slipway.dsl.Sentence;
import dev.slipway.testkit.internal.JvmClusters;
import java.util.List;

/**
 * Provides clusters that all tests of a JVM share, with any test framework. The first call for a
 * specification starts its cluster, which ends with the JVM. Don't close it.
 *
 * <pre>{@code
 * Deployment kafka = SharedClusters.get(cluster().kraft().kafka(1));
 * }</pre>
 *
 * <p>A cluster that would outlive the JVM, as on Kubernetes, is deleted by a shutdown hook.
 */
public final class SharedClusters {
  private SharedClusters() {}

  /** Returns the cluster of a description in the DSL, like {@link #get(ClusterSpec)}. */
  public static Deployment get(Sentence sentence) {
    return get(sentence.build());
  }

  /**
   * Returns the cluster of a specification. The setting {@code slipway.target} selects the target.
   * If unspecified, it is {@code embedded}.
   *
   * @throws dev.slipway.core.problem.ProvisioningException if it doesn't start; the next call tries
   *     again
   */
  public static Deployment get(ClusterSpec spec) {
    return JvmClusters.of(new TestTarget.Request(spec, false, false), List.of());
  }

  /**
   * Returns the cluster of a specification on a target. Equal specifications share a cluster only
   * if their targets are equal.
   *
   * @param <D> the type of deployment that the target returns
   */
  @SuppressWarnings("unchecked") // A target of D deploys nothing else.
  public static <D extends Deployment> D get(ClusterSpec spec, Target<D> target) {
    return (D) JvmClusters.of(spec, target, List.of());
  }
}
