package dev.slipway.junit5;

import dev.slipway.core.probe.TimeLimit;
import dev.slipway.testkit.TestClient;
import dev.slipway.testkit.internal.KeyValues;
import dev.slipway.verify.KafkaClients;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.platform.commons.support.ReflectionSupport;

/** Creates the Kafka clients that are injected into a test. */
final class ClientFactory {
  private static final System.Logger LOG = System.getLogger(ClientFactory.class.getName());

  /**
   * The time limit for closing a client: long enough to send buffered records, short enough if the
   * cluster is gone.
   */
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(10);

  private final Map<String, Object> settings;
  private final String name;
  private final String group;
  private final List<WithSerde> serdes;

  /**
   * Creates a factory for one client.
   *
   * @param settings the settings that every client of the cluster needs
   * @param name a unique client id
   * @param group the group that a consumer joins
   * @param serdes serdes for the user's own types, the nearest first
   */
  ClientFactory(Map<String, Object> settings, String name, String group, List<WithSerde> serdes) {
    this.settings = settings;
    this.name = name;
    this.group = group;
    this.serdes = serdes;
  }

  Client make(InjectionPoint wanted) {
    Map<String, Object> config = new HashMap<>(settings);
    config.put("client.id", name);
    if (Producer.class.isAssignableFrom(wanted.raw())) {
      wanted.clientSettings().map(KeyValues::of).ifPresent(config::putAll);
      Producer<?, ?> producer =
          KafkaClients.making(
              () ->
                  new KafkaProducer<>(
                      config,
                      config.containsKey("key.serializer")
                          ? null
                          : serde(wanted, 0, config).serializer(),
                      config.containsKey("value.serializer")
                          ? null
                          : serde(wanted, 1, config).serializer()));
      return new Client(producer, () -> producer.close(CLOSE_LIMIT));
    }
    if (Consumer.class.isAssignableFrom(wanted.raw())) {
      config.put("group.id", group);
      config.put("auto.offset.reset", "earliest");
      // A consumer closes only after the response to its last fetch. With the default, that would
      // delay the end of each test by half a second.
      config.put("fetch.max.wait.ms", 50);
      wanted.clientSettings().map(KeyValues::of).ifPresent(config::putAll);
      Consumer<?, ?> consumer =
          KafkaClients.making(
              () ->
                  new KafkaConsumer<>(
                      config,
                      config.containsKey("key.deserializer")
                          ? null
                          : serde(wanted, 0, config).deserializer(),
                      config.containsKey("value.deserializer")
                          ? null
                          : serde(wanted, 1, config).deserializer()));
      return new Client(consumer, () -> close(consumer));
    }
    wanted.clientSettings().map(KeyValues::of).ifPresent(config::putAll);
    if (wanted.raw() == TestClient.class) {
      TestClient client = TestClient.of(withoutSerdes(wanted, config));
      return new Client(client, client::close);
    }
    Admin admin = KafkaClients.making(() -> Admin.create(config));
    return new Client(admin, () -> admin.close(CLOSE_LIMIT));
  }

  Client topic(InjectionPoint wanted, Topic topic) {
    Map<String, Object> config = new HashMap<>(settings);
    config.put("client.id", name);
    wanted.clientSettings().map(KeyValues::of).ifPresent(config::putAll);
    Serde<?> keys = serde(wanted, 0, config);
    Serde<?> values = serde(wanted, 1, config);
    TestClient client = TestClient.of(withoutSerdes(wanted, config));
    return new Client(client.topic(topic.name(), keys, values), client::close);
  }

  private static Map<String, Object> withoutSerdes(
      InjectionPoint wanted, Map<String, Object> config) {
    for (String key : config.keySet()) {
      if (key.matches("(key|value)\\.(de)?serializer|group\\.id")) {
        throw new ParameterResolutionException(
            wanted.element()
                + ": "
                + key
                + " for a "
                + wanted.raw().getSimpleName()
                + " (expected: no serializer, deserializer or group)\n  fix: use @WithSerde, or inject a Producer or a Consumer");
      }
    }
    return config;
  }

  /**
   * Closes a consumer that another thread may still poll, such as one that {@code
   * assertTimeoutPreemptively} has left behind. Kafka lets other threads only wake it up.
   */
  private void close(Consumer<?, ?> consumer) {
    TimeLimit limit = TimeLimit.in(CLOSE_LIMIT);
    while (true) {
      try {
        consumer.close(CLOSE_LIMIT);
        return;
      } catch (ConcurrentModificationException polled) {
        if (limit.passed()) {
          LOG.log(
              System.Logger.Level.WARNING,
              "Consumer " + name + " was not closed: a thread of the test still uses it",
              polled);
          return;
        }
        consumer.wakeup();
        limit.sleep(RETRY_INTERVAL);
      }
    }
  }

  /**
   * Checks whether the client settings contain keys that are not Kafka client settings, such as the
   * address of a schema registry. Only then is a serde configured, because that could overwrite
   * what its constructor has set.
   */
  private static boolean hasSettingsOfItsOwn(Map<String, Object> config) {
    Set<String> ofClients = new HashSet<>(ProducerConfig.configNames());
    ofClients.addAll(ConsumerConfig.configNames());
    return !ofClients.containsAll(config.keySet());
  }

  private Serde<?> serde(InjectionPoint wanted, int index, Map<String, Object> config) {
    Type type = wanted.argument(index);
    Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
    for (WithSerde own : serdes) {
      if (own.of() == raw) {
        Serde<?> serde = ReflectionSupport.newInstance(own.by());
        if (hasSettingsOfItsOwn(config)) {
          // Kafka configures only serializers that it creates itself.
          serde.configure(config, index == 0);
        }
        return serde;
      }
    }
    if (raw instanceof Class<?> known) {
      if (known == Void.class) {
        return Serdes.Void();
      }
      try {
        Serde<?> serde = Serdes.serdeFrom(known);
        serde.configure(config, index == 0);
        return serde;
      } catch (IllegalArgumentException unknown) {
        // The exception below reports the type and a fix.
      }
    }
    throw new ParameterResolutionException(
        wanted.element()
            + ": no serde for "
            + type.getTypeName()
            + " (expected: a type of Kafka's Serdes, or @WithSerde(of = ..., by = ...) on the test"
            + " or its class)");
  }

  /**
   * A client with the action that closes it.
   *
   * @param client the client
   * @param closing closes the client within seconds
   */
  record Client(Object client, Runnable closing) {}
}
