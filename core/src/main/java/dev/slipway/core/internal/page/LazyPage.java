package dev.slipway.core.internal.page;

import dev.slipway.core.target.ClusterPage;
import dev.slipway.core.target.ClusterStatus;
import dev.slipway.core.target.Deployment;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The page of one deployment, which is opened at its first use and closed with the deployment. */
public final class LazyPage implements AutoCloseable {
  private @Nullable ClusterPage page;
  private boolean closed;

  /** Creates an instance without a page. */
  public LazyPage() {}

  /**
   * Returns the open page, or opens one.
   *
   * @throws IllegalStateException if this instance is closed
   */
  public synchronized ClusterPage get(Deployment deployment, Supplier<ClusterStatus> status) {
    if (closed) {
      throw new IllegalStateException(
          "The page can't be opened, since the deployment is closed.\n  fix: call page() before close()");
    }
    if (page == null || page.isClosed()) {
      page = ClusterPage.Provider.load().open(deployment, status);
    }
    return page;
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (page != null) {
      page.close();
    }
  }
}
