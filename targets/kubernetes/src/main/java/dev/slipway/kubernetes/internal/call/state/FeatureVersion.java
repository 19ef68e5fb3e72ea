package dev.slipway.kubernetes.internal.call.state;

import dev.slipway.core.facts.BrokerProtocol;
import java.util.Optional;
import java.util.Set;

/**
 * The version of Kafka whose features a cluster uses.
 *
 * @param isPending whether the features may not be enabled yet
 */
public record FeatureVersion(BrokerProtocol version, boolean isPending) {
  private static final String PENDING = "pending";

  /** Returns the record of features that are enabled. */
  public static FeatureVersion enabled(BrokerProtocol version) {
    return new FeatureVersion(version, false);
  }

  static Optional<FeatureVersion> of(Set<String> words) {
    return words.stream()
        .flatMap(word -> BrokerProtocol.of(word).stream())
        .findFirst()
        .map(version -> new FeatureVersion(version, words.contains(PENDING)));
  }

  Set<String> words() {
    return isPending ? Set.of(version.toString(), PENDING) : Set.of(version.toString());
  }
}
