package dev.slipway.kubernetes.internal.render.origin;

import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import io.fabric8.kubernetes.api.model.HasMetadata;

/**
 * The object from which a stored state was read. A state contains the names and namespaces of its
 * cluster, so a call that used a copy of it would read and change the original cluster.
 */
public record StateLocation(String kind, String namespace, String name) {
  /** The code of the failure for a copy. Parsing a state has no other failure with this code. */
  public static final FailureCode COPY = FailureCode.NOT_OWNED;

  public static StateLocation of(HasMetadata object) {
    return new StateLocation(
        object.getKind(), object.getMetadata().getNamespace(), object.getMetadata().getName());
  }

  /**
   * Checks that this is the object in which Slipway stored the state.
   *
   * @param cluster the name of the cluster that the state describes
   * @param originalNamespace the namespace of that cluster's brokers
   * @param originalName the name of the object in which that cluster stores its state
   * @throws ApplyException if this object is a copy
   */
  public void requireOriginal(String cluster, String originalNamespace, String originalName) {
    if (namespace.equals(originalNamespace) && name.equals(originalName)) {
      return;
    }
    // The fix names no call and no label selector: either could delete the original.
    throw new ApplyException(
        COPY,
        kind
            + " "
            + namespace
            + "/"
            + name
            + " is a copy of "
            + originalNamespace
            + "/"
            + originalName
            + ", which stores the state of cluster '"
            + cluster
            + "'. A call that used the copy would act on the original cluster; nothing was changed"
            + "\n  fix: don't edit the copy, and don't start copied pods, which can connect to the original."
            + " To run the copy, restore it with its original names and namespaces into another Kubernetes cluster that can't reach the original's disks or ZooKeeper."
            + " For a second cluster beside the original, deploy a new cluster into an empty namespace, and restore a backup of the records into it");
  }

  @Override
  public String toString() {
    return kind + " " + namespace + "/" + name;
  }
}
