package dev.slipway.kubernetes.internal.call.observe;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NodeAddressType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The facts of a Kubernetes cluster that has what a new cluster needs. A plan with them shows the
 * problems and the kinds of objects of a specification, and is never deployed.
 */
public final class AssumedFacts {
  /** An address for documentation, RFC 5737. */
  private static final String ADDRESS = "192.0.2.1";

  private static final String CLUSTER_ID = "AAAAAAAAQACAAAAAAAAAAg";

  private AssumedFacts() {}

  public static KubernetesFacts of(ClusterSpec spec) {
    KubernetesFacts.Builder facts =
        KubernetesFacts.builder()
            .prometheusOperator(true)
            .metricRules("rules: []")
            .machine(
                new MachineFacts(
                    "node",
                    Arrays.stream(NodeAddressType.values())
                        .collect(Collectors.toMap(type -> type, type -> List.of(ADDRESS))),
                    MachineFacts.State.READY,
                    Map.of(),
                    List.of()));
    ClusterIds.initialMembers(spec)
        .ifPresent(members -> facts.clusterId(CLUSTER_ID).quorumMembers(members));
    return facts.build();
  }
}
