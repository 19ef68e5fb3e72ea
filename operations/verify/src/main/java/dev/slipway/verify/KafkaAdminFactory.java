package dev.slipway.verify;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Timeout;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.verify.internal.admin.KafkaAdmin;
import dev.slipway.verify.internal.request.ClientConfigs;
import dev.slipway.verify.internal.request.KafkaRequests;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * Creates cluster administrators that use the Kafka admin client.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public final class KafkaAdminFactory implements ClusterAdmin.Factory {
  // The first responses of a busy broker take more than a second, and a request that times out
  // earlier starts again. With this limit a request can take nearly two seconds.
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Creates a factory; called by {@link java.util.ServiceLoader}. */
  public KafkaAdminFactory() {}

  @Override
  public ClusterAdmin open(Door door) {
    return open(door, Optional::empty);
  }

  @Override
  public ClusterAdmin open(Door door, Supplier<Optional<String>> forwardingError) {
    Deadline deadline = Deadline.exact(Timeout.adaptive(TIMEOUT).atPresentLoad());
    return new KafkaAdmin(
        KafkaRequests.open(new ClientConfigs(door, deadline).admin())
            .withForwardingError(forwardingError));
  }
}
