package dev.slipway.kubernetes.internal.call;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The annotations and times of the Lease of a cluster. */
final class LeaseFields {
  static final Duration RENEWAL = Duration.ofSeconds(5);
  static final String PURPOSE = "slipway.dev/purpose";
  static final String STEPS = "slipway.dev/steps";
  static final String COMPLETED = "slipway.dev/completed-steps";
  static final String SEPARATOR = "; ";
  static final String UPDATE = "an update";
  static final String MAINTENANCE = "scheduled maintenance";

  /**
   * The time after a renewal in which requests are admitted. One renewal may be missing, and a
   * request has the rest of the Lease's duration to arrive.
   */
  static final Duration MAX_AGE = RENEWAL.multipliedBy(2);

  private static final Set<String> TAKING_TURNS = Set.of(MAINTENANCE, UPDATE);

  private LeaseFields() {}

  static ZonedDateTime now() {
    return ZonedDateTime.now(ZoneOffset.UTC);
  }

  /**
   * Checks whether the Lease was renewed recently. This is reliable only if the clocks of both
   * computers agree.
   */
  static boolean isRecent(Lease lease) {
    ZonedDateTime renewed = lease.getSpec().getRenewTime();
    return renewed != null
        && renewed.isAfter(now().minus(ClusterLease.LENGTH))
        && renewed.isBefore(now().plus(RENEWAL));
  }

  /** Checks whether the holder makes another change, and neither of the two waits for its turn. */
  static boolean contradicts(String purpose, Lease other) {
    String theirs = annotation(other, PURPOSE);
    return !purpose.equals(theirs)
        && !TAKING_TURNS.contains(purpose)
        && !TAKING_TURNS.contains(theirs);
  }

  /**
   * Checks the last renewal of an own Lease on both clocks, since the monotonic one stands still
   * while a computer sleeps.
   */
  static boolean admitsRequests(Duration sinceRenewal, @Nullable Lease held) {
    return sinceRenewal.compareTo(MAX_AGE) < 0
        && held != null
        && held.getSpec().getRenewTime().plus(MAX_AGE).isAfter(now());
  }

  static List<String> split(String steps) {
    return steps.isEmpty() ? List.of() : List.of(steps.split(SEPARATOR, -1));
  }

  static String annotation(@Nullable Lease lease, String key) {
    return lease == null || lease.getMetadata().getAnnotations() == null
        ? ""
        : lease.getMetadata().getAnnotations().getOrDefault(key, "");
  }

  static String holder(Lease lease) {
    ZonedDateTime since = lease.getSpec().getAcquireTime();
    return lease.getSpec().getHolderIdentity()
        + (since == null
            ? ""
            : ", since " + DateTimeFormatter.ISO_INSTANT.format(since.withNano(0).toInstant()));
  }
}
