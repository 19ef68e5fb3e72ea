package dev.slipway.kubernetes.internal.render.compatibility;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.render.image.ImageRegistry;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceFieldSelector;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The defaults that a pod gets at its next start: the registry of its image, a heap that fits its
 * memory limit, no JMX port, and a limit for the shutdown of a broker. They are added after patches
 * and digests. So they replace no value of a user or a plug-in, and restart no node.
 */
public final class StartDefaults {

  /** The public images, also in the registry of a mirror. */
  private static final Pattern PUBLIC_IMAGE =
      Pattern.compile("(.*/)?apache/kafka([:@].*)?|(.*/library/)?zookeeper([:@].*)?");

  private static final String GRACE = "SLIPWAY_GRACE_SECONDS";
  private static final String MEMORY = "SLIPWAY_MEMORY_MIB";

  /**
   * The JMX options of Kafka's script, without the one that opens a port. They only have an effect
   * if the user sets {@code JMX_PORT}.
   */
  private static final EnvVar KAFKA_JMX =
      variable(
          "KAFKA_JMX_OPTS",
          "-Dcom.sun.management.jmxremote.authenticate=false -Dcom.sun.management.jmxremote.ssl=false");

  /** The heap of Kafka's script, or half of the memory limit if that is less. */
  private static final EnvVar KAFKA_HEAP =
      variable("KAFKA_HEAP_OPTS", "-XX:MaxRAMPercentage=50 -XX:ErgoHeapSizeLimit=1g");

  private static final EnvVar ZOOKEEPER_JMX = variable("JMXDISABLE", "true");

  /** A command that does the same for ZooKeeper, whose script always sets a size in MiB. */
  private static final String ZOOKEEPER_HEAP =
      "if (("
          + MEMORY
          + " < 2000)); then export ZK_SERVER_HEAP=${ZK_SERVER_HEAP:-$(("
          + MEMORY
          + " / 2))}; fi; ";

  private StartDefaults() {}

  /** Adds the defaults to the workloads among the objects of a plan. */
  public static void addTo(List<HasMetadata> objects, ClusterPlan plan) {
    for (WorkloadPlan nodes : plan.workloads()) {
      pods(objects, nodes.name())
          .forEach(pod ->
              container(pod, nodes.role().word())
                  .ifPresent(node -> {
                    replaceImage(node, nodes.image(), ImageRegistry.of(nodes, plan.spec()));
                    addVariables(
                        node, nodes.role(), pod, PUBLIC_IMAGE.matcher(nodes.image()).matches());
                  }));
    }
    for (CompanionPlan workload : plan.companions()) {
      String image = ImageRegistry.of(workload, plan.spec().monitoring().orElseThrow());
      pods(objects, workload.name())
          .flatMap(pod -> container(pod, workload.role().word()).stream())
          .forEach(program -> replaceImage(program, workload.image(), image));
    }
  }

  private static Stream<PodSpec> pods(List<HasMetadata> objects, String workload) {
    return objects.stream()
        .filter(object -> object.getMetadata().getName().equals(workload))
        .flatMap(object -> template(object).stream())
        .map(PodTemplateSpec::getSpec);
  }

  /** Returns the pod template of a StatefulSet or a Deployment. */
  static Optional<PodTemplateSpec> template(HasMetadata object) {
    if (object instanceof StatefulSet set) {
      return Optional.of(set.getSpec().getTemplate());
    }
    return object instanceof Deployment deployment
        ? Optional.of(deployment.getSpec().getTemplate())
        : Optional.empty();
  }

  private static Optional<Container> container(PodSpec pod, String name) {
    return pod.getContainers().stream().filter(one -> name.equals(one.getName())).findFirst();
  }

  private static void replaceImage(Container container, String planned, String qualified) {
    if (planned.equals(container.getImage())) {
      container.setImage(qualified);
    }
  }

  private static void addVariables(
      Container node, NodeRole role, PodSpec pod, boolean hasPublicImage) {
    if (role == NodeRole.BROKER && pod.getTerminationGracePeriodSeconds() != null) {
      add(node, variable(GRACE, pod.getTerminationGracePeriodSeconds().toString()));
    }
    // The variables of other images and sources are unknown, and these would replace them.
    if (!hasPublicImage || !node.getEnvFrom().isEmpty()) {
      return;
    }
    if (role != NodeRole.ZOOKEEPER) {
      add(node, KAFKA_JMX);
      add(node, KAFKA_HEAP);
      return;
    }
    if (!has(node, "JMXPORT")) {
      add(node, ZOOKEEPER_JMX);
    }
    List<String> command = node.getCommand();
    if (command.size() == 3 && command.get(0).equals("bash")) {
      command.set(2, ZOOKEEPER_HEAP + command.get(2));
      add(
          node,
          new EnvVarBuilder()
              .withName(MEMORY)
              .withNewValueFrom()
              .withResourceFieldRef(
                  new ResourceFieldSelector(node.getName(), new Quantity("1Mi"), "limits.memory"))
              .endValueFrom()
              .build());
    }
  }

  private static void add(Container node, EnvVar variable) {
    if (!has(node, variable.getName())) {
      node.getEnv().add(variable.edit().build());
    }
  }

  private static boolean has(Container node, String name) {
    return node.getEnv().stream().anyMatch(variable -> variable.getName().equals(name));
  }

  private static EnvVar variable(String name, String value) {
    return new EnvVarBuilder().withName(name).withValue(value).build();
  }

  /** Returns a template without the defaults, to compare it with that of an earlier release. */
  public static PodTemplateSpec without(PodTemplateSpec template) {
    PodTemplateSpec copy = new PodTemplateSpecBuilder(template).build();
    for (Container container : copy.getSpec().getContainers()) {
      container.setImage(ImageRegistry.shortName(container.getImage()));
      container.getCommand().replaceAll(part -> part.replace(ZOOKEEPER_HEAP, ""));
      container
          .getEnv()
          .removeIf(variable ->
              List.of(GRACE, MEMORY).contains(variable.getName())
                  || List.of(KAFKA_JMX, KAFKA_HEAP, ZOOKEEPER_JMX).contains(variable));
    }
    return copy;
  }
}
