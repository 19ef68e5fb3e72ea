package dev.slipway.kubernetes.internal.step.await;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.NotReadyException.NodeFailure;
import dev.slipway.kubernetes.advice.Diagnosis;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.pods.PodWatch;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.state.Unfinished;
import dev.slipway.kubernetes.internal.call.write.TerminatingClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds out why a cluster doesn't serve, from its state at one moment. */
public final class ClusterDiagnoser {
  private ClusterDiagnoser() {}

  /**
   * Returns the diagnosis. Nothing in the cluster is changed.
   *
   * @param caveat returns a text that follows the advice, if there is any
   */
  public static Diagnosis of(
      KubernetesClient client, KubernetesAccess access, Supplier<String> caveat) {
    Diagnosis found = of(client, access);
    List<NodeFailure> nodes = new ArrayList<>(found.nodes());
    List<Diagnosis.Loss> losses = new ArrayList<>(found.losses());
    if (!losses.isEmpty()) {
      Diagnosis.Loss last = losses.remove(losses.size() - 1);
      losses.add(new Diagnosis.Loss(last.nodes(), last.consequence(), last.fix() + caveat.get()));
    } else if (!nodes.isEmpty()) {
      NodeFailure last = nodes.remove(nodes.size() - 1);
      nodes.add(
          new NodeFailure(last.node(), last.reason() + caveat.get(), last.log(), last.lastLines()));
    }
    return new Diagnosis(found.cluster(), nodes, losses);
  }

  private static Diagnosis of(KubernetesClient client, KubernetesAccess access) {
    ClusterPlan plan = access.plan();
    List<String> namespaces = PodNames.namespaces(plan);
    try (PodWatch watch = PodWatch.open(client, plan.name(), namespaces)) {
      NodeDiagnosis nodes = new NodeDiagnosis(client, plan, access, watch);
      List<PersistentVolumeClaim> claims = claims(client, plan.name(), namespaces);
      List<TerminatingClaim> terminating = TerminatingClaim.of(claims, watch.pods().values());
      return new Diagnosis(
          plan.name(),
          TerminatingClaim.addTo(
              PodNames.nodes(plan).stream()
                  .filter(node -> !watch.isReady(node))
                  .map(nodes::of)
                  .toList(),
              terminating,
              terminating.isEmpty()
                  ? Set.of()
                  : StateValues.of(ClusterRef.of(plan.spec()).state(client))
                      .read(StateField.GIVEN_UP_CLAIM)),
          Stream.concat(
                  lostVolumes(client, plan, claims).stream(),
                  Stream.concat(nodes.lostQuorum().stream(), nodes.emptyBrokers().loss().stream()))
              .toList());
    }
  }

  /** Returns the lost volumes. A first deployment may have got no claim yet, as under a quota. */
  private static List<Diagnosis.Loss> lostVolumes(
      KubernetesClient client, ClusterPlan plan, List<PersistentVolumeClaim> claims) {
    List<Diagnosis.Loss> lost = LostVolumes.of(plan, claims);
    boolean areNotCreated =
        !lost.isEmpty()
            && claims.stream().noneMatch(LostVolumes::isLost)
            && StateValues.of(ClusterRef.of(plan.spec()).state(client))
                .read(StateField.UNFINISHED)
                .filter(Unfinished::isFirst)
                .isPresent();
    return areNotCreated ? List.of() : lost;
  }

  private static List<PersistentVolumeClaim> claims(
      KubernetesClient client, String cluster, List<String> namespaces) {
    return namespaces.stream()
        .flatMap(namespace ->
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
