package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MetadataQuorum;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;

/**
 * Checks that a running cluster keeps its type of quorum, its chroot and the namespace of
 * ZooKeeper. After a change, the cluster would start without metadata.
 */
final class MetadataModeChecks {
  private MetadataModeChecks() {}

  static void run(PlanningContext inputs, ProblemList problems) {
    ClusterSpec next = inputs.spec();
    inputs
        .deployed()
        .filter(deployed ->
            deployed.quorum() instanceof ZooKeeperSpec && next.quorum() instanceof ZooKeeperSpec)
        .map(deployed -> deployed.namespaces().zookeeper())
        .filter(before -> !before.equals(next.namespaces().zookeeper()))
        .ifPresent(before ->
            problems.error(
                ProblemCode.KEEPER_CHANGED,
                "namespaces.zookeeper",
                next.namespaces().zookeeper(),
                "The existing cluster keeps its metadata in the ZooKeeper servers of namespace "
                    + before
                    + ". Servers in another namespace would be empty.",
                "keep the namespace "
                    + before
                    + ", or create a new, empty cluster under another name"));
    inputs
        .deployed()
        .map(deployed -> quorum(deployed, inputs.spec()))
        .map(MetadataModeChecks::keeper)
        .filter(before -> !before.equals(keeper(inputs.spec().quorum())))
        .ifPresent(before ->
            problems.error(
                ProblemCode.KEEPER_CHANGED,
                "quorum",
                keeper(inputs.spec().quorum()),
                "The existing cluster keeps its metadata in "
                    + PrintableText.of(before)
                    + ". The metadata can't be moved to "
                    + PrintableText.of(keeper(inputs.spec().quorum()))
                    + ".",
                "keep the deployed quorum, or create a new, empty cluster under another name; a deployment can only migrate from ZooKeeper to "
                    + Option.KRAFT));
  }

  /** Returns the quorum with the metadata. Controllers have it when a migration is finalized. */
  private static MetadataQuorum quorum(ClusterSpec deployed, ClusterSpec next) {
    return deployed
        .migration()
        .filter(migration ->
            migration.phase() == MigrationSpec.Phase.FINALIZATION
                && next.quorum() instanceof KraftSpec)
        .<MetadataQuorum>map(MigrationSpec::controllers)
        .orElseGet(deployed::quorum);
  }

  private static String keeper(MetadataQuorum quorum) {
    if (quorum instanceof KraftSpec) {
      return "dedicated controllers";
    }
    if (quorum instanceof CombinedKraft) {
      return "brokers that are controllers";
    }
    return quorum instanceof ExistingZooKeeper existing
        ? "an existing ZooKeeper" + below(existing.chroot())
        : "ZooKeeper servers" + below(((ZooKeeperSpec) quorum).chroot());
  }

  private static String below(String chroot) {
    return chroot.isEmpty() ? "" : " below " + chroot;
  }
}
