package dev.slipway.verify.existing;

import dev.slipway.admin.internal.client.QuotaEntities;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.finding.OmissionOrder;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.user.QuotaEntity;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MetadataQuorum;
import dev.slipway.core.model.OriginSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.problem.Omission;
import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.verify.existing.ClusterDescription.Broker;
import dev.slipway.verify.internal.existing.AclFormats;
import dev.slipway.verify.internal.existing.Omissions;
import dev.slipway.verify.internal.existing.Responses;
import dev.slipway.verify.internal.existing.TopicSpecs;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Sends the requests that describe a cluster. An instance is for one run. */
final class ClusterReader {
  /**
   * The time limit for the settings of one broker, which may be the only one that can't be reached.
   */
  private static final Duration ONE_BROKER = Duration.ofSeconds(15);

  private final KafkaRequests kafka;
  private final ExistingClients clients;
  private final Responses responses = new Responses();
  private final Omissions omissions = new Omissions();

  ClusterReader(KafkaRequests kafka, ExistingClients clients) {
    this.kafka = kafka;
    this.clients = clients;
  }

  ClusterDescription read() {
    List<Broker> brokers =
        required("its brokers can't be listed", kafka::brokers).stream()
            .map(node ->
                new Broker(
                    node.id(),
                    new Endpoint(node.host(), node.port()),
                    Optional.ofNullable(node.rack())))
            .sorted(Comparator.comparingInt(Broker::id))
            .toList();
    KafkaFuture<Collection<AclBinding>> acls =
        kafka.admin().describeAcls(AclBindingFilter.ANY).values();
    var quotas = kafka.admin().describeClientQuotas(ClientQuotaFilter.all()).entities();
    KafkaFuture<List<String>> users = kafka.admin().describeUserScramCredentials().users();
    KafkaFuture<FeatureMetadata> finalized = kafka.admin().describeFeatures().featureMetadata();
    Map<Integer, KafkaFuture<Config>> configs = requestSettings(brokers);
    Set<String> listed = required("its topics can't be listed", new TopicReader(kafka)::names);
    List<TopicSpec> topics =
        new TopicSpecs(new TopicReader(kafka), responses, omissions).read(listed);

    Map<String, Integer> features = new TreeMap<>();
    responses
        .optional(Impact.AVAILABILITY, "features", kafka.response(finalized))
        .ifPresent(all ->
            all.finalizedFeatures()
                .forEach((name, range) -> features.put(name, (int) range.maxVersionLevel())));
    Map<Integer, Config> settings = new TreeMap<>();
    configs.forEach((id, config) ->
        responses
            .optional(Impact.DATA, "settings of brokers", id, kafka.response(config))
            .ifPresent(read -> settings.put(id, read)));
    Optional<Collection<AclBinding>> permissions =
        responses.optional(Impact.ACCESS, "ACLs", kafka.response(acls));
    boolean isOpen =
        permissions.filter(all -> isOpen(all, hasHiddenTopics(all, listed))).isPresent();
    BrokerTranslator nodes = new BrokerTranslator(brokers, settings, features, isOpen, omissions);
    MetadataQuorum quorum = nodes.quorum(this::controllers);
    AcceptedSettings accepted = new AcceptedSettings(nodes.settings(), topics);
    Map<QuotaEntity, Map<String, Double>> limits = new HashMap<>();
    responses
        .optional(Impact.AVAILABILITY, "quotas", kafka.response(quotas))
        .ifPresent(
            all -> all.forEach((entity, values) -> limits.put(QuotaEntities.of(entity), values)));
    List<String> withPasswords =
        responses
            .optional(Impact.ACCESS, "users with passwords", kafka.response(users))
            .orElse(List.of());
    Function<Map<String, String>, ClusterSpec> withNames =
        names -> {
          ClusterSpec.Builder spec =
              ClusterSpec.builder()
                  .name(clients.name())
                  .quorum(quorum)
                  .kafka(accepted.kafka(nodes::kafka));
          OriginSpec.Builder origin = OriginSpec.builder();
          boolean hasCorrections = accepted.addTo(origin);
          boolean isSecured =
              new UserTranslator(omissions, origin, names)
                  .addTo(
                      spec,
                      permissions,
                      responses.wasDenied() || nodes.hasAuthorizer(),
                      limits,
                      withPasswords,
                      clients.setting("security.protocol", "PLAINTEXT"));
          List<Omission> noticed = withFailures(omissions.ofClients());
          noticed.forEach(omission -> origin.omission(omission.text()));
          boolean hasOrigin = isSecured || hasCorrections || !noticed.isEmpty();
          return (hasOrigin ? spec.origin(origin.build()) : spec).build();
        };
    accepted.find(() -> withNames.apply(Map.of()), omissions);
    return new ClusterDescription(
        withNames.apply(Map.of()),
        withNames,
        brokers,
        features,
        responses.failures().stream().map(Omission::text).toList(),
        withFailures(omissions.ranked()));
  }

  private List<Omission> withFailures(List<Omission> others) {
    return OmissionOrder.ranked(
        Stream.concat(responses.failures().stream(), others.stream()).toList());
  }

  /**
   * Lists the topics that an ACL names and that this client may not see, and returns whether there
   * are any.
   */
  private boolean hasHiddenTopics(Collection<AclBinding> acls, Set<String> listed) {
    List<String> named =
        acls.stream()
            .map(AclBinding::pattern)
            .filter(pattern ->
                pattern.resourceType() == ResourceType.TOPIC
                    && pattern.patternType() == PatternType.LITERAL)
            .map(ResourcePattern::name)
            .filter(name ->
                AclFormats.isTopic(name) && !listed.contains(name) && !TopicSpecs.isInternal(name))
            .distinct()
            .toList();
    List<String> hidden = denied(named);
    hidden.forEach(topic ->
        omissions.add(
            Impact.DATA,
            "topics that an ACL names and that this client may not see are left out, if they exist",
            topic));
    return !hidden.isEmpty();
  }

  /**
   * Checks whether resources without ACLs are known to be open. That is so if this client is no
   * super user, and may describe a topic to which no ACL applies.
   */
  private boolean isOpen(Collection<AclBinding> acls, boolean hasHiddenTopics) {
    if (acls.stream()
        .anyMatch(acl ->
            acl.pattern().resourceType() == ResourceType.TOPIC
                && acl.pattern().name().equals("*"))) {
      return false;
    }
    boolean isNoSuperUser =
        hasHiddenTopics
            || responses
                .optional(
                    Impact.ACCESS,
                    "own permissions",
                    kafka.response(
                        kafka
                            .admin()
                            .describeCluster(
                                new DescribeClusterOptions().includeAuthorizedOperations(true))
                            .authorizedOperations()
                            .thenApply(
                                own -> own != null && !own.contains(AclOperation.CLUSTER_ACTION))))
                .orElse(false);
    return isNoSuperUser && denied(List.of("-" + UUID.randomUUID())).isEmpty();
  }

  private List<String> denied(List<String> topics) {
    Map<String, Response<TopicDescription>> denied = new TopicReader(kafka).responses(topics);
    denied
        .values()
        .removeIf(response ->
            response.error().isEmpty() || response.is(UnknownTopicOrPartitionException.class));
    return List.copyOf(denied.keySet());
  }

  private Map<Integer, KafkaFuture<Config>> requestSettings(List<Broker> brokers) {
    Map<Integer, KafkaFuture<Config>> configs = new TreeMap<>();
    kafka
        .admin()
        .describeConfigs(
            brokers.stream()
                .map(broker ->
                    new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker.id())))
                .toList(),
            new DescribeConfigsOptions()
                .timeoutMs(
                    Deadline.toMillis(Collections.min(List.of(ONE_BROKER, clients.limit())))))
        .values()
        .forEach((broker, config) -> configs.put(Integer.valueOf(broker.name()), config));
    return configs;
  }

  /** Returns the number of voters of a KRaft quorum; empty if it can't be read. */
  private Optional<Integer> controllers() {
    try {
      return responses
          .optional(
              Impact.AVAILABILITY,
              "controllers",
              kafka.response(kafka.admin().describeMetadataQuorum().quorumInfo()))
          .map(quorum -> quorum.voters().size());
    } catch (LinkageError olderClients) {
      omissions.note(Impact.AVAILABILITY, "not read without kafka-clients 3.3", "controllers");
      return Optional.empty();
    }
  }

  private <T> T required(String failure, Supplier<T> request) {
    return Response.of(request)
        .orElse(error -> {
          throw clients.failure(failure, error);
        });
  }
}
