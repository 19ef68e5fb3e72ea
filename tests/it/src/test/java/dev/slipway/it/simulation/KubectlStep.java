package dev.slipway.it.simulation;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * The steps of a walk that an operator or a tool makes with {@code kubectl}, and failures of nodes.
 */
enum KubectlStep implements Walk.Kind {
  DELETE_POD(25),
  DELETE_CLAIM(4),
  DELETE_CLAIM_AND_POD(3),
  DELETE_STATEFULSET(2),
  DELETE_CONFIGMAP(2),
  DELETE_SECRET(2),
  DELETE_SERVICE(2),
  DELETE_LEASE(3),
  EDIT_CONFIGMAP(2),
  SCALE(1),
  ROLLOUT_RESTART(2),
  ANNOTATE(3),
  DRAIN_NODE(3),
  FAIL_NODE(3),
  RESTART_CONTAINER(15),
  LATE_NETWORK(6),
  OUTDATED_VOLUME(2),
  REPAIR_NODES(70);

  private static final String BROKERS = Layout.CLUSTER + "-broker";
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private final int weight;

  KubectlStep(int weight) {
    this.weight = weight;
  }

  @Override
  public int weight() {
    return weight;
  }

  @Override
  public void run(Walk walk, Dice dice) {
    KubernetesModel kubernetes = walk.simulation.kubernetes;
    String pod = dice.pod();
    switch (this) {
      case DELETE_POD -> walk.byHand("kubectl delete pod " + pod, () -> kubernetes.removePod(pod));
      case DELETE_CLAIM -> delete(walk, PersistentVolumeClaim.class, "data-" + pod);
      case DELETE_CLAIM_AND_POD -> {
        delete(walk, PersistentVolumeClaim.class, "data-" + pod);
        walk.byHand("kubectl delete pod " + pod, () -> kubernetes.removePod(pod));
      }
      case DELETE_STATEFULSET -> {
        DeletionPropagation cascade =
            dice.of(DeletionPropagation.ORPHAN, DeletionPropagation.BACKGROUND);
        change(
            walk,
            "delete --cascade=" + cascade,
            StatefulSet.class,
            BROKERS,
            set -> set.withPropagationPolicy(cascade).delete());
      }
      case DELETE_CONFIGMAP ->
          delete(walk, ConfigMap.class, dice.of(BROKERS, Layout.CLUSTER + "-slipway"));
      case DELETE_SECRET -> delete(walk, Secret.class, Layout.CLUSTER + "-user-" + dice.user());
      case DELETE_SERVICE ->
          delete(walk, Service.class, dice.of(BROKERS, Layout.CLUSTER + "-bootstrap"));
      case DELETE_LEASE -> delete(walk, Lease.class, Layout.CLUSTER + "-slipway");
      case EDIT_CONFIGMAP ->
          change(
              walk,
              "edit, for log.retention.ms=-1,",
              ConfigMap.class,
              BROKERS,
              files -> files.edit(KubectlStep::withoutRetention));
      case SCALE -> {
        int replicas = dice.of(0, 2, 3);
        change(
            walk,
            "scale --replicas=" + replicas,
            StatefulSet.class,
            BROKERS,
            set -> set.patch(MERGE, "{\"spec\":{\"replicas\":" + replicas + "}}"));
      }
      case ROLLOUT_RESTART -> {
        String patch =
            "{\"spec\":{\"template\":{\"metadata\":{\"annotations\":{\"kubectl.kubernetes.io/restartedAt\":\"%s\"}}}}}"
                .formatted(Instant.now());
        change(walk, "rollout restart", StatefulSet.class, BROKERS, set -> set.patch(MERGE, patch));
      }
      case ANNOTATE ->
          change(
              walk,
              "annotate",
              PersistentVolumeClaim.class,
              "data-" + pod,
              claim ->
                  claim.patch(
                      MERGE,
                      "{\"metadata\":{\"annotations\":{\"example.com/owner\":\"storage\"}}}"));
      case DRAIN_NODE ->
          walk.byHand(
              "kubectl drain evicts " + pod + ", which finds no other node",
              () -> {
                kubernetes.pending.add(pod);
                kubernetes.removePod(pod);
              });
      case FAIL_NODE ->
          ifRunning(walk, pod, "the Kubernetes node of " + pod + " fails", kubernetes::failNode);
      case RESTART_CONTAINER ->
          ifRunning(
              walk, pod, "the container of " + pod + " restarts", kubernetes::restartContainer);
      case LATE_NETWORK ->
          walk.byHand(
              "the next start of " + pod + " gets its network late",
              () -> walk.kafka.networkDelays.put(pod, dice.of(3, 30, 100)));
      case OUTDATED_VOLUME -> attachCopy(walk, pod, dice);
      case REPAIR_NODES -> {
        if (walk.simulation.read(() -> !kubernetes.pending.isEmpty())) {
          walk.byHand("all Kubernetes nodes work again", kubernetes.pending::clear);
        }
      }
    }
  }

  /** Makes a broker the last one in sync, and starts it with a copy when the others are back. */
  private static void attachCopy(Walk walk, String pod, Dice dice) {
    KubernetesModel kubernetes = walk.simulation.kubernetes;
    List<String> brokers =
        walk.simulation.read(
            () -> walk.kafka.brokers().stream().map(broker -> broker.pod).toList());
    if (!brokers.contains(pod)) {
      return;
    }
    int delay = dice.of(0, 30);
    walk.byHand(
        "all brokers stop, and "
            + pod
            + " gets a copy of its volume, and its network after "
            + delay
            + " s",
        () -> {
          brokers.stream().filter(other -> !other.equals(pod)).forEach(kubernetes::removePod);
          kubernetes.pending.add(pod);
          kubernetes.removePod(pod);
          walk.kafka.restoreCopy(pod);
          walk.kafka.networkDelays.put(pod, delay);
        });
    walk.byHand(pod + " may start", () -> kubernetes.pending.remove(pod));
    if (dice.chance(85)) {
      CallStep.RECOVER_PARTITIONS.run(walk, dice);
    }
  }

  private static ConfigMap withoutRetention(ConfigMap files) {
    files
        .getData()
        .replaceAll((name, text) -> text.replaceAll("(?m)^(log\\.retention\\.ms=).*", "$1-1"));
    return files;
  }

  private static void ifRunning(Walk walk, String pod, String text, Consumer<String> failure) {
    if (walk.simulation.read(() -> walk.kafka.running.containsKey(pod))) {
      walk.byHand(text, () -> failure.accept(pod));
    }
  }

  private static void delete(Walk walk, Class<? extends HasMetadata> kind, String name) {
    change(walk, "delete", kind, name, Resource::delete);
  }

  /** Changes an object, if it exists. */
  private static <T extends HasMetadata> void change(
      Walk walk, String verb, Class<T> kind, String name, Consumer<Resource<T>> request) {
    Simulation simulation = walk.simulation;
    Resource<T> object =
        simulation.client.resources(kind).inNamespace(simulation.namespace).withName(name);
    if (object.get() != null) {
      walk.byHand(
          "kubectl " + verb + " " + HasMetadata.getSingular(kind) + " " + name,
          () -> {
            request.accept(object);
            simulation.kubernetes.observe(HasMetadata.getPlural(kind), name);
          });
    }
  }
}
