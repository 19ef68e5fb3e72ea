package dev.slipway.it.simulation;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.ManagedClusterStatus;
import dev.slipway.kubernetes.ManagedClusterStatus.Phase;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests how the callers of a shared cluster take turns, and what each of them gets. */
@Tag("api-server")
class TurnsSimulationTest {

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final String namespace = simulation.namespace;
  private final Tenants tenants = new Tenants(simulation);
  private final KubernetesTarget target = new Caller(simulation).target;

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  @Repeat
  void passesLeaseOnInOrderOfArrival() throws Exception {
    tenants.deploy();
    List<String> order = new CopyOnWriteArrayList<>();
    List<Future<Optional<RuntimeException>>> calls = new ArrayList<>();
    ClusterSpec withLast = tenants.stored().editTopic("last", topic -> {});

    tenants.update(
        target,
        spec -> {
          for (String name : List.of("first", "killed", "second", "deploy", "third")) {
            Caller caller =
                new Caller(simulation).before("kafka/createTopics", () -> order.add(name));
            calls.add(
                caller.begin(own -> {
                  if (name.equals("deploy")) {
                    own.deploy(withLast).close();
                  } else {
                    tenants.update(own, Tenants.team(name));
                  }
                }));
            awaitWaiting(calls.size());
            if (name.equals("killed")) {
              caller.kill();
            }
          }
          return spec;
        });

    for (Future<Optional<RuntimeException>> call : calls) {
      assertThat(call.get().filter(failure -> !(failure instanceof Caller.Killed))).isEmpty();
    }
    assertThat(order).containsExactly("first", "second", "deploy", "third");
    assertThat(simulation.lease().get()).isNull();
  }

  private void awaitWaiting(int callers) {
    simulation
        .lease()
        .waitUntilCondition(
            lease ->
                lease
                        .getMetadata()
                        .getAnnotations()
                        .getOrDefault("slipway.dev/waiting", "")
                        .lines()
                        .count()
                    == callers,
            Until.LIMIT.toSeconds(),
            TimeUnit.SECONDS);
  }

  @Test
  @Repeat
  void givesWayToRepairOfFailedRollout() throws Exception {
    tenants.deploy();
    ClusterSpec former = tenants.stored();
    tenants.failRollout(Pair.BUFFER.after);
    ManagedClusterStatus failed = target.status(Layout.CLUSTER, namespace);

    assertThat(tenants.update(target, Tenants.team("red")).isEmpty()).isTrue();
    Caller repeating = new Caller(simulation);
    Future<Optional<RuntimeException>> repeated =
        repeating.begin(own -> tenants.update(own, Pair.BUFFER.after));
    Until.met(() -> target.status(Layout.CLUSTER, namespace).phase() == Phase.IN_PROGRESS);
    tenants.update(target, Tenants.team("new"));

    assertThat(repeated.get().orElseThrow())
        .satisfies(hasCode(FailureCode.CONCURRENT_CHANGE))
        .hasMessageContaining("another caller waits");
    assertThat(repeating.writes)
        .as("it has only waited")
        .allMatch(write -> write.startsWith("leases/"));
    assertThat(target.status(Layout.CLUSTER, namespace).lastFailure())
        .isEqualTo(failed.lastFailure());
    Condition.end(simulation);
    target.deploy(former).close();
    assertThat(target.status(Layout.CLUSTER, namespace).phase()).isEqualTo(Phase.READY);
  }

  @Test
  @Repeat
  void makesProgressInTurnAfterSlowComparison() throws Exception {
    tenants.deploy();
    tenants.killAt("pods/shop-broker-1", Pair.BUFFER.after);
    simulation.settle();
    CompletableFuture<Boolean> isComparing = new CompletableFuture<>();
    Consumer<Progress> slow =
        event -> {
          if (event.phase().equals("plan") && isComparing.complete(true)) {
            // This is longer than two renewals of the Lease.
            Deadline.delay(Duration.ofSeconds(12));
          }
        };
    Caller repeating = new Caller(simulation);
    Future<Optional<RuntimeException>> repeated =
        repeating.begin(own -> tenants.update(own.progress(slow), Pair.BUFFER.after));
    Until.met(isComparing::isDone);

    tenants.update(target, Tenants.team("new"));

    assertThat(repeating.writes).contains("pods/shop-broker-1");
    repeated
        .get()
        .ifPresent(stop -> assertThat(stop).satisfies(hasCode(FailureCode.CONCURRENT_CHANGE)));
  }

  @Test
  @Repeat
  void repeatsTimedOutCallWithoutStoppingIt() throws Exception {
    tenants.deploy();
    tenants.killAt("kafka/createTopics", Tenants.team("late"));
    CompletableFuture<Boolean> mayGoOn = new CompletableFuture<>();
    Caller service = new Caller(simulation).before("kafka/createTopics", mayGoOn::join);

    for (int call = 0; call < 2; call++) {
      Until.expected(
          Duration.ofSeconds(1),
          limit ->
              catchThrowable(() ->
                  tenants.update(service.target.withTimeout(limit), "late", Tenants.team("late"))),
          thrown -> assertThat(thrown).hasMessageContaining("continues in this JVM"));
    }

    assertThat(
            simulation.lease().require().getMetadata().getAnnotations().get("slipway.dev/waiting"))
        .isEmpty();
    mayGoOn.complete(true);
    assertThat(tenants.update(service.target, "late", Tenants.team("late")).toString())
        .contains("late");
  }

  @Test
  @Repeat
  void keepsResultOfEachCallerAfterTimeout() throws Exception {
    tenants.deploy();
    Caller service = new Caller(simulation);

    timeOut(service, "kafka/createTopics", own -> tenants.update(own, Tenants.team("one")));
    timeOut(service, "kafka/createTopics", own -> tenants.update(own, Tenants.team("two")));
    timeOut(service, "kafka/deleteAcls", own -> tenants.update(own, "blue", without("blue")));
    timeOut(service, "kafka/deleteAcls", own -> tenants.update(own, without("green")));

    assertThat(tenants.update(service.target, Tenants.team("red")).isEmpty()).isTrue();
    assertThat(tenants.update(service.target, "absent", without("absent")).isEmpty()).isTrue();
    assertThat(tenants.update(service.target, without("green")).toString()).contains("green");
    assertThat(tenants.update(service.target, without("absent")).isEmpty()).isTrue();
    assertThat(tenants.update(service.target, "blue", without("blue")).toString()).contains("blue");
    assertThat(tenants.update(service.target, Tenants.team("one")).toString())
        .contains("[one]")
        .doesNotContain("[two]");
    assertThat(tenants.update(service.target, Tenants.team("two")).toString())
        .contains("[two]")
        .doesNotContain("[one]");
    assertThat(tenants.update(service.target, Tenants.team("two")).isEmpty()).isTrue();
  }

  private static UnaryOperator<ClusterSpec> without(String user) {
    return spec -> spec.withoutUser(user);
  }

  /** Lets the timeout of an update pass while it is about to make a write. */
  private void timeOut(Caller caller, String write, Consumer<KubernetesTarget> update)
      throws Exception {
    CompletableFuture<Boolean> hasTimedOut = new CompletableFuture<>();
    caller.before(write, hasTimedOut::join);
    Until.expected(
        Duration.ofSeconds(1),
        limit -> catchThrowable(() -> update.accept(caller.target.withTimeout(limit))),
        thrown ->
            assertThat(thrown)
                .satisfies(hasCode(FailureCode.NOT_FINISHED))
                .hasMessageContaining("the change continues"));
    hasTimedOut.complete(true);
    Until.met(() -> simulation.lease().get() == null);
  }

  @Test
  @Repeat
  void writesOneEventForEachCallThatChangesSomething() {
    tenants.deploy();
    tenants.update(target, Tenants.team("new"));
    tenants.update(target, Tenants.team("new"));
    assertThatThrownBy(() ->
            tenants.update(target, spec -> spec.editTopic("new", topic -> topic.partitions(2))))
        .satisfies(hasCode(FailureCode.NOT_APPROVED));
    target.deleteTopics(Layout.CLUSTER, namespace, List.of("new"));
    target.maintain(Layout.CLUSTER, namespace);
    tenants.failRollout(Pair.BUFFER.after);

    Map<String, List<Event>> events =
        API
            .client()
            .v1()
            .events()
            .inNamespace(namespace)
            .withField("involvedObject.uid", state().get().getMetadata().getUid())
            .list()
            .getItems()
            .stream()
            .collect(Collectors.groupingBy(Event::getReason));
    assertThat(events)
        .containsOnlyKeys(
            "DeployFinished", "UpdateFinished", "DeleteTopicsFinished", "UpdateFailed");
    assertThat(events.get("UpdateFinished"))
        .extracting(Event::getMessage)
        .containsExactly(
            "write ConfigMap shop-slipway; create topic new; write Secret shop-user-new; change User:new");
    assertThat(events.get("UpdateFailed"))
        .allMatch(event -> event.getType().equals("Warning"))
        .anyMatch(event -> event.getMessage().startsWith("Failed with NODES_NOT_READY"));
  }

  private Resource<ConfigMap> state() {
    return API.client().configMaps().inNamespace(namespace).withName("shop-slipway");
  }

  @Test
  void usesStateOfNewerVersionUntilItHasUnknownOption() {
    tenants.deploy();
    assertThat(state().get().getMetadata().getAnnotations().get("slipway.dev/written-by"))
        .matches("\\d+\\.\\d+\\.\\d+.*");
    ClusterSpec spec = tenants.stored();
    state()
        .edit(state ->
            state
                .edit()
                .editMetadata()
                .addToAnnotations("slipway.dev/written-by", "99.0.0")
                .endMetadata()
                .build());
    assertThat(tenants.update(target, Tenants.team("red")).isEmpty()).isTrue();

    state()
        .edit(state ->
            state
                .edit()
                .addToData(
                    "spec.json",
                    state
                        .getData()
                        .getOrDefault("spec.json", "")
                        .replaceFirst("\"brokers\"", "\"future\": 1, \"brokers\""))
                .build());

    for (Function<KubernetesTarget, ?> call :
        List.<Function<KubernetesTarget, ?>>of(
            own -> tenants.update(own, Tenants.team("new")),
            own -> own.status(Layout.CLUSTER, namespace),
            own -> own.maintain(Layout.CLUSTER, namespace),
            own -> own.attach(Layout.CLUSTER, namespace),
            own -> own.diff(spec),
            own -> own.deploy(spec))) {
      assertThatThrownBy(() -> call.apply(target))
          .satisfies(hasCode(FailureCode.NEWER_STATE))
          .hasMessageContainingAll("newer version of Slipway (99.0.0)", "future")
          .isInstanceOfSatisfying(
              ProvisioningException.class, failure -> assertThat(failure.isRetryable()).isTrue());
    }
    assertThat(target.clusters(namespace)).hasSize(1);
  }
}
