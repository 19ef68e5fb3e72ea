package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.ClusterAdmin.FeatureChange;
import dev.slipway.core.internal.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;

/** The finalized feature levels of a KRaft cluster (KIP-584). */
final class Features {
  /**
   * The metadata version of Kafka 3.9, the last release with only the features {@code
   * metadata.version} and {@code kraft.version}.
   */
  private static final short LAST_WITHOUT_OTHERS = 21;

  private final KafkaRequests kafka;

  Features(KafkaRequests kafka) {
    this.kafka = kafka;
  }

  /**
   * Raises the features to the levels of a new cluster, if the metadata version is lower than
   * supported. All are raised in one request, because a feature that is disabled at that time stays
   * disabled. {@code kraft.version} is left out, since a static quorum would become a dynamic one
   * that only Kafka's tools can change (KAFKA-18979).
   *
   * @param highest the level of {@code metadata.version} that is not exceeded
   * @param before an action that runs after the dry run and before the change
   */
  FeatureChange raise(short highest, Duration timeout, Runnable before) {
    FeatureMetadata now = kafka.await(kafka.admin().describeFeatures().featureMetadata());
    Map<String, Short> behind = behind(now, highest);
    if (!behind.containsKey(DefaultFeatures.METADATA)) {
      return new FeatureChange(List.of(), Optional.empty());
    }
    if (behind.getOrDefault(DefaultFeatures.METADATA, (short) 0) > LAST_WITHOUT_OTHERS
        && !seesAll()) {
      return new FeatureChange(
          List.of(),
          Optional.of(
              "some new features require kafka-clients 3.9. Deploy again with kafka-clients 3.9 or later on the class path"));
    }
    Response<Void> dryRun = raise(behind, true, timeout);
    if (dryRun.is(InvalidUpdateVersionException.class)) {
      // Before Kafka 4.4 the registration of a removed controller can't be deleted (KAFKA-20395).
      return new FeatureChange(
          List.of(),
          dryRun
              .error()
              .map(error ->
                  error.getMessage()
                      + " If that controller was removed, deploy the former number of controllers, and then the lower number again"));
    }
    dryRun.get();
    before.run();
    raise(behind, false, timeout).get();
    return new FeatureChange(
        behind.entrySet().stream().map(Map.Entry::toString).toList(), Optional.empty());
  }

  /**
   * Checks whether the client gets all features. Brokers do not send features with minimum level 0
   * to older clients (KAFKA-17011).
   */
  private static boolean seesAll() {
    try {
      Class.forName("org.apache.kafka.clients.admin.RaftVoterEndpoint");
      return true;
    } catch (ClassNotFoundException olderClients) {
      return false;
    }
  }

  private static Map<String, Short> behind(FeatureMetadata now, short highest) {
    Map<String, Short> supported = new TreeMap<>();
    now.supportedFeatures().forEach((feature, range) -> supported.put(feature, range.maxVersion()));
    supported.computeIfPresent(
        DefaultFeatures.METADATA, (feature, level) -> (short) Math.min(level, highest));
    Map<String, Short> behind = new TreeMap<>();
    DefaultFeatures.of(supported)
        .forEach((feature, level) -> {
          FinalizedVersionRange used = now.finalizedFeatures().get(feature);
          if ((used == null ? 0 : used.maxVersionLevel()) < level) {
            behind.put(feature, level);
          }
        });
    return behind;
  }

  private Response<Void> raise(Map<String, Short> levels, boolean rehearse, Duration timeout) {
    Map<String, FeatureUpdate> updates = new TreeMap<>();
    levels.forEach((feature, level) ->
        updates.put(feature, new FeatureUpdate(level, FeatureUpdate.UpgradeType.UPGRADE)));
    UpdateFeaturesOptions options =
        new UpdateFeaturesOptions().validateOnly(rehearse).timeoutMs(Deadline.toMillis(timeout));
    return Response.await(
        kafka.admin().updateFeatures(updates, options).all(), Deadline.exact(timeout));
  }

  Optional<ClusterAdmin.Versions> versions() {
    FeatureMetadata now = kafka.await(kafka.admin().describeFeatures().featureMetadata());
    return Optional.ofNullable(now.finalizedFeatures().get(DefaultFeatures.METADATA))
        .flatMap(used -> KafkaReleases.known(used.maxVersionLevel()))
        .flatMap(finalized ->
            Optional.ofNullable(now.supportedFeatures().get(DefaultFeatures.METADATA))
                .flatMap(range -> KafkaReleases.known(range.maxVersion()))
                .map(running -> new ClusterAdmin.Versions(finalized, running)));
  }
}
