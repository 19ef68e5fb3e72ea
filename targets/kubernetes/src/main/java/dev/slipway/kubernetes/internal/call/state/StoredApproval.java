package dev.slipway.kubernetes.internal.call.state;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The approval of a deployment that has begun. It has no secrets.
 *
 * @param digests the approvals with which calls have begun or continued the deployment
 * @param goal a digest of the specification after all stages, and of the patches
 * @param states the digests of the specifications that the state has before and after the present
 *     stage. Another one is that of another caller.
 * @param risks a digest of each approved risk
 */
public record StoredApproval(
    Set<String> digests, String goal, Set<String> states, Set<String> risks) {
  static final String DIGEST = "approval:";
  private static final String GOAL = "goal:";
  private static final String STATE = "state:";
  private static final String RISK = "risk:";

  /** Returns a copy for a stage that replaces one state with another. */
  public StoredApproval between(Optional<ClusterState> stored, ClusterState next) {
    return new StoredApproval(
        digests,
        goal,
        Stream.concat(stored.stream(), Stream.of(next))
            .map(ClusterState::digest)
            .collect(Collectors.toSet()),
        risks);
  }

  static Optional<StoredApproval> of(Set<String> words) {
    return Words.after(GOAL, words).stream()
        .findFirst()
        .map(goal ->
            new StoredApproval(
                Words.after(DIGEST, words),
                goal,
                Words.after(STATE, words),
                Words.after(RISK, words)));
  }

  Stream<String> words() {
    return Stream.of(
            digests.stream().map(DIGEST::concat),
            Stream.of(GOAL + goal),
            states.stream().map(STATE::concat),
            risks.stream().map(RISK::concat))
        .flatMap(words -> words);
  }

  /** Returns a copy with a further approval. */
  public StoredApproval with(String digest) {
    Set<String> all = new TreeSet<>(digests);
    all.add(digest);
    return new StoredApproval(all, goal, states, risks);
  }
}
