package dev.slipway.kubernetes.internal.call.changeset;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.change.detail.RiskDetails;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A risk with the changes that cause it.
 *
 * @param arguments the names in the text of the code
 * @param names what the text lists, unless {@linkplain RiskCode#listsCauses it lists the causes}
 * @param deltas the changed values that cause the risk; not masked
 * @param changes the changes of objects and nodes that cause the risk
 */
public record ChangeRisk(
    RiskCode code,
    List<String> arguments,
    List<String> names,
    List<Delta> deltas,
    List<ChangeItem> changes) {
  /** Creates the risk of changed values. */
  public static ChangeRisk ofDeltas(RiskCode code, List<Delta> deltas, Object... arguments) {
    return new ChangeRisk(code, texts(arguments), List.of(), List.copyOf(deltas), List.of());
  }

  /** Creates the risk of changed objects or nodes. */
  public static ChangeRisk ofChanges(RiskCode code, List<ChangeItem> changes, Object... arguments) {
    return new ChangeRisk(code, texts(arguments), List.of(), List.of(), List.copyOf(changes));
  }

  private static List<String> texts(Object[] arguments) {
    return Stream.of(arguments).map(String::valueOf).toList();
  }

  /** Returns a copy whose text lists these names. */
  public ChangeRisk naming(List<String> listed) {
    return new ChangeRisk(code, arguments, List.copyOf(listed), deltas, changes);
  }

  /** Returns a copy with only some of the changed values. */
  public ChangeRisk of(List<Delta> some) {
    return new ChangeRisk(code, arguments, names, List.copyOf(some), changes);
  }

  public Risk.Kind kind() {
    return code.kind();
  }

  /** Returns the public record. */
  public Risk toRisk() {
    return new Risk(kind(), details().text());
  }

  RiskDetails details() {
    List<String> parts =
        code.listsCauses()
            ? Stream.concat(
                    deltas.stream().map(ChangeRisk::text),
                    changes.stream().map(change -> change.subject().text()))
                .toList()
            : names;
    return new RiskDetails(code.consequence().formatted(arguments.toArray()), parts);
  }

  private static String text(Delta delta) {
    if (delta.subject() instanceof Subject.Acl entry) {
      return entry.acl().user() + " (" + delta.after().or(delta::before).orElseThrow() + ")";
    }
    if (delta.subject() instanceof Subject.Options) {
      return delta.path();
    }
    ValueChange value = ValueChange.of(delta);
    String name = delta.subject().name();
    return (name.isEmpty() ? "" : name + " ")
        + (delta.path().equals(Subject.Topic.PARTITIONS) ? value.values() : value.full());
  }

  /** Returns the text of the public record, which has no secrets. */
  @Override
  public String toString() {
    return toRisk().toString();
  }

  /** Returns the risk of the added ACLs that a finished change had created, if there are any. */
  public static List<ChangeRisk> ofRestoredAcls(List<Delta> deltas, Predicate<AclPlan> wasCreated) {
    List<Delta> restored =
        deltas.stream()
            .filter(delta ->
                delta.after().isPresent()
                    && delta.subject() instanceof Subject.Acl entry
                    && wasCreated.test(entry.acl()))
            .toList();
    return restored.isEmpty() ? List.of() : List.of(ofDeltas(RiskCode.RESTORED_ACLS, restored));
  }
}
