package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.session.ChangeEvent;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.step.listener.AddressWatch;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Updates the advertised addresses of brokers whenever they change in the cluster, until it is
 * closed.
 */
public final class AddressFollower implements AutoCloseable {
  /**
   * The time limit of an attempt. An address that doesn't respond by then may have been replaced.
   */
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(10);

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
    this.follower = DaemonThreads.create("slipway-follow-" + access.plan().name(), this::run);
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
    ProgressTracker tracker =
        new ProgressTracker(
            target.cluster(), Deadline.exact(ATTEMPT_TIMEOUT), target.options().progress());
    try (RequestExecutor requests = new RequestExecutor()) {
      TargetContext call = target.newCall();
      ChangeEvent.of("Follow", call.cluster())
          .run(call, new AddressUpdate(call, access, requests, tracker)::follow);
      return true;
    } catch (RuntimeException e) {
      tracker.report(
          "follow",
          "retrying soon to update the advertised addresses: " + ApiServerError.message(e));
      if (changes.tryAcquire(ATTEMPT_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        tracker.report("follow", "the external addresses of brokers have changed again");
      }
      return false;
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
