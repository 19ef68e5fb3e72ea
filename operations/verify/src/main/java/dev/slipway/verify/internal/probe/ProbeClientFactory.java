package dev.slipway.verify.internal.probe;

import dev.slipway.admin.internal.request.ClientConfigs;
import dev.slipway.admin.internal.request.ClientLibrary;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.Access.Door;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Creates Kafka clients for one listener. They use only settings that 3.9 and 4.x have in common.
 */
final class ProbeClientFactory {
  /**
   * The number of attempts to reach a broker. A busy broker can respond late once; a paused or
   * stopped one never responds.
   */
  private static final int ATTEMPTS = 3;

  private final ClientConfigs configs;

  /** Creates clients for probes that end at a deadline. */
  ProbeClientFactory(Door door, Deadline deadline) {
    this.configs = new ClientConfigs(door, deadline);
  }

  KafkaRequests admin() {
    return KafkaRequests.open(configs.admin());
  }

  Producer<String, String> producer() {
    Map<String, Object> config = configs.common("producer");
    config.put("acks", "all");
    config.put("linger.ms", 0);
    // With a single record, idempotence would only cost an additional request to the controller.
    config.put("enable.idempotence", false);
    config.put("max.block.ms", configs.limitMillis());
    config.put("delivery.timeout.ms", configs.limitMillis());
    return ClientLibrary.create(
        () -> new KafkaProducer<>(config, new StringSerializer(), new StringSerializer()));
  }

  Consumer<String, String> consumer() {
    Map<String, Object> config = configs.common("consumer");
    config.put("default.api.timeout.ms", configs.limitMillis());
    config.put("enable.auto.commit", false);
    // A consumer closes only after the response to its last fetch.
    config.put("fetch.max.wait.ms", 10);
    config.put("auto.offset.reset", "earliest");
    return ClientLibrary.create(
        () -> new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer()));
  }

  /** Returns which brokers respond to a direct request, by id. */
  Map<Integer, Boolean> answers(BrokerAddresses brokers) {
    Map<Integer, Boolean> answers = new TreeMap<>();
    for (int id : brokers.ids()) {
      answers.put(id, answers(brokers.address(id)));
    }
    return answers;
  }

  /** Checks whether a broker responds to a direct request. */
  boolean answers(Endpoint broker) {
    return IntStream.range(0, ATTEMPTS).anyMatch(attempt -> answersAtOnce(broker));
  }

  private boolean answersAtOnce(Endpoint broker) {
    Map<String, Object> config = configs.common("knock");
    // The first metadata request can only go to this broker. An admin client would continue with
    // others.
    config.put("bootstrap.servers", broker.toString());
    config.put("max.block.ms", configs.shortestMillis());
    Producer<String, String> producer =
        ClientLibrary.create(
            () -> new KafkaProducer<>(config, new StringSerializer(), new StringSerializer()));
    try {
      producer.partitionsFor(ClusterPlan.PROBE_TOPIC);
      return true;
    } catch (KafkaException e) {
      return false;
    } finally {
      producer.close(Duration.ZERO);
    }
  }
}
