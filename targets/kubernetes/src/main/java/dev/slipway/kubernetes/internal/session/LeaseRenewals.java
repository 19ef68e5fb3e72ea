package dev.slipway.kubernetes.internal.session;

import dev.slipway.core.internal.time.Stopwatch;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The renewals of a Lease by other holders, as this process observes them. A Lease expires when no
 * renewal is observed for its duration. Its {@code renewTime} isn't used for this, because it comes
 * from the holder's clock, which may be wrong.
 *
 * @see <a href="https://pkg.go.dev/k8s.io/client-go/tools/leaderelection">client-go: package
 *     leaderelection, which expires Leases likewise</a>
 */
final class LeaseRenewals {
  private @Nullable String holder;
  private @Nullable ZonedDateTime renewed;
  private Stopwatch seen = Stopwatch.start();
  private boolean renewedSince;

  /** Returns the time until the Lease expires unless it is renewed; zero if it has expired. */
  synchronized Duration untilExpiry(Lease lease) {
    observe(lease.getSpec());
    Duration left = duration(lease.getSpec()).minus(seen.elapsed());
    return left.isNegative() ? Duration.ZERO : left;
  }

  /** Checks whether the holder has renewed the Lease since this process first saw it. */
  synchronized boolean isRenewed(Lease lease) {
    observe(lease.getSpec());
    return renewedSince;
  }

  private void observe(LeaseSpec lease) {
    boolean sameHolder = Objects.equals(holder, lease.getHolderIdentity());
    if (!sameHolder || !Objects.equals(renewed, lease.getRenewTime())) {
      renewedSince = sameHolder;
      holder = lease.getHolderIdentity();
      renewed = lease.getRenewTime();
      seen = Stopwatch.start();
    }
  }

  private static Duration duration(LeaseSpec lease) {
    Integer seconds = lease.getLeaseDurationSeconds();
    return seconds == null ? ClusterLease.LENGTH : Duration.ofSeconds(seconds);
  }
}
