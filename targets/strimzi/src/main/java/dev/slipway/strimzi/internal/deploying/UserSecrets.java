package dev.slipway.strimzi.internal.deploying;

import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.strimzi.internal.resource.Resource;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Waits until the user operator has written the Secret of a {@code KafkaUser}. The {@code Kafka}
 * resource is ready before that.
 */
final class UserSecrets {
  /** The interval in which the user operator tries a failed reconciliation again, and a margin. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(150);

  private final TargetContext target;
  private final Names names;
  private @Nullable ResourceClient resources;

  UserSecrets(TargetContext target, Names names) {
    this.target = target;
    this.names = names;
  }

  /**
   * Returns when the Secret is that of the present resource, or the time is over. It returns at
   * once if there is no such resource, or if the operator refuses it.
   */
  void await(String name) {
    ResourceClient client = resources();
    Optional<Resource> user = client.get(Kind.USER, name);
    if (user.isEmpty() || isSettled(user.get(), client)) {
      return;
    }
    Duration limit = Collections.min(List.of(MAX_WAIT, target.begin().limit()));
    try (ClusterWatch watch = ClusterWatch.open(client, Kind.USER)) {
      watch.await(
          limit, () -> watch.current(user.get()).filter(now -> isSettled(now, client)).isPresent());
    }
  }

  /** A user isn't ready while the brokers are down, but its Secret stays valid. */
  private static boolean isSettled(Resource user, ResourceClient client) {
    return Completion.of(user, Optional.of(user)).state() != Completion.State.WAITING
        || (user.isObserved() && client.get(Kind.SECRET, user.name()).isPresent());
  }

  private synchronized ResourceClient resources() {
    if (resources == null) {
      resources = ResourceClient.of(target.writer(), names);
    }
    return resources;
  }
}
