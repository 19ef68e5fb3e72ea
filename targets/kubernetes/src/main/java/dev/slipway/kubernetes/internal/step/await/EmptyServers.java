package dev.slipway.kubernetes.internal.step.await;

import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.advice.Diagnosis.Loss;
import dev.slipway.kubernetes.internal.render.image.DataValidation;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds ZooKeeper servers that have lost their data and wait for an ensemble from which they can
 * copy it. If the others have no majority, they wait forever.
 *
 * @see DataValidation
 */
final class EmptyServers {
  /** The last transaction id in the logged vote of a server without data. */
  private static final String NONE = "n.zxid:0xffffffffffffffff";

  private EmptyServers() {}

  /**
   * Returns the lost data and the way to recover the ensemble.
   *
   * @param waits checks by name whether the server of a pod runs, but doesn't serve
   * @param log returns the latest lines of a pod's log, which contain its last vote
   * @return empty if the other servers have a majority
   */
  static Optional<Loss> of(
      ClusterPlan plan, Predicate<String> waits, Function<String, List<String>> log) {
    return plan.workload(NodeRole.ZOOKEEPER).flatMap(servers -> of(plan, servers, waits, log));
  }

  private static Optional<Loss> of(
      ClusterPlan plan,
      WorkloadPlan servers,
      Predicate<String> waits,
      Function<String, List<String>> log) {
    List<NodePlan> waiting =
        servers.nodes().stream().filter(server -> waits.test(server.name())).toList();
    int maxUnavailable = servers.replicas() - servers.minAvailable();
    if (waiting.size() <= maxUnavailable) {
      return Optional.empty();
    }
    List<String> empty =
        waiting.stream()
            .filter(server -> isEmpty(server, log.apply(server.name())))
            .map(NodePlan::name)
            .toList();
    if (empty.size() <= maxUnavailable) {
      return Optional.empty();
    }
    List<String> others =
        servers.nodes().stream().map(NodePlan::name).filter(pod -> !empty.contains(pod)).toList();
    return Optional.of(
        others.isEmpty() ? lossOfAll(plan, empty) : lossOfMajority(servers, empty, others));
  }

  private static boolean isEmpty(NodePlan server, List<String> log) {
    return log.stream()
        .filter(line -> line.contains("n.sid:" + server.id() + ","))
        .reduce((before, last) -> last)
        .filter(last -> last.contains(NONE))
        .isPresent();
  }

  private static Loss lossOfAll(ClusterPlan plan, List<String> empty) {
    boolean keepsRecords =
        plan.workload(NodeRole.BROKER).orElseThrow().spec().storage()
            instanceof StorageSpec.Persistent;
    return new Loss(
        empty,
        "no ZooKeeper server has data, so the ensemble has no quorum",
        keepsRecords
            ? LostVolumes.FROM_BACKUP
            : "the brokers have no volumes either, so all records will be lost. If you accept that, delete the cluster, then deploy it again");
  }

  private static Loss lossOfMajority(
      WorkloadPlan servers, List<String> empty, List<String> others) {
    return new Loss(
        empty,
        "most ZooKeeper servers have no data and don't vote, so the ensemble has no quorum; the data is on "
            + String.join(", ", others),
        "metadata changes that only the empty servers had will be lost. Make sure that all servers with data run, then run "
            + exempt(servers, empty, others.size())
            + "; then deploy again");
  }

  /**
   * Returns commands that restart servers without the validation of their data, as many as are
   * missing for a majority.
   *
   * @param empty the names of the servers without data
   * @param others the number of servers that have data
   */
  static String exempt(WorkloadPlan servers, List<String> empty, int others) {
    return empty.stream()
        .limit(servers.minAvailable() - others)
        .map(pod ->
            "kubectl exec -n %s %s -- bash -c '%s'"
                .formatted(
                    servers.identity().namespace(),
                    pod,
                    DataValidation.exemption(servers.nodes().get(0).folder())))
        .collect(Collectors.joining("; "));
  }
}
