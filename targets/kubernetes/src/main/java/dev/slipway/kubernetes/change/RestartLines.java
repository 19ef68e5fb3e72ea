package dev.slipway.kubernetes.change;

import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.Essentials;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Renders one line for the pods of a step that restart for the same reasons. */
final class RestartLines {
  private static final int MAX_NAMED_PODS = 2;

  private RestartLines() {}

  static Stream<String> of(Step step, ChangeLines renderer) {
    return ChangeLines.groups(ChangeLine.of(step).stream(), RestartLines::withoutValues)
        .map(pods -> line(pods, renderer));
  }

  private static List<Cause> withoutValues(ChangeLine pod) {
    return pod.causes().stream().map(RestartLines::withoutValues).toList();
  }

  private static Cause withoutValues(Cause cause) {
    if (!(cause instanceof ValueChange value) || Essentials.concernsAccess(value.path())) {
      return cause;
    }
    return (value.after().isEmpty() ? ChangeReason.REMOVED_SETTING : ChangeReason.OTHER_VALUES)
        .of(value.path());
  }

  private static String line(List<ChangeLine> pods, ChangeLines renderer) {
    ChangeLine first = pods.get(0);
    // Brokers restart together if their only controller or ZooKeeper server loses its data.
    boolean isRolling = pods.size() > 1 && !first.details().has(ChangeReason.METADATA_LOST);
    return renderer.withCauses(
        "Restart "
            + (pods.size() > MAX_NAMED_PODS
                ? pods.size() + " " + noun(first.subject())
                : pods.stream()
                    .map(pod -> pod.change().object())
                    .collect(Collectors.joining(" and ")))
            + (isRolling ? ", one at a time" : ""),
        commonCauses(pods));
  }

  /** Returns the causes of some pods, without those values that differ between the pods. */
  private static List<Cause> commonCauses(List<ChangeLine> pods) {
    List<Cause> first = pods.get(0).causes();
    return IntStream.range(0, first.size())
        .mapToObj(index ->
            pods.stream().allMatch(pod -> pod.causes().get(index).equals(first.get(index)))
                ? first.get(index)
                : withoutValues(first.get(index)))
        .toList();
  }

  private static String noun(ChangeSubject subject) {
    return subject instanceof ChangeSubject.Node node ? noun(node.role()) : "pods";
  }

  private static String noun(NodeRole role) {
    return switch (role) {
      case BROKER -> "brokers";
      case CONTROLLER -> "controllers";
      case ZOOKEEPER -> "ZooKeeper servers";
    };
  }
}
