package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.kubernetes.internal.call.state.UnappliedChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether the caller has asked for a change that deletes records or removes a denial. It
 * compares three values: the stored specification, the given one, and the cluster.
 *
 * <p>A call stores its specification before Kafka has it. So it also stores {@link #unapplied}, by
 * which the next call tells a value that is still to be replaced from one that was set by hand.
 */
public final class RequestedValues {

  /** The request of a call that changes no value. */
  public static final RequestedValues NONE =
      new RequestedValues(Optional::empty, SpecifiedValues.NONE, Set.of(), change -> false);

  private final Supplier<Optional<SpecifiedValues>> stored;
  private final SpecifiedValues given;
  private final Set<UnappliedChange> unfinished;
  private final Predicate<Delta> isPending;

  /**
   * Creates the request of a call.
   *
   * @param stored returns the values before the call, each time the same; empty if they are unknown
   * @param unfinished the changes that unfinished calls have stored
   * @param isPending checks for a change that the caller of an unfinished update has accepted
   */
  public RequestedValues(
      Supplier<Optional<SpecifiedValues>> stored,
      SpecifiedValues given,
      Set<UnappliedChange> unfinished,
      Predicate<Delta> isPending) {
    this.stored = stored;
    this.given = given;
    this.unfinished = unfinished;
    this.isPending = isPending;
  }

  /**
   * Checks whether the caller has asked for a change of a retention or a cleanup policy.
   *
   * @param change has the effective value before, and the new one unless it is deleted
   */
  public boolean has(Delta change) {
    String present = change.before().orElse("");
    return SettingKey.of(change)
        .filter(key ->
            changes(key)
                || unfinished.contains(replacement(key, present))
                || (change.after().isEmpty() && isFormerDefault(key.ofBrokers(), present))
                || isPending.test(change))
        .isPresent();
  }

  /**
   * Checks for a default that the caller changes. A topic may have got it as its own value
   * meanwhile.
   */
  private boolean isFormerDefault(SettingKey key, String value) {
    return unfinished.contains(replacement(key, value))
        || (changes(key)
            && SettingValues.areSame(key.name(), value, stored.get().orElseThrow().effective(key)));
  }

  /** Checks whether the caller has asked for the removal of a DENY ACL. */
  public boolean removes(AclPlan denial) {
    String digest = SpecifiedValues.digest(denial);
    return unfinished.contains(new UnappliedChange.Denial(digest))
        || stored.get().filter(former -> former.denials().contains(digest)).isPresent();
  }

  private boolean changes(SettingKey key) {
    return stored.get().filter(former -> !former.own(key).equals(given.own(key))).isPresent();
  }

  private UnappliedChange replacement(SettingKey key, String present) {
    return new UnappliedChange.Value(
        key.toStored(), key.canonical(present), key.canonical(given.effective(key)));
  }

  /**
   * Returns each requested change that deletes records, and each removed denial.
   *
   * @param listed further changes, with the values that the cluster has
   * @param made the changes that Kafka has got already, which are left out
   */
  public Set<UnappliedChange> unapplied(Collection<Delta> listed, Collection<Delta> made) {
    List<Map.Entry<SettingKey, String>> replaced = new ArrayList<>();
    for (UnappliedChange change : unfinished) {
      if (change instanceof UnappliedChange.Value value) {
        SettingKey.of(value.setting())
            .filter(key -> changes(key) || value.equals(replacement(key, value.before())))
            .ifPresent(key -> replaced.add(Map.entry(key, value.before())));
      }
    }
    stored
        .get()
        .ifPresent(former ->
            Stream.concat(former.keys().stream(), given.keys().stream())
                .filter(this::changes)
                .forEach(key -> replaced.add(Map.entry(key, former.effective(key)))));
    listed.forEach(change ->
        SettingKey.of(change)
            .flatMap(key -> change.before().map(value -> Map.entry(key, value)))
            .ifPresent(replaced::add));
    Set<SettingKey> done =
        made.stream().flatMap(change -> SettingKey.of(change).stream()).collect(Collectors.toSet());
    Set<UnappliedChange> unapplied = new HashSet<>(removedDenials());
    for (Map.Entry<SettingKey, String> value : replaced) {
      SettingKey key = value.getKey();
      if (!done.contains(key)
          && Retentions.isStricter(key.name(), given.effective(key), value.getValue())) {
        unapplied.add(replacement(key, value.getValue()));
      }
    }
    return unapplied;
  }

  /** Returns the denials that this call or an unfinished one removes. */
  public Set<UnappliedChange> removedDenials() {
    return Stream.concat(
            unfinished.stream(),
            stored.get().stream()
                .flatMap(former -> former.denials().stream())
                .map(UnappliedChange.Denial::new))
        .filter(change ->
            change instanceof UnappliedChange.Denial denial
                && !given.denials().contains(denial.digest()))
        .collect(Collectors.toSet());
  }
}
