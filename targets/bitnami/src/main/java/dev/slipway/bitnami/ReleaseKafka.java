package dev.slipway.bitnami;

import dev.slipway.admin.internal.client.KafkaReleases;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.protocol.BrokerQuestion;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.RequestRefusedException;
import dev.slipway.kubernetes.internal.forward.BrokerForwarder;
import dev.slipway.kubernetes.internal.forward.PlainForwarder;
import dev.slipway.kubernetes.internal.forward.PodPort;
import dev.slipway.kubernetes.internal.forward.stream.Dialer;
import dev.slipway.verify.internal.existing.Omissions;
import dev.slipway.verify.internal.existing.Responses;
import dev.slipway.verify.internal.existing.TopicSpecs;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The state of a release as its brokers report it.
 *
 * @param release the release of the running program, such as {@code 3.9}; empty if it is unknown
 * @param ids the id of each registered broker, by the name of its pod
 * @param settings the settings of each broker, by the name of its pod
 * @param voters the ids of the controllers; none with ZooKeeper
 * @param laggingVoters the ids of the controllers that don't follow the leader
 * @param hasDynamicQuorum whether controllers can join and leave
 * @param internalReplicas the fewest replicas of a partition in each of Kafka's own topics
 * @param topics the topics of applications
 */
record ReleaseKafka(
    String clusterId,
    Optional<String> release,
    Map<String, Integer> ids,
    Map<String, BrokerSettings> settings,
    List<Integer> voters,
    List<Integer> laggingVoters,
    boolean hasDynamicQuorum,
    Map<String, Integer> internalReplicas,
    List<TopicSpec> topics) {
  private static final Duration RESPONSE = Duration.ofSeconds(60);

  private static final Duration MAX_VOTER_LAG = Duration.ofSeconds(30);

  private static final int MAX_NAMES = 10;

  /**
   * Reads the state through the listener between brokers; empty if that fails, which is reported.
   */
  static Optional<ReleaseKafka> read(
      Dialer dialer,
      ChartNodes brokers,
      ChartListeners listeners,
      ListenerSecurity login,
      ReleaseFindings findings) {
    int port = listeners.port(listeners.internal());
    try {
      Map<String, Integer> ids = new TreeMap<>();
      try (PlainForwarder first =
          PlainForwarder.open(new PodPort(brokers.names().get(0), port), dialer)) {
        BrokerQuestion.advertised(first.endpoint(), login, RESPONSE)
            .forEach((id, address) -> ids.put(address.host().replaceFirst("\\..*", ""), id));
      }
      if (!ids.keySet().containsAll(brokers.names())) {
        findings.refuse(
            brokers.place() + ", registered brokers",
            ids.keySet(),
            "Each of "
                + ShortList.of(brokers.names(), MAX_NAMES)
                + " must be registered in Kafka under the name of its pod, but Slipway found {value}.",
            "wait until all brokers serve; they must advertise the hosts that the chart gives them");
        return Optional.empty();
      }
      Map<Integer, PodPort> pods =
          ids.entrySet().stream()
              .collect(
                  Collectors.toMap(
                      Map.Entry::getValue, broker -> new PodPort(broker.getKey(), port)));
      try (BrokerForwarder forwarder =
          BrokerForwarder.open(listeners.internal(), login, pods, dialer)) {
        return Optional.of(read(forwarder.door().clientSettings(), ids, brokers, findings));
      }
    } catch (IOException
        | RequestRefusedException
        | BrokersUnavailableException
        | NotReadyException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw new NotReadyException(
            FailureCode.INTERRUPTED,
            "reading the brokers of the release was interrupted; nothing was changed",
            List.of(),
            e);
      }
      findings.refuse(
          brokers.place() + ", listener " + listeners.internal(),
          String.valueOf(e.getMessage()),
          "The brokers didn't respond when Slipway connected as the inter-broker user ({value}).",
          "check that the account may forward ports, and that the Secret has the passwords of the running pods");
      return Optional.empty();
    }
  }

  private static ReleaseKafka read(
      Map<String, String> client,
      Map<String, Integer> ids,
      ChartNodes brokers,
      ReleaseFindings findings) {
    boolean usesKraft = brokers.hasRole("broker");
    Map<String, Object> config = new HashMap<>(client);
    config.put("default.api.timeout.ms", Deadline.toMillis(RESPONSE));
    try (KafkaRequests kafka = KafkaRequests.open(config).eachWithin(WaitLimit.exact(RESPONSE))) {
      Map<String, BrokerSettings> settings = new TreeMap<>();
      Map<ConfigResource, Config> configs =
          kafka.await(
              kafka
                  .admin()
                  .describeConfigs(
                      ids.values().stream().map(ReleaseKafka::broker).toList(),
                      new DescribeConfigsOptions().includeSynonyms(true))
                  .all());
      ids.forEach((pod, id) ->
          settings.put(
              pod,
              BrokerSettings.of(
                  Objects.requireNonNull(configs.get(broker(id))), brokers.settings())));
      List<QuorumInfo.ReplicaState> voters =
          usesKraft
              ? kafka.await(kafka.admin().describeMetadataQuorum().quorumInfo()).voters()
              : List.of();
      FeatureMetadata features = kafka.await(kafka.admin().describeFeatures().featureMetadata());
      FinalizedVersionRange quorum = features.finalizedFeatures().get("kraft.version");
      boolean isDynamic = usesKraft && quorum != null && quorum.maxVersionLevel() > 0;
      Responses responses = new Responses();
      Omissions omissions = new Omissions();
      TopicReader reader = new TopicReader(kafka);
      List<TopicSpec> topics = new TopicSpecs(reader, responses, omissions).read(reader.names());
      responses.failures().forEach(findings::omit);
      omissions.ranked().forEach(findings::omit);
      return new ReleaseKafka(
          kafka.await(kafka.admin().describeCluster().clusterId()),
          release(features, configs.values().iterator().next()),
          ids,
          settings,
          voters.stream().map(QuorumInfo.ReplicaState::replicaId).sorted().toList(),
          lagging(
              voters.stream()
                  .collect(
                      Collectors.toMap(
                          QuorumInfo.ReplicaState::replicaId,
                          voter -> voter.lastCaughtUpTimestamp().orElse(0),
                          Math::max))),
          isDynamic,
          replicas(reader, findings),
          topics);
    }
  }

  /**
   * Returns the release by the last metadata version that it supports, or by its default protocol.
   */
  private static Optional<String> release(FeatureMetadata features, Config settings) {
    SupportedVersionRange supported = features.supportedFeatures().get("metadata.version");
    if (supported != null) {
      return KafkaReleases.ofLevel(supported.maxVersion());
    }
    return Stream.ofNullable(settings.get(ProtocolSetting.NAME))
        .flatMap(entry -> entry.synonyms().stream())
        .filter(synonym -> synonym.source() == ConfigEntry.ConfigSource.DEFAULT_CONFIG)
        .map(synonym -> KafkaReleases.ofProtocol(synonym.value()))
        .findFirst();
  }

  /** Returns the lagging voters, by the time at which each had last caught up. */
  static List<Integer> lagging(Map<Integer, Long> caughtUp) {
    long ofLeader = caughtUp.values().stream().reduce(0L, Math::max);
    return caughtUp.entrySet().stream()
        .filter(voter -> ofLeader - voter.getValue() > MAX_VOTER_LAG.toMillis())
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  private static ConfigResource broker(int id) {
    return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id));
  }

  /**
   * Reports the partitions that a restart would endanger, and returns the replicas of Kafka's own
   * topics.
   */
  private static Map<String, Integer> replicas(TopicReader reader, ReleaseFindings findings) {
    Map<String, Integer> internal = new TreeMap<>();
    List<String> behind = new ArrayList<>();
    reader
        .partitions()
        .forEach((key, partition) -> {
          if (partition.isr().size() < partition.replicas().size()
              || TopicReader.leader(partition) < 0) {
            behind.add(key.toString());
          }
          if (PartitionReplicas.OF_KAFKA.containsKey(key.topic())) {
            internal.merge(key.topic(), partition.replicas().size(), Math::min);
          }
        });
    if (!behind.isEmpty()) {
      findings.refuse(
          "partitions that aren't in sync",
          ShortList.of(behind.stream().sorted().toList(), MAX_NAMES),
          "A takeover restarts the brokers, so it needs all replicas of {value} in sync.",
          "wait until their replicas have caught up, or move them off brokers that are gone");
    }
    List<String> moving = reader.moves().keySet().stream().map(Object::toString).sorted().toList();
    if (!moving.isEmpty()) {
      findings.refuse(
          "partitions that are being moved",
          ShortList.of(moving, MAX_NAMES),
          "A takeover can't start during the reassignment of {value}.",
          "wait for the end of the reassignment");
    }
    return internal;
  }
}
