package dev.slipway.kubernetes.internal.await;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.advice.Diagnosis;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.pods.PodWatch;
import dev.slipway.kubernetes.internal.session.Ownership;
import dev.slipway.kubernetes.internal.session.PodNames;
import dev.slipway.kubernetes.internal.write.TerminatingClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.stream.Stream;

/** Finds out why a cluster doesn't serve, from its state at one moment. */
public final class ClusterDiagnoser {
  private ClusterDiagnoser() {}

  /** Returns the diagnosis. Nothing in the cluster is changed. */
  public static Diagnosis of(KubernetesClient client, KubernetesAccess access) {
    ClusterPlan plan = access.plan();
    List<String> namespaces = PodNames.namespaces(plan);
    try (PodWatch watch = PodWatch.open(client, plan.name(), namespaces)) {
      NodeDiagnosis nodes = new NodeDiagnosis(client, plan, access, watch);
      List<PersistentVolumeClaim> claims = claims(client, plan.name(), namespaces);
      return new Diagnosis(
          plan.name(),
          TerminatingClaim.addTo(
              PodNames.nodes(plan).stream()
                  .filter(node -> !watch.isReady(node))
                  .map(nodes::of)
                  .toList(),
              TerminatingClaim.of(claims, watch.pods().values())),
          Stream.concat(
                  LostVolumes.of(plan, claims).stream(),
                  Stream.concat(nodes.lostQuorum().stream(), nodes.emptyBrokers().loss().stream()))
              .toList());
    }
  }

  private static List<PersistentVolumeClaim> claims(
      KubernetesClient client, String cluster, List<String> namespaces) {
    return namespaces.stream()
        .flatMap(
            namespace ->
                client
                    .persistentVolumeClaims()
                    .inNamespace(namespace)
                    .withLabels(Ownership.selector(cluster))
                    .list()
                    .getItems()
                    .stream())
        .toList();
  }
}
