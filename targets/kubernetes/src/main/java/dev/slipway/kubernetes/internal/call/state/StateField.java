package dev.slipway.kubernetes.internal.call.state;

import dev.slipway.core.internal.user.RemovedCertificate;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A value in the state of a cluster that isn't part of its specification. Each is stored as the
 * words of one annotation.
 *
 * @param <T> the type of the value
 */
public final class StateField<T> {
  /** The dynamic broker settings that still have to be deleted. */
  public static final StateField<Set<String>> REMOVED_SETTINGS =
      names("slipway.dev/settings-to-forget");

  /**
   * The sizes of the ZooKeeper ensemble with which running servers may be configured. There are
   * several while servers are added or removed.
   */
  public static final StateField<Set<Integer>> SERVERS = numbers("slipway.dev/zookeeper-servers");

  /** The topics whose replication was throttled while their partitions moved. */
  public static final StateField<Set<String>> THROTTLED = names("slipway.dev/throttled-topics");

  /** The ids of brokers that have stopped, or are about to, and that Kafka may still use. */
  public static final StateField<Set<Integer>> LEAVING = numbers("slipway.dev/leaving-brokers");

  /** The partitions that move off these brokers, each as its name and its new brokers. */
  public static final StateField<Set<String>> DRAIN_MOVES = names("slipway.dev/drain-moves");

  /** The partitions that have a second replica while brokers restart. */
  public static final StateField<Set<SecondCopy>> SECOND_COPIES =
      elements("slipway.dev/second-copies", SecondCopy::of, SecondCopy::word);

  /**
   * A marker that topics may still have only one replica, because the cluster had only one broker.
   */
  public static final StateField<Boolean> FROM_ONE_BROKER =
      flag("slipway.dev/grown-from-one-broker");

  /**
   * A marker that the only ZooKeeper server or controller restarts without its data, so that all
   * brokers have to restart, too.
   */
  public static final StateField<Boolean> METADATA_LOST = flag("slipway.dev/metadata-lost");

  /** A marker that a migration to KRaft is finalized, so that ZooKeeper may be gone. */
  public static final StateField<Boolean> MIGRATED = flag("slipway.dev/migrated-to-kraft");

  /** A marker that the volumes of the controllers stay in a rollback, since ZooKeeper differed. */
  public static final StateField<Boolean> STORES_DIFFERED = flag("slipway.dev/stores-differed");

  /**
   * A marker that brokers in KRaft mode have lost their controllers in a rollback, so that all have
   * to restart at once.
   */
  public static final StateField<Boolean> WITHOUT_CONTROLLERS =
      flag("slipway.dev/brokers-without-controllers");

  /** The topics that got more replicas when brokers were added. */
  public static final StateField<Set<String>> ADDED_REPLICAS = names("slipway.dev/added-replicas");

  /** The topic settings that still have to be deleted. */
  public static final StateField<Set<TopicSetting>> TOPIC_SETTINGS =
      elements("slipway.dev/topic-settings-to-forget", TopicSetting::of, TopicSetting::word);

  /** The stored changes that delete records or remove a denial, and that Kafka may still lack. */
  public static final StateField<Set<UnappliedChange>> REQUESTED =
      new StateField<>("slipway.dev/requested-values", UnappliedChange::of, UnappliedChange::words);

  /** A marker that an upgrade or a migration is held before its finalization. */
  public static final StateField<Boolean> HELD = flag("slipway.dev/held");

  /** The principals of users that a specification has had, and whose ACLs may still exist. */
  public static final StateField<Set<String>> PRINCIPALS = names("slipway.dev/principals");

  /** The certificates of removed users that may still be valid. */
  public static final StateField<Set<RemovedCertificate>> REMOVED_CERTIFICATES =
      elements(
          "slipway.dev/removed-certificates", RemovedCertificate::of, RemovedCertificate::word);

  /** The deployment that has begun its changes, and hasn't completed them. */
  public static final StateField<Optional<Unfinished>> UNFINISHED =
      optional("slipway.dev/unfinished", Unfinished::of, Unfinished::words);

  /** The restart without a change that has begun, and isn't finished. */
  public static final StateField<Optional<RestartRequest>> RESTART =
      optional("slipway.dev/unfinished-restart", RestartRequest::of, RestartRequest::words);

  /** The topics and users that an update has stored, but may not have applied. */
  public static final StateField<PendingUpdate> PENDING =
      new StateField<>("slipway.dev/pending-update", PendingUpdate::of, PendingUpdate::words);

  /** The differences between a stored stage and the last stage of its deployment. */
  public static final StateField<Set<StageDifference>> LAST_STAGE =
      elements("slipway.dev/last-stage", StageDifference::of, StageDifference::word);

  /** The failure of an unfinished change. */
  public static final StateField<Optional<LastFailure>> FAILURE =
      optional("slipway.dev/last-failure", LastFailure::of, LastFailure::words);

  /** The keyed digests of the passwords that Kafka has accepted. */
  public static final StateField<Set<String>> PASSWORDS = names("slipway.dev/accepted-passwords");

  /** The StatefulSets whose nodes move to other volumes, each with the storage of these. */
  public static final StateField<Set<VolumeGoal>> MOVING_VOLUMES =
      elements("slipway.dev/moving-volumes", VolumeGoal::of, VolumeGoal::word);

  /** The uid of the claim that a move to other volumes deletes, or has deleted last. */
  public static final StateField<Set<String>> GIVEN_UP_CLAIM = names("slipway.dev/given-up-claim");

  /** The version of Kafka whose features the cluster uses. */
  public static final StateField<Optional<FeatureVersion>> FEATURES =
      optional("slipway.dev/features-of", FeatureVersion::of, FeatureVersion::words);

  private final String annotation;
  private final Function<Set<String>, T> decoder;
  private final Function<T, Set<String>> encoder;

  private StateField(
      String annotation, Function<Set<String>, T> decoder, Function<T, Set<String>> encoder) {
    this.annotation = annotation;
    this.decoder = decoder;
    this.encoder = encoder;
  }

  private static StateField<Set<String>> names(String annotation) {
    return new StateField<>(annotation, words -> words, names -> names);
  }

  private static StateField<Boolean> flag(String annotation) {
    return new StateField<>(
        annotation, words -> !words.isEmpty(), isSet -> isSet ? Set.of("true") : Set.of());
  }

  private static StateField<Set<Integer>> numbers(String annotation) {
    return elements(annotation, word -> Optional.of(Integer.valueOf(word)), String::valueOf);
  }

  /** Returns a field with one word for each element. A word of an unknown form is left out. */
  private static <E> StateField<Set<E>> elements(
      String annotation, Function<String, Optional<E>> decoder, Function<E, String> encoder) {
    return new StateField<>(
        annotation,
        words ->
            words.stream()
                .map(decoder)
                .flatMap(Optional::stream)
                .collect(Collectors.toUnmodifiableSet()),
        elements -> elements.stream().map(encoder).collect(Collectors.toSet()));
  }

  private static <V> StateField<Optional<V>> optional(
      String annotation,
      Function<Set<String>, Optional<V>> decoder,
      Function<V, Set<String>> encoder) {
    return new StateField<>(
        annotation,
        words -> words.isEmpty() ? Optional.empty() : decoder.apply(words),
        value -> value.map(encoder).orElse(Set.of()));
  }

  String annotation() {
    return annotation;
  }

  T decode(Set<String> words) {
    return decoder.apply(words);
  }

  Set<String> encode(T value) {
    return encoder.apply(value);
  }
}
