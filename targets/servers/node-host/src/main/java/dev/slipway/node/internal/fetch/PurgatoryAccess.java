package dev.slipway.node.internal.fetch;

import java.lang.reflect.Field;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Map;
import java.util.Optional;
import kafka.network.Processor;
import kafka.network.RequestChannel;
import kafka.server.DelayedFetch;
import kafka.server.KafkaBroker;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.network.KafkaChannel;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.server.util.timer.TimerTask;
import scala.Function1;

/**
 * Accesses the fetch purgatory of a broker and the connections of its requests, by reflection. The
 * class of the purgatory is in different packages in Kafka 3.9 and 4.
 */
final class PurgatoryAccess {
  private final Object purgatory;
  private final Field timer;
  private final Field responseCallback;
  private final Field nioSelector;

  /**
   * The network threads of all listeners, by their ids. Kafka keeps this concurrent map current.
   */
  private final Map<?, ?> processors;

  PurgatoryAccess(KafkaBroker broker) throws ReflectiveOperationException {
    purgatory =
        ReplicaManager.class.getMethod("delayedFetchPurgatory").invoke(broker.replicaManager());
    timer = field(purgatory.getClass(), Timer.class);
    responseCallback = field(DelayedFetch.class, Function1.class);
    nioSelector = field(org.apache.kafka.common.network.Selector.class, Selector.class);
    Field byId = RequestChannel.class.getDeclaredField("processors");
    byId.setAccessible(true);
    processors = (Map<?, ?>) byId.get(broker.socketServer().dataPlaneRequestChannel());
  }

  Timer timer() throws IllegalAccessException {
    return (Timer) timer.get(purgatory);
  }

  void setTimer(Timer replacement) throws IllegalAccessException {
    timer.set(purgatory, replacement);
  }

  /**
   * Returns the request of a task of the timer. The result is empty for a request of a replica, for
   * one that waits for more than one byte, and for one whose connection is closed.
   */
  Optional<IdleFetch> idleFetch(TimerTask task) throws ReflectiveOperationException {
    if (!DelayedFetch.class.isInstance(task)) {
      return Optional.empty();
    }
    // Only the callback of KafkaApis.handleFetchRequest refers to the request.
    Object callback = responseCallback.get(task);
    RequestChannel.Request request =
        (RequestChannel.Request)
            field(callback.getClass(), RequestChannel.Request.class).get(callback);
    FetchRequest fetch = (FetchRequest) request.loggableRequest();
    Processor processor = (Processor) processors.get(request.processor());
    if (!FetchRequest.isConsumer(fetch.replicaId()) || fetch.minBytes() > 1 || processor == null) {
      return Optional.empty();
    }
    // Other threads may read the keys of the JDK's selector, but not the channels of Kafka's.
    try {
      for (SelectionKey key : ((Selector) nioSelector.get(processor.selector())).keys()) {
        if (key.attachment() instanceof KafkaChannel channel
            && channel.id().equals(request.context().connectionId)) {
          return Optional.of(
              new IdleFetch(
                  key.channel(),
                  request.header().correlationId(),
                  channel.hasBytesBuffered(),
                  task));
        }
      }
      return Optional.empty();
    } catch (ClosedSelectorException listenerHasStopped) {
      return Optional.empty();
    }
  }

  /** Finds a field by its type, since the compiler of Scala chooses the names of these fields. */
  private static Field field(Class<?> owner, Class<?> type) throws NoSuchFieldException {
    for (Field field : owner.getDeclaredFields()) {
      if (field.getType() == type) {
        field.setAccessible(true);
        return field;
      }
    }
    throw new NoSuchFieldException(owner.getName() + " has no field of " + type);
  }
}
