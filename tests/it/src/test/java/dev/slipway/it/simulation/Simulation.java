package dev.slipway.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.kubernetes.KubernetesTarget;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;

/**
 * One simulated cluster in a namespace of its own. Events happen one after the other, and the
 * invariants are checked after each: a caller's write, or a step of the models.
 *
 * <p>The models advance only while the callers are silent. So a caller that doesn't wait for a pod
 * finds it missing, and a caller that waits loses hardly any time.
 */
final class Simulation implements AutoCloseable {
  private static final Duration SILENCE = Duration.ofMillis(10);

  final KubernetesClient client;
  final String namespace;
  final KafkaModel kafka = new KafkaModel();
  final KubernetesModel kubernetes;

  /** The number of connections to external addresses that have led nowhere. */
  int refusedConnections;

  int logins;

  /** All callers, by their clients. */
  final Map<KubernetesClient, Caller> callers = new ConcurrentHashMap<>();

  private final List<String> events = new ArrayList<>();
  private final Set<String> violations = new LinkedHashSet<>();
  private final Thread models = new Thread(this::runModels, "simulation");
  private Optional<Invariants> invariants;
  private Runnable observer = () -> {};
  private volatile Stopwatch sinceRequest = Stopwatch.start();
  private volatile Stopwatch sinceEvent = Stopwatch.start();
  private boolean isSettled = true;
  private boolean isClosed;
  private boolean isFreeOfWork;

  private Simulation(KubernetesClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
    this.kubernetes = new KubernetesModel(client, namespace, kafka);
    this.invariants = Optional.of(new Invariants(this, false, List.of()));
  }

  static Simulation start(KubernetesClient client) {
    Simulation simulation =
        new Simulation(client, "s" + UUID.randomUUID().toString().substring(0, 8));
    simulation.models.setDaemon(true);
    simulation.models.start();
    return simulation;
  }

  private synchronized void runModels() {
    try {
      while (!isClosed) {
        wait(isSettled ? 0 : SILENCE.toMillis());
        if (!isClosed && !isSettled && sinceRequest.elapsed().compareTo(SILENCE) >= 0) {
          step();
        }
      }
    } catch (InterruptedException | RuntimeException | AssertionError e) {
      violations.add("the models have failed: " + e);
    }
  }

  private void step() {
    isSettled = !kafka.step() && !kubernetes.step();
    if (!isSettled) {
      sinceEvent = Stopwatch.start();
      check();
    }
  }

  /** Runs the models until nothing changes any more. */
  synchronized void settle() {
    do {
      step();
    } while (!isSettled);
  }

  /** Runs an event, and checks the invariants. */
  synchronized <T> T event(String name, Supplier<T> event) {
    events.add(name);
    isFreeOfWork = false;
    T result = event.get();
    check();
    noteRequest();
    sinceEvent = Stopwatch.start();
    isSettled = false;
    notifyAll();
    return result;
  }

  private void check() {
    kafka.deleteExpired();
    invariants.ifPresent(Invariants::check);
    observer.run();
  }

  /** Makes a change by hand, or causes a fault. An outage that it causes is no violation. */
  void change(String name, Runnable change) {
    event(
        name,
        () -> {
          change.run();
          invariants.ifPresent(Invariants::acceptOutages);
          return true;
        });
  }

  synchronized <T, E extends Exception> T read(Deadline.Attempt<T, E> read) throws E {
    return read.run();
  }

  void noteRequest() {
    sinceRequest = Stopwatch.start();
  }

  /** Checks whether the models have nothing to do, and no caller has written for some time. */
  synchronized boolean isIdleFor(Duration time) {
    return isSettled && sinceEvent.elapsed().compareTo(time) >= 0;
  }

  /** Returns an admin client of somebody who changes the cluster by hand. */
  Admin admin() {
    return ModelAdmin.of(
        kafka,
        (name, writes, request) ->
            event("by hand: " + name, () -> request.apply(ModelAdmin.Outcome.RESPONSE)));
  }

  /** Returns the name of the listener to which an external address leads. */
  synchronized Optional<String> listenerAt(Endpoint address) {
    return kubernetes
        .route(address)
        .flatMap(end ->
            Optional.ofNullable(kafka.running.get(end.pod()))
                .flatMap(broker -> kafka.listenerAt(broker, end.port())));
  }

  Resource<Lease> lease() {
    return client.leases().inNamespace(namespace).withName(Layout.CLUSTER + "-slipway");
  }

  /** Expires the Lease that a caller has left, which would take 15 s. */
  void expireLease() {
    if (lease().get() != null) {
      lease().patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"holderIdentity\":null}}");
    }
  }

  /** Makes another process the holder of the Lease. */
  void takeLease() {
    lease()
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\":{\"holderIdentity\":\"another caller\"}}");
  }

  /** Adds the invariants of a change between two specifications, in either direction. */
  void expect(ClusterSpec before, ClusterSpec after) {
    install(false, before, after);
  }

  synchronized Invariants install(boolean isDeletion, ClusterSpec before, ClusterSpec after) {
    Invariants installed = new Invariants(this, isDeletion, List.of(before, after));
    invariants = Optional.of(installed);
    events.clear();
    installed.acceptOutages();
    check();
    return installed;
  }

  /** Keeps only the invariants that hold while a cluster is deleted with its volumes. */
  synchronized void expectDeletionWithVolumes() {
    invariants = Optional.of(new Invariants(this, true, List.of()));
  }

  /** Replaces the invariants of a change, which steps by hand may break, by another check. */
  synchronized void judgeOnlyBy(Runnable check) {
    invariants = Optional.empty();
    observer = check;
  }

  /** Returns the violations so far, and forgets them. */
  synchronized List<String> takeViolations() {
    List<String> taken = List.copyOf(violations);
    violations.clear();
    events.clear();
    return taken;
  }

  /** Runs an action after each event, besides the invariants. */
  synchronized void checkAfterEachEvent(Runnable check) {
    observer = check;
    check.run();
  }

  /** Records a violation unless a condition holds. Only the first one of a kind has its event. */
  synchronized void require(boolean holds, String violation) {
    if (!holds && violations.add(violation)) {
      events.add("VIOLATED: " + violation);
    }
  }

  synchronized void assertNoViolations(Object description) {
    assertThat(violations)
        .as(() -> description + ", after the events\n" + String.join("\n", events))
        .isEmpty();
  }

  /** Ends the simulation, and fails if an invariant was violated. */
  @Override
  public void close() {
    try {
      if (read(() -> !isFreeOfWork && violations.isEmpty())) {
        NoWork.check(this);
      }
    } finally {
      end();
    }
  }

  /** Records that a deployment has found no work, which holds until the next event. */
  synchronized void noteNoWork() {
    isFreeOfWork = true;
  }

  /** Returns the caller that has a target, or a copy of it. */
  Caller callerOf(KubernetesTarget target) {
    return Objects.requireNonNull(callers.get(Caller.optionsOf(target).client()));
  }

  private synchronized void end() {
    isClosed = true;
    notifyAll();
    kubernetes.close();
    assertThat(violations).as("violations").isEmpty();
  }
}
