package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.core.internal.admin.ReplicaSizes;
import dev.slipway.core.internal.time.Deadline;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Tells whether reassignments advance while none of them ends. */
final class CopyProgress {
  private static final Duration MAX_INTERVAL = Duration.ofSeconds(30);

  private final Reassignments reassignments;
  private final Deadline pause;
  private OptionalLong fewest = OptionalLong.empty();

  /** Creates an instance that reads the sizes often enough for a time limit. */
  CopyProgress(KafkaRequests kafka, Duration limit) {
    this.reassignments = new Reassignments(kafka);
    this.pause = Deadline.exact(Collections.min(List.of(limit.dividedBy(4), MAX_INTERVAL)));
  }

  /** Forgets the last reading, since other partitions are moving. */
  void restart() {
    fewest = OptionalLong.empty();
    pause.restart();
  }

  /** Checks whether fewer bytes remain than ever before. The sizes are read only if that is due. */
  boolean hasAdvanced(Set<TopicPartition> moving) {
    if (!pause.passed()) {
      return false;
    }
    Optional<Long> now =
        Response.of(() -> reassignments.sizes(moving::contains))
            .value()
            .filter(sizes -> sizes.unread().isEmpty())
            .map(ReplicaSizes::remaining);
    pause.restart();
    if (now.isEmpty() || now.get() >= fewest.orElse(Long.MAX_VALUE)) {
      return false;
    }
    boolean isFirst = fewest.isEmpty();
    fewest = OptionalLong.of(now.get());
    return !isFirst;
  }
}
