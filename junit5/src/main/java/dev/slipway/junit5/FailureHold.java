package dev.slipway.junit5;

import dev.slipway.core.configuration.ConfigurationProperty;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.target.ClusterPage;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Holds the cluster of a failed test, with the test's topics and clients, while a browser shows its
 * page.
 */
final class FailureHold {
  private FailureHold() {}

  static void run(ClusterPage page, Throwable failure, ExtensionContext context) {
    String failed = context.getDisplayName() + " failed";
    // Only the first failure waits for a browser, so that an unattended run is delayed once.
    boolean hasWaited =
        Stores.of(context.getRoot())
            .getOrComputeIfAbsent(
                FailureHold.class, key -> new AtomicBoolean(), AtomicBoolean.class)
            .getAndSet(true);
    Duration wait =
        hasWaited
            ? Duration.ZERO
            : RunConfiguration.of(context).value(ConfigurationProperty.PAGE_WAIT);
    if (!wait.isZero() && !page.awaitBrowser(TimeLimit.in(Duration.ZERO))) {
      System.out.println(
          failed
              + ". To hold its cluster, open the page within "
              + wait.toSeconds()
              + " s: "
              + page.url());
    }
    if (page.awaitBrowser(TimeLimit.in(wait))) {
      System.out.println(
          failed + ". Its cluster is held as long as the page is open: " + page.url());
      // The message may contain secrets.
      page.hold(failed + " with " + failure.getClass().getSimpleName());
    }
  }
}
