package dev.slipway.kubernetes.internal.call.state;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A deployment that has begun its changes, and hasn't completed them.
 *
 * @param id identifies the stage that has written this value
 * @param finalizes whether it is an update whose caller has asked for the finalization
 * @param scope the scope of an update; empty if it has all topics and users
 * @param values a digest of each value that differs from the last finished change; empty for a new
 *     cluster, and if an earlier version has begun the deployment
 * @param approval the approval with which its remaining changes may be made
 */
public record Unfinished(
    String id,
    boolean finalizes,
    Optional<RolloutScope> scope,
    Optional<Set<String>> values,
    Optional<StoredApproval> approval) {
  /** Stands for every value, if none of them is known to be finished. */
  public static final String ALL_VALUES = "all";

  static final String VALUES = "values:";
  private static final String OF_UPDATE = "update-";
  private static final String FINALIZE = "finalize";
  private static final String APPLIED_WITH_STATE = "new";
  private static final String OF_NEW_CLUSTER = "true";

  /**
   * Returns the value for a cluster that has had no state.
   *
   * @param isStored whether the state exists by now. The value then differs, so that writing it
   *     changes its field manager.
   */
  public static Unfinished ofNewCluster(boolean isStored, Optional<StoredApproval> approval) {
    return new Unfinished(
        isStored ? OF_NEW_CLUSTER : APPLIED_WITH_STATE,
        false,
        Optional.empty(),
        Optional.empty(),
        approval);
  }

  /** Returns the value for a stage of {@code deploy} or {@code deployApproved}. */
  public static Unfinished ofDeployment(
      String id, Set<String> values, Optional<StoredApproval> approval) {
    return new Unfinished(id, false, Optional.empty(), Optional.of(values), approval);
  }

  /** Returns the value for a stage of an update. */
  public static Unfinished ofUpdate(
      String id, boolean finalizes, Optional<RolloutScope> scope, Set<String> values) {
    return new Unfinished(OF_UPDATE + id, finalizes, scope, Optional.of(values), Optional.empty());
  }

  public boolean isUpdate() {
    return id.startsWith(OF_UPDATE);
  }

  /** Checks whether no change of this cluster has finished yet. */
  public boolean isOfNewCluster() {
    return id.equals(APPLIED_WITH_STATE) || id.equals(OF_NEW_CLUSTER);
  }

  /** Checks whether the cluster has nothing of a finished change, also after repeated attempts. */
  public boolean isFirst() {
    return isOfNewCluster() || values.filter(some -> some.contains(ALL_VALUES)).isPresent();
  }

  static Optional<Unfinished> of(Set<String> words) {
    String id =
        words.stream()
            .filter(word ->
                !word.contains(":") && !word.equals(FINALIZE) && !RolloutScope.isKeyword(word))
            .min(Comparator.naturalOrder())
            .orElse("unknown");
    return Optional.of(
        new Unfinished(
            id,
            words.contains(FINALIZE),
            RolloutScope.of(words),
            Words.after(VALUES, words).stream().findFirst().map(Words::split),
            StoredApproval.of(words)));
  }

  Set<String> words() {
    Set<String> words = new TreeSet<>(scope.map(RolloutScope::words).orElse(Set.of()));
    words.add(id);
    if (finalizes) {
      words.add(FINALIZE);
    }
    values.ifPresent(digests -> words.add(VALUES + Words.join(digests)));
    approval.stream().flatMap(StoredApproval::words).forEach(words::add);
    return words;
  }
}
