package dev.slipway.core.target;

import dev.slipway.core.internal.loading.ProviderSearch;
import dev.slipway.core.probe.TimeLimit;
import java.util.function.Supplier;

/**
 * A web page that shows a running cluster. It is served on the loopback address, behind a random
 * token.
 */
public interface ClusterPage extends AutoCloseable {

  /** Returns the link, which contains the token. */
  String url();

  /**
   * Shows buttons that stop, kill, pause and start nodes, and that inject network faults if the
   * cluster has proxies for these. Embedded clusters and those of JUnit tests have them anyway.
   */
  void enableFaults();

  /** Waits until a browser shows the page. Returns false if none does within the limit. */
  boolean awaitBrowser(TimeLimit limit);

  /**
   * Shows a message, and waits until the page is closed in all browsers or its button "Continue" is
   * pressed. Returns at once if no browser shows the page.
   */
  void hold(String message);

  /** Returns whether {@link #close()} was called. */
  boolean isClosed();

  /** Stops the server of the page. The cluster keeps running. */
  @Override
  void close();

  /** Serves pages; found by {@link java.util.ServiceLoader}. */
  interface Provider {
    /**
     * Starts the server of a page, and prints its link.
     *
     * @param status reads the present status; called only while a browser shows the page
     */
    ClusterPage open(Deployment deployment, Supplier<ClusterStatus> status);

    /**
     * Returns the provider from the class path.
     *
     * @throws dev.slipway.core.problem.MissingProviderException if there is none
     */
    static Provider load() {
      return ProviderSearch.of(Provider.class)
          .first("the page of a cluster", "dev.slipway:slipway-page");
    }
  }
}
