package dev.slipway.kubernetes.internal.step.difference;

import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.pods.StoppedContainer;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.state.RestartRequest;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.Statement;
import dev.slipway.kubernetes.internal.render.image.LiveSettings;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.step.planning.VolumeSpread;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the pods that have to restart.
 *
 * <p>A pod is outdated in any of these cases:
 *
 * <ul>
 *   <li>The template or the configuration of its node has changed since the pod was created.
 *       {@linkplain LiveSettings Live settings} don't count, unless one is removed. Nor do the
 *       labels and annotations of the cluster.
 *   <li>Its container has restarted, its files change, and it isn't a ready broker.
 *   <li>The default number of replicas has changed, and it is a controller without a volume, but
 *       not the only one.
 *   <li>{@code kubectl rollout restart} was called after the pod was created.
 *   <li>An interrupted call has {@linkplain StoppedContainer stopped} its broker.
 *   <li>The container runtime refuses the name of its image, and the template has another one.
 *   <li>It has its volume, and is pending with a {@linkplain VolumeSpread required spread}.
 *   <li>It is a broker, and the only ZooKeeper server or controller has no volume and restarts. A
 *       broker that has seen later metadata can't use the new one.
 * </ul>
 *
 * <p>For a {@link RestartRequest}, only its pods and the last case count.
 *
 * <p>Two other reasons are known only to running servers, and are handled where they occur: {@code
 * ConfigureBrokers} restarts brokers that report other settings or refuse a dynamic one, and {@code
 * LeaderHandover} restarts the ZooKeeper leader if it is to be removed.
 */
public final class OutdatedPods {
  /**
   * The annotation that {@code kubectl rollout restart} sets in a template to restart its pods.
   *
   * @see <a
   *     href="https://kubernetes.io/docs/reference/labels-annotations-taints/#kubectl-k8s-io-restart-at">Kubernetes:
   *     kubectl.kubernetes.io/restartedAt</a>
   */
  private static final String RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";

  private OutdatedPods() {}

  /** Returns the reasons of each outdated pod: ZooKeeper servers, controllers, then brokers. */
  static Map<String, List<Statement>> reasons(
      RenderedPlan rendered, ExistingObjects observed, Optional<RestartRequest> request) {
    return reasons(rendered, Difference.pods(observed), observed, request);
  }

  private static Map<String, List<Statement>> reasons(
      RenderedPlan rendered,
      Map<String, Pod> pods,
      ExistingObjects observed,
      Optional<RestartRequest> request) {
    Map<String, List<Statement>> reasons = new LinkedHashMap<>();
    for (NodeRole role : NodeRole.values()) {
      boolean isAfterLoss =
          role == NodeRole.BROKER && losesMetadata(rendered, pods, observed, request);
      for (String name : PodNames.nodes(rendered.plan(), role)) {
        Pod pod = pods.get(name);
        if (pod != null) {
          List<Statement> own = reasons(rendered, role, pod, observed, request);
          if (isAfterLoss) {
            own.add(ChangeReason.METADATA_LOST.of(quorumNode(rendered)));
          }
          reasons.put(name, own);
        }
      }
    }
    reasons.values().removeIf(List::isEmpty);
    return reasons;
  }

  /** Returns the reasons that a pod has by itself. */
  private static List<Statement> reasons(
      RenderedPlan rendered,
      NodeRole role,
      Pod pod,
      ExistingObjects observed,
      Optional<RestartRequest> request) {
    if (request.isPresent()) {
      return new ArrayList<>(
          request.get().includes(pod) ? List.of(ChangeReason.NAMED_BY_CALLER.of()) : List.of());
    }
    StatefulSet set = rendered.set(role).orElseThrow();
    Map<String, String> had = pod.getMetadata().getAnnotations();
    Map<String, String> wanted = set.getSpec().getTemplate().getMetadata().getAnnotations();
    String name = pod.getMetadata().getName();
    boolean keepsData = !rendered.isAloneWithoutVolume(role);
    List<Statement> reasons = new ArrayList<>();
    if (!entry(name, wanted).equals(entry(name, had))
        || (keepsData && startSettingsChanged(had, wanted))) {
      reasons.add(ChangeReason.OUTDATED.of());
    } else if (keepsData && mayHaveOtherFiles(pod, role, set, observed)) {
      reasons.add(ChangeReason.RESTARTED_CONTAINER.of());
    }
    removedSettings(had, wanted)
        .forEach(setting -> reasons.add(ChangeReason.REMOVED_SETTING.of(setting)));
    if (set.getSpec().getReplicas() != 1 && defaultReplicasChanged(had, wanted)) {
      reasons.add(ChangeReason.OTHER_DEFAULT_REPLICAS.of());
    }
    if (precedes(pod, requestedRestart(set, observed))) {
      reasons.add(ChangeReason.RESTART_REQUESTED.of());
    }
    if (StoppedContainer.isIn(pod)) {
      reasons.add(ChangeReason.STOPPED_BROKER.of());
    }
    if (PodHealth.hasRefusedImageName(pod)
        && !image(pod.getSpec()).equals(image(set.getSpec().getTemplate().getSpec()))) {
      reasons.add(ChangeReason.REFUSED_IMAGE.of());
    }
    if (VolumeSpread.keepsPending(pod, observed)
        && VolumeSpread.preferring(rendered, role).isPresent()) {
      reasons.add(ChangeReason.PENDING_FOR_SPREAD.of());
    }
    return reasons;
  }

  /**
   * Returns the names of all outdated pods: ZooKeeper servers, controllers, then brokers, by id.
   */
  public static List<String> of(
      RenderedPlan rendered,
      Map<String, Pod> pods,
      ExistingObjects observed,
      Optional<RestartRequest> request) {
    return List.copyOf(reasons(rendered, pods, observed, request).keySet());
  }

  /**
   * Checks whether the only ZooKeeper server or controller has no volume and has to restart, or has
   * restarted in an interrupted deployment.
   */
  public static boolean losesMetadata(
      RenderedPlan rendered,
      Map<String, Pod> pods,
      ExistingObjects observed,
      Optional<RestartRequest> request) {
    NodeRole quorum = quorumRole(rendered);
    return rendered.isAloneWithoutVolume(quorum)
        && (!of(rendered, quorum, pods, observed, request).isEmpty()
            || StateValues.of(observed.state(rendered.plan().name()))
                .read(StateField.METADATA_LOST));
  }

  /** Returns the term for a node with the metadata: a ZooKeeper server, or else a controller. */
  public static String quorumNode(RenderedPlan rendered) {
    return quorumRole(rendered) == NodeRole.ZOOKEEPER ? "ZooKeeper server" : "controller";
  }

  private static NodeRole quorumRole(RenderedPlan rendered) {
    return rendered.plan().servers().isEmpty() ? NodeRole.CONTROLLER : NodeRole.ZOOKEEPER;
  }

  /**
   * Returns the names of the outdated pods of a role, in the order of their ids.
   *
   * @param pods the existing pods, by name
   * @param observed the existing objects of the cluster, with its StatefulSets
   */
  public static List<String> of(
      RenderedPlan rendered,
      NodeRole role,
      Map<String, Pod> pods,
      ExistingObjects observed,
      Optional<RestartRequest> request) {
    List<String> outdated = new ArrayList<>();
    for (String name : PodNames.nodes(rendered.plan(), role)) {
      Pod pod = pods.get(name);
      if (pod != null && !reasons(rendered, role, pod, observed, request).isEmpty()) {
        outdated.add(name);
      }
    }
    return outdated;
  }

  private static String image(PodSpec pod) {
    return pod.getContainers().get(0).getImage();
  }

  private static Optional<String> requestedRestart(StatefulSet set, ExistingObjects observed) {
    return observed
        .like(set)
        .map(StatefulSet.class::cast)
        .map(there -> there.getSpec().getTemplate().getMetadata())
        .flatMap(template -> restartedAt(template.getAnnotations()));
  }

  private static boolean precedes(Pod pod, Optional<String> requested) {
    return requested.isPresent()
        && !requested.equals(restartedAt(pod.getMetadata().getAnnotations()));
  }

  private static Optional<String> restartedAt(@Nullable Map<String, String> annotations) {
    return Optional.ofNullable(annotations).map(all -> all.get(RESTARTED_AT));
  }

  /** Checks whether a pod has the template of a StatefulSet, and the files of its hashes. */
  public static boolean matches(Pod pod, StatefulSet set) {
    Map<String, String> had = pod.getMetadata().getAnnotations();
    Map<String, String> template = set.getSpec().getTemplate().getMetadata().getAnnotations();
    return !isOutdated(pod.getMetadata().getName(), had, template)
        && !startSettingsChanged(had, template);
  }

  /** Returns the dynamic settings that a pod has started with, and that a template leaves out. */
  private static List<String> removedSettings(
      @Nullable Map<String, String> had, Map<String, String> wanted) {
    Set<String> removed = new TreeSet<>(dynamicSettings(had));
    removed.removeAll(dynamicSettings(wanted));
    return List.copyOf(removed);
  }

  private static boolean isOutdated(
      String node, @Nullable Map<String, String> had, Map<String, String> wanted) {
    return !entry(node, wanted).equals(entry(node, had)) || !removedSettings(had, wanted).isEmpty();
  }

  /** Compares the digests. Brokers whose pods have none are compared by what they report. */
  private static boolean startSettingsChanged(
      @Nullable Map<String, String> had, Map<String, String> wanted) {
    return had != null
        && had.containsKey(LiveSettings.ANNOTATION)
        && !Objects.equals(had.get(LiveSettings.ANNOTATION), wanted.get(LiveSettings.ANNOTATION));
  }

  /**
   * Checks whether a node that can't report its settings may have read the files that are replaced.
   */
  private static boolean mayHaveOtherFiles(
      Pod pod, NodeRole role, StatefulSet set, ExistingObjects observed) {
    Map<String, String> wanted = set.getSpec().getTemplate().getMetadata().getAnnotations();
    return observed
        .like(pod)
        .map(Pod.class::cast)
        .filter(seen ->
            Objects.equals(seen.getMetadata().getUid(), pod.getMetadata().getUid())
                && PodHealth.restarts(seen) > 0
                && (role != NodeRole.BROKER || !PodHealth.isReady(seen)))
        .flatMap(seen -> observed.like(set))
        .map(there -> ((StatefulSet) there).getSpec().getTemplate().getMetadata().getAnnotations())
        .filter(had ->
            isOutdated(pod.getMetadata().getName(), had, wanted)
                || startSettingsChanged(had, wanted))
        .isPresent();
  }

  private static boolean defaultReplicasChanged(
      @Nullable Map<String, String> had, Map<String, String> wanted) {
    return had != null
        && !Objects.equals(had.get(InternalLabels.COPIES), wanted.get(InternalLabels.COPIES));
  }

  private static Set<String> dynamicSettings(@Nullable Map<String, String> annotations) {
    String names = annotations == null ? null : annotations.get(InternalLabels.DYNAMIC_SETTINGS);
    return names == null ? Set.of() : Set.of(names.split(" ", -1));
  }

  private static String entry(String node, @Nullable Map<String, String> annotations) {
    String all =
        annotations == null ? "" : annotations.getOrDefault(InternalLabels.NODE_HASHES, "");
    for (String entry : all.split(" ", -1)) {
      if (entry.startsWith(node + "=")) {
        return entry;
      }
    }
    return "";
  }
}
