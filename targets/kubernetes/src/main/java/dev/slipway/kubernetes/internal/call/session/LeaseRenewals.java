package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.time.Stopwatch;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The renewals of a Lease by other holders, as this process observes them. A Lease expires when no
 * renewal is observed for its duration. Its {@code renewTime} alone isn't enough, because it comes
 * from the holder's clock, which may be wrong. If the API server's clock confirms that age, the
 * Lease expires without being observed for so long.
 *
 * @see <a href="https://pkg.go.dev/k8s.io/client-go/tools/leaderelection">client-go: package
 *     leaderelection, which expires Leases likewise</a>
 */
public final class LeaseRenewals {
  /** The duration of the Leases that Slipway takes. */
  public static final Duration LENGTH = Duration.ofSeconds(15);

  private @Nullable String holder;
  private @Nullable ZonedDateTime renewed;
  private Stopwatch seen = Stopwatch.start();
  private boolean renewedSince;
  private Instant serverTime = Instant.EPOCH;
  private Stopwatch sinceServerTime = Stopwatch.start();

  public synchronized void setServerTime(Instant now) {
    serverTime = now;
    sinceServerTime = Stopwatch.start();
  }

  /** Returns the time since the last renewal on which the clocks agree. */
  private Duration age(Lease lease) {
    Optional<Instant> written =
        lease.getMetadata().getManagedFields().stream()
            .flatMap(fields -> Stream.ofNullable(fields.getTime()))
            .map(Instant::parse)
            .max(Instant::compareTo);
    if (written.isEmpty() || renewed == null) {
      return Duration.ZERO;
    }
    // The API server rounds its times down to seconds.
    return Collections.min(
        List.of(
            Duration.between(
                written.get().plusSeconds(1), serverTime.plus(sinceServerTime.elapsed())),
            Duration.between(renewed, ZonedDateTime.now(ZoneOffset.UTC))));
  }

  /** Returns the time until the Lease expires unless it is renewed; zero if it has expired. */
  public synchronized Duration untilExpiry(Lease lease) {
    observe(lease.getSpec());
    Duration left =
        duration(lease.getSpec()).minus(Collections.max(List.of(seen.elapsed(), age(lease))));
    return left.isNegative() ? Duration.ZERO : left;
  }

  /** Checks whether the holder has renewed the Lease since this process first saw it. */
  public synchronized boolean isRenewed(Lease lease) {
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
    return seconds == null ? LENGTH : Duration.ofSeconds(seconds);
  }
}
