package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeValue;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import dev.slipway.kubernetes.internal.change.detail.Statement;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import dev.slipway.kubernetes.internal.change.json.JsonLeaves;
import dev.slipway.kubernetes.internal.render.DynamicSettings;
import dev.slipway.kubernetes.internal.render.compatibility.FormerPod;
import dev.slipway.kubernetes.internal.render.compatibility.StartDefaults;
import dev.slipway.kubernetes.internal.render.image.ContainerLayout;
import dev.slipway.kubernetes.internal.render.image.DynamicConfigParts;
import dev.slipway.kubernetes.internal.render.image.MountedFiles;
import dev.slipway.kubernetes.internal.render.image.NodeAgent;
import dev.slipway.kubernetes.internal.step.apply.ChangedFields;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.OutdatedPods;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the values that differ to the reasons of {@link OutdatedPods}. The parts that the hashes of
 * pods leave out are left out here too, so a difference that needs no restart is never named.
 */
final class RestartCauses {
  private final RenderedPlan rendered;
  private final ExistingObjects observed;
  private final ClusterPlan deployed;
  private final boolean mayPatchPods;
  private final ChangedFields fields;
  private final DigestedParts formerParts;
  private final DigestedParts plannedParts;

  /**
   * Creates an instance for one stage of a deployment.
   *
   * @param deployed the plan of the existing objects
   * @param mayPatchPods whether the cluster's labels and annotations change without a restart
   */
  RestartCauses(
      RenderedPlan rendered,
      ExistingObjects observed,
      ClusterPlan deployed,
      boolean mayPatchPods,
      ChangedFields fields) {
    this.rendered = rendered;
    this.observed = observed;
    this.deployed = deployed;
    this.mayPatchPods = mayPatchPods;
    this.fields = fields;
    this.formerParts = DigestedParts.of(deployed);
    this.plannedParts = DigestedParts.of(rendered.plan());
  }

  static RestartCauses of(ClusterInspection cluster) {
    Difference difference = cluster.difference();
    return new RestartCauses(
        difference.rendered(),
        difference.observed(),
        cluster.running().orElse(cluster.plan()),
        difference.metadata().denied().stream()
            .noneMatch(denied -> denied.resource().equals("pods")),
        new ChangedFields(
            cluster.context().target().providers().serialization(),
            difference.objects().values().stream()
                .flatMap(change -> change.admitted().stream())
                .toList()));
  }

  /** Reduces the templates and the files of a plan to the parts that their digests cover. */
  private record DigestedParts(DynamicConfigParts live, FormerPod former) {
    static DigestedParts of(ClusterPlan plan) {
      DynamicSettings dynamic = DynamicSettings.of(plan);
      return new DigestedParts(
          DynamicConfigParts.of(
              plan, (name, value) -> !dynamic.among(Map.of(name, value)).isEmpty()),
          new FormerPod(plan));
    }

    StatefulSet set(StatefulSet set) {
      return set.edit()
          .editSpec()
          .withTemplate(template(set.getSpec().getTemplate()))
          .endSpec()
          .build();
    }

    PodTemplateSpec template(PodTemplateSpec template) {
      return live.without(former.ofNode(StartDefaults.without(template)));
    }

    String file(String name, String text) {
      return live.without(name, FormerPod.file(name, text));
    }
  }

  /**
   * Returns the causes by pod.
   *
   * @param restarting the reasons of the pods that restart, by pod
   * @param reported the settings that brokers report with other values than planned, by broker
   */
  Map<String, List<Cause>> of(
      Map<String, List<Statement>> restarting, Map<String, List<Delta>> reported) {
    Map<String, Pod> pods = Difference.pods(observed);
    Map<String, List<Cause>> causes = new TreeMap<>();
    for (WorkloadPlan workload : rendered.plan().workloads()) {
      List<Pod> own =
          PodNames.nodes(rendered.plan(), workload.role()).stream()
              .filter(restarting::containsKey)
              .flatMap(name -> Stream.ofNullable(pods.get(name)))
              .toList();
      if (own.isEmpty()) {
        continue;
      }
      StatefulSet wanted = rendered.set(workload.role()).orElseThrow();
      Optional<Comparison> existing =
          observed.like(wanted).map(there -> compare(wanted, (StatefulSet) there));
      for (Pod pod : own) {
        String name = pod.getMetadata().getName();
        // After an interrupted deployment, the existing objects are newer than the pod.
        List<ValueChange> values =
            existing
                .filter(sets -> OutdatedPods.matches(pod, sets.there()))
                .map(sets -> ofNode(name, sets))
                .orElseGet(() -> ofContainer(pod, wanted));
        causes.put(
            name,
            causes(
                workload.role(),
                pod,
                wanted,
                restarting.getOrDefault(name, List.of()),
                withReported(values, reported.getOrDefault(name, List.of()))));
      }
    }
    return causes;
  }

  /** The differences between the templates of a StatefulSet, and the files of its nodes. */
  private record Comparison(
      StatefulSet there,
      List<ValueChange> template,
      Map<String, Map<String, String>> formerFiles,
      Map<String, Map<String, String>> plannedFiles) {}

  private Comparison compare(StatefulSet wanted, StatefulSet there) {
    Map<String, String> incomplete = new TreeMap<>();
    for (BrokerPlan broker : rendered.plan().brokers()) {
      if (broker.config().whenKnown().isEmpty()) {
        incomplete.put(
            broker.name() + ContainerLayout.BROKER_FILE, broker.config().described().render());
      }
    }
    return new Comparison(
        there,
        fields.ofTemplate(plannedParts.set(wanted), formerParts.set(there)),
        files(there, new MountedFiles(observed.light().toList(), Map.of())),
        files(wanted, new MountedFiles(rendered.objects(), incomplete)));
  }

  private static Map<String, Map<String, String>> files(StatefulSet set, MountedFiles mounted) {
    Map<String, String> files = mounted.of(set, set.getSpec().getTemplate());
    files.remove(NodeAgent.FILE);
    return MountedFiles.byNode(set, files);
  }

  private List<ValueChange> ofNode(String node, Comparison sets) {
    Map<String, String> before = sets.formerFiles().getOrDefault(node, Map.of());
    Map<String, String> after = sets.plannedFiles().getOrDefault(node, Map.of());
    return Stream.concat(
            sets.template().stream(),
            JsonLeaves.differing(before, after).stream()

                // Credentials are files of mounted Secrets too, but no manifest has them.
                .filter(after::containsKey)
                .flatMap(file ->
                    ofFile(file, before.get(file), Objects.requireNonNull(after.get(file)))
                        .stream()))
        .toList();
  }

  private List<ValueChange> ofFile(String file, @Nullable String before, String after) {
    String former = before == null ? "" : formerParts.file(file, before);
    String planned = plannedParts.file(file, after);
    if (before == null || !ChangedFields.hasSettings(file)) {
      return former.equals(planned)
          ? List.of()
          : List.of(
              ValueChange.of(ValueChange.Kind.FILE, FieldPath.of(file), before, after).asFile());
    }
    Set<String> atStart = new HashSet<>(formerParts.live().readAtStart(file, before));
    atStart.addAll(plannedParts.live().readAtStart(file, after));
    ChangedFields.ofSettings(former, planned)
        .forEach(setting -> atStart.add(setting.path().name(0)));
    // A node keeps the value of a removed setting until it restarts.
    return ChangedFields.ofSettings(before, after).stream()
        .filter(setting -> setting.after().isEmpty() || atStart.contains(setting.path().name(0)))
        .toList();
  }

  private List<ValueChange> ofContainer(Pod pod, StatefulSet wanted) {
    Container planned = container(plannedParts.template(wanted.getSpec().getTemplate()));
    return pod.getSpec().getContainers().stream()
        .filter(container -> container.getName().equals(planned.getName()))
        .map(container ->
            new PodTemplateSpecBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewSpec()
                .withContainers(container)
                .endSpec()
                .build())
        .flatMap(template ->
            fields.ofContainer(planned, container(formerParts.template(template))).stream())
        .toList();
  }

  private static Container container(PodTemplateSpec template) {
    return template.getSpec().getContainers().get(0);
  }

  /** Adds the settings that a broker reports. They replace the values of its file. */
  private static List<ValueChange> withReported(List<ValueChange> values, List<Delta> reported) {
    Map<FieldPath, ValueChange> byPath = new LinkedHashMap<>();
    Stream.concat(values.stream(), reported.stream().map(ValueChange::of))
        .forEach(value -> byPath.put(value.path(), value));
    return List.copyOf(byPath.values());
  }

  private List<Cause> causes(
      NodeRole role,
      Pod pod,
      StatefulSet wanted,
      List<Statement> reasons,
      List<ValueChange> values) {
    Statement outdated = ChangeReason.OUTDATED.of();
    List<Cause> causes = new ArrayList<>(reasons);
    if (reasons.contains(ChangeReason.STOPPED_BROKER.of())) {
      // The command of its container differs only for that reason.
      return causes;
    }
    List<Cause> details = new ArrayList<>();
    if (!mayPatchPods) {
      details.add(ChangeReason.PODS_FORBIDDEN.of());
    }
    boolean getsMetrics = hasMetrics(wanted.getSpec().getTemplate().getSpec());
    if (hasMetrics(pod.getSpec()) != getsMetrics) {
      details.add(
          (getsMetrics ? ChangeReason.ADDED_METRICS : ChangeReason.REMOVED_METRICS)
              .of(role == NodeRole.ZOOKEEPER ? "provider" : "agent"));
    }
    values.stream()
        .filter(value -> !(mayPatchPods && isOfCluster(value)))
        .sorted(Comparator.comparingInt(RestartCauses::rank))
        .forEach(details::add);
    // The values say more than these reasons.
    values.forEach(value -> causes.remove(ChangeReason.REMOVED_SETTING.of(value.path().name(0))));
    if (!details.isEmpty()) {
      causes.remove(outdated);
    }
    details.addAll(causes);
    return details;
  }

  private static boolean hasMetrics(PodSpec pod) {
    return pod.getContainers().stream()
        .flatMap(container -> container.getPorts().stream())
        .anyMatch(port -> MonitoringPlan.PORT.equals(port.getName()));
  }

  /** Checks whether a label or an annotation changes because that of the cluster does. */
  private boolean isOfCluster(ValueChange value) {
    FieldPath path = value.path();
    return path.startsWith("metadata")
        && value.before().equals(ofCluster(deployed.spec(), path))
        && value.after().equals(ofCluster(rendered.plan().spec(), path));
  }

  private static Optional<ChangeValue> ofCluster(ClusterSpec spec, FieldPath path) {
    Map<String, String> values = path.name(1).equals("labels") ? spec.labels() : spec.annotations();
    return Optional.ofNullable(values.get(path.name(2))).map(ChangeValue::of);
  }

  /** Returns the position of a cause. A diff prints only the first ones. */
  private static int rank(ValueChange value) {
    if (value.path().name(-1).equals("image")) {
      return 0;
    }
    if (value.kind() == ValueChange.Kind.FILE || value.path().startsWith("metadata")) {
      return 3;
    }
    return value.path().size() == 1 ? 1 : 2;
  }
}
