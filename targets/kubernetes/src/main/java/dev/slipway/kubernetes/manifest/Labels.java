package dev.slipway.kubernetes.manifest;

/**
 * The labels and annotations of Slipway's objects.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/overview/working-with-objects/common-labels/">Kubernetes:
 *     recommended labels</a>
 */
public final class Labels {
  /** The label with the program: {@code zookeeper} or {@code kafka}. */
  public static final String NAME = "app.kubernetes.io/name";

  /**
   * The label with the role in the cluster: {@code zookeeper}, {@code controller}, {@code broker}
   * or {@code cluster}.
   */
  public static final String COMPONENT = "app.kubernetes.io/component";

  /** The label with the cluster's name, by which Slipway finds its objects. */
  public static final String CLUSTER = "slipway.dev/cluster";

  /**
   * An annotation of a pod template: the mesh that its pods belong to, such as {@code istio}. Pods
   * outside a mesh don't have it. An interrupted migration between meshes continues from it.
   */
  public static final String MESH = "slipway.dev/mesh";

  private Labels() {}
}
