package dev.slipway.node;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Optional;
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
      Field field = KafkaRaftServer.class.getDeclaredField("broker");
      field.setAccessible(true);
      return field.get(server) instanceof Option<?> some && some.isDefined()
          ? Optional.of(new KraftBrokerAccess((BrokerServer) some.get()))
          : Optional.empty();
    } catch (ReflectiveOperationException e) {
      throw moved(e);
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
      throw moved(e);
    }
  }

  void prefetchProducerIds() {
    ProducerIds.prefetch(broker.transactionCoordinator());
  }

  void shutdown(Duration handover) {
    broker.shutdown(handover);
  }

  private static IllegalStateException moved(ReflectiveOperationException e) {
    return new IllegalStateException("this version of Kafka has another internal API: " + e, e);
  }
}
