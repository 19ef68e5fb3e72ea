package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.ClientConfigs;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.probe.Access.Door;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Creates cluster administrators that use the Kafka admin client. */
public final class KafkaAdminFactory implements ClusterAdmin.Factory {
  // The first responses of a busy broker take more than a second, and a request that times out
  // earlier starts again. With this limit a request can take nearly two seconds.
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Creates a factory; called by {@link java.util.ServiceLoader}. */
  public KafkaAdminFactory() {}

  @Override
  public ClusterAdmin open(Door door, Supplier<Optional<String>> forwardingError) {
    Deadline deadline = Deadline.exact(WaitLimit.adaptive(TIMEOUT).atPresentLoad());
    return new KafkaAdmin(
        KafkaRequests.open(new ClientConfigs(door, deadline).admin())
            .withForwardingError(forwardingError));
  }
}
