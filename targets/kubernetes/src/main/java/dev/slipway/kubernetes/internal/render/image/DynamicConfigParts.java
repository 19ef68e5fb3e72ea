package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.internal.plan.LiveListeners;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Removes those parts of the configuration from digests that can be changed at run time, so that a
 * change of them restarts no pod: dynamic settings and specified listeners. The declared ports of a
 * container are only informative, unless they are host ports.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/#ports">Kubernetes:
 *     ports of a container</a>
 */
public final class DynamicConfigParts {
  private static final Pattern COPIES =
      Pattern.compile("[a-z.]+\\.(replication\\.factor|min\\.isr)=.*");

  /** The bootstrap servers of a node. The groups lack those between the first and the last. */
  private static final Pattern CONTROLLERS =
      Pattern.compile("^(controller\\.quorum\\.bootstrap\\.servers=[^,]*),.*(,[^,]*)$");

  /** The lines of the JMX exporter's file that are marked as no reason for a restart. */
  private static final Pattern LIVE_RULES = Pattern.compile("(?m)^.* # needs no restart\n");

  /** The beginnings of the dynamic settings that dedicated controllers use. */
  private static final Pattern OF_CONTROLLERS =
      Pattern.compile("max\\.connection|metric\\.|config\\.|num\\.(io|network)\\.");

  private final ClusterPlan plan;
  private final List<String> kafka;
  private final List<String> controllersWithoutVolumes;
  private final BiPredicate<String, String> dynamic;
  private final List<ListenerPlan> listeners;
  private final Pattern settings;

  private DynamicConfigParts(
      ClusterPlan plan, BiPredicate<String, String> dynamic, List<ListenerPlan> listeners) {
    this.plan = plan;
    this.kafka =
        plan.workloads().stream()
            .filter(workload -> workload.role() != NodeRole.ZOOKEEPER)
            .map(workload -> workload.name() + "-")
            .toList();
    this.controllersWithoutVolumes =
        plan.workloads().stream()
            .filter(workload -> workload.role() == NodeRole.CONTROLLER)
            .filter(workload -> workload.spec().storage() instanceof StorageSpec.Ephemeral)
            .map(workload -> workload.name() + "-")
            .toList();
    this.dynamic = dynamic;
    this.listeners = listeners;
    this.settings =
        Pattern.compile(
            ",("
                + listeners.stream().map(ListenerPlan::kafkaName).collect(Collectors.joining("|"))
                + "):[^,\\r\\n]*");
  }

  /**
   * Creates an instance for a plan. It keeps the listeners in the digests if brokers read them only
   * at their start.
   *
   * @param dynamic tests the name and the value of a setting
   */
  public static DynamicConfigParts of(ClusterPlan plan, BiPredicate<String, String> dynamic) {
    return new DynamicConfigParts(
        plan,
        dynamic,
        LiveListeners.canChange(plan)
            ? plan.listeners().stream().filter(listener -> isSpecified(plan, listener)).toList()
            : List.of());
  }

  /** Checks whether a listener is one that the specification adds to CLIENT and INTERNAL. */
  public static boolean isSpecified(ClusterPlan plan, ListenerPlan listener) {
    return plan.spec().listeners().stream().anyMatch(one -> one.name().equals(listener.name()));
  }

  /**
   * Returns the text of a file without its dynamic parts. Files that are not Kafka's are unchanged.
   * The list of voters is omitted, because only new nodes read it. So are the bootstrap servers
   * that depend on the number of controllers.
   */
  public String without(String file, String text) {
    if (file.equals(StartScript.MEMBERS_FILE)) {
      return "";
    }
    if (file.endsWith("-jmx-exporter/rules.yml")) {
      return LIVE_RULES.matcher(text).replaceAll("");
    }
    if (!isOfKafka(file)) {
      return text;
    }
    String others =
        text.lines()
            .filter(line -> !isDynamic(line) && !isReplicaDefault(file, line))
            .map(line -> CONTROLLERS.matcher(line).replaceFirst("$1$2"))
            .collect(Collectors.joining("\n"));
    return listeners.isEmpty() ? others : settings.matcher(others).replaceAll("");
  }

  /**
   * Checks whether the file has settings of Kafka. Controllers accept the same dynamic settings as
   * brokers.
   */
  private boolean isOfKafka(String file) {
    return file.endsWith(ContainerLayout.BROKER_FILE) && kafka.stream().anyMatch(file::startsWith);
  }

  /**
   * Checks whether the line is a default replication factor, or minimum of in-sync replicas, in the
   * file of a controller without volumes. These numbers follow the number of brokers, and have
   * {@linkplain InternalLabels#COPIES their own annotation}.
   */
  private boolean isReplicaDefault(String file, String line) {
    return COPIES.matcher(line).matches()
        && controllersWithoutVolumes.stream()
            .anyMatch(prefix -> file.matches(prefix + "\\d+\\..*"));
  }

  private boolean isDynamic(String line) {
    int end = line.indexOf('=');
    return end > 0 && dynamic.test(line.substring(0, end), line.substring(end + 1));
  }

  /**
   * Returns the annotations of a pod template from which later deployments detect changes of
   * dynamic settings.
   */
  public Map<String, String> annotations(Map<String, String> files, UnaryOperator<String> digest) {
    Map<String, String> annotations = new TreeMap<>();
    files.entrySet().stream()
        .filter(file -> isOfKafka(file.getKey()))
        .findFirst()
        .ifPresent(file -> {
          List<String> lines = file.getValue().lines().sorted().toList();
          annotations.put(
              InternalLabels.DYNAMIC_SETTINGS,
              lines.stream()
                  .filter(this::isDynamic)
                  .map(line -> line.substring(0, line.indexOf('=')))
                  .collect(Collectors.joining(" ")));
          annotations.put(LiveSettings.ANNOTATION, digest.apply(byRestart(lines).toString()));
          annotations.put(
              InternalLabels.COPIES,
              lines.stream()
                  .filter(line -> isReplicaDefault(file.getKey(), line))
                  .collect(Collectors.joining(" ")));
        });
    annotations.values().removeIf(String::isEmpty);
    return annotations;
  }

  /** Returns a template without the ports that brokers open at run time. */
  public PodTemplateSpec without(PodTemplateSpec template) {
    List<String> ports = listeners.stream().map(listener -> "tcp-" + listener.name()).toList();
    return new PodTemplateSpecBuilder(template)
        .editSpec()
        .editFirstContainer()
        .removeMatchingFromPorts(
            port -> ports.contains(port.getName()) && port.getHostPort() == null)
        .endContainer()
        .endSpec()
        .build();
  }

  /**
   * Returns the settings that {@link #without} removes from a file, but whose changes restart its
   * node.
   */
  public Set<String> readAtStart(String file, String text) {
    if (!isOfKafka(file)) {
      return Set.of();
    }
    List<String> lines = text.lines().toList();
    Set<String> names = new TreeSet<>(byRestart(lines).keySet());
    lines.stream()
        .filter(line -> isReplicaDefault(file, line))
        .forEach(line -> names.add(line.substring(0, line.indexOf('='))));
    return Set.copyOf(names);
  }

  /** Returns the dynamic settings among the lines of a file for which its node restarts. */
  private Map<String, String> byRestart(List<String> lines) {
    boolean isController = lines.contains("process.roles=controller");
    Map<String, String> values = new TreeMap<>();
    lines.stream()
        .filter(
            line -> isDynamic(line) && (!isController || OF_CONTROLLERS.matcher(line).lookingAt()))
        .map(line -> line.split("=", 2))
        .forEach(setting -> values.put(setting[0], setting[1]));
    return LiveSettings.byRestart(plan, values);
  }
}
