package dev.slipway.verify.existing;

import dev.slipway.core.internal.user.QuotaEntity;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.Secrets;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.verify.existing.ClusterDescription.Broker;
import dev.slipway.verify.internal.admin.QuotaEntities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** Sends the requests that describe a cluster. An instance is for one run. */
final class ClusterReader {
  private static final int TOPICS_IN_REQUEST = 500;

  /**
   * The time limit for the settings of one broker, which may be the only one that can't be reached.
   */
  private static final Duration ONE_BROKER = Duration.ofSeconds(15);

  private final Admin admin;
  private final ExistingClients clients;
  private final Omissions failures = new Omissions();
  private final Omissions omissions = new Omissions();

  /** A flag for a denied request, which shows that the cluster has an authorizer. */
  private boolean wasDenied;

  ClusterReader(Admin admin, ExistingClients clients) {
    this.admin = admin;
    this.clients = clients;
  }

  ClusterDescription read() {
    List<Broker> brokers =
        required("its brokers can't be listed", admin.describeCluster().nodes()).stream()
            .map(
                node ->
                    new Broker(
                        node.id(),
                        new Endpoint(node.host(), node.port()),
                        Optional.ofNullable(node.rack())))
            .sorted(Comparator.comparing(Broker::id))
            .toList();
    KafkaFuture<Collection<AclBinding>> acls = admin.describeAcls(AclBindingFilter.ANY).values();
    var quotas = admin.describeClientQuotas(ClientQuotaFilter.all()).entities();
    KafkaFuture<List<String>> users = admin.describeUserScramCredentials().users();
    KafkaFuture<FeatureMetadata> finalized = admin.describeFeatures().featureMetadata();
    Map<Integer, KafkaFuture<Config>> configs = requestSettings(brokers);
    List<TopicSpec> topics = topics();

    Map<String, Integer> features = new TreeMap<>();
    optional("features", finalized)
        .ifPresent(
            all ->
                all.finalizedFeatures()
                    .forEach((name, range) -> features.put(name, (int) range.maxVersionLevel())));
    Map<Integer, Config> settings = new TreeMap<>();
    configs.forEach(
        (id, config) ->
            optional("settings of brokers", id, config).ifPresent(read -> settings.put(id, read)));
    BrokerTranslator nodes = new BrokerTranslator(brokers, settings, features, omissions);
    ClusterSpec.Builder spec =
        ClusterSpec.builder()
            .name(clients.name())
            .quorum(nodes.quorum(this::controllers))
            .kafka(nodes.kafka(topics));

    Map<QuotaEntity, Map<String, Double>> limits = new HashMap<>();
    optional("quotas", quotas)
        .ifPresent(
            all -> all.forEach((entity, values) -> limits.put(QuotaEntities.of(entity), values)));
    Optional<Collection<AclBinding>> permissions = optional("ACLs", acls);
    new UserTranslator(omissions)
        .security(
            permissions,
            wasDenied || nodes.hasAuthorizer(),
            limits,
            optional("users with passwords", users).orElse(List.of()),
            clients.setting("security.protocol", "PLAINTEXT"))
        .ifPresent(spec::security);
    return new ClusterDescription(
        spec.build(), brokers, features, failures.lines(), omissions.lines());
  }

  private Map<Integer, KafkaFuture<Config>> requestSettings(List<Broker> brokers) {
    Map<Integer, KafkaFuture<Config>> configs = new TreeMap<>();
    admin
        .describeConfigs(
            brokers.stream()
                .map(
                    broker ->
                        new ConfigResource(
                            ConfigResource.Type.BROKER, Integer.toString(broker.id())))
                .toList(),
            new DescribeConfigsOptions()
                .timeoutMs(TimeLimit.millis(Collections.min(List.of(ONE_BROKER, clients.limit())))))
        .values()
        .forEach((broker, config) -> configs.put(Integer.valueOf(broker.name()), config));
    return configs;
  }

  /** Returns the number of voters of a KRaft quorum; empty if it can't be read. */
  private Optional<Integer> controllers() {
    try {
      return optional("controllers", admin.describeMetadataQuorum().quorumInfo())
          .map(quorum -> quorum.voters().size());
    } catch (LinkageError olderClients) {
      omissions.add("not read without kafka-clients 3.3", "controllers");
      return Optional.empty();
    }
  }

  private List<TopicSpec> topics() {
    List<String> names =
        required("its topics can't be listed", admin.listTopics().names()).stream()
            .filter(
                name ->
                    !name.equals(ClusterPlan.PROBE_TOPIC)
                        && !name.equals("__remote_log_metadata")
                        && !name.equals("__share_group_state"))
            .sorted()
            .toList();
    KafkaFuture<Map<TopicPartition, PartitionReassignment>> requested =
        admin.listPartitionReassignments().reassignments();
    List<Batch> batches = new ArrayList<>();
    for (int first = 0; first < names.size(); first += TOPICS_IN_REQUEST) {
      batches.add(request(names.subList(first, Math.min(names.size(), first + TOPICS_IN_REQUEST))));
    }
    Map<TopicPartition, PartitionReassignment> moves =
        optional("moves of partitions", requested).orElse(Map.of());
    List<TopicSpec> topics = new ArrayList<>();
    for (Batch batch : batches) {
      batch.topics.forEach(
          (name, description) ->
              optional("topics", name, description)
                  .ifPresent(topic -> topics.add(topic(topic, batch, moves))));
    }
    return topics;
  }

  /**
   * The responses for some topics. Only their own settings are kept, since each has dozens of
   * others.
   */
  private record Batch(
      Map<String, KafkaFuture<TopicDescription>> topics,
      Map<String, KafkaFuture<Map<String, String>>> settings) {}

  private Batch request(List<String> names) {
    Map<String, KafkaFuture<Map<String, String>>> settings = new HashMap<>();
    admin
        .describeConfigs(
            names.stream()
                .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                .toList())
        .values()
        .forEach(
            (topic, config) ->
                settings.put(topic.name(), config.thenApply(ClusterReader::ownSettings)));
    return new Batch(new TreeMap<>(admin.describeTopics(names).topicNameValues()), settings);
  }

  /** Returns the settings of a topic without the throttles of a move. Secrets are masked. */
  private static Map<String, String> ownSettings(Config config) {
    return config.entries().stream()
        .filter(
            entry ->
                entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                    && !entry.name().endsWith(".throttled.replicas"))
        .collect(
            Collectors.toMap(
                ConfigEntry::name,
                entry ->
                    entry.value() == null
                        ? Secrets.MASK
                        : Secrets.masked(entry.name(), entry.value())));
  }

  private TopicSpec topic(
      TopicDescription topic, Batch batch, Map<TopicPartition, PartitionReassignment> moves) {
    // A partition that moves has its old and its new replicas.
    IntSummaryStatistics replicas =
        topic.partitions().stream()
            .mapToInt(
                partition ->
                    Optional.ofNullable(
                            moves.get(new TopicPartition(topic.name(), partition.partition())))
                        .map(move -> move.replicas().size() - move.removingReplicas().size())
                        .orElse(partition.replicas().size()))
            .summaryStatistics();
    if (replicas.getMin() != replicas.getMax()) {
      omissions.add(
          "partitions have different numbers of replicas, of which the lowest is taken",
          topic.name());
    }
    TopicSpec.Builder spec =
        TopicSpec.builder()
            .name(topic.name())
            .partitions(topic.partitions().size())
            .replicas(replicas.getMin());
    new TreeMap<>(
            optional(
                    "settings of topics",
                    topic.name(),
                    Objects.requireNonNull(batch.settings.get(topic.name())))
                .orElse(Map.of()))
        .forEach(
            (key, value) -> {
              if (Secrets.isMasked(value)) {
                omissions.add("secret settings of topics are left out", key);
              } else {
                spec.setting(key, value);
              }
            });
    return spec.build();
  }

  private <T> T required(String failure, KafkaFuture<T> response) {
    try {
      return await(response);
    } catch (ExecutionException e) {
      throw clients.failure(failure, e);
    }
  }

  private <T> Optional<T> optional(String what, KafkaFuture<T> response) {
    return optional(what, "", response);
  }

  /** Returns a response; empty if the cluster lacks such things, or if they can't be read. */
  private <T> Optional<T> optional(String what, Object name, KafkaFuture<T> response) {
    try {
      return Optional.of(await(response));
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      wasDenied |= cause instanceof AuthorizationException;
      if (!(cause instanceof SecurityDisabledException
          || cause instanceof UnknownTopicOrPartitionException)) {
        String reason = what + " can't be read (" + cause.getClass().getSimpleName() + ")";
        if (name.equals("")) {
          failures.add(reason);
        } else {
          failures.add(reason, name);
        }
      }
      return Optional.empty();
    }
  }

  /** Waits for a response. The client ends each request at the time limit. */
  private <T> T await(KafkaFuture<T> response) throws ExecutionException {
    try {
      return response.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw clients.failure("reading was interrupted", e);
    }
  }
}
