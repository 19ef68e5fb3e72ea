package dev.slipway.kubernetes.internal.step.replica;

import dev.slipway.core.internal.admin.ReplicaSizes;
import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.session.NameList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The bytes that reassignments copy to brokers, and the space that these brokers have.
 *
 * @param received the bytes that each broker gets, by its id
 * @param capacities the known sizes of the brokers' volumes, by the id of the broker
 */
public record Transfer(
    ReplicaSizes sizes, Map<Integer, Long> received, Map<Integer, Long> capacities) {
  /** The transfer of a change that moves no replica. */
  public static final Transfer NONE =
      new Transfer(new ReplicaSizes(Map.of(), Set.of(), Map.of(), Map.of()), Map.of(), Map.of());

  private static final long MEBIBYTE = 1 << 20;

  /** Returns a subject with the amount that is copied for it, if that is at least 1 MiB. */
  public static String withAmount(String subject, long bytes) {
    return bytes < MEBIBYTE ? subject : subject + ", copying about " + mebibytes(bytes);
  }

  /** Returns the subject of a step with the amount, and with the brokers that aren't checked. */
  public String describe(String subject) {
    return withAmount(subject, received.values().stream().mapToLong(Long::longValue).sum())
        + unchecked().map(text -> "; " + text).orElse("");
  }

  /** Returns a sentence with the receiving brokers whose capacity is unknown, if there are any. */
  public Optional<String> unchecked() {
    Set<Integer> brokers = new TreeSet<>();
    received.forEach((broker, bytes) -> {
      if (sizes.unread().contains(broker) || (bytes >= MEBIBYTE && capacity(broker).isEmpty())) {
        brokers.add(broker);
      }
    });
    return brokers.isEmpty()
        ? Optional.empty()
        : Optional.of("the capacity of " + NameList.of("broker", brokers) + " is unknown");
  }

  /** Returns a finding for each broker that would hold more than its volume has. */
  public List<String> excesses() {
    return new TreeMap<>(received)
        .entrySet().stream().flatMap(one -> excess(one.getKey(), one.getValue()).stream()).toList();
  }

  private Optional<String> excess(int broker, long bytes) {
    long total = sizes.held(broker) + bytes;
    return capacity(broker)
        .filter(capacity -> total > capacity)
        .map(capacity ->
            "broker %s would hold %s, but its volume has %s"
                .formatted(broker, mebibytes(total), mebibytes(capacity)))
        .or(() ->
            Optional.ofNullable(sizes.free().get(broker))
                .filter(free -> bytes > free)
                .map(free ->
                    "broker %s would receive %s, but its disk has %s free"
                        .formatted(broker, mebibytes(bytes), mebibytes(free))));
  }

  /**
   * Refuses the transfer if a broker would hold more than its volume has.
   *
   * @param purpose the end of "lack the space for", such as {@code a rebalance}
   */
  public void requireSpace(String cluster, String purpose) {
    Findings.requireNone(
        FailureCode.UNSUPPORTED_CHANGE,
        "Cluster '" + cluster + "': brokers lack the space for " + purpose,
        excesses(),
        "first deploy larger volumes or a shorter retention, and then repeat this change");
  }

  /** If a broker holds more than the size of its claim, the storage doesn't enforce sizes. */
  private Optional<Long> capacity(int broker) {
    boolean areEnforced =
        capacities.entrySet().stream().allMatch(one -> sizes.held(one.getKey()) <= one.getValue());
    return Optional.ofNullable(capacities.get(broker)).filter(capacity -> areEnforced);
  }

  private static String mebibytes(long bytes) {
    return String.format(Locale.ROOT, "%,d MiB", (bytes + MEBIBYTE - 1) / MEBIBYTE);
  }
}
