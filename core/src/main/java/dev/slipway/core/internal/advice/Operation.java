package dev.slipway.core.internal.advice;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The operations and the options of targets that messages name. Each constant has its text for
 * Java. The command has a command line or a flag for each.
 */
public enum Operation {
  ACCEPT_RETENTION_LOSS("restore().acceptRetentionLoss()"),
  BACKUP("backup().to(...)"),
  CHECK_EXPOSURES("checkExposures()"),
  CHOOSE_CLUSTER("its name"),
  CLUSTER_DOMAIN("KubernetesTarget.clusterDomain(...)"),
  CLUSTER_ID("KubernetesFacts.clusterId(...)"),
  COMPLETE_UPDATES("update(name, namespace, spec -> spec)"),
  DELETE("delete()"),
  DELETE_EMPTIED_VOLUMES("deleteEmptiedVolumes()"),
  DELETE_TOPICS("deleteTopics(...)"),
  DELETE_WITH_VOLUMES("deleteWithVolumes()"),
  DEPLOY("deploy(...)"),
  DEPLOY_APPROVED("deployApproved(...)"),
  DIAGNOSE("diagnose()"),
  DIFF("diff(...)"),
  DISCARD_METADATA_DIFFERENCES("discardMetadataDifferences() on the target"),
  EXPLAIN("explain()"),
  FINALIZE("a target without keepHold()"),
  FORCE_CONFLICTS("forceConflicts()"),
  HOLD_BEFORE_FINALIZING("holdBeforeFinalizing()"),
  IMPORT("StrimziResources.read of slipway-strimzi"),
  KEEP_OLD_LISTENERS("keepOldListenersFor(...)"),
  LIST("clusters()"),
  PLUG_INS("an artifact such as ..."),
  READY_WITHIN("readyWithin(...) of the target"),
  REBALANCE("rebalance()"),
  RECOVER("recoverPartitions()"),
  RENEW_CERTIFICATES("renewCertificates()"),
  SHOW_SECRETS("spec(name, namespace) of the target"),
  STATUS("status(...)"),
  UNDO_MANUAL_CHANGES("undoManualChanges(...)"),
  VERIFY("verify()"),
  VERIFY_WITHIN("verify(...)"),
  WARNINGS("warnings() of the plan or diff");

  private final String java;

  Operation(String java) {
    this.java = java;
  }

  /**
   * Returns the operation for some topics, users or artifacts, as the reader of the current call
   * writes it.
   */
  public String naming(List<String> names) {
    return Spelling.current().operations().apply(this, names);
  }

  String toJava(List<String> names) {
    return names.isEmpty()
        ? java
        : java.replace(
            "...", names.stream().map(name -> '"' + name + '"').collect(Collectors.joining(", ")));
  }

  /** Returns the operation as the reader of the current call writes it. */
  @Override
  public String toString() {
    return naming(List.of());
  }
}
