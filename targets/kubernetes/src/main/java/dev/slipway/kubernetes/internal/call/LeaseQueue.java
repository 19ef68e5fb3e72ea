package dev.slipway.kubernetes.internal.call;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The callers that wait for a Lease, in the order of their arrival. The queue is an annotation of
 * the Lease. At its end, a holder reserves the Lease for the first caller instead of deleting it.
 */
final class LeaseQueue {

  static final String WAITING = "slipway.dev/waiting";

  /** A marker that the holder has yet to take the Lease. */
  private static final String RESERVED = "slipway.dev/reserved";

  /** The time after which a reservation expires, since its caller may have been killed. */
  private static final int RESERVATION_SECONDS = 5;

  private static final String SEPARATOR = "\n";

  private LeaseQueue() {}

  static List<String> of(@Nullable Lease lease) {
    return LeaseFields.annotation(lease, WAITING).lines().toList();
  }

  /**
   * Checks whether a caller can join the queue. A holder without one is of an earlier version, and
   * would miss a renewal for each caller that writes to its Lease.
   */
  static boolean isOpenTo(String caller, Lease lease) {
    Map<String, String> annotations = lease.getMetadata().getAnnotations();
    return annotations != null && annotations.containsKey(WAITING) && !of(lease).contains(caller);
  }

  static boolean isReserved(@Nullable Lease lease) {
    return !LeaseFields.annotation(lease, RESERVED).isEmpty();
  }

  /** Returns a copy in which a caller is the last one, unless it has a place. */
  static Lease with(String caller, Lease lease) {
    return withText(
        lease,
        Stream.concat(of(lease).stream(), Stream.of(caller))
            .distinct()
            .collect(Collectors.joining(SEPARATOR)));
  }

  static Lease without(String caller, Lease lease) {
    return withText(lease, textWithout(caller, lease));
  }

  /** Returns the value of the annotation without a caller. */
  static String textWithout(String caller, Lease lease) {
    return of(lease).stream()
        .filter(other -> !other.equals(caller))
        .collect(Collectors.joining(SEPARATOR));
  }

  private static Lease withText(Lease lease, String text) {
    return new LeaseBuilder(lease)
        .editMetadata()
        .addToAnnotations(WAITING, text)
        .endMetadata()
        .build();
  }

  /**
   * Returns a copy that is reserved for the first caller. Callers of every purpose wait for it.
   *
   * @param steps the steps that the former holder has left unfinished
   */
  static Lease reservedForFirst(Lease lease, String steps) {
    String first = of(lease).get(0);
    ZonedDateTime now = LeaseFields.now();
    return new LeaseBuilder(lease)
        .editMetadata()
        .withAnnotations(
            Map.of(
                LeaseFields.PURPOSE,
                LeaseFields.UPDATE,
                LeaseFields.STEPS,
                steps,
                WAITING,
                textWithout(first, lease),
                RESERVED,
                "true"))
        .endMetadata()
        .editOrNewSpec()
        .withHolderIdentity(first)
        .withLeaseDurationSeconds(RESERVATION_SECONDS)
        .withAcquireTime(now)
        .withRenewTime(now)
        .endSpec()
        .build();
  }
}
