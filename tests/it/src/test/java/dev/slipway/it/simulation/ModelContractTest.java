package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.admin.internal.client.KafkaAdmin;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.target.Deployment;
import dev.slipway.dsl.NeedsKafka;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sends the same requests to the model of Kafka and to a real cluster, and compares what can be
 * read after each.
 */
@Tag("thorough")
class ModelContractTest {
  private static final String RETENTION = "log.retention.ms";
  private static final Duration LIMIT = Until.LIMIT;

  /** A cluster with three brokers, of which the last one can be stopped. */
  private record Brokers(Admin admin, Runnable stop, Runnable start) {}

  @Test
  void behavesAsKraft() {
    compare(Layout.DEDICATED, cluster("contract").kraft(1));
  }

  @Test
  @Repeat
  void behavesAsZooKeeper() {
    compare(Layout.ZOOKEEPER, cluster("contract").zookeeper(1));
  }

  @Test
  void keepsUsersAsRealBrokers() throws Exception {
    AclBinding read =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.PREFIXED),
            new AccessControlEntry(
                "User:billing", "*", AclOperation.READ, AclPermissionType.ALLOW));
    ClientQuotaEntity billing = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "billing"));
    ScramMechanism mechanism = ScramMechanism.SCRAM_SHA_512;
    Function<@Nullable Double, List<ClientQuotaAlteration>> rate =
        bytes ->
            List.of(
                new ClientQuotaAlteration(
                    billing, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", bytes))));
    List<Function<Admin, KafkaFuture<?>>> requests =
        List.of(
            admin -> admin.createAcls(List.of(read)).all(),
            admin -> admin.deleteAcls(List.of(read.toFilter())).all(),
            admin ->
                admin
                    .alterUserScramCredentials(
                        List.of(
                            new UserScramCredentialUpsertion(
                                "billing",
                                new ScramCredentialInfo(mechanism, 4096),
                                "not-a-real-one")))
                    .all(),
            admin ->
                admin
                    .alterUserScramCredentials(
                        List.of(new UserScramCredentialDeletion("billing", mechanism)))
                    .all(),
            admin -> admin.alterClientQuotas(rate.apply(1024.0)).all(),
            admin -> admin.alterClientQuotas(rate.apply(null)).all());
    Admin model =
        ModelAdmin.of(
            new KafkaModel(),
            (name, writes, request) -> request.apply(ModelAdmin.Outcome.RESPONSE));
    try (Deployment kafka =
            EmbeddedTarget.create().deploy(cluster("contract").kraft().kafka(1).secured().build());
        Admin real = Admin.create(kafka.clientSettings())) {
      for (Function<Admin, KafkaFuture<?>> request : requests) {
        // An interrupted deployment repeats its requests.
        for (int time = 0; time < 2; time++) {
          assertThat(outcome(request.apply(model))).isEqualTo(outcome(request.apply(real)));
          List<Object> expected = user(model, read, billing);
          assertThat(
                  Deadline.adaptive(Duration.ofSeconds(30))
                      .poll(
                          Duration.ofMillis(100),
                          () -> user(real, read, billing),
                          expected::equals))
              .isEqualTo(expected);
        }
      }
    }
  }

  @Test
  void deletesRecordsAsRealBrokers() throws Exception {
    try (Deployment kafka = EmbeddedTarget.create().deploy(RetentionContract.SPEC)) {
      RetentionContract.check(kafka, started(kafka.plan(), Layout.DEDICATED));
    }
  }

  @Test
  void authorizesAsRealBroker() throws Exception {
    try (Deployment kafka = EmbeddedTarget.create().deploy(AuthorizerContract.SPEC)) {
      AuthorizerContract.check(kafka);
    }
  }

  @Test
  @Repeat
  void joinsQuorumAsRealController() throws Exception {
    try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(AutoJoinContract.SPEC);
        Admin admin = Admin.create(kafka.clientSettings())) {
      AutoJoinContract.makeDynamic(admin);
      AutoJoinContract.check(
          admin, id -> kafka.controller(id).stop(), id -> kafka.controller(id).start());

      ClusterPlan plan = kafka.plan();
      KafkaModel model = new KafkaModel();
      Map<Integer, NodePlan> nodes =
          plan.nodes().stream().collect(Collectors.toMap(NodePlan::id, node -> node));
      IntConsumer start =
          id -> {
            ServerProcess process =
                process(plan, Layout.DEDICATED, Objects.requireNonNull(nodes.get(id)));
            model.start(process);
            process.autoJoins = process.isController();
          };
      nodes.keySet().forEach(start::accept);
      AutoJoinContract.check(
          admin(model), id -> model.stop(Objects.requireNonNull(nodes.get(id)).name()), start);
    }
  }

  private static String outcome(KafkaFuture<?> response) throws InterruptedException {
    try {
      response.get();
      return "accepted";
    } catch (ExecutionException e) {
      return Objects.requireNonNull(e.getCause()).getClass().getSimpleName();
    }
  }

  private static List<Object> user(Admin admin, AclBinding acl, ClientQuotaEntity entity)
      throws Exception {
    return List.of(
        List.copyOf(admin.describeAcls(acl.toFilter()).values().get()),
        admin.describeUserScramCredentials().users().get().contains("billing"),
        admin
            .describeClientQuotas(ClientQuotaFilter.all())
            .entities()
            .get()
            .getOrDefault(entity, Map.of()));
  }

  private static void compare(Layout layout, NeedsKafka quorum) {
    ClusterSpec spec =
        quorum
            .kafka(kafka ->
                kafka.brokers(3).setting(RETENTION, "86400000").setting(KafkaModel.MINIMUM, "2"))
            .build();
    try (Deployment kafka = EmbeddedTarget.create().deploy(spec);
        Admin admin = Admin.create(kafka.clientSettings())) {
      Brokers real = new Brokers(admin, kafka.broker(2)::stop, kafka.broker(2)::start);
      Brokers model = model(kafka.plan(), layout);
      for (Map.Entry<String, Consumer<Brokers>> request : requests()) {
        assertThat(outcome(request.getValue(), model))
            .as(request.getKey())
            .isEqualTo(outcome(request.getValue(), real));
        List<Object> expected = read(model);
        // Real brokers apply a change at different times.
        assertThat(
                Deadline.adaptive(Duration.ofSeconds(30))
                    .poll(Duration.ofMillis(100), () -> read(real), expected::equals))
            .as("after " + request.getKey())
            .isEqualTo(expected);
      }
    }
  }

  private static List<Map.Entry<String, Consumer<Brokers>>> requests() {
    return List.of(
        request(
            "create",
            admin ->
                admin.ensureTopics(
                    List.of(topic("orders", 1, 3, Map.of("retention.ms", "5000000"))), LIMIT)),
        request(
            "too many replicas",
            admin -> admin.ensureTopics(List.of(topic("large", 1, 4, Map.of())), LIMIT)),
        request(
            "grow",
            admin ->
                admin.ensureTopics(
                    List.of(topic("orders", 2, 3, Map.of(KafkaModel.MINIMUM, "3"))), LIMIT)),
        request(
            "validate",
            admin ->
                assertThat(
                        admin.validateTopics(
                            List.of(
                                topic("moved", 1, 3, Map.of()),
                                topic("large", 1, 4, Map.of()),
                                topic("late", 1, 3, Map.of("remote.storage.enable", "true"))),
                            Map.of(),
                            Map.of()))
                    .extracting(ClusterAdmin.TopicRefusal::topic)
                    .containsExactly("large", "late")),
        request("delete a missing topic", admin -> admin.deleteTopics(Set.of("large"))),
        request(
            "shrink", admin -> admin.ensureTopics(List.of(topic("orders", 1, 3, Map.of())), LIMIT)),
        request(
            "set for all",
            admin -> admin.changeAll(Map.of(RETENTION, Optional.of("7000000")), LIMIT)),
        request(
            "too many threads",
            admin -> admin.changeAll(Map.of(KafkaModel.FETCHERS, Optional.of("3")), LIMIT)),
        request(
            "set for one",
            admin -> admin.change(1, Map.of("num.replica.fetchers", Optional.of("2")), LIMIT)),
        request(
            "delete of topic",
            admin ->
                admin.forgetTopicSettings(
                    Map.of("orders", Set.of("retention.ms", KafkaModel.MINIMUM)), LIMIT)),
        request(
            "delete for all", admin -> admin.changeAll(Map.of(RETENTION, Optional.empty()), LIMIT)),
        request(
            "create another",
            admin -> admin.ensureTopics(List.of(topic("moved", 1, 1, Map.of())), LIMIT)),
        request(
            "move",
            admin ->
                admin.place(
                    List.of(new PartitionReplicas("moved", 0, List.of(1, 0), 0)),
                    LIMIT,
                    left -> {})),
        Map.entry(
            "cancel a finished move",
            brokers -> {
              KafkaRequests kafka = KafkaRequests.of(brokers.admin);
              kafka.await(
                  brokers
                      .admin
                      .alterPartitionReassignments(
                          Map.of(new TopicPartition("moved", 0), Optional.empty()))
                      .all());
            }),
        request(
            "move to nowhere",
            admin ->
                admin.place(
                    List.of(new PartitionReplicas("moved", 0, List.of(7), 0)), LIMIT, left -> {})),
        Map.entry("stop", brokers -> brokers.stop.run()),
        request(
            "create with a broker down",
            admin -> admin.ensureTopics(List.of(topic("late", 1, 3, Map.of())), LIMIT)),
        request(
            "grow with a broker down",
            admin -> admin.ensureTopics(List.of(topic("orders", 3, 3, Map.of())), LIMIT)),
        Map.entry("start", brokers -> brokers.start.run()));
  }

  private static Map.Entry<String, Consumer<Brokers>> request(
      String name, Consumer<ClusterAdmin> request) {
    return Map.entry(
        name, brokers -> request.accept(new KafkaAdmin(KafkaRequests.of(brokers.admin))));
  }

  private static TopicPlan topic(
      String name, int partitions, int replicas, Map<String, String> settings) {
    return new TopicPlan(name, partitions, replicas, true, settings);
  }

  private static String outcome(Consumer<Brokers> request, Brokers brokers) {
    try {
      request.accept(brokers);
      return "accepted";
    } catch (IllegalStateException e) {
      return e.getClass().getSimpleName();
    }
  }

  /** Reads all that doesn't depend on where Kafka places replicas. */
  private static List<Object> read(Brokers brokers) {
    ClusterAdmin admin = new KafkaAdmin(KafkaRequests.of(brokers.admin));
    Set<String> settings = Set.of("retention.ms", "cleanup.policy", KafkaModel.MINIMUM);
    Map<String, TopicState> topics =
        admin.topics(
            Map.of("orders", settings, "large", settings, "moved", settings, "late", settings));
    List<Object> state =
        new ArrayList<>(
            List.of(
                admin.racks(),
                topics,
                admin.whyNotComplete(3),
                admin.whyNotRestart(0).isPresent()));
    state.add(admin.settings(List.of(RETENTION), List.of(0, 1)));
    state.add(
        admin
            .settings(List.of("num.replica.fetchers"), List.of(1))
            .getOrDefault(1, Map.of())
            .values()
            .stream()
            .anyMatch(ClusterAdmin.SettingInForce::changed));
    state.add(listsUnsetSetting(brokers.admin));
    try {
      for (TopicDescription topic :
          new TopicReader(KafkaRequests.of(brokers.admin)).describe(topics.keySet())) {
        for (TopicPartitionInfo partition : topic.partitions()) {
          if (partition.replicas().size() > 1) {
            state.add(
                topic.name() + " " + partition.isr().stream().map(Node::id).sorted().toList());
          }
        }
      }
    } catch (IllegalStateException e) {
      state.add(e.toString());
    }
    return state;
  }

  /** Checks whether a broker describes a setting that has no value. */
  private static boolean listsUnsetSetting(Admin admin) {
    ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "0");
    return admin
        .describeConfigs(List.of(broker))
        .all()
        .toCompletionStage()
        .toCompletableFuture()
        .join()
        .values()
        .stream()
        .flatMap(config -> config.entries().stream())
        .anyMatch(entry -> entry.name().equals("log.retention.minutes") && entry.value() == null);
  }

  /** Returns a model whose servers have the files of a plan. */
  private static KafkaModel started(ClusterPlan plan, Layout layout) {
    KafkaModel kafka = new KafkaModel();
    plan.nodes().forEach(node -> kafka.start(process(plan, layout, node)));
    return kafka;
  }

  private static ServerProcess process(ClusterPlan plan, Layout layout, NodePlan node) {
    Map<String, String> files =
        Map.of(
            node.name() + ".properties",
            node.config().whenKnown().orElseThrow().render(),
            node.name() + ".myid",
            Integer.toString(node.id()),
            "members",
            layout == Layout.ZOOKEEPER ? "" : Integer.toString(plan.voters().get(0).id()));
    return new ServerProcess(node.name(), plan.spec().kafka().version(), files, () -> files);
  }

  private static Admin admin(KafkaModel kafka) {
    return ModelAdmin.of(
        kafka,
        (name, writes, request) -> {
          while (kafka.step()) {
            // Time passes between two requests.
          }
          return request.apply(ModelAdmin.Outcome.RESPONSE);
        });
  }

  private static Brokers model(ClusterPlan plan, Layout layout) {
    KafkaModel kafka = started(plan, layout);
    return new Brokers(
        admin(kafka),
        () -> kafka.stop(plan.broker(2).name()),
        () -> kafka.start(process(plan, layout, plan.broker(2))));
  }
}
