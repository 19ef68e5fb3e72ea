package dev.slipway.bench;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testkit.TestClient;
import dev.slipway.testkit.TestTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Compares calls of the test kit with the same work of bare Kafka clients, on the default cluster
 * of a test. Processor time is that of this JVM. The first runs only load and compile the code.
 */
public final class KitBenchmark {
  private static final int WARM_UP_RUNS = 2;
  private static final int ROUND_TRIPS = 100;
  private static final int SENDS = 500;
  private static final int RECORDS = 100_000;

  /** The repetitions in a run. The system counts processor time in steps of 10 ms. */
  private static final int REPETITIONS = 5;

  private static final String KEY = "customer";
  private static final String VALUE = "tea".repeat(33);

  private final Map<String, Object> settings;
  private final TestClient setup;
  private final int runs;

  private KitBenchmark(Map<String, Object> settings, TestClient setup, int runs) {
    this.settings = settings;
    this.setup = setup;
    this.runs = runs;
  }

  /**
   * Runs the benchmark.
   *
   * @param arguments the number of runs
   */
  public static void main(String[] arguments) {
    int runs = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5;
    try (EmbeddedDeployment kafka =
            cluster().zookeeper(1).kafka(1).deployTo(EmbeddedTarget.create());
        TestClient setup = TestClient.of(kafka)) {
      new KitBenchmark(kafka.clientSettings(), setup, runs).run();
    }
  }

  private void run() {
    System.out.printf("| | test kit, ms | bare clients, ms | ratio |%n|---|---|---|---|%n");
    compare("`send`, then `awaitValues(1)`: wall time", calls -> roundTrip(calls, calls));
    compare("the same with another sender: wall time", this::roundTripOfOther);
    compare("500 single `send` calls: processor time", this::singleSends);
    compare("`awaitValues(100_000)`: processor time", this::longRead);
  }

  private double roundTripOfOther(Calls calls) {
    try (Calls sender = new BareCalls(settings, calls.topic())) {
      return roundTrip(sender, calls);
    }
  }

  private static double roundTrip(Calls sender, Calls reader) {
    Runnable once =
        () -> {
          sender.send();
          reader.await(1);
        };
    once.run();
    return millis(System::nanoTime, ROUND_TRIPS, once);
  }

  private double singleSends(Calls calls) {
    calls.send();
    return SENDS * millis(KitBenchmark::processorNanos, REPETITIONS * SENDS, calls::send);
  }

  private double longRead(Calls calls) {
    setup.topic(calls.topic()).sendAll(Collections.nCopies(REPETITIONS * RECORDS + 1, VALUE));
    calls.await(1);
    return millis(KitBenchmark::processorNanos, REPETITIONS, () -> calls.await(RECORDS));
  }

  private static double millis(LongSupplier nanos, int repetitions, Runnable work) {
    System.gc();
    long begin = nanos.getAsLong();
    for (int i = 0; i < repetitions; i++) {
      work.run();
    }
    return (nanos.getAsLong() - begin) / 1e6 / repetitions;
  }

  private static long processorNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
  }

  private void compare(String row, Task task) {
    List<Double> kit = new ArrayList<>();
    List<Double> bare = new ArrayList<>();
    List<Double> ratios = new ArrayList<>();
    for (int run = -WARM_UP_RUNS; run < runs; run++) {
      // The first of the two pays for more of the compiler's work, so they take turns.
      double ofKit;
      double ofBare;
      if (run % 2 == 0) {
        ofKit = measure(task, new KitCalls(settings, newTopic()));
        ofBare = measure(task, new BareCalls(settings, newTopic()));
      } else {
        ofBare = measure(task, new BareCalls(settings, newTopic()));
        ofKit = measure(task, new KitCalls(settings, newTopic()));
      }
      if (run >= 0) {
        kit.add(ofKit);
        bare.add(ofBare);
        ratios.add(ofKit / ofBare);
      }
    }
    System.out.printf("| %s | %s | %s | %s |%n", row, range(kit), range(bare), range(ratios));
  }

  private String newTopic() {
    return setup.createTopic(UUID.randomUUID().toString(), 1).name();
  }

  private static double measure(Task task, Calls calls) {
    try (calls) {
      return task.millis(calls);
    }
  }

  private static String range(List<Double> values) {
    return "%.2f (%.2f to %.2f)"
        .formatted(Medians.median(values), Collections.min(values), Collections.max(values));
  }

  private interface Task {
    double millis(Calls calls);
  }

  /** The calls of a test for one topic. */
  private interface Calls extends AutoCloseable {
    String topic();

    void send();

    List<String> await(int count);

    @Override
    void close();
  }

  private static final class KitCalls implements Calls {
    private final TestClient client;
    private final TestTopic<String, String> topic;

    KitCalls(Map<String, Object> settings, String name) {
      client = TestClient.of(settings);
      topic = client.topic(name);
    }

    @Override
    public String topic() {
      return topic.name();
    }

    @Override
    public void send() {
      topic.send(KEY, VALUE);
    }

    @Override
    public List<String> await(int count) {
      return topic.awaitValues(count);
    }

    @Override
    public void close() {
      client.close();
    }
  }

  /** A producer and a consumer with Kafka's defaults. */
  private static final class BareCalls implements Calls {
    private final String topic;
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;
    private final List<String> polled = new ArrayList<>();

    BareCalls(Map<String, Object> settings, String topic) {
      this.topic = topic;
      producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
      consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
      TopicPartition partition = new TopicPartition(topic, 0);
      consumer.assign(List.of(partition));
      consumer.seek(partition, 0);
    }

    @Override
    public String topic() {
      return topic;
    }

    @Override
    public void send() {
      try {
        producer.send(new ProducerRecord<>(topic, KEY, VALUE)).get();
      } catch (ExecutionException | InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public List<String> await(int count) {
      while (polled.size() < count) {
        consumer.poll(Duration.ofSeconds(10)).forEach(record -> polled.add(record.value()));
      }
      List<String> values = List.copyOf(polled.subList(0, count));
      polled.subList(0, count).clear();
      return values;
    }

    @Override
    public void close() {
      producer.close();
      consumer.close(Duration.ZERO);
    }
  }
}
