package dev.slipway.node;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.node.internal.line.FailureBroadcaster;
import dev.slipway.node.internal.line.FailureText;
import dev.slipway.node.internal.windows.KafkaAdaptation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * One run of a server, from its start to its end, with its own threads and log. A restart with the
 * same id is another run.
 */
final class ServerRun {

  /** The time limit of a graceful stop, after which the stopping threads are interrupted. */
  private static final Duration GRACE = Duration.ofSeconds(10);

  /** The time limit of a stop, including interrupts. */
  private static final Duration STOP_LIMIT = Duration.ofSeconds(40);

  private static final Duration BETWEEN_INTERRUPTS = Duration.ofMillis(500);

  private final String id;
  private final HostedServer server;
  private final FailureBroadcaster broadcaster;
  private final NodeThreads threads;
  private final Thread runner;
  private final CompletableFuture<@Nullable Void> started = new CompletableFuture<>();
  private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();

  /**
   * A flag that is set when a stop is requested, or a failure has been reported. Later failures are
   * not reported.
   */
  private final AtomicBoolean ending = new AtomicBoolean();

  private volatile boolean isFlushed;
  private volatile @Nullable String failure;
  private volatile @Nullable String startupFailure;
  private @Nullable ServerRun previous;

  ServerRun(
      String id,
      HostedServer server,
      Path logFile,
      LogLevels levels,
      SharedLoggers loggers,
      FailureBroadcaster broadcaster) {
    this.id = id;
    this.server = server;
    this.broadcaster = broadcaster;
    this.threads = new NodeThreads(this, new NodeLog(logFile), levels, loggers);
    this.runner = new Thread(threads, this::run, id);
  }

  String id() {
    return id;
  }

  HostedServer server() {
    return server;
  }

  boolean isEnding() {
    return ending.get();
  }

  boolean hasFailed() {
    return failure != null;
  }

  /** Checks whether the server has started, and is not ending. */
  boolean isRunning() {
    return started.isDone() && !started.isCompletedExceptionally() && !isEnding();
  }

  /** Starts the node on its own thread, after the previous run with the same id has ended. */
  CompletableFuture<@Nullable Void> start(@Nullable ServerRun predecessor) {
    this.previous = predecessor;
    runner.start();
    return started;
  }

  private void run() {
    try {
      if (previous != null) {
        Deadline.adaptive(STOP_LIMIT).await(previous.ended);
        previous = null;
      }
      server.run(() -> started.complete(null));
      report("ended unexpectedly", false);
    } catch (Throwable failure) {
      report(FailureText.of(failure), false);
    } finally {
      ended.complete(null);
    }
  }

  /**
   * Sets the reason of a failed start. It replaces the failures of the shutdown that follows, which
   * can occur before the start throws its exception.
   */
  void setStartupFailure(String reason) {
    startupFailure = reason;
  }

  /** Reports the node as failed, and stops its remaining threads. */
  void fail(String reason) {
    fail(reason, false);
  }

  /** Reports the node as failed, and whether it has run out of memory. */
  void fail(String reason, boolean isOutOfMemory) {
    String ofStartup = startupFailure;
    if (report(Objects.requireNonNullElse(ofStartup, reason), isOutOfMemory && ofStartup == null)) {
      new Thread(threads, this::stopQuietly, id + "-cleanup").start();
    }
  }

  /** Reports the node as failed, with the last error that it has logged. */
  void failAfterLastError(String reason) {
    String error = threads.log().lastError();
    fail(error == null ? reason : reason + " after it had logged: " + error);
  }

  private boolean report(String reason, boolean isOutOfMemory) {
    if (!ending.compareAndSet(false, true)) {
      return false;
    }
    failure = reason;
    threads.log().write("%s has failed: %s%n".formatted(id, reason));
    if (!started.completeExceptionally(new FailureText.Described(reason))) {
      broadcaster.sendFailure(id, reason, isOutOfMemory);
    }
    return true;
  }

  private void stopQuietly() {
    try {
      stop();
    } catch (Exception e) {
      System.err.println(
          id + " has failed, and could not be stopped completely: " + FailureText.of(e));
    }
  }

  /**
   * Brings the node's data into the state that a graceful stop leaves. Remaining threads end with
   * the process, or by {@link #discard()}.
   */
  void flushData() throws InterruptedException, TimeoutException {
    isFlushed = !ending.getAndSet(true);
    runAndInterrupt(server::flushData, Deadline.adaptive(STOP_LIMIT));
  }

  private void runAndInterrupt(Act act, Deadline limit)
      throws InterruptedException, TimeoutException {
    Thread stopper = new Thread(threads, () -> runAndLogError(act), id + "-stop");
    stopper.start();
    Deadline grace = Deadline.adaptive(GRACE);
    while (stopper.isAlive() && !grace.passed()) {
      stopper.join(grace.leftMillis());
    }
    interruptUntilDead(stopper, limit);
  }

  private void runAndLogError(Act act) {
    try {
      act.run();
    } catch (Exception e) {
      System.err.println(id + " did not stop cleanly: " + FailureText.of(e));
    }
  }

  /**
   * Stops the node, gracefully at first. A broker without ZooKeeper waits for it without a limit in
   * several steps of its shutdown, and an interrupt ends each of these waits.
   */
  void stop() throws InterruptedException, TimeoutException {
    ending.set(true);
    boolean wasStarting =
        started.completeExceptionally(new FailureText.Described("stopped while it was starting"));
    Deadline limit = Deadline.adaptive(STOP_LIMIT);
    if (wasStarting) {
      interruptUntilDead(runner, limit);
    }
    runAndInterrupt(server::stop, limit);
    runner.join(BETWEEN_INTERRUPTS.toMillis());
    interruptUntilDead(runner, limit);
    String reason = failure;
    if (reason != null) {
      // The reason is repeated, so that it comes after the messages of the shutdown.
      threads.log().write("%s had failed: %s%n".formatted(id, reason));
    }
    threads.log().close();
    threads.release();
  }

  /** Begins to stop the node for good. What it logs from now on is dropped. */
  Future<?> discard() {
    boolean runs = !ending.getAndSet(true) || isFlushed;
    FutureTask<?> task =
        new FutureTask<>(() -> {
          threads.log().discard();
          if (!started.isDone()) {
            stop();
          } else if (runs) {
            server.discard();
          }
          threads.release();
          if (KafkaAdaptation.isEnabled()) {
            server.releaseFiles();
          }
          return true;
        });
    new Thread(threads, task, id + "-stop").start();
    return task;
  }

  private void interruptUntilDead(Thread thread, Deadline limit)
      throws InterruptedException, TimeoutException {
    while (thread.isAlive()) {
      if (limit.passed()) {
        throw new TimeoutException(
            "did not stop within %s; thread %s is at %s"
                .formatted(limit, thread.getName(), topOf(thread)));
      }
      thread.interrupt();
      thread.join(BETWEEN_INTERRUPTS.toMillis());
    }
  }

  private static String topOf(Thread thread) {
    StackTraceElement[] trace = thread.getStackTrace();
    return trace.length == 0 ? "its end" : trace[0].toString();
  }

  /** A step of the shutdown of a server. */
  private interface Act {
    void run() throws Exception;
  }
}
