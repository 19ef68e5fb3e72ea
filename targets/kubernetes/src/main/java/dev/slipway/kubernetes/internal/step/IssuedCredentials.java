package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The credentials that a deployment would store.
 *
 * @param changes the Secrets and Certificates that change
 * @param generated the users that get a password which Slipway generates
 * @param given the users whose Secrets get another given password, each with whether Kafka has
 *     accepted that password before
 * @param unaccepted the users whose stored passwords Kafka isn't known to have accepted
 * @param lacksCa whether the CA that signs is missing, so that a new one is generated
 */
record IssuedCredentials(
    List<ChangeItem> changes,
    Set<String> generated,
    Map<String, Boolean> given,
    Set<String> unaccepted,
    boolean lacksCa) {
  private static final IssuedCredentials NONE =
      new IssuedCredentials(List.of(), Set.of(), Map.of(), Set.of(), false);

  /** Returns the credentials of a cluster, which are compared once for all steps. */
  static IssuedCredentials of(ClusterInspection cluster) {
    return cluster.once(
        IssuedCredentials.class,
        () -> cluster.security().map(security -> security.preview(cluster.planned())).orElse(NONE));
  }

  /** Returns the users whose passwords somebody has replaced in a Secret. */
  Set<String> rotated() {
    return Stream.concat(given.keySet().stream(), unaccepted.stream()).collect(Collectors.toSet());
  }
}
