package dev.slipway.page.internal;

import dev.slipway.core.target.ClusterPage;
import dev.slipway.core.target.ClusterStatus;
import dev.slipway.core.target.Deployment;
import java.util.function.Supplier;

/** Serves the pages of clusters with the HTTP server of the JDK. */
public final class PageProvider implements ClusterPage.Provider {

  /** Creates a provider; called by {@link java.util.ServiceLoader}. */
  public PageProvider() {}

  @Override
  public ClusterPage open(Deployment deployment, Supplier<ClusterStatus> status) {
    ClusterPage page = new ServedPage(deployment, status);
    System.out.println("Page of cluster '" + deployment.plan().name() + "': " + page.url());
    return page;
  }
}
