package dev.slipway.kubernetes.internal.step.setting;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Reads the versions of running brokers, and passes them to {@link VersionRules}. */
public final class RunningVersions {
  private RunningVersions() {}

  /**
   * Returns the version whose features a KRaft cluster uses, if a deployment of the plan raises
   * them.
   *
   * @param changesImage whether the brokers get another image first
   */
  public static Optional<BrokerProtocol> unfinalized(
      ClusterPlan plan, ClusterAdmin admin, boolean changesImage) {
    return ProtocolSetting.effective(plan.spec().kafka())
        .filter(specified -> plan.quorum() instanceof QuorumPlan.Kraft)
        .flatMap(specified ->
            admin.versions().filter(now -> VersionRules.finalizes(specified, now, changesImage)))
        .map(ClusterAdmin.Versions::finalized);
  }

  /** Refuses an official image that is older than the format of the running cluster's metadata. */
  public static void requireReadable(ClusterPlan running, ClusterPlan next, ClusterAdmin admin) {

    Optional<BrokerProtocol> used =
        running.usesKraft(NodeRole.BROKER)
            ? admin.versions().map(ClusterAdmin.Versions::finalized)
            : protocols(admin).values().stream().min(Comparator.naturalOrder());
    used.ifPresent(format -> VersionRules.requireReadable(next, format));
  }

  /**
   * Stops a rolling restart with ZooKeeper if the new image has given a broker a later protocol
   * than the specified one. The controller restarts last, so the metadata still has the former
   * format.
   */
  public static void requireSpecifiedProtocol(ClusterPlan plan, int next, ClusterAdmin admin) {
    VersionRules.requireSpecifiedProtocol(plan, next, protocols(admin));
  }

  private static Map<Integer, BrokerProtocol> protocols(ClusterAdmin admin) {
    Map<Integer, BrokerProtocol> protocols = new TreeMap<>();
    admin
        .settings(Set.of(ProtocolSetting.NAME), admin.racks().keySet())
        .forEach((id, settings) ->
            settings
                .values()
                .forEach(setting ->
                    BrokerProtocol.of(setting.value())
                        .ifPresent(protocol -> protocols.put(id, protocol))));
    return protocols;
  }
}
