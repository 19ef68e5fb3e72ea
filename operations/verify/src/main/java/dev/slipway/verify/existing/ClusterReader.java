package dev.slipway.verify.existing;

import dev.slipway.core.internal.user.QuotaEntity;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.verify.existing.ClusterDescription.Broker;
import dev.slipway.verify.internal.admin.QuotaEntities;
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
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** Sends the requests that describe a cluster. An instance is for one run. */
final class ClusterReader {
  /**
   * The time limit for the settings of one broker, which may be the only one that can't be reached.
   */
  private static final Duration ONE_BROKER = Duration.ofSeconds(15);

  private final Admin admin;
  private final ExistingClients clients;
  private final Responses responses;
  private final Omissions omissions = new Omissions();

  ClusterReader(Admin admin, ExistingClients clients) {
    this.admin = admin;
    this.clients = clients;
    this.responses = new Responses(e -> clients.failure("reading was interrupted", e));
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
    List<TopicSpec> topics =
        new TopicSpecs(admin, responses, omissions)
            .read(required("its topics can't be listed", admin.listTopics().names()));

    Map<String, Integer> features = new TreeMap<>();
    responses
        .optional("features", finalized)
        .ifPresent(
            all ->
                all.finalizedFeatures()
                    .forEach((name, range) -> features.put(name, (int) range.maxVersionLevel())));
    Map<Integer, Config> settings = new TreeMap<>();
    configs.forEach(
        (id, config) ->
            responses
                .optional("settings of brokers", id, config)
                .ifPresent(read -> settings.put(id, read)));
    BrokerTranslator nodes = new BrokerTranslator(brokers, settings, features, omissions);
    ClusterSpec.Builder spec =
        ClusterSpec.builder()
            .name(clients.name())
            .quorum(nodes.quorum(this::controllers))
            .kafka(nodes.kafka(topics));

    Map<QuotaEntity, Map<String, Double>> limits = new HashMap<>();
    responses
        .optional("quotas", quotas)
        .ifPresent(
            all -> all.forEach((entity, values) -> limits.put(QuotaEntities.of(entity), values)));
    Optional<Collection<AclBinding>> permissions = responses.optional("ACLs", acls);
    new UserTranslator(omissions)
        .security(
            permissions,
            responses.wasDenied() || nodes.hasAuthorizer(),
            limits,
            responses.optional("users with passwords", users).orElse(List.of()),
            clients.setting("security.protocol", "PLAINTEXT"))
        .ifPresent(spec::security);
    return new ClusterDescription(
        spec.build(), brokers, features, responses.failures(), omissions.lines());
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
      return responses
          .optional("controllers", admin.describeMetadataQuorum().quorumInfo())
          .map(quorum -> quorum.voters().size());
    } catch (LinkageError olderClients) {
      omissions.add("not read without kafka-clients 3.3", "controllers");
      return Optional.empty();
    }
  }

  private <T> T required(String failure, KafkaFuture<T> response) {
    try {
      return responses.await(response);
    } catch (ExecutionException e) {
      throw clients.failure(failure, e);
    }
  }
}
