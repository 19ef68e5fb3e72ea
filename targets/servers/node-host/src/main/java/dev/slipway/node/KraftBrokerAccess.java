package dev.slipway.node;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import kafka.server.BrokerServer;
import kafka.server.KafkaRaftServer;
import scala.Option;

/**
 * Accesses the broker of a KRaft node by reflection. Kafka has no public access to it, and the
 * class of its metadata cache is in different packages in 3.9 and 4.
 */
final class KraftBrokerAccess implements MetadataWait.BrokerMetadata {
  private final BrokerServer broker;

  private KraftBrokerAccess(BrokerServer broker) {
    this.broker = broker;
  }

  /** Returns the broker of a node; empty if the node is only a controller. */
  static Optional<KraftBrokerAccess> of(KafkaRaftServer server) {
    try {
      return KraftInternals.field(server, "broker") instanceof Option<?> some && some.isDefined()
          ? Optional.of(new KraftBrokerAccess((BrokerServer) some.get()))
          : Optional.empty();
    } catch (ReflectiveOperationException e) {
      throw KraftInternals.moved(e);
    }
  }

  @Override
  public boolean ofBroker(int id) {
    return cached("hasAliveBroker", int.class, id);
  }

  @Override
  public boolean ofTopic(String name) {
    return cached("contains", String.class, name);
  }

  private <T> boolean cached(String method, Class<T> type, T about) {
    try {
      Object cache = BrokerServer.class.getMethod("metadataCache").invoke(broker);
      return (boolean) cache.getClass().getMethod(method, type).invoke(cache, about);
    } catch (ReflectiveOperationException e) {
      throw KraftInternals.moved(e);
    }
  }

  void prefetchProducerIds() {
    ProducerIds.prefetch(broker.transactionCoordinator());
  }

  void shutdown(Duration handover) {
    if (KafkaRelease.isAtLeast(3, 8)) {
      broker.shutdown(handover);
      return;
    }
    try {
      // These versions wait five minutes for the controller.
      Object lifecycle = BrokerServer.class.getMethod("lifecycleManager").invoke(broker);
      if (lifecycle != null) {
        Future<?> unused =
            ((CompletableFuture<?>)
                    lifecycle.getClass().getMethod("controlledShutdownFuture").invoke(lifecycle))
                .completeOnTimeout(null, handover.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (ReflectiveOperationException e) {
      throw KraftInternals.moved(e);
    }
    broker.shutdown();
  }
}
