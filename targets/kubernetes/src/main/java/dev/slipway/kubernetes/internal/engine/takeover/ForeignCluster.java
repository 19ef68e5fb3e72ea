package dev.slipway.kubernetes.internal.engine.takeover;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Optional;

/**
 * A running cluster of another tool, as it was before its takeover.
 *
 * @param release the name by which that tool knows it
 * @param spec the specification that describes it
 * @param version the version of Kafka that it runs
 * @param protocol the protocol between its brokers; empty with KRaft
 * @param clusterId the id of a cluster with KRaft
 * @param quorumMembers the number of controllers in a dynamic quorum, and otherwise 0
 * @param domain the DNS domain of the Kubernetes cluster
 * @param objects the objects that a takeover may change: StatefulSets, Services,
 *     PodDisruptionBudgets and ServiceAccounts
 * @param others the further objects of that tool, with nothing but their names
 */
public record ForeignCluster(
    String release,
    ClusterSpec spec,
    String version,
    Optional<String> protocol,
    Optional<String> clusterId,
    int quorumMembers,
    String domain,
    List<HasMetadata> objects,
    List<HasMetadata> others) {
  /** Returns the objects of one kind that a takeover may change. */
  public <T extends HasMetadata> List<T> all(Class<T> kind) {
    return objects.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** Returns the facts that a deployment will read once the objects belong to the cluster. */
  public KubernetesFacts facts() {
    KubernetesFacts.Builder facts =
        KubernetesFacts.builder().clusterDomain(domain).quorumMembers(quorumMembers);
    clusterId.ifPresent(facts::clusterId);
    for (Service service : all(Service.class)) {
      String name = service.getMetadata().getName();
      FactsReader.nodePorts(service).stream()
          .limit(1)
          .forEach(port -> facts.assignedNodePort(name, port));
      List<String> addresses = FactsReader.loadBalancerAddresses(service);
      if (!addresses.isEmpty()) {
        facts.loadBalancer(name, addresses);
      }
    }
    return facts.build();
  }
}
