package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Removes {@code KafkaTopic} resources without deleting their topics. */
final class Topics {
  /** The annotation of a resource that Slipway is about to remove. */
  static final String RELEASED = "slipway.dev/released";

  private static final String MANAGED = "strimzi.io/managed";

  private Topics() {}

  /**
   * Returns a resource as one that the operator doesn't manage. A later apply of the rendered
   * resource removes both annotations.
   */
  static Resource unmanaged(Resource topic) {
    return topic.withoutState().annotated(MANAGED, "false").annotated(RELEASED, "true");
  }

  static boolean isUnmanaged(Resource topic) {
    return topic.annotation(MANAGED).filter("false"::equals).isPresent();
  }

  /**
   * Waits until the topic operator has confirmed that it no longer manages these resources.
   *
   * @throws NotReadyException if it hasn't in time
   */
  static void awaitUnmanaged(ResourceClient client, List<Resource> topics, Duration limit) {
    try (ClusterWatch watch = ClusterWatch.open(client, Kind.TOPIC)) {
      Supplier<List<Resource>> managed =
          () ->
              topics.stream()
                  .filter(
                      topic -> watch.current(topic).filter(now -> now.is("Unmanaged")).isEmpty())
                  .toList();
      if (!watch.await(limit, () -> managed.get().isEmpty())) {
        throw new NotReadyException(
            FailureCode.TIMED_OUT,
            client.names().context()
                + "the topic operator still manages "
                + ShortList.of(managed.get(), 5)
                + ". Slipway keeps these resources, since deleting them now would delete the topics with their records.\n  fix: check that the topic operator runs, and deploy again",
            List.of());
      }
    }
  }
}
