package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.apply.Applier;
import dev.slipway.kubernetes.internal.difference.ClusterStateReader;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.listener.AddressWatch;
import dev.slipway.kubernetes.internal.observe.DeployedSpec;
import dev.slipway.kubernetes.internal.planning.DeploymentPlanner;
import dev.slipway.kubernetes.internal.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.session.ClusterLease;
import dev.slipway.kubernetes.internal.session.PodNames;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import dev.slipway.kubernetes.internal.session.RequestExecutor;
import dev.slipway.kubernetes.internal.session.TargetContext;
import dev.slipway.kubernetes.internal.step.DeploymentSteps;
import dev.slipway.kubernetes.internal.step.ListenerUpdater;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Updates the advertised addresses of brokers whenever they change in the cluster, until it is
 * closed.
 */
public final class AddressFollower implements AutoCloseable {
  /**
   * The time limit of an attempt. An address that doesn't respond by then may have been replaced.
   */
  private static final Duration ATTEMPT = Duration.ofSeconds(10);

  private static final Duration END = Duration.ofSeconds(2);

  private final TargetContext target;
  private final KubernetesAccess access;
  private final Semaphore changes = new Semaphore(0);
  private final AddressWatch watch;
  private final Thread follower;
  private volatile boolean closed;

  /** Starts to follow, beginning with changes that have already happened. */
  public AddressFollower(TargetContext target, KubernetesAccess access) {
    this.target = target;
    this.access = access;
    this.watch = AddressWatch.open(target.client(), access.plan(), changes::release);
    this.follower = new Thread(this::run, "slipway-follow-" + access.plan().name());
    follower.setDaemon(true);
    follower.start();
  }

  private void run() {
    try {
      while (!closed) {
        changes.acquire();
        boolean done = false;
        while (!done && !closed) {
          changes.drainPermits();
          done = attempt();
        }
      }
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  /** Updates the brokers once, and returns whether nothing is left to do until the next change. */
  private boolean attempt() throws InterruptedException {
    ProgressTracker tracker = new ProgressTracker(ATTEMPT, target.options().progress());
    try (RequestExecutor requests = new RequestExecutor()) {
      follow(requests, tracker);
      return true;
    } catch (RuntimeException e) {
      tracker.report("follow", "retrying soon: " + e.getMessage());
      if (changes.tryAcquire(ATTEMPT.toSeconds(), TimeUnit.SECONDS)) {
        tracker.report("follow", "addresses have changed again");
      }
      return false;
    }
  }

  /**
   * Updates the brokers according to the specification that was deployed last, which may come from
   * another process. If anything but addresses has to change, this is left to a deployment.
   */
  private void follow(RequestExecutor requests, ProgressTracker tracker) {
    Optional<ClusterSpec> spec =
        DeployedSpec.read(
            target, access.plan().name(), PodNames.namespace(access.plan(), NodeRole.BROKER));
    if (spec.isEmpty()) {
      return;
    }
    Applier applier = new Applier(target.client(), requests, tracker, target.options().force());
    ClusterStateReader observation = new ClusterStateReader(target, requests, applier);
    ListenerUpdater advertising = new ListenerUpdater(target, requests, tracker);
    RenderedPlan wanted = new DeploymentPlanner(spec.get(), target).next().rendered();
    Difference difference = observation.read(wanted);
    Changes changes = DeploymentSteps.changes(difference);
    if (wanted.plan().awaitsAddresses()) {
      tracker.report(
          "follow",
          "an address is missing; brokers advertise the last one until a new one is assigned");
      return;
    }
    if (changes.isEmpty()) {
      // The files may already contain addresses that brokers don't use yet, after an attempt that
      // failed.
      reaching(wanted.plan(), advertising::update);
      return;
    }
    if (!areOnlyListeners(changes, difference)) {
      tracker.report("follow", "not only addresses have changed; deploy to apply the changes");
      return;
    }
    ClusterLease lease = target.lease(wanted.plan(), ClusterDeployer.purpose(wanted));
    if (lease.awaitOthers(tracker)) {
      follow(requests, tracker);
      return;
    }
    try (lease) {
      if (!lease.take(tracker)) {
        follow(requests, tracker);
        return;
      }
      lease.requireHeld(changes.steps().stream().map(Step::title).toList());
      reaching(
          wanted.plan(),
          reached -> advertising.update(reached, () -> applier.apply(difference.of(Kind.OBJECTS))));
    }
  }

  /** Checks whether only listeners of running brokers and their files have to change. */
  private static boolean areOnlyListeners(Changes changes, Difference difference) {
    return difference.changesListeners()
        && changes.steps().stream()
            .allMatch(step -> step.kind() == Kind.OBJECTS || step.kind() == Kind.ADVERTISE)
        && difference.of(Kind.OBJECTS).stream()
            .allMatch(object -> object instanceof ConfigMap || object instanceof Secret);
  }

  /**
   * Runs an update with access to all brokers. Another process may have deployed a different number
   * of brokers, for which the existing access forwards no ports.
   */
  private void reaching(ClusterPlan now, Consumer<KubernetesAccess> work) {
    if (now.brokers().size() == access.plan().brokers().size()) {
      access.updatePlan(now);
      forAll(access, work);
      return;
    }
    try (KubernetesAccess anew = new KubernetesAccess(target, now)) {
      forAll(anew, work);
    }
  }

  /**
   * Runs an update, and throws if a broker was down before or is down afterwards. The attempt is
   * then repeated, since only running brokers can be updated, and there is no event for the return
   * of a broker.
   */
  private static void forAll(KubernetesAccess reached, Consumer<KubernetesAccess> work) {
    Optional<String> before = whyNotComplete(reached);
    work.accept(reached);
    before
        .or(() -> whyNotComplete(reached))
        .ifPresent(
            why -> {
              throw new IllegalStateException("not every broker has its new address: " + why);
            });
  }

  /**
   * Returns the reason why not all brokers are registered; empty if they are, or if their listeners
   * can't change while they run.
   */
  private static Optional<String> whyNotComplete(KubernetesAccess reached) {
    if (!reached.plan().listenersChangeLive()) {
      return Optional.empty();
    }
    try (ClusterAdmin admin = reached.admin()) {
      return admin.whyNotComplete(reached.plan().brokers().size());
    }
  }

  /** Stops following. An update that has begun may end if it takes only a short time. */
  @Override
  public void close() {
    closed = true;
    changes.release();
    watch.close();
    try {
      follower.join(END.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    follower.interrupt();
  }
}
