package dev.slipway.kubernetes.internal.engine.takeover;

import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.FieldManagers;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.step.restart.RollbackRestart;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Returns a cluster to the tool that has created it. Each step can be repeated. */
record TakeoverRollback(TargetContext target, TakeoverState state, ProgressTracker tracker) {
  void run() {
    KubernetesWriter writer = target.writer();
    List<StatefulSet> sets = state.foreign().all(StatefulSet.class);
    sets.forEach(this::restoreWithoutRestart);
    restartPods();

    for (StatefulSet set : sets) {
      // A rolling update of Kubernetes finds no pod to replace now.
      ObjectEdits.merge(
          writer, set, Map.of("spec", Map.of("updateStrategy", set.getSpec().getUpdateStrategy())));
      FieldManagers.restore(writer, set);
    }
    state.foreign().objects().stream()
        .filter(object -> !(object instanceof StatefulSet))
        .forEach(this::restore);
    tracker.report(
        "rollback",
        "the objects of the release are restored; last, the rollback removes Slipway's objects");
    removeOwnObjects();
  }

  private void restoreWithoutRestart(StatefulSet set) {
    KubernetesClient client = target.client();
    ObjectEdits.deleteWithoutPods(
        target.writer(), set, there -> Ownership.isOf(state.cluster(), there), tracker);
    if (client.resource(set).get() == null) {
      target
          .writer()
          .create(
              asNew(set)
                  .edit()
                  .withStatus(null)
                  .editSpec()
                  .withNewUpdateStrategy()
                  .withType("OnDelete")
                  .endUpdateStrategy()
                  .endSpec()
                  .build());
      tracker.report("rollback", Ownership.named(set) + " is restored");
    }
  }

  private <T extends HasMetadata> T asNew(T object) {
    T copy = target.client().getKubernetesSerialization().clone(object);
    copy.setMetadata(
        copy.getMetadata()
            .edit()
            .withUid(null)
            .withResourceVersion(null)
            .withCreationTimestamp(null)
            .withGeneration(null)
            .withManagedFields(List.of())
            .build());
    return copy;
  }

  private void restartPods() {
    // Without a stored specification, no pod was replaced.
    new StateReader(target)
        .spec(new ClusterRef(state.cluster(), state.foreign().spec().namespaces().kafka()))
        .ifPresent(deployed -> {
          ClusterPlan plan = Planner.adopt(deployed, state.foreign().facts());
          try (KubernetesAccess access = new KubernetesAccess(target, plan)) {
            plan.workloads().forEach(new RollbackRestart(target.writer(), access, tracker)::run);
          }
        });
  }

  private void restore(HasMetadata before) {
    KubernetesClient client = target.client();
    HasMetadata live = client.resource(before).get();
    if (live == null) {
      target.writer().create(asNew(before));
    } else if (live.getMetadata().getManagedFields().stream()
            .anyMatch(entry -> entry.getManager().startsWith(Ownership.FIELD_MANAGER))
        || !managers(live).containsAll(managers(before))) {
      target.writer().update(withVersionOf(live, asNew(before)));
    } else {
      return;
    }
    FieldManagers.restore(target.writer(), before);
  }

  private static HasMetadata withVersionOf(HasMetadata live, HasMetadata copy) {
    copy.getMetadata().setResourceVersion(live.getMetadata().getResourceVersion());
    return copy;
  }

  private static List<String> managers(HasMetadata object) {
    return object.getMetadata().getManagedFields().stream()
        .map(ManagedFieldsEntry::getManager)
        .toList();
  }

  private void removeOwnObjects() {
    NamespacesSpec namespaces = state.foreign().spec().namespaces();
    ExistingObjects own;
    try (RequestExecutor requests = new RequestExecutor()) {
      own =
          ExistingObjects.read(
              target.client(),
              requests,
              target.version(),
              state.cluster(),
              List.of(namespaces.zookeeper(), namespaces.kafka()));
    }
    own.light().filter(object -> !Ownership.isCopy(object)).forEach(target.writer()::delete);
    Stream.concat(own.all(Pod.class), own.all(PersistentVolumeClaim.class))
        .forEach(object ->
            ObjectEdits.merge(
                target.writer(),
                object,
                Map.of(
                    "metadata",
                    Map.of(
                        "labels",
                            ObjectEdits.without(
                                object.getMetadata().getLabels(),
                                key -> key.startsWith(ObjectEdits.OWN_KEYS)),
                        "annotations",
                            ObjectEdits.without(
                                object.getMetadata().getAnnotations(),
                                key -> key.startsWith(ObjectEdits.OWN_KEYS))))));
  }
}
