package dev.slipway.it.simulation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The model of the pods and claims with which a move tries new volumes. */
final class TrialModel {

  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private final KubernetesClient client;
  private final Map<String, HasMetadata> pending = new TreeMap<>();

  /** The reason for which each trial fails; empty if all succeed. */
  String failure = "";

  /** The KiB that a trial measures on a present volume. */
  long usedKibibytes = 100;

  TrialModel(KubernetesClient client) {
    this.client = client;
  }

  /** Takes the objects of trials out of those of the nodes. */
  void takeFrom(Map<String, ? extends HasMetadata> objects) {
    for (HasMetadata object : List.copyOf(objects.values())) {
      if (object.getMetadata().getLabels().containsKey("slipway.dev/volume-trial")) {
        objects.remove(object.getMetadata().getName());
        pending.put(object.getKind() + object.getMetadata().getName(), object);
      }
    }
  }

  /** Ends new pods, releases deleted claims, and returns whether there was any object. */
  boolean step() {
    boolean changes = !pending.isEmpty();
    for (HasMetadata known : pending.values()) {
      HasMetadata object = client.resource(known).get();
      if (object instanceof Pod pod && pod.getStatus().getContainerStatuses().isEmpty()) {
        client
            .resource(pod)
            .subresource("status")
            .patch(
                MERGE,
                """
                {"status":{"containerStatuses":[{"name":"trial","ready":false,"restartCount":0,"image":"","imageID":"",
                "state":{"terminated":{"exitCode":%d,"message":"%s"}}}]}}\
                """
                    .formatted(
                        failure.isEmpty() ? 0 : 1, failure.isEmpty() ? usedKibibytes : failure));
      } else if (object != null && object.isMarkedForDeletion()) {
        client.resource(object).patch(MERGE, "{\"metadata\":{\"finalizers\":null}}");
      }
    }
    pending.clear();
    return changes;
  }
}
