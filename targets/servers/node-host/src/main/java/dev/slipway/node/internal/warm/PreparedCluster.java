package dev.slipway.node.internal.warm;

import dev.slipway.core.internal.system.FileTree;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.node.internal.line.EventWriter;
import dev.slipway.node.internal.line.FailureText;
import dev.slipway.node.internal.line.Line;
import dev.slipway.node.internal.line.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;

/** A cluster that the server starts by a recipe, and that no run has used yet. */
final class PreparedCluster {
  private static final Duration START_LIMIT = Duration.ofSeconds(30);

  /** The time without a new contact after which the nodes have written all their metadata. */
  private static final Duration QUIET = Duration.ofMillis(200);

  private static final Duration COUNT_LIMIT = Duration.ofMillis(50);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(10);

  private final Recipe recipe;
  private final WarmCluster cluster;
  private final CompletableFuture<Boolean> started = new CompletableFuture<>();
  private volatile Optional<Contacts> whenReady = Optional.empty();
  private volatile boolean isWaiting = true;

  private PreparedCluster(Recipe recipe, WarmCluster cluster) {
    this.recipe = recipe;
    this.cluster = cluster;
  }

  /**
   * Writes the files of a new cluster, and starts its nodes in the background.
   *
   * @param address the ports of a reused cluster; empty for new ports
   */
  static PreparedCluster start(
      Recipe original, Optional<PortPlaceholders> address, ServedCluster.Factory factory)
      throws IOException {
    PortPlaceholders ports =
        address.isPresent() ? address.get() : PortPlaceholders.any(original.ports().size());
    Recipe recipe = original.onPorts(ports.ports());
    Path folder = recipe.folder();
    Path lockOfRun = folder.resolveSibling(folder.getFileName() + ".lock");
    try {
      recipe.writeFiles();
      WarmCluster cluster = new WarmCluster(factory, recipe.log(), List.of(folder, lockOfRun));
      if (address.isEmpty()) {
        cluster.own(ports);
      }
      cluster.lock(recipe.lock());
      // If this JVM is killed, a later run finds the folder by this file.
      Files.createFile(lockOfRun);
      PreparedCluster prepared = new PreparedCluster(recipe, cluster);
      new Thread(prepared::run, "prepare-cluster").start();
      return prepared;
    } catch (IOException | UncheckedIOException e) {
      FileTree.delete(folder);
      throw e;
    }
  }

  private void run() {
    Deadline limit = Deadline.adaptive(START_LIMIT);
    try {
      repeatRequests(limit);
      started.complete(limit.until(CHECK_INTERVAL, () -> cluster.nodes().contacts().isPresent()));
      Optional<Contacts> last = Optional.empty();
      while (isWaiting && whenReady.isEmpty() && !limit.passed()) {
        Optional<Contacts> now = cluster.nodes().contacts();
        whenReady = now.equals(last) ? now : Optional.empty();
        last = now;
        Deadline.delay(QUIET);
      }
      if (whenReady.isEmpty()) {
        isWaiting = false;
      }
    } catch (ExecutionException | TimeoutException e) {
      System.err.println("A cluster could not be prepared: " + FailureText.of(e));
    } finally {
      started.complete(false);
    }
  }

  /** Sends the requests in turn. The nodes start at the same time, since they need each other. */
  private void repeatRequests(Deadline limit) throws ExecutionException, TimeoutException {
    List<Future<?>> open = new ArrayList<>();
    for (List<String> fields : recipe.requests()) {
      boolean isStart = fields.get(0).equals("start");
      if (!isStart) {
        await(open, limit);
      }
      open.add(send(fields));
      if (!isStart) {
        await(open, limit);
      }
    }
    await(open, limit);
  }

  private Future<?> send(List<String> fields) {
    CompletableFuture<String> done = new CompletableFuture<>();
    EventWriter response =
        new EventWriter(line -> {
          if (Line.fields(line).get(0).equals("done")) {
            done.complete(line);
          } else {
            done.completeExceptionally(new IllegalStateException(line));
          }
        });
    cluster.nodes().carryOut(new Request(fields, response));
    return done;
  }

  private static void await(List<Future<?>> open, Deadline limit)
      throws ExecutionException, TimeoutException {
    for (Future<?> response : open) {
      limit.await(response);
    }
    open.clear();
  }

  Recipe recipe() {
    return recipe;
  }

  WarmCluster cluster() {
    return cluster;
  }

  /** Waits for the end of the start, and returns whether the cluster serves. */
  boolean awaitStart() {
    return started.join();
  }

  /**
   * Ends the waiting, and checks that all nodes serve, have their folders, and have had no client.
   */
  boolean takeIfUnused() {
    boolean hasWaited = awaitStart() && isWaiting;
    Optional<Contacts> before = whenReady;
    isWaiting = false;
    // The two ends of a node's new connection don't count it at the same moment.
    return hasWaited
        && recipe.hasFolders()
        && Deadline.adaptive(COUNT_LIMIT)
            .until(
                CHECK_INTERVAL,
                () ->
                    cluster
                        .nodes()
                        .contacts()
                        .filter(
                            now -> now.equals(new Contacts(0, before.orElse(now).transactions())))
                        .isPresent());
  }

  /** Ends the waiting of a cluster that was started for a run, and returns whether it serves. */
  boolean take() {
    isWaiting = false;
    return awaitStart();
  }

  /** Deletes the cluster. Returns false if this JVM should host no further cluster. */
  boolean discard() {
    boolean hasStarted = take();
    return cluster.delete() && hasStarted;
  }
}
