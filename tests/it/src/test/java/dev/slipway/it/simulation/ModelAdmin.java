package dev.slipway.it.simulation;

import dev.slipway.core.internal.change.SettingValues;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AddRaftVoterResult;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterClientQuotasResult;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.AlterConfigsResult;
import org.apache.kafka.clients.admin.AlterPartitionReassignmentsResult;
import org.apache.kafka.clients.admin.AlterUserScramCredentialsResult;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateAclsResult;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreatePartitionsResult;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DeleteAclsResult;
import org.apache.kafka.clients.admin.DeleteTopicsResult;
import org.apache.kafka.clients.admin.DescribeAclsResult;
import org.apache.kafka.clients.admin.DescribeClientQuotasResult;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.DescribeFeaturesResult;
import org.apache.kafka.clients.admin.DescribeLogDirsResult;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumResult;
import org.apache.kafka.clients.admin.DescribeProducersResult;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.DescribeUserScramCredentialsResult;
import org.apache.kafka.clients.admin.ElectLeadersResult;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.ListClientMetricsResourcesResult;
import org.apache.kafka.clients.admin.ListConsumerGroupsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListPartitionReassignmentsResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.ListTopicsResult;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.RemoveRaftVoterResult;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.admin.UnregisterBrokerResult;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.admin.UpdateFeaturesResult;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.DuplicateVoterException;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.PreferredLeaderNotAvailableException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.errors.VoterNotFoundException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's admin client for the model, so that the simulation runs Slipway's own requests. It has
 * the methods that deployments call; any other one fails the test.
 */
final class ModelAdmin {
  private final KafkaModel kafka;
  private Outcome outcome = Outcome.RESPONSE;

  private ModelAdmin(KafkaModel kafka) {
    this.kafka = kafka;
  }

  /** The ways in which a request can end. */
  enum Outcome {
    RESPONSE,
    LOST_REQUEST,
    LOST_RESPONSE
  }

  /** The way between a client and the model. */
  interface Connection {
    /** Sends a request with these writes, or with none, and returns its result. */
    Object send(String name, List<Write> writes, Function<Outcome, Object> request);
  }

  static Admin of(KafkaModel kafka, Connection connection) {
    ModelAdmin model = new ModelAdmin(kafka);
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          String name = method.getName();
          if (name.equals("close")) {
            return null;
          }
          return method.isDefault()
              ? InvocationHandler.invokeDefault(proxy, method, arguments)
              : connection.send(
                  name,
                  name.matches("(describe|list).*") || validatesOnly(arguments)
                      ? List.of()
                      : Write.inKafka(name, arguments[0]),
                  outcome -> model.call(name, arguments, outcome));
        };
    return (Admin)
        Proxy.newProxyInstance(Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, handler);
  }

  private Object call(String name, Object[] arguments, Outcome next) {
    outcome = next;
    if (!validatesOnly(arguments)) {
      return respond(name, arguments);
    }
    Map<String, TopicModel> real = new TreeMap<>(kafka.topics);
    kafka.topics.replaceAll((topic, model) -> {
      TopicModel copy = new TopicModel();
      copy.partitions.addAll(model.partitions);
      return copy;
    });
    try {
      return respond(name, arguments);
    } finally {
      kafka.topics.clear();
      kafka.topics.putAll(real);
    }
  }

  private static boolean validatesOnly(Object[] arguments) {
    Object options = arguments[arguments.length - 1];
    return (options instanceof CreateTopicsOptions topics && topics.shouldValidateOnly())
        || (options instanceof CreatePartitionsOptions partitions && partitions.validateOnly())
        || (options instanceof UpdateFeaturesOptions features && features.validateOnly())
        || (options instanceof AlterConfigsOptions settings && settings.shouldValidateOnly());
  }

  private static void requireValid(String setting, String value) {
    if (setting.equals("remote.storage.enable") && value.equals("true")) {
      throw new InvalidConfigurationException("the brokers have no tiered storage");
    }
  }

  private Object respond(String name, Object[] arguments) {
    return switch (name) {
      case "deleteTopics" ->
          create(
              DeleteTopicsResult.class,
              null,
              each(
                  ((TopicCollection.TopicNameCollection) arguments[0]).topicNames(),
                  topic -> done(() -> kafka.topics.remove(topic, topic(topic)))));
      case "describeCluster" ->
          create(
              DescribeClusterResult.class,
              future(this::nodes),
              future(() -> nodes().get(0)),
              future(() -> "id"),
              future(Set::of));
      case "listTopics" -> result(ListTopicsResult.class, () -> listTopics(as(arguments[0])));
      case "describeTopics" ->
          create(
              DescribeTopicsResult.class,
              null,
              each(
                  ((TopicCollection.TopicNameCollection) arguments[0]).topicNames(),
                  this::describe));
      case "createTopics" -> createTopics(as(arguments[0]));
      case "createPartitions" ->
          results(CreatePartitionsResult.class, as(arguments[0]), this::grow);
      case "describeProducers" ->
          create(
              DescribeProducersResult.class,
              each(ModelAdmin.<Collection<TopicPartition>>as(arguments[0]), this::producers));
      case "listOffsets" ->
          create(
              ListOffsetsResult.class,
              each(
                  ModelAdmin.<Map<TopicPartition, OffsetSpec>>as(arguments[0]).keySet(),
                  key -> offset(key, as(arguments[0]))));
      // The model has no groups and no subscriptions.
      case "listConsumerGroups" -> result(ListConsumerGroupsResult.class, List::of);
      case "listClientMetricsResources" -> result(ListClientMetricsResourcesResult.class, List::of);
      case "describeConfigs" ->
          create(
              DescribeConfigsResult.class,
              each(ModelAdmin.<Collection<ConfigResource>>as(arguments[0]), this::config));
      case "incrementalAlterConfigs" ->
          results(AlterConfigsResult.class, as(arguments[0]), this::alter);
      case "listPartitionReassignments" ->
          result(ListPartitionReassignmentsResult.class, this::reassignments);
      case "alterPartitionReassignments" ->
          results(AlterPartitionReassignmentsResult.class, as(arguments[0]), this::reassign);
      case "electLeaders" ->
          result(ElectLeadersResult.class, () -> elect(as(arguments[0]), as(arguments[1])));
      case "describeLogDirs" ->
          create(
              DescribeLogDirsResult.class,
              each(ModelAdmin.<Collection<Integer>>as(arguments[0]), this::logDirs));
      case "unregisterBroker" ->
          result(UnregisterBrokerResult.class, () -> unregister(as(arguments[0])));
      case "describeFeatures" -> result(DescribeFeaturesResult.class, this::features);
      case "updateFeatures" ->
          results(
              UpdateFeaturesResult.class,
              as(arguments[0]),
              (String feature, FeatureUpdate update) -> raise(feature, update, as(arguments[1])));
      case "describeMetadataQuorum" -> result(DescribeMetadataQuorumResult.class, this::quorum);
      case "addRaftVoter" ->
          result(AddRaftVoterResult.class, () -> addVoter(as(arguments[0]), as(arguments[2])));
      case "removeRaftVoter" ->
          result(RemoveRaftVoterResult.class, () -> removeVoter(as(arguments[0])));
      case "describeAcls" ->
          result(
              DescribeAclsResult.class,
              () ->
                  kafka.acls.stream().filter(((AclBindingFilter) arguments[0])::matches).toList());
      case "createAcls" ->
          create(
              CreateAclsResult.class,
              each(
                  ModelAdmin.<Collection<AclBinding>>as(arguments[0]),
                  acl -> done(() -> kafka.acls.add(acl))));
      case "deleteAcls" ->
          create(
              DeleteAclsResult.class,
              each(ModelAdmin.<Collection<AclBindingFilter>>as(arguments[0]), this::deleteAcls));
      case "describeUserScramCredentials" ->
          result(DescribeUserScramCredentialsResult.class, this::users);
      case "alterUserScramCredentials" -> alterUsers(as(arguments[0]));
      case "describeClientQuotas" -> result(DescribeClientQuotasResult.class, this::quotas);
      case "alterClientQuotas" -> alterQuotas(as(arguments[0]));
      default -> throw new AssertionError("the model lacks Admin." + name);
    };
  }

  private List<Node> nodes() {
    return kafka.brokers().stream()
        .map(broker ->
            new Node(broker.id(), "broker-" + broker.id(), 9092, kafka.racks.get(broker.id())))
        .toList();
  }

  private static Node node(int id) {
    return new Node(id, "broker-" + id, 9092);
  }

  private Map<String, TopicListing> listTopics(ListTopicsOptions options) {
    return kafka.topics.keySet().stream()
        .filter(name -> options.shouldListInternal() || !isInternal(name))
        .collect(
            Collectors.toMap(
                name -> name, name -> new TopicListing(name, Uuid.ZERO_UUID, isInternal(name))));
  }

  private static boolean isInternal(String topic) {
    return topic.equals("__consumer_offsets");
  }

  private TopicModel topic(String name) {
    return Optional.ofNullable(kafka.topics.get(name))
        .orElseThrow(() -> new UnknownTopicOrPartitionException(name));
  }

  private TopicModel.Partition partition(TopicPartition key) {
    List<TopicModel.Partition> all = topic(key.topic()).partitions;
    if (key.partition() >= all.size()) {
      throw new UnknownTopicOrPartitionException(key.toString());
    }
    return all.get(key.partition());
  }

  private TopicDescription describe(String name) {
    List<TopicPartitionInfo> infos = new ArrayList<>();
    for (TopicModel.Partition partition : topic(name).partitions) {
      infos.add(
          new TopicPartitionInfo(
              infos.size(),
              partition.leader < 0 ? null : node(partition.leader),
              partition.replicas.stream().map(ModelAdmin::node).toList(),
              partition.inSync.stream().map(ModelAdmin::node).toList()));
    }
    return new TopicDescription(name, isInternal(name), infos);
  }

  private Object producers(TopicPartition key) {
    if (partition(key).leader < 0) {
      throw new TimeoutException(key + " has no leader");
    }
    return new DescribeProducersResult.PartitionProducerState(List.of());
  }

  private Object offset(TopicPartition key, Map<TopicPartition, OffsetSpec> requested) {
    TopicModel.Partition partition = ModelClients.withLeader(kafka, key);
    return new ListOffsetsResult.ListOffsetsResultInfo(
        requested.get(key) instanceof OffsetSpec.EarliestSpec
            ? ModelClients.firstOffset(partition)
            : partition.nextOffset,
        -1,
        Optional.empty());
  }

  private Object createTopics(Collection<NewTopic> topics) {
    Map<String, NewTopic> byName =
        topics.stream().collect(Collectors.toMap(NewTopic::name, topic -> topic));
    return create(
        CreateTopicsResult.class,
        each(
            new TreeSet<>(byName.keySet()),
            name -> createTopic(Objects.requireNonNull(byName.get(name)))));
  }

  private Object createTopic(NewTopic request) {
    if (kafka.topics.containsKey(request.name())) {
      throw new TopicExistsException(request.name());
    }
    TopicModel topic = new TopicModel();
    if (request.replicasAssignments() == null) {
      addPartitions(
          topic,
          request.numPartitions(),
          request.replicationFactor() < 0 ? defaultReplicas() : request.replicationFactor());
    } else {
      new TreeMap<>(request.replicasAssignments())
          .values()
          .forEach(replicas -> addPartition(topic, replicas));
    }
    Optional.ofNullable(request.configs()).ifPresent(topic.settings::putAll);
    topic.settings.forEach(ModelAdmin::requireValid);
    kafka.topics.put(request.name(), topic);
    return new CreateTopicsResult.TopicMetadataAndConfig(
        Uuid.ZERO_UUID,
        topic.partitions.size(),
        request.replicationFactor(),
        new Config(List.of()));
  }

  private int defaultReplicas() {
    return Integer.parseInt(
        kafka.settings(kafka.brokers().get(0)).getOrDefault("default.replication.factor", "1"));
  }

  private void grow(String name, NewPartitions request) {
    TopicModel topic = topic(name);
    if (request.totalCount() <= topic.partitions.size()) {
      throw new InvalidPartitionsException(name);
    }
    Optional.ofNullable(request.assignments())
        .ifPresent(all -> all.forEach(replicas -> addPartition(topic, replicas)));
    addPartitions(topic, request.totalCount(), topic.partitions.get(0).replicas.size());
  }

  /** Adds partitions. Unlike ZooKeeper, KRaft also uses brokers that are down if it has to. */
  private void addPartitions(TopicModel topic, int total, int replicas) {
    List<Integer> brokers = new ArrayList<>(nodes().stream().map(Node::id).toList());
    int up = brokers.size();
    if (kafka.isLedByKraft) {
      kafka.known.stream().filter(id -> kafka.broker(id).isEmpty()).forEach(brokers::add);
    }
    if (replicas > brokers.size()) {
      throw new InvalidReplicationFactorException(
          replicas + " replicas, " + brokers.size() + " brokers");
    }
    while (topic.partitions.size() < total) {
      Collections.rotate(brokers.subList(0, up), -1);
      addPartition(topic, brokers.subList(0, replicas));
    }
  }

  private void addPartition(TopicModel topic, List<Integer> replicas) {
    TopicModel.Partition partition = new TopicModel.Partition();
    partition.replicas.addAll(replicas);
    replicas.stream().filter(id -> kafka.broker(id).isPresent()).forEach(partition.inSync::add);
    partition.leader = replicas.stream().filter(partition.inSync::contains).findFirst().orElse(-1);
    topic.partitions.add(partition);
  }

  private Map<TopicPartition, PartitionReassignment> reassignments() {
    Map<TopicPartition, PartitionReassignment> all = new HashMap<>();
    kafka.topics.forEach((name, topic) -> {
      for (TopicModel.Partition one : topic.partitions) {
        if (!one.target.isEmpty()) {
          all.put(
              new TopicPartition(name, topic.partitions.indexOf(one)),
              new PartitionReassignment(
                  List.copyOf(one.replicas), List.copyOf(one.adding), one.removing()));
        }
      }
    });
    return all;
  }

  private void reassign(TopicPartition key, Optional<NewPartitionReassignment> request) {
    TopicModel.Partition partition = partition(key);
    if (request.isEmpty()) {
      if (partition.target.isEmpty()) {
        throw new NoReassignmentInProgressException(key.toString());
      }
      partition.cancelReassignment();
      return;
    }
    List<Integer> target = request.get().targetReplicas();
    if (!partition.replicas.containsAll(target)
        && !target.stream()
            .allMatch(id ->
                kafka.isLedByKraft ? kafka.known.contains(id) : kafka.broker(id).isPresent())) {
      throw new InvalidReplicaAssignmentException(target.toString());
    }
    partition.reassign(target);
  }

  private Map<TopicPartition, Optional<Throwable>> elect(
      ElectionType type, Set<TopicPartition> keys) {
    Map<TopicPartition, Optional<Throwable>> errors = new HashMap<>();
    for (TopicPartition key : keys) {
      TopicModel.Partition partition = partition(key);
      int preferred = partition.replicas.get(0);
      if (type == ElectionType.UNCLEAN && partition.leader < 0) {
        partition.electUnclean(nodes().stream().map(Node::id).toList());
        errors.put(key, Optional.empty());
      } else if (partition.leader == preferred || type == ElectionType.UNCLEAN) {
        errors.put(key, Optional.of(new ElectionNotNeededException(key.toString())));
      } else if (partition.inSync.contains(preferred) && kafka.broker(preferred).isPresent()) {
        partition.leader = preferred;
        errors.put(key, Optional.empty());
      } else {
        errors.put(key, Optional.of(new PreferredLeaderNotAvailableException(key.toString())));
      }
    }
    return errors;
  }

  private ServerProcess broker(ConfigResource resource) {
    return kafka
        .broker(Integer.parseInt(resource.name()))
        .orElseThrow(() -> new TimeoutException("no broker " + resource.name()));
  }

  private Config config(ConfigResource resource) {
    Map<ConfigEntry.ConfigSource, Map<String, String>> sources = new LinkedHashMap<>();
    if (resource.type() == ConfigResource.Type.TOPIC) {
      if (kafka.undescribable.contains(resource.name())) {
        throw new InvalidConfigurationException("invalid settings");
      }
      // Kafka reports the values as it has parsed them.
      Map<String, String> own = new TreeMap<>(topic(resource.name()).settings);
      own.replaceAll(SettingValues::canonical);
      sources.put(ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG, own);
      sources.put(ConfigEntry.ConfigSource.DEFAULT_CONFIG, kafka.topicDefaults());
    } else if (resource.isDefault()) {
      sources.put(ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG, kafka.dynamic(""));
    } else {
      sources.put(ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG, kafka.dynamic(resource.name()));
      sources.put(ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG, kafka.dynamic(""));
      sources.put(ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG, broker(resource).file);
      Map<String, String> defaults = new TreeMap<>(KafkaModel.BROKER_DEFAULTS);
      defaults.put(ServerProcess.PROTOCOL, broker(resource).release());
      // Kafka also lists the settings that have no value.
      defaults.put("log.retention.ms", null);
      defaults.put("log.retention.minutes", null);
      sources.put(ConfigEntry.ConfigSource.DEFAULT_CONFIG, defaults);
    }
    Map<String, List<ConfigEntry.ConfigSynonym>> synonyms = new TreeMap<>();
    sources.forEach((source, settings) ->
        settings.forEach((name, value) ->
            synonyms
                .computeIfAbsent(name, first -> new ArrayList<>())
                .add(create(ConfigEntry.ConfigSynonym.class, name, value, source))));
    // A dynamic retention removes the other units from the settings that a broker uses.
    Set<String> removed =
        synonyms.getOrDefault("log.retention.ms", List.of()).stream()
                .anyMatch(one -> one.source().name().startsWith("DYNAMIC_"))
            ? Set.of("log.retention.minutes", "log.retention.hours")
            : Set.of();
    return new Config(
        synonyms.values().stream()
            .map(all ->
                new ConfigEntry(
                    all.get(0).name(),
                    all.get(removed.contains(all.get(0).name()) ? all.size() - 1 : 0).value(),
                    all.get(0).source(),
                    false,
                    false,
                    all,
                    ConfigEntry.ConfigType.STRING,
                    ""))
            .toList());
  }

  private void alter(ConfigResource resource, Collection<AlterConfigOp> changes) {
    boolean isTopic = resource.type() == ConfigResource.Type.TOPIC;
    Map<String, String> settings =
        isTopic ? topic(resource.name()).settings : kafka.dynamic(resource.name());
    Optional<ServerProcess> broker =
        isTopic || resource.isDefault() ? Optional.empty() : Optional.of(broker(resource));
    changes.stream()
        .filter(change -> change.configEntry().name().equals(KafkaModel.FETCHERS))
        .forEach(change -> requireStep(change, broker.orElseGet(() -> kafka.brokers().get(0))));
    for (AlterConfigOp change : changes) {
      String name = change.configEntry().name();
      if (change.opType() == AlterConfigOp.OpType.DELETE) {
        settings.remove(name);
        continue;
      }
      if (name.equals("advertised.listeners")
          && broker.filter(ServerProcess::usesKraft).isPresent()) {
        throw new InvalidRequestException("KRaft brokers can't change " + name);
      }
      requireValid(name, change.configEntry().value());
      settings.put(name, change.configEntry().value());
      if (name.endsWith("ssl.keystore.location")) {
        broker.ifPresent(process -> process.mounted = process.volumes.get());
      }
    }
  }

  /** Refuses a number of threads below half or above twice the present one. */
  private void requireStep(AlterConfigOp change, ServerProcess broker) {
    int now = Integer.parseInt(kafka.settings(broker).getOrDefault(KafkaModel.FETCHERS, "1"));
    int next =
        Integer.parseInt(
            change.opType() == AlterConfigOp.OpType.DELETE
                ? broker.file.getOrDefault(KafkaModel.FETCHERS, "1")
                : change.configEntry().value());
    if (next < now / 2 || next > now * 2) {
      throw new InvalidRequestException("threads can't change from " + now + " to " + next);
    }
  }

  private @Nullable Void unregister(int broker) {
    if (!kafka.isLedByKraft) {
      throw new UnsupportedVersionException("ZooKeeper");
    }
    return done(() -> kafka.known.remove(broker));
  }

  private short supported() {
    return kafka.processes(ServerProcess::usesKraft).stream()
        .map(ServerProcess::metadataVersion)
        .min(Short::compare)
        .orElseThrow();
  }

  private FeatureMetadata features() {
    Map<String, FinalizedVersionRange> finalized = new TreeMap<>();
    kafka.features.forEach(
        (name, level) -> finalized.put(name, create(FinalizedVersionRange.class, level, level)));
    return create(
        FeatureMetadata.class,
        finalized,
        Optional.of(1L),
        Map.of(
            "metadata.version",
            create(
                SupportedVersionRange.class, (short) 1, kafka.brokers().get(0).metadataVersion())));
  }

  private void raise(String feature, FeatureUpdate update, UpdateFeaturesOptions options) {
    if (update.maxVersionLevel() > supported()) {
      throw new InvalidUpdateVersionException("a node has an older version");
    }
    if (!options.validateOnly()) {
      kafka.features.put(feature, update.maxVersionLevel());
    }
  }

  private QuorumInfo quorum() {
    int leader = kafka.leadingController().orElseThrow(() -> new TimeoutException("no leader"));
    Set<Integer> running =
        kafka.processes(ServerProcess::usesKraft).stream()
            .map(ServerProcess::id)
            .collect(Collectors.toCollection(TreeSet::new));
    Function<Integer, QuorumInfo.ReplicaState> state =
        id -> {
          OptionalLong fetched =
              running.contains(id)
                  ? OptionalLong.of(kafka.uninformed.contains(id) ? 1 : 60_000)
                  : OptionalLong.empty();
          return create(QuorumInfo.ReplicaState.class, id, new Uuid(1, id), 1L, fetched, fetched);
        };
    Map<Integer, QuorumInfo.Node> nodes = new TreeMap<>();
    kafka.voters.forEach(id ->
        nodes.put(
            id,
            create(
                QuorumInfo.Node.class,
                id,
                List.copyOf(kafka.voterEndpoints.getOrDefault(id, Set.of())))));
    // A leader stores its own addresses.
    for (ServerProcess process : kafka.processes(one -> one.isController() && one.id() == leader)) {
      nodes.put(
          leader,
          create(QuorumInfo.Node.class, leader, kafka.endpoints(process).stream().toList()));
    }
    return create(
        QuorumInfo.class,
        leader,
        1L,
        1L,
        kafka.voters.stream().map(state).toList(),
        running.stream().filter(id -> !kafka.voters.contains(id)).map(state).toList(),
        nodes);
  }

  private @Nullable Void addVoter(int id, Set<RaftVoterEndpoint> endpoints) {
    if (!kafka.voters.add(id)) {
      throw new DuplicateVoterException("voter " + id);
    }
    return done(() -> kafka.voterEndpoints.put(id, endpoints));
  }

  private @Nullable Void removeVoter(int id) {
    if (!kafka.voters.remove(id)) {
      throw new VoterNotFoundException("voter " + id);
    }
    return null;
  }

  private Object deleteAcls(AclBindingFilter filter) {
    kafka.acls.removeIf(filter::matches);
    return create(DeleteAclsResult.FilterResults.class, List.of());
  }

  private Object users() {
    DescribeUserScramCredentialsResponseData response =
        new DescribeUserScramCredentialsResponseData();
    for (String user : kafka.passwords.keySet()) {
      CredentialInfo credential =
          new CredentialInfo()
              .setMechanism(ScramMechanism.SCRAM_SHA_512.type())
              .setIterations(kafka.iterations.getOrDefault(user, 4096));
      response
          .results()
          .add(
              new DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult()
                  .setUser(user)
                  .setCredentialInfos(List.of(credential)));
    }
    return response;
  }

  private Object alterUsers(List<UserScramCredentialAlteration> changes) {
    return results(
        AlterUserScramCredentialsResult.class,
        changes.stream()
            .collect(Collectors.toMap(UserScramCredentialAlteration::user, change -> change)),
        (user, change) -> {
          if (change instanceof UserScramCredentialUpsertion next) {
            kafka.running.values().forEach(server -> server.lostPasswords.remove(user));
            kafka.iterations.put(user, next.credentialInfo().iterations());
            kafka.passwords.put(user, new String(next.password(), StandardCharsets.UTF_8));
          } else if (kafka.passwords.remove(user) == null) {
            throw new ResourceNotFoundException(user);
          }
        });
  }

  private Object quotas() {
    Map<ClientQuotaEntity, Map<String, Double>> copy = new HashMap<>(kafka.quotas);
    copy.replaceAll((entity, limits) -> Map.copyOf(limits));
    return copy;
  }

  private Object alterQuotas(Collection<ClientQuotaAlteration> changes) {
    return results(
        AlterClientQuotasResult.class,
        changes.stream()
            .collect(Collectors.toMap(ClientQuotaAlteration::entity, ClientQuotaAlteration::ops)),
        (entity, operations) -> {
          Map<String, Double> limits =
              kafka.quotas.computeIfAbsent(entity, first -> new TreeMap<>());
          operations.forEach(one -> limits.compute(one.key(), (key, former) -> one.value()));
          kafka.quotas.values().removeIf(Map::isEmpty);
        });
  }

  private static @Nullable Void done(Runnable change) {
    change.run();
    return null;
  }

  private KafkaFuture<?> future(Supplier<? extends @Nullable Object> response) {
    KafkaFutureImpl<Object> future = new KafkaFutureImpl<>();
    try {
      Object value = outcome == Outcome.LOST_REQUEST ? null : response.get();
      if (outcome != Outcome.RESPONSE) {
        throw new TimeoutException("no response");
      }
      future.complete(value);
    } catch (ApiException e) {
      future.completeExceptionally(e);
    }
    return future;
  }

  private Object result(Class<?> type, Supplier<? extends @Nullable Object> response) {
    return create(type, future(response));
  }

  private <K> Map<K, KafkaFuture<?>> each(
      Collection<K> keys, Function<K, ? extends @Nullable Object> response) {
    Map<K, KafkaFuture<?>> futures = new LinkedHashMap<>();
    keys.forEach(key -> futures.put(key, future(() -> response.apply(key))));
    return futures;
  }

  private <K, V> Object results(Class<?> type, Map<K, V> requests, BiConsumer<K, V> change) {
    Map<K, KafkaFuture<?>> futures = new LinkedHashMap<>();
    requests.forEach(
        (key, value) -> futures.put(key, future(() -> done(() -> change.accept(key, value)))));
    return create(type, futures);
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  private static <T> T as(Object argument) {
    return (T) argument;
  }

  /** Calls the constructor with so many parameters. Those of Kafka's results aren't public. */
  static <T> T create(Class<T> type, @Nullable Object... arguments) {
    for (Constructor<?> constructor : type.getDeclaredConstructors()) {
      if (constructor.getParameterCount() == arguments.length) {
        try {
          constructor.setAccessible(true);
          return type.cast(constructor.newInstance(arguments));
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
          throw new AssertionError(constructor.toString(), e);
        }
      }
    }
    throw new AssertionError(type + " has no constructor with " + arguments.length + " parameters");
  }

  private Map<String, LogDirDescription> logDirs(int broker) {
    Map<TopicPartition, ReplicaInfo> replicas = new HashMap<>();
    kafka.sizes.forEach((topic, bytes) -> {
      List<TopicModel.Partition> partitions =
          kafka.topics.getOrDefault(topic, new TopicModel()).partitions;
      IntStream.range(0, partitions.size())
          .filter(number -> partitions.get(number).replicas.contains(broker))
          .forEach(number ->
              replicas.put(
                  new TopicPartition(topic, number),
                  new ReplicaInfo(
                      partitions.get(number).lacksRecords(broker) ? 0 : bytes, 0, false)));
    });
    return Map.of("/data", new LogDirDescription(null, replicas, -1, kafka.freeBytes));
  }
}
