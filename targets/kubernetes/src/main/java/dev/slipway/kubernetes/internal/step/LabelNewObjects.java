package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.step.apply.MetadataPatches;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Gives the cluster's labels and annotations to the claims that Kubernetes has created during the
 * deployment, and to pods that it has created from a former template.
 */
final class LabelNewObjects implements DeploymentStep {
  @Override
  public Step.Kind kind() {
    return Step.Kind.LABELS;
  }

  @Override
  public void run(Rollout rollout) {
    if (!isNeeded(rollout)) {
      return;
    }
    KubernetesClient client = rollout.context().client();
    Map<String, String> own = Ownership.selector(rollout.plan().name());
    List<HasMetadata> found = new ArrayList<>();
    for (String namespace : PodNames.namespaces(rollout.plan())) {
      found.addAll(PagedList.of(client.pods().inNamespace(namespace).withLabels(own)));
      found.addAll(
          PagedList.of(client.persistentVolumeClaims().inNamespace(namespace).withLabels(own)));
    }
    MetadataPatches.of(
            rollout.difference().rendered(),
            ExistingObjects.of(found),
            rollout.pods().outdated(),
            client)
        .run(rollout.context().writer(), rollout.context().requests());
  }

  private static boolean isNeeded(Rollout rollout) {
    Difference difference = rollout.difference();
    return difference.objects().keySet().stream().anyMatch(StatefulSet.class::isInstance)
        || rollout.isDegraded()
        || difference.pods().size()
            < rollout.plan().nodes().size() + rollout.plan().companions().size();
  }
}
