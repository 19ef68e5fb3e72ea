package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a deployment does and doesn't do while it waits for one broker. */
@Tag("api-server")
class WaitsSimulationTest {
  /** A limit with which a wait of five seconds is long. It grows on a busy machine. */
  private static final Duration LIMIT = Duration.ofSeconds(20);

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @Test
  @Repeat
  void changesTopicsAndUsersWhileNewBrokerIsPending() throws Exception {
    try (Simulation simulation = Simulation.start(API.client())) {
      ClusterSpec spec = Layout.COMBINED.spec(simulation.namespace);
      deploy(simulation, Pair.USERS.before.apply(spec));
      simulation.change("no room", () -> simulation.kubernetes.pending.add("shop-broker-3"));

      deploysAfter(
          simulation,
          withTopics(Pair.MORE_BROKERS, Pair.USERS.after.apply(spec)),
          () -> hasNewTopics(simulation) && hasNewUser(simulation));
    }
  }

  @Test
  @Repeat
  void changesTopicsWhileRestartIsDelayed() throws Exception {
    try (Simulation simulation = Simulation.start(API.client())) {
      ClusterSpec spec = Layout.ZOOKEEPER.spec(simulation.namespace);
      deploy(simulation, spec);
      simulation.change(
          "a ready broker falls behind",
          () -> {
            simulation.kafka.lagging.add("shop-broker-1");
            simulation.kafka.partitions().forEach(partition -> partition.lose(1));
          });

      deploysAfter(
          simulation, withTopics(Pair.STATIC_SETTINGS, spec), () -> hasNewTopics(simulation));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Repeat
  void removesUserBeforeDrainUnlessAnotherIsAdded(boolean addsUser) throws Exception {
    try (Simulation simulation = Simulation.start(API.client())) {
      ClusterSpec spec = Layout.DEDICATED.spec(simulation.namespace);
      deploy(simulation, Pair.FEWER_BROKERS.before.apply(Pair.USERS.before.apply(spec)));
      simulation.change(
          "no replica moves",
          () ->
              simulation.kafka.lagging.addAll(
                  List.of("shop-broker-0", "shop-broker-1", "shop-broker-2")));
      ClusterSpec next =
          addsUser
              ? Pair.USERS.after.apply(spec)
              : cluster(spec)
                  .secured(security ->
                      security
                          .listener("client", Authentication.SCRAM_SHA_512)
                          .user("billing", user -> user.produce("orders")))
                  .build();

      deploysAfter(
          simulation,
          withTopics(Pair.FEWER_BROKERS, next),
          () ->
              hasNewTopics(simulation)
                  && simulation.kafka.partitions().anyMatch(one -> !one.adding.isEmpty())
                  && ClusterState.users(simulation.kafka).contains("reports ALLOW READ orders")
                      == addsUser);
    }
  }

  @Test
  @Repeat
  void givesPartitionsOnlyToNewBrokerWithAddress() throws Exception {
    try (Simulation simulation = Simulation.start(API.client())) {
      ClusterSpec three = withLoadBalancers(simulation, Layout.COMBINED);
      deploy(simulation, three);
      Condition.NO_ADDRESSES.begin(simulation, Layout.COMBINED);
      ClusterSpec four = withTopics(Pair.MORE_BROKERS, three);

      deploysAfter(
          simulation,
          four,
          () -> simulation.kafka.broker(3).isPresent() && hasNewTopics(simulation));
      assertThat(Objects.requireNonNull(simulation.kafka.topics.get("orders")).partitions)
          .allSatisfy(partition -> assertThat(partition.replicas).doesNotContain(3));

      deploy(
          simulation,
          cluster(four)
              .kafka(kafka -> kafka.brokers(5).topic("clicks", topic -> topic.partitions(5)))
              .build());
      assertThat(simulation.kubernetes.restarted).doesNotContain("shop-broker-4");
      assertThat(Objects.requireNonNull(simulation.kafka.topics.get("clicks")).partitions)
          .anySatisfy(partition -> assertThat(partition.replicas).contains(4));
    }
  }

  @Test
  @Repeat
  void restartsNoBrokerWhileAnotherIsUnreachable() throws Exception {
    try (Simulation simulation = Simulation.start(API.client())) {
      ClusterSpec spec = withLoadBalancers(simulation, Layout.ZOOKEEPER);
      deploy(simulation, spec);
      simulation.change(
          "a load balancer fails",
          () -> {
            simulation.kubernetes.unreachable.add("shop-broker-1");
            simulation.refusedConnections = 0;
          });

      deploysAfter(
          simulation,
          Pair.STATIC_SETTINGS.after.apply(spec),
          () ->
              simulation.refusedConnections > 6
                  && simulation.kubernetes.restarted.equals(List.of("shop-broker-1")));
    }
  }

  @Test
  void restartsNoBrokerWhileOthersLackMetadata() {
    try (Simulation simulation = Simulation.start(API.client())) {
      ClusterSpec spec = Layout.DEDICATED.spec(simulation.namespace);
      deploy(simulation, spec);
      simulation.change(
          "brokers lose the controller", () -> simulation.kafka.uninformed.addAll(List.of(1, 2)));

      List<List<String>> restartedAtWait = new ArrayList<>();
      new Caller(simulation)
          .target
          .progress(event -> {
            if (event.message().endsWith("lack the current metadata")) {
              restartedAtWait.add(
                  simulation.read(() -> List.copyOf(simulation.kubernetes.restarted)));
              Condition.end(simulation);
            }
          })
          .deploy(Pair.STATIC_SETTINGS.after.apply(spec))
          .close();

      assertThat(restartedAtWait).hasSize(1);
      assertThat(restartedAtWait.get(0)).noneMatch(pod -> pod.contains("broker"));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"ZOOKEEPER", "DEDICATED"})
  void restartsNoVoterWhileReadyPodsDoNotRespond(Layout layout) {
    try (Simulation simulation = Simulation.start(API.client())) {
      ClusterSpec spec = layout.spec(simulation.namespace);
      deploy(simulation, spec);
      Caller caller = new Caller(simulation);
      caller.before(
          "statefulsets/" + layout.voter(0).replace("-0", ""),
          () ->
              simulation.change(
                  "no voter responds", () -> simulation.kafka.unansweredRequests = 6));
      simulation.checkAfterEachEvent(() ->
          simulation.require(
              simulation.kafka.unansweredRequests <= 0 || simulation.kubernetes.restarted.isEmpty(),
              "a voter restarts without a known quorum"));

      caller.target.deploy(IncidentsSimulationTest.withCpuOfVoters(spec, layout, "1")).close();

      assertThat(simulation.kubernetes.restarted).hasSize(3);
    }
  }

  @Test
  void marksFirstDeploymentAsUnfinished() throws Exception {
    try (Simulation simulation = Simulation.start(API.client())) {
      simulation.kubernetes.pending.add("shop-broker-1");

      deploysAfter(
          simulation,
          cluster(Layout.COMBINED.spec(simulation.namespace)).monitoring(monitoring -> {}).build(),
          () -> !unfinished(simulation).isEmpty());
      assertThat(unfinished(simulation)).isEmpty();
    }
  }

  @Test
  @Repeat
  void namesRemedyForAddressThatMaintenanceCannotFollow() {
    try (Simulation simulation = Simulation.start(API.client())) {
      ClusterSpec spec = withLoadBalancers(simulation, Layout.COMBINED);
      deploy(simulation, spec);
      String service =
          API.client().services().inNamespace(simulation.namespace).list().getItems().stream()
              .filter(one -> one.getSpec().getType().equals("LoadBalancer"))
              .findFirst()
              .orElseThrow()
              .getMetadata()
              .getName();
      simulation.change(
          "a load balancer gets another address",
          () -> {
            API.client()
                .services()
                .inNamespace(simulation.namespace)
                .withName(service)
                .subresource("status")
                .patch(
                    PatchContext.of(PatchType.JSON_MERGE),
                    "{\"status\":{\"loadBalancer\":{\"ingress\":[{\"ip\":\"198.51.100.99\"}]}}}");
            simulation.kubernetes.observe("services", service);
          });
      Caller caller = new Caller(simulation);

      assertThat(caller.target.maintain(Layout.CLUSTER, simulation.namespace).changes())
          .singleElement()
          .satisfies(change -> {
            assertThat(change.action()).isEqualTo(Action.REFUSE);
            assertThat(change.why()).contains("deploy the same specification");
          });
      deploy(simulation, spec);
      assertThat(caller.target.maintain(Layout.CLUSTER, simulation.namespace).isEmpty()).isTrue();
    }
  }

  /** Deploys, and ends all conditions only when the waiting deployment has reached a state. */
  private static void deploysAfter(Simulation simulation, ClusterSpec spec, BooleanSupplier state)
      throws Exception {
    Caller caller = new Caller(simulation, LIMIT);
    if (simulation.kubernetes.unreachable.isEmpty()
        && !caller.target.clusters(simulation.namespace).isEmpty()) {
      try (KubernetesDeployment running =
          caller.target.attach(Layout.CLUSTER, simulation.namespace)) {
        simulation.expect(running.spec(), spec);
      }
    }
    Future<Optional<RuntimeException>> call = caller.begin(target -> target.deploy(spec).close());
    Until.met(() -> call.isDone() || simulation.read(state::getAsBoolean));
    assertThat(call.isDone() ? List.of(call.get()) : List.of()).as("the end of the call").isEmpty();

    Condition.end(simulation);
    assertThat(call.get()).isEmpty();
    assertThat(caller.target.diff(spec).isEmpty()).isTrue();
  }

  private static void deploy(Simulation simulation, ClusterSpec spec) {
    new Caller(simulation).target.deploy(spec).close();
  }

  private static ClusterSpec withLoadBalancers(Simulation simulation, Layout layout) {
    return Pair.TO_LOAD_BALANCERS.after.apply(layout.spec(simulation.namespace));
  }

  private static ClusterSpec withTopics(Pair change, ClusterSpec spec) {
    return Pair.TOPICS.after.apply(change.after.apply(spec));
  }

  private static boolean hasNewTopics(Simulation simulation) {
    TopicModel orders = simulation.kafka.topics.get("orders");
    return simulation.kafka.topics.containsKey("invoices")
        && orders != null
        && orders.partitions.size() == 6
        && "60000".equals(orders.settings.get("retention.ms"));
  }

  private static boolean hasNewUser(Simulation simulation) {
    return ClusterState.users(simulation.kafka).contains("shipping ALLOW READ orders");
  }

  private static String unfinished(Simulation simulation) {
    return Optional.ofNullable(
            API.client()
                .configMaps()
                .inNamespace(simulation.namespace)
                .withName("shop-broker")
                .get())
        .map(files -> files.getData().getOrDefault("unfinished", ""))
        .orElse("");
  }
}
