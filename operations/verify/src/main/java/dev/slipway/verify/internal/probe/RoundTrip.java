package dev.slipway.verify.internal.probe;

import dev.slipway.admin.internal.client.ProbeTopic;
import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.probe.ProbeResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;

/** Writes a record to every broker through one listener, and reads each back the same way. */
final class RoundTrip {
  static final String NAME = "round trip";

  private static final Duration POLL = Duration.ofMillis(100);

  private final BrokerAddresses brokers;
  private final ProbeClientFactory clients;
  private final Map<Integer, Integer> leaders;
  private final String token = UUID.randomUUID().toString();
  private final Map<Integer, ProbeResult> results = new TreeMap<>();

  RoundTrip(BrokerAddresses brokers, ProbeClientFactory clients, Map<Integer, Integer> leaders) {
    this.brokers = brokers;
    this.clients = clients;
    this.leaders = leaders;
  }

  List<ProbeResult> run(Deadline deadline) {
    Stopwatch begin = Stopwatch.start();
    try {
      // Writing has half of the time, so that an unresponsive broker leaves time to read from the
      // others.
      read(write(begin, deadline.half()), begin, deadline);
    } catch (KafkaException e) {
      for (int broker : brokers.ids()) {
        fail(broker, begin, KafkaErrors.seen(e), KafkaErrors.cause(e));
      }
    }
    return new ArrayList<>(results.values());
  }

  private Map<TopicPartition, Long> write(Stopwatch begin, Deadline deadline) {
    Map<TopicPartition, Long> written = new HashMap<>();
    Producer<String, String> producer = clients.producer();
    try {
      Map<Integer, Future<RecordMetadata>> sent = new TreeMap<>();
      for (int broker : brokers.ids()) {
        if (deadline.passed()) {
          fail(broker, begin, "not written: timeout", KafkaErrors.NO_BROKER);
          continue;
        }
        if (!Integer.valueOf(broker).equals(leaders.get(partition(broker).partition()))) {
          fail(
              broker,
              begin,
              "the broker leads no partition of the probe topic",
              "the broker was not in sync when leaders were elected, or has just stopped");
          continue;
        }
        TopicPartition partition = partition(broker);
        sent.put(
            broker,
            producer.send(
                new ProducerRecord<>(partition.topic(), partition.partition(), "probe", token)));
      }
      Map<Integer, Exception> refused = new TreeMap<>();
      sent.forEach((broker, future) -> {
        try {
          RecordMetadata metadata = deadline.await(future);
          written.put(partition(broker), metadata.offset());
        } catch (ExecutionException | TimeoutException e) {
          refused.put(broker, e);
        }
      });
      Map<Integer, Boolean> answers = refused.isEmpty() ? Map.of() : clients.answers(brokers);
      refused.forEach((broker, failure) ->
          fail(
              broker,
              begin,
              "not written: " + KafkaErrors.seen(failure),
              cause(broker, failure, answers)));
    } finally {
      // Records without an acknowledgement are already reported.
      producer.close(Duration.ZERO);
    }
    return written;
  }

  /**
   * Returns the probable cause of a failed write: the partition's own broker, or another one that
   * must replicate the record.
   */
  private static String cause(int broker, Exception failure, Map<Integer, Boolean> answers) {
    List<Integer> silent =
        answers.entrySet().stream()
            .filter(answer -> !answer.getValue())
            .map(Map.Entry::getKey)
            .toList();
    if (silent.isEmpty()) {
      return KafkaErrors.cause(failure);
    }
    return silent.contains(broker)
        ? KafkaErrors.SILENT_BROKER
        : "this broker responds, but has to wait for broker " + silent + ", which does not respond";
  }

  private void read(Map<TopicPartition, Long> written, Stopwatch begin, Deadline deadline) {
    if (written.isEmpty()) {
      return;
    }
    try (Consumer<String, String> consumer = clients.consumer()) {
      consumer.assign(written.keySet());
      written.forEach(consumer::seek);
      Map<TopicPartition, Long> awaited = new HashMap<>(written);
      while (!awaited.isEmpty() && !deadline.passed()) {
        for (ConsumerRecord<String, String> record : consumer.poll(POLL)) {
          if (token.equals(record.value())) {
            awaited.remove(new TopicPartition(record.topic(), record.partition()));
            noteReturned(record, consumer, begin);
          }
        }
      }
      awaited
          .keySet()
          .forEach(part ->
              fail(
                  leader(part.partition()),
                  begin,
                  "written, but not read back in time",
                  "the broker has acknowledged the record, so the read was too slow: a node or this machine is overloaded, or a node has stopped responding"));
    } catch (InterruptException e) {
      // This is Kafka's exception, which has restored the thread's interrupted status.
      written
          .keySet()
          .forEach(
              part -> fail(leader(part.partition()), begin, "interrupted", KafkaErrors.cause(e)));
    }
  }

  /**
   * Adds the result for a record that was read back. Clients turn to another replica if a broker
   * fails, so the record only proves that the present leader works.
   */
  private void noteReturned(
      ConsumerRecord<String, String> record, Consumer<String, String> consumer, Stopwatch begin) {
    int broker = leader(record.partition());
    boolean leads =
        consumer.partitionsFor(record.topic()).stream()
            .filter(partition -> partition.partition() == record.partition())
            .map(PartitionInfo::leader)
            .anyMatch(leader -> leader != null && leader.id() == broker);
    if (leads || clients.answers(brokers.address(broker))) {
      results.put(
          broker,
          ProbeResult.passed(
              NAME,
              brokers.subject(broker),
              begin.elapsed(),
              "written and read at offset " + record.offset()));
    } else {
      fail(
          broker,
          begin,
          "another broker now leads this broker's partition of the probe topic",
          KafkaErrors.SILENT_BROKER);
    }
  }

  private void fail(int broker, Stopwatch begin, String seen, String cause) {
    results.putIfAbsent(
        broker,
        ProbeResult.failed(
            NAME,
            brokers.subject(broker),
            begin.elapsed(),
            seen,
            "a record written with acks=all and read back",
            cause));
  }

  private TopicPartition partition(int broker) {
    return ProbeTopic.partition(brokers.ids().indexOf(broker));
  }

  private int leader(int partition) {
    return brokers.ids().get(partition);
  }
}
