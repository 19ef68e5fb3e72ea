package dev.slipway.bitnami;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.probe.BrokerQuestion;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.replica.PartitionReplicas;
import dev.slipway.kubernetes.internal.forward.BrokerForwarder;
import dev.slipway.kubernetes.internal.forward.PlainForwarder;
import dev.slipway.kubernetes.internal.forward.PodPort;
import dev.slipway.kubernetes.internal.stream.Dialer;
import dev.slipway.verify.KafkaClients;
import dev.slipway.verify.internal.existing.KafkaReleases;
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
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * The state of a release as its brokers report it.
 *
 * @param release the release of the running program, such as {@code 3.9}; empty if it is unknown
 * @param ids the id of each registered broker, by the name of its pod
 * @param settings the settings of each broker, by the name of its pod
 * @param voters the ids of the controllers; none with ZooKeeper
 * @param hasDynamicQuorum whether controllers can join and leave
 * @param internalReplicas the fewest replicas of a partition in each of Kafka's own topics
 * @param topics the topics of applications
 */
record RunningKafka(
    String clusterId,
    Optional<String> release,
    Map<String, Integer> ids,
    Map<String, BrokerSettings> settings,
    List<Integer> voters,
    boolean hasDynamicQuorum,
    Map<String, Integer> internalReplicas,
    List<TopicSpec> topics) {
  private static final Duration RESPONSE = Duration.ofSeconds(60);
  private static final int TOPICS_IN_REQUEST = 500;
  private static final int MOST_NAMES = 10;

  /**
   * Reads the state through the listener between brokers; empty if that fails, which is reported.
   */
  static Optional<RunningKafka> read(
      Dialer dialer, ChartNodes brokers, int port, ListenerSecurity login, Findings findings) {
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
            "each of " + brokers.names() + " under the name of its pod",
            "wait until all brokers serve; they must advertise the hosts that the chart gives them");
        return Optional.empty();
      }
      Map<Integer, PodPort> pods =
          ids.entrySet().stream()
              .collect(
                  Collectors.toMap(
                      Map.Entry::getValue, broker -> new PodPort(broker.getKey(), port)));
      try (BrokerForwarder forwarder =
          BrokerForwarder.open(ChartListeners.INTERNAL, login, pods, dialer)) {
        return Optional.of(read(forwarder.door().clientSettings(), ids, brokers, findings));
      }
    } catch (IOException | ExecutionException | NotReadyException e) {
      findings.refuse(
          brokers.place() + ", listener INTERNAL",
          String.valueOf(e.getMessage()),
          "a response to Slipway as the user of the brokers",
          "check that the account may forward ports, and that the Secret has the passwords of the running pods");
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw interrupted(e);
    }
  }

  private static NotReadyException interrupted(InterruptedException e) {
    return new NotReadyException(
        FailureCode.INTERRUPTED,
        "reading the brokers of the release was interrupted; nothing was changed",
        List.of(),
        e);
  }

  private static RunningKafka read(
      Map<String, String> client, Map<String, Integer> ids, ChartNodes brokers, Findings findings)
      throws ExecutionException, InterruptedException {
    boolean usesKraft = brokers.hasRole("broker");
    Map<String, Object> config = new HashMap<>(client);
    config.put("default.api.timeout.ms", TimeLimit.millis(RESPONSE));
    Admin admin = KafkaClients.making(() -> Admin.create(config));
    try {
      Map<String, BrokerSettings> settings = new TreeMap<>();
      Map<ConfigResource, Config> configs =
          admin
              .describeConfigs(
                  ids.values().stream().map(RunningKafka::broker).toList(),
                  new DescribeConfigsOptions().includeSynonyms(true))
              .all()
              .get();
      ids.forEach(
          (pod, id) ->
              settings.put(
                  pod,
                  BrokerSettings.of(
                      Objects.requireNonNull(configs.get(broker(id))), brokers.settings())));
      List<Integer> voters =
          usesKraft
              ? admin.describeMetadataQuorum().quorumInfo().get().voters().stream()
                  .map(QuorumInfo.ReplicaState::replicaId)
                  .sorted()
                  .toList()
              : List.of();
      FeatureMetadata features = admin.describeFeatures().featureMetadata().get();
      FinalizedVersionRange quorum = features.finalizedFeatures().get("kraft.version");
      boolean isDynamic = usesKraft && quorum != null && quorum.maxVersionLevel() > 0;
      Responses responses = new Responses(RunningKafka::interrupted);
      Omissions omissions = new Omissions();
      List<TopicSpec> topics =
          new TopicSpecs(admin, responses, omissions).read(admin.listTopics().names().get());
      responses.failures().forEach(findings::omit);
      omissions.lines().forEach(findings::omit);
      return new RunningKafka(
          admin.describeCluster().clusterId().get(),
          release(features, configs.values().iterator().next()),
          ids,
          settings,
          voters,
          isDynamic,
          replicas(admin, findings),
          topics);
    } finally {
      admin.close(Duration.ZERO);
    }
  }

  /**
   * Returns the release by the last metadata version that it supports, or by its default protocol.
   */
  private static Optional<String> release(FeatureMetadata features, Config settings) {
    SupportedVersionRange supported = features.supportedFeatures().get("metadata.version");
    if (supported != null) {
      return KafkaReleases.ofLevel(supported.maxVersion())
          .filter(known -> supported.maxVersion() <= KafkaReleases.LAST_LEVEL);
    }
    return Stream.ofNullable(settings.get(BrokerProtocol.SETTING))
        .flatMap(entry -> entry.synonyms().stream())
        .filter(synonym -> synonym.source() == ConfigEntry.ConfigSource.DEFAULT_CONFIG)
        .map(synonym -> KafkaReleases.ofProtocol(synonym.value()))
        .findFirst();
  }

  private static ConfigResource broker(int id) {
    return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id));
  }

  /**
   * Reports the partitions that a restart would endanger, and returns the replicas of Kafka's own
   * topics.
   */
  private static Map<String, Integer> replicas(Admin admin, Findings findings)
      throws ExecutionException, InterruptedException {
    List<String> names =
        admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get().stream()
            .sorted()
            .toList();
    Map<String, Integer> internal = new TreeMap<>();
    List<String> behind = new ArrayList<>();
    for (int first = 0; first < names.size(); first += TOPICS_IN_REQUEST) {
      for (KafkaFuture<TopicDescription> response :
          admin
              .describeTopics(
                  names.subList(first, Math.min(names.size(), first + TOPICS_IN_REQUEST)))
              .topicNameValues()
              .values()) {
        unlessDeleted(response)
            .ifPresent(
                topic ->
                    topic
                        .partitions()
                        .forEach(
                            partition -> {
                              if (partition.isr().size() < partition.replicas().size()
                                  || partition.leader() == null
                                  || partition.leader().isEmpty()) {
                                behind.add(topic.name() + "-" + partition.partition());
                              }
                              if (PartitionReplicas.OF_KAFKA.containsKey(topic.name())) {
                                internal.merge(
                                    topic.name(), partition.replicas().size(), Math::min);
                              }
                            }));
      }
    }
    if (!behind.isEmpty()) {
      findings.refuse(
          "partitions that aren't in sync",
          ShortList.of(behind.stream().sorted().toList(), MOST_NAMES),
          "none",
          "wait until their replicas have caught up, or move them off brokers that are gone");
    }
    List<String> moving =
        admin.listPartitionReassignments().reassignments().get().keySet().stream()
            .map(Object::toString)
            .sorted()
            .toList();
    if (!moving.isEmpty()) {
      findings.refuse(
          "partitions that are being moved",
          ShortList.of(moving, MOST_NAMES),
          "none",
          "wait for the end of the reassignment");
    }
    return internal;
  }

  private static Optional<TopicDescription> unlessDeleted(KafkaFuture<TopicDescription> response)
      throws ExecutionException, InterruptedException {
    try {
      return Optional.of(response.get());
    } catch (ExecutionException e) {
      if (e.getCause() instanceof UnknownTopicOrPartitionException) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
