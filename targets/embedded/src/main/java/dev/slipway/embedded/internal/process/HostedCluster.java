package dev.slipway.embedded.internal.process;

import dev.slipway.core.internal.log.Loggers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;

/**
 * A cluster in a {@link WarmJvm}.
 *
 * @param process the channel to its nodes
 */
record HostedCluster(WarmJvm jvm, ChildLaunch launch, int nodes, NodeProcess process)
    implements SharedHost {
  private static final Logger LOG = Loggers.of(HostedCluster.class);

  /** The time for ending the nodes, after which a JVM without other clusters is killed instead. */
  private static final Duration RESET_TIMEOUT = Duration.ofSeconds(3);

  /** The further time beside other clusters. Nodes that still run then end with the JVM. */
  private static final Duration SHARED_RESET_TIMEOUT = Duration.ofSeconds(30);

  /**
   * Ends the nodes, and keeps the JVM for another cluster if they end in time and free its heap.
   */
  @Override
  public void release() {
    leave(reset(List.of()));
  }

  /** Ends the nodes as {@link #release()} does, before the folder of the cluster is deleted. */
  @Override
  public void discard() {
    leave(reset(launch.folder().isTemporary() ? List.of(launch.folder().path()) : List.of()));
  }

  /** Ends the nodes. The JVM hosts no new cluster, and ends with its last one. */
  @Override
  public void abandon() {
    if (!jvm.reserve()) {
      reset(List.of());
    }
    leave(false);
  }

  @Override
  public boolean reserve() {
    return jvm.reserve();
  }

  private boolean reset(List<Path> obsolete) {
    // An interrupted test must not leave its nodes in the JVM of other tests.
    boolean wasInterrupted = Thread.interrupted();
    try {
      awaitEnd(process.reset(obsolete));
      return true;
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug(
          "The child JVM of cluster '{}' could not be reset, so no later cluster will use that JVM",
          launch.name(),
          e);
      return false;
    } catch (InterruptedException e) {
      wasInterrupted = true;
      return false;
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void awaitEnd(Future<?> ended)
      throws InterruptedException, ExecutionException, TimeoutException {
    try {
      ended.get(RESET_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      if (jvm.reserve()) {
        throw e;
      }
      ended.get(SHARED_RESET_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void leave(boolean hasEndedCleanly) {
    if (!hasEndedCleanly && jvm.reserve()) {
      process.kill();
    }
    try {
      launch.folder().forgetChildren();
    } catch (IOException e) {
      LOG.debug(
          "The file of process ids in the folder of cluster '{}' could not be deleted",
          launch.name(),
          e);
    }
    jvm.remove(this, hasEndedCleanly);
    process.closeChannel();
  }
}
