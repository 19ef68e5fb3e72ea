package dev.slipway.embedded;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.embedded.internal.folder.ClusterDirectory;
import dev.slipway.embedded.internal.process.ReusedClusterClient;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The folder and connection of a reused cluster, which other JVMs may use at the same time and
 * later.
 */
record SharedRuntime(Path folder, ReusedClusterClient client) implements ClusterRuntime {
  private static final Duration CLAIM_LIMIT = Duration.ofSeconds(5);

  @Override
  public boolean isKept() {
    return false;
  }

  /** Returns true, since the cluster detects the end of this JVM by the closed connection. */
  @Override
  public boolean endsWithProcess() {
    return true;
  }

  @Override
  public boolean isReused() {
    return true;
  }

  @Override
  public void claim() {
    client.claim(Deadline.adaptive(CLAIM_LIMIT));
  }

  @Override
  public void close() {
    client.close();
  }

  @Override
  public void delete() {
    client.end();
  }

  @Override
  public Path keep() {
    return ClusterDirectory.keep(folder, client::endAndLeaveFolder);
  }
}
