package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.PatchOperation;
import dev.slipway.core.model.PatchSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.internal.render.patch.ObjectPatcher;
import dev.slipway.kubernetes.internal.render.patch.PatchException;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Applies the patches of a specification to its rendered objects. What can't be applied is skipped,
 * and is an error of the final plan.
 */
final class SpecPatches {
  private static final int MAX_NAMES = 20;

  private final ClusterPlan plan;
  private final KubernetesSerialization serialization;
  private final List<HasMetadata> objects;
  private final Set<Problem> problems = new LinkedHashSet<>();

  private SpecPatches(
      ClusterPlan plan, List<HasMetadata> rendered, KubernetesSerialization serialization) {
    this.plan = plan;
    this.serialization = serialization;
    this.objects = new ArrayList<>(rendered);
  }

  /**
   * Returns the objects in their order, with copies in place of the patched ones.
   *
   * @param isFinal false for a stage, which may lack objects and fields of the final plan
   */
  static List<HasMetadata> apply(
      ClusterPlan plan,
      List<HasMetadata> rendered,
      KubernetesSerialization serialization,
      boolean isFinal) {
    SpecPatches result = new SpecPatches(plan, rendered, serialization);
    List<PatchSpec> patches = plan.spec().patches();
    for (int i = 0; i < patches.size(); i++) {
      result.apply("patches[" + i + "]", patches.get(i));
    }
    if (isFinal && !result.problems.isEmpty()) {
      throw new InvalidPlanException(plan.name(), plan.target(), List.copyOf(result.problems));
    }
    return result.objects;
  }

  private void apply(String place, PatchSpec patch) {
    String named = PrintableText.of(patch.kind()) + " " + PrintableText.of(patch.name());
    List<HasMetadata> matching =
        objects.stream()
            .filter(object -> object.getKind().equals(patch.kind()))
            .filter(object -> object.getMetadata().getName().equals(patch.name()))
            .toList();
    if (patch.kind().equals("Secret")) {
      report(
          place,
          named,
          "A patch can't change a Secret, since patches are stored in plain text.",
          "remove the patch, and mount a Secret of your own");
    } else if (matching.isEmpty()) {
      report(place, named, "The cluster has no " + named + ".", alternatives(patch));
    } else if (matching.stream().anyMatch(this::isState)) {
      report(
          place,
          named,
          "A patch can't change " + named + ", which stores the state of the cluster.",
          "remove the patch");
    } else {
      matching.forEach(
          object -> objects.set(objects.indexOf(object), patched(place, patch, object)));
    }
  }

  private HasMetadata patched(String place, PatchSpec patch, HasMetadata object) {
    ObjectPatcher patcher = new ObjectPatcher(object, variablesOf(patch.name()), serialization);
    for (int i = 0; i < patch.operations().size(); i++) {
      PatchOperation operation = patch.operations().get(i);
      try {
        patcher.apply(operation);
      } catch (PatchException e) {
        report(
            place + ".operations[" + i + "]",
            operation.op() + " " + PrintableText.of(operation.path()),
            e.reason(),
            e.fix());
        if (operation.op() == PatchOperation.Op.TEST) {
          break;
        }
      }
    }
    return patcher.result();
  }

  private Set<String> variablesOf(String workload) {
    return plan.workloads().stream()
        .filter(nodes -> nodes.name().equals(workload))
        .flatMap(nodes -> nodes.spec().pod().environment().keySet().stream())
        .collect(Collectors.toSet());
  }

  private boolean isState(HasMetadata object) {
    return object instanceof ConfigMap
        && (object.getMetadata().getName().equals(OwnerObject.name(plan.name()))
            || AliasTrace.namespace(plan.name(), object).isPresent());
  }

  private String alternatives(PatchSpec patch) {
    List<HasMetadata> patchable =
        objects.stream()
            .filter(object -> !object.getKind().equals("Secret") && !isState(object))
            .toList();
    List<String> names =
        patchable.stream()
            .filter(object -> object.getKind().equals(patch.kind()))
            .map(object -> object.getMetadata().getName())
            .distinct()
            .sorted()
            .toList();
    List<String> kinds = patchable.stream().map(HasMetadata::getKind).distinct().sorted().toList();
    return "remove the patch, or use one of these "
        + (names.isEmpty()
            ? "kinds: " + ShortList.of(kinds, MAX_NAMES)
            : "names: " + ShortList.of(names, MAX_NAMES));
  }

  private void report(String place, String value, String reason, String fix) {
    problems.add(new Problem(ProblemCode.PATCH_INVALID, Severity.ERROR, place, value, reason, fix));
  }
}
