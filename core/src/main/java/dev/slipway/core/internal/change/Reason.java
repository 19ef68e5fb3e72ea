package dev.slipway.core.internal.change;

/**
 * The reason of a {@link Delta}.
 *
 * <p>This type must stay compatible, since {@link Delta} exposes it.
 */
public enum Reason {
  /** The present value differs from the planned one. */
  DIFFERS,
  /** A file differs, whose content is long or secret. The values are masked. */
  OTHER_FILE,
  /** The stored specification and plan differ. */
  OTHER_STATE,
  /** Only the files that the pods of a workload mount differ. */
  OTHER_CONFIGURATION,
  /** Only fields differ that follow from others. */
  OTHER_RENDERING,
  /** Somebody has changed a field of an object. */
  CHANGED_OUTSIDE,
  /** The object doesn't exist. */
  MISSING,
  /** The object is being deleted, and is created again afterwards. */
  TERMINATING,
  /** The object has the labels of the cluster, but no deployment has applied it. */
  NOT_APPLIED,
  /** The object has another owner. */
  FOREIGN,
  /** The API server would refuse the object. The planned value is the explanation. */
  REFUSED,
  /** The pod was created from another template or configuration. */
  OUTDATED,
  /** Somebody has requested a restart of the pod. */
  RESTART_REQUESTED,
  /** The pod has to restart, since the metadata that it knows is lost. */
  METADATA_LOST
}
