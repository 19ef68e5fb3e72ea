package dev.slipway.kubernetes.internal.call.state;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The topics and users of an update that also changes nodes. The marker of the unfinished
 * deployment stores them, so that the repeated call has the same scope.
 *
 * @param changed those that the update has changed
 * @param edited the topics, users and keys by which its calls are recognized
 * @param hasAllUsers whether it turns security on or off, or begins to delete other users
 * @param shared the principals whose shared ACLs or quotas it changes
 * @param hasDefaultReplicas whether it changes the number of brokers, or their settings for
 *     replicas
 */
public record RolloutScope(
    Entities changed,
    Entities edited,
    boolean hasAllUsers,
    Set<String> shared,
    boolean hasDefaultReplicas) {

  public static final RolloutScope NONE =
      new RolloutScope(Entities.NONE, Entities.NONE, false, Set.of(), false);

  private static final String SCOPED = "scoped";
  private static final String ALL_USERS = "all-users";
  private static final String DEFAULT_REPLICAS = "default-replicas";
  private static final String EDITED = "edited:";
  private static final String SHARED = "shared:";

  /**
   * Reads the scope in a marker; empty if a {@code deploy} or an earlier version has written it.
   */
  static Optional<RolloutScope> of(Set<String> marker) {
    return marker.contains(SCOPED)
        ? Optional.of(
            new RolloutScope(
                Entities.of(marker),
                Entities.of(Words.after(EDITED, marker)),
                marker.contains(ALL_USERS) && Words.after(SHARED, marker).isEmpty(),
                Words.after(SHARED, marker).stream()
                    .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                    .collect(Collectors.toSet()),
                marker.contains(DEFAULT_REPLICAS)))
        : Optional.empty();
  }

  /** Returns the words for the marker. */
  Set<String> words() {
    Set<String> words = changed.words();
    edited.words().forEach(word -> words.add(EDITED + word));
    words.add(SCOPED);
    // Earlier versions know no shared principals, and complete such an update for all users.
    if (hasAllUsers || !shared.isEmpty()) {
      words.add(ALL_USERS);
    }
    if (!hasAllUsers) {
      shared.forEach(
          principal -> words.add(SHARED + URLEncoder.encode(principal, StandardCharsets.UTF_8)));
    }
    if (hasDefaultReplicas) {
      words.add(DEFAULT_REPLICAS);
    }
    return words;
  }

  /** Checks whether a word of a marker is one of a scope that has no prefix. */
  static boolean isKeyword(String word) {
    return Set.of(SCOPED, ALL_USERS, DEFAULT_REPLICAS).contains(word);
  }
}
