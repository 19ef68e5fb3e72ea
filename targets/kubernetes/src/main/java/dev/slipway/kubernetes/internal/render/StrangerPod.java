package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.probe.Plaintext.Met;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.kubernetes.internal.render.image.ImageRegistry;
import dev.slipway.kubernetes.internal.render.image.Workload;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.render.template.PodTemplates;
import dev.slipway.kubernetes.spi.Decoration;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A pod that tests the mesh from outside. It runs beside the brokers but is not part of their mesh,
 * connects to nodes in plaintext, logs the results, and ends. It has no label that a selector of
 * the cluster matches.
 */
public final class StrangerPod {
  private static final long MAX_LIFE_SECONDS = 60;
  private static final int MAX_WEIGHT = 100;

  private StrangerPod() {}

  /**
   * A port of a node that is tested.
   *
   * @param address the address of its pod
   * @param role the kind of node
   * @param port the port
   */
  public record Target(String address, NodeRole role, PortPlan port) {}

  /** Renders a pod that connects to these targets. The API server generates its name. */
  public static Pod render(RenderContext context, ProviderSource providers, List<Target> targets) {
    Workload brokers =
        Workload.of(context.plan()).stream()
            .filter(workload -> workload.role() == NodeRole.BROKER)
            .findFirst()
            .orElseThrow();
    return new PodBuilder()
        .withMetadata(metadata(context, MeshDecorations.of(context, providers).nonMeshPod()))
        .withNewSpec()
        .withServiceAccountName(brokers.plan().identity().name())
        .withAutomountServiceAccountToken(false)
        .withEnableServiceLinks(false)
        .withRestartPolicy("Never")
        .withActiveDeadlineSeconds(MAX_LIFE_SECONDS)
        .withTerminationGracePeriodSeconds(0L)
        .withSecurityContext(StatefulSetObjects.security(brokers))
        .withImagePullSecrets(
            brokers.pod().imagePullSecrets().stream().map(LocalObjectReference::new).toList())
        .withNodeSelector(new TreeMap<>(brokers.placement().nodeSelector()))
        .withTolerations(new Placement(brokers, context).tolerations())
        .withAffinity(besideBrokers(context))
        .withContainers(container(brokers, targets))
        .endSpec()
        .build();
  }

  private static ObjectMeta metadata(RenderContext context, Decoration outside) {
    Map<String, String> labels = new TreeMap<>(context.plan().spec().labels());
    labels.put(InternalLabels.MANAGED_BY, InternalLabels.SLIPWAY);
    labels.put(InternalLabels.STRANGER_TO, context.plan().name());
    labels.putAll(outside.labels());
    Map<String, String> annotations = context.annotations();
    annotations.putAll(outside.annotations());
    return new ObjectMetaBuilder()
        .withGenerateName(context.plan().name() + "-stranger-")
        .withNamespace(context.namespace(NodeRole.BROKER))
        .withLabels(labels)
        .withAnnotations(annotations)
        .build();
  }

  /** Prefers Kubernetes nodes with a broker, because they have the image already. */
  private static Affinity besideBrokers(RenderContext context) {
    return new AffinityBuilder()
        .withNewPodAffinity()
        .addNewPreferredDuringSchedulingIgnoredDuringExecution()
        .withWeight(MAX_WEIGHT)
        .withNewPodAffinityTerm()
        .withNewLabelSelector()
        .withMatchLabels(context.selector(NodeRole.BROKER))
        .endLabelSelector()
        .withTopologyKey(PodTemplates.HOSTNAME)
        .endPodAffinityTerm()
        .endPreferredDuringSchedulingIgnoredDuringExecution()
        .endPodAffinity()
        .build();
  }

  private static Container container(Workload brokers, List<Target> targets) {
    return new ContainerBuilder()
        .withName("stranger")
        .withImage(ImageRegistry.of(brokers.plan(), brokers.cluster().spec()))
        .withImagePullPolicy("IfNotPresent")
        .withCommand(PlaintextProbeScript.command())
        .withArgs(
            PlaintextProbeScript.arguments(
                targets, NodeLayout.of(brokers.cluster().spec(), NodeRole.ZOOKEEPER)))
        .withNewResources()
        .addToRequests("cpu", new Quantity("10m"))
        .addToRequests("memory", new Quantity("64Mi"))
        .addToLimits("cpu", new Quantity("1"))
        .addToLimits("memory", new Quantity("64Mi"))
        .endResources()
        .withSecurityContext(NodeContainer.security())
        .build();
  }

  /**
   * Parses the log of the pod and returns the result for each target. If the pod could not connect
   * to the API server either, a refused connection is reported as unknown, because the pod may have
   * no network.
   */
  public static List<Met> met(String log, List<Target> targets) {
    return results(log, targets, StrangerPod::met);
  }

  /**
   * Returns for each target whether the network let the connection pass. A connection that the
   * server or its proxy closes counts as {@link Met#ANSWERED}.
   */
  public static List<Met> connections(String log, List<Target> targets) {
    return results(log, targets, word -> word.equals("closed") ? Met.ANSWERED : met(word));
  }

  private static List<Met> results(
      String log, List<Target> targets, Function<String, Met> meaning) {
    Map<String, String> words =
        log.lines()
            .map(line -> line.split(" ", 2))
            .filter(line -> line.length == 2)
            .collect(Collectors.toMap(line -> line[0], line -> line[1], (one, other) -> other));
    boolean reachesAnything = !lost(words.getOrDefault(PlaintextProbeScript.CONTROL, ""));
    List<Met> met = new ArrayList<>();
    for (int i = 0; i < targets.size(); i++) {
      String word = words.getOrDefault(String.valueOf(i), "");
      met.add(lost(word) && !reachesAnything ? Met.UNKNOWN : meaning.apply(word));
    }
    return met;
  }

  private static boolean lost(String word) {
    return met(word) == Met.UNKNOWN || word.equals("refused") || word.equals("unreachable");
  }

  private static Met met(String word) {
    return switch (word) {
      case "answered" -> Met.ANSWERED;
      case "open" -> Met.HELD_OPEN;
      case "closed", "refused" -> Met.REFUSED;
      case "unreachable" -> Met.UNREACHABLE;
      default -> Met.UNKNOWN;
    };
  }
}
