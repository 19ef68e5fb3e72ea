package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The acceptance of the changes in Kafka that a diff lists. */
public final class ListedValues implements Acceptance {

  private final Map<ValueKey, List<Delta>> listed;

  private final Map<Delta, Set<RiskCode>> risks = new HashMap<>();

  /** Creates the acceptance of some changes, whose risks have these causes. */
  public ListedValues(Collection<Delta> deltas, Map<RiskCode, List<Delta>> causes) {
    causes.forEach((code, own) ->
        own.forEach(delta -> risks.computeIfAbsent(delta, first -> new HashSet<>()).add(code)));
    this.listed = deltas.stream().collect(Collectors.groupingBy(ValueKey::of));
  }

  @Override
  public boolean covers(Effect effect) {
    return effect instanceof Effect.Value value
        && listed.getOrDefault(ValueKey.of(value.delta()), List.of()).stream()
            .anyMatch(delta -> hasSameEnd(delta, value.delta()) && hasSameRisks(delta, value));
  }

  private static boolean hasSameEnd(Delta listed, Delta written) {
    // Without its dynamic value, a broker has the listed one of its file.
    return (written.subject() instanceof Subject.Settings && written.after().isEmpty())
        || areSame(written.path(), listed.after(), written.after());
  }

  /** Checks that the value is still the listed one, or that its change has no further risk. */
  private boolean hasSameRisks(Delta listed, Effect.Value written) {
    Optional<String> before = written.delta().before();
    return before.isEmpty()
        || (listed.before().isEmpty() && !written.deletesRecords())
        || areSame(listed.path(), listed.before(), before)
        || risks.getOrDefault(listed, Set.of()).containsAll(written.risks());
  }

  private static boolean areSame(String name, Optional<String> one, Optional<String> other) {
    return (one.isPresent() && other.isPresent())
        ? SettingValues.areSame(name, one.get(), other.get())
        : one.equals(other);
  }

  /** The place of a value in Kafka. */
  private record ValueKey(Subject subject, String path) {
    static ValueKey of(Delta delta) {
      return new ValueKey(delta.subject(), delta.path());
    }
  }
}
