package dev.slipway.embedded;

import dev.slipway.core.facts.MachineFacts.State;
import dev.slipway.core.internal.protocol.FourLetterWord;
import dev.slipway.core.internal.system.OperatingSystem;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.ServerPlan;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.core.target.ClusterStatus;
import dev.slipway.embedded.internal.process.ChildResponse;
import dev.slipway.embedded.internal.process.LogTail;
import dev.slipway.embedded.internal.process.NodeDescriptor;
import dev.slipway.embedded.internal.process.NodeFailure;
import dev.slipway.embedded.internal.process.NodeProcess;
import dev.slipway.embedded.internal.process.NodeProcessSupervisor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A node of an embedded cluster, which can be stopped and started. If it has a process of its own,
 * it can also be killed and paused. Instances are safe for use by several threads; calls on one
 * node are executed one after the other.
 */
public final class EmbeddedNode implements ClusterNode {
  private final NodeDescriptor node;
  private final NodeProcessSupervisor host;
  private final WaitLimit limit;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile State state;

  /** The stop of a node whose start took too long. The next start waits for it. */
  private CompletableFuture<@Nullable Void> pendingStop = CompletableFuture.completedFuture(null);

  private volatile @Nullable NodeFailure failure;
  private volatile boolean killed;
  private volatile boolean starting;

  /** Creates a node in the given state. */
  EmbeddedNode(NodeDescriptor node, NodeProcessSupervisor host, State state, WaitLimit limit) {
    this.node = node;
    this.host = host;
    this.state = state;
    this.limit = limit;
  }

  @Override
  public String name() {
    return node.name();
  }

  @Override
  public NodeRole role() {
    return node.role();
  }

  @Override
  public int id() {
    return node.id();
  }

  @Override
  public State state() {
    return state;
  }

  /** Returns the log file of the node. */
  public Path log() {
    return node.log();
  }

  /**
   * Starts the node with its previous ports and data, and returns when it has started: a broker is
   * registered then; a ZooKeeper server listens, and joins the quorum if there is one. Does nothing
   * if the node runs. A broker that was killed waits until its ZooKeeper session has expired, 6 s
   * by default.
   *
   * @throws NotReadyException if it does not start in time
   */
  @Override
  public void start() {
    runLocked(() -> {
      Deadline waiting = limit.start();
      ChildResponse.await("start of " + name(), pendingStop, waiting);
      if (state == State.STOPPED) {
        beginWithin(waiting);
      }
    });
  }

  private void beginWithin(Deadline waiting) {
    CompletableFuture<@Nullable Void> started = begin();
    try {
      ChildResponse.await("start of " + name(), started, waiting);
    } catch (NotReadyException e) {
      if (!started.isDone()) {
        pendingStop = end().handle((done, failure) -> null);
      }
      throw e;
    }
  }

  /**
   * Stops the node gracefully: a broker first moves the leadership of its partitions to other
   * brokers. Does nothing if the node does not run. A paused node is resumed before.
   *
   * @throws NotReadyException if it does not stop in time
   */
  @Override
  public void stop() {
    runLocked(() -> {
      if (state == State.PAUSED) {
        host.ensureRunning().resume();
      }
      if (state != State.STOPPED) {
        ChildResponse.await("shutdown of " + name(), end(), limit.start());
      }
    });
  }

  /**
   * Kills the node's process with SIGKILL, which has the effect of a crash. A paused node can be
   * killed too. Does nothing if the node does not run.
   *
   * @throws IllegalStateException if the process hosts other nodes too
   */
  @Override
  public void kill() {
    requireOwnProcess("kill");
    runLocked(() -> {
      host.leaveOtherClusters();
      host.kill();
      killed = true;
      state = State.STOPPED;
    });
  }

  /**
   * Pauses the node's process with SIGSTOP: its connections stay open, but it does not respond.
   * Does nothing if it is paused already.
   *
   * @throws IllegalStateException if the process hosts other nodes too, or the node does not run
   * @throws UnsupportedOperationException on Windows
   */
  @Override
  public void pause() {
    NodeProcess.requirePausable(name());
    requireOwnProcess("pause");
    runLocked(() -> {
      if (state == State.STOPPED) {
        throw new IllegalStateException(
            "Can't pause " + name() + ", because the node is stopped.\n  fix: call start() first");
      }
      if (host.leaveOtherClusters()) {
        state = State.STOPPED;
        beginWithin(limit.start());
      }
      host.ensureRunning().pause();
      state = State.PAUSED;
    });
  }

  /** Resumes a paused process with SIGCONT. Does nothing if it is not paused. */
  @Override
  public void resume() {
    requireOwnProcess("resume");
    runLocked(() -> {
      if (state == State.PAUSED) {
        host.ensureRunning().resume();
        state = State.RUNNING;
      }
    });
  }

  @Override
  public List<String> lastLogLines() {
    List<String> lines = new ArrayList<>(LogTail.of(log()));
    NodeFailure last = failure;
    if (last != null) {
      // The messages of the shutdown may have pushed the reason out of the last lines.
      lines.add(name() + " ended unexpectedly: " + last.reason());
    }
    return lines;
  }

  /** Returns {@code name (state)}. */
  @Override
  public String toString() {
    return name() + " (" + state + ")";
  }

  CompletableFuture<@Nullable Void> begin() {
    failure = null;
    killed = false;
    CompletableFuture<@Nullable Void> started = host.start(node);
    starting = true;
    return started
        .thenRun(() -> state = State.RUNNING)
        .whenComplete((done, error) -> starting = false);
  }

  CompletableFuture<@Nullable Void> end() {
    return host.stop(name()).thenRun(() -> state = State.STOPPED);
  }

  /**
   * Brings the node's data into the state that a graceful stop leaves. The caller ends the process
   * next.
   */
  CompletableFuture<@Nullable Void> flushData() {
    return host.flushData(name()).thenRun(() -> state = State.STOPPED);
  }

  ClusterStatus.NodeStatus status(ClusterPlan plan) {
    boolean isStarting = starting;
    State now = isStarting ? State.RUNNING : state;
    String problem =
        isStarting
            ? "not ready yet"
            : switch (now) {
              case STOPPED -> failure().map(NodeFailure::reason).orElse(killed ? "killed" : "");
              case PAUSED -> "";
              case RUNNING ->
                  role() == NodeRole.ZOOKEEPER
                      ? quorumProblem(
                          plan.servers().stream()
                              .filter(server -> server.id() == id())
                              .findFirst()
                              .orElseThrow())
                      : "";
            };
    boolean hasOwnProcess = host.nodes().size() == 1;
    return new ClusterStatus.NodeStatus(
        this, now, problem, hasOwnProcess, hasOwnProcess && !OperatingSystem.isWindows());
  }

  private static String quorumProblem(ServerPlan server) {
    try {
      return FourLetterWord.status(server.client(), Duration.ofSeconds(2)).serves()
          ? ""
          : "no quorum";
    } catch (IOException e) {
      return "no response: " + e;
    }
  }

  NodeDescriptor hosted() {
    return node;
  }

  NodeProcessSupervisor host() {
    return host;
  }

  /** Returns why the node ended unexpectedly; empty if it didn't, or has been started since. */
  Optional<NodeFailure> failure() {
    return Optional.ofNullable(failure);
  }

  /** Records that the node ended unexpectedly. */
  void markFailed(NodeFailure cause) {
    failure = cause;
    state = State.STOPPED;
  }

  /** Records that the node's process was ended on purpose. */
  void markStopped() {
    state = State.STOPPED;
  }

  private void requireOwnProcess(String verb) {
    int others = host.nodes().size() - 1;
    if (others > 0) {
      throw new IllegalStateException(
          "Can't %s %s, because the node shares its process with %s.\n  fix: use EmbeddedTarget.create().oneProcessPerNode(), or turn on oneProcessPerNode in the annotation"
              .formatted(verb, name(), Quantities.count(others, "other node")));
    }
  }

  private void runLocked(Runnable action) {
    lock.lock();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
  }
}
