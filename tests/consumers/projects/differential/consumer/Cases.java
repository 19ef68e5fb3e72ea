package consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Produced;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.EnableKafkaStreams;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.condition.EmbeddedKafkaCondition;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.kafka.test.utils.ContainerTestUtils;
import org.springframework.kafka.test.utils.KafkaTestUtils;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.annotation.DirtiesContext.ClassMode;
import org.springframework.test.annotation.DirtiesContext.MethodMode;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Test classes whose verdicts depend on their fixture. A test must fail if its name says so. */
final class Cases {
  static final List<Class<?>> IN_ORDER =
      List.of(
          Cached.class, CachedAgain.class, BeforeClass.class, AfterClass.class, AfterEach.class, BeforeEach.class, ByMethod.class, OwnAnnotation.class, Enclosing.class, WithoutContext.class, WithoutContextAgain.class, LateProperties.class, OwnAddress.class, Latest.class, Counting.class, Attributes.class, Destroyed.class);

  private Cases() {}

  /** Fails unless no test has used the broker, and leaves a record. */
  static void useFirst(EmbeddedKafkaBroker broker) throws Exception {
    assertThat(send(broker, "marks", "used")).isZero();
  }

  static long send(EmbeddedKafkaBroker broker, String topic, String value) throws Exception {
    try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", broker.getBrokersAsString()), new StringSerializer(), new StringSerializer())) {
      return producer.send(new ProducerRecord<>(topic, 0, "key", value)).get().offset();
    }
  }

  static Consumer<String, String> consumer(EmbeddedKafkaBroker broker) {
    return new KafkaConsumer<>(Map.of("bootstrap.servers", broker.getBrokersAsString(), "group.id", "reader", "auto.offset.reset", "earliest"), new StringDeserializer(), new StringDeserializer());
  }

  @Configuration
  static class Empty {}

  @SpringJUnitConfig(Empty.class)
  @EmbeddedKafka(topics = "marks")
  abstract static class Base {
    @Autowired EmbeddedKafkaBroker broker;
  }

  static class Cached extends Base {
    @Test
    void first() throws Exception {
      useFirst(broker);
    }

    @Test
    void secondFails() throws Exception {
      useFirst(broker);
    }
  }

  static class CachedAgain extends Base {
    @Test
    void firstFails() throws Exception {
      useFirst(broker);
    }
  }

  @DirtiesContext(classMode = ClassMode.BEFORE_CLASS)
  static class BeforeClass extends Cached {}

  @DirtiesContext
  static class AfterClass extends CachedAgain {}

  @DirtiesContext(classMode = ClassMode.AFTER_EACH_TEST_METHOD)
  static class AfterEach extends Base {
    @Test
    void first() throws Exception {
      useFirst(broker);
      // This member stays in its group.
      broker.consumeFromAnEmbeddedTopic(consumer(broker), "marks");
    }

    @Test
    void second() throws Exception {
      useFirst(broker);
      try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.getBrokersAsString()))) {
        assertThat(admin.listConsumerGroups().all().get()).isEmpty();
      }
    }

    @Test
    void thirdFailsSinceNothingIsSent() {
      try (var consumer = consumer(broker)) {
        broker.consumeFromAnEmbeddedTopic(consumer, "marks");
        KafkaTestUtils.getSingleRecord(consumer, "marks", Duration.ofSeconds(1));
      }
    }
  }

  @DirtiesContext(classMode = ClassMode.BEFORE_EACH_TEST_METHOD)
  static class BeforeEach extends Base {
    @Test
    void first() throws Exception {
      useFirst(broker);
      assertThat(System.getProperty("spring.embedded.kafka.brokers")).isEqualTo(broker.getBrokersAsString());
    }

    @Test
    void second() throws Exception {
      first();
    }
  }

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  static class ByMethod extends Base {
    @Test
    @DirtiesContext
    void aFails() throws Exception {
      useFirst(broker);
    }

    @Test
    void b() throws Exception {
      useFirst(broker);
    }

    @Test
    @DirtiesContext(methodMode = MethodMode.BEFORE_METHOD)
    void c() throws Exception {
      useFirst(broker);
    }
  }

  @EmbeddedKafka(topics = {"marks", "own"})
  static class OwnAnnotation extends Cached {
    @Test
    void hasNearestAnnotation() {
      assertThat(broker.getTopics()).containsOnly("marks", "own");
    }
  }

  static class Enclosing extends CachedAgain {
    @Nested
    @EmbeddedKafka(topics = "marks", partitions = 1)
    class OwnContext {
      @Autowired EmbeddedKafkaBroker own;

      @Test
      void first() throws Exception {
        useFirst(own);
      }
    }

    @Nested
    class SameContext {
      @Autowired EmbeddedKafkaBroker same;

      @Test
      void firstFails() throws Exception {
        useFirst(same);
      }
    }
  }

  @EmbeddedKafka(topics = "marks")
  static class WithoutContext {
    @BeforeAll
    static void hasBroker() {
      assertThat(EmbeddedKafkaCondition.getBroker().getPartitionsPerTopic()).isEqualTo(2);
    }

    @Test
    void first(EmbeddedKafkaBroker broker) throws Exception {
      useFirst(broker);
    }

    @Nested
    @EmbeddedKafka(topics = "ignored")
    class Inner {
      @Test
      void firstFails(EmbeddedKafkaBroker broker) throws Exception {
        useFirst(broker);
      }
    }
  }

  static class WithoutContextAgain extends WithoutContext {}

  @SpringJUnitConfig(Empty.class)
  @EmbeddedKafka(topics = "${late.topic}", brokerProperties = "message.max.bytes=${late.limit}")
  static class LateProperties {
    @BeforeAll
    static void setProperties() {
      System.setProperty("late.topic", "late");
      System.setProperty("late.limit", "500");
    }

    @Test
    void hasTopic(@Autowired EmbeddedKafkaBroker broker) {
      assertThat(broker.getTopics()).containsOnly("late");
    }

    @Test
    void largeRecordFails(@Autowired EmbeddedKafkaBroker broker) throws Exception {
      send(broker, "late", "x".repeat(1_000));
    }

    @Test
    void topicThatExistsFails(@Autowired EmbeddedKafkaBroker broker) throws Exception {
      send(broker, "created", "x");
      broker.addTopics("created");
    }
  }

  @SpringBootTest(classes = Empty.class, properties = "spring.kafka.bootstrap-servers=localhost:1")
  @EmbeddedKafka(bootstrapServersProperty = "shop.servers")
  static class OwnAddress {
    @Test
    void keepsPropertyOfTest(@Value("${spring.kafka.bootstrap-servers}") String own, @Value("${shop.servers}") String named, @Autowired EmbeddedKafkaBroker broker) {
      assertThat(List.of(own, named)).containsExactly("localhost:1", broker.getBrokersAsString());
    }
  }

  @Configuration
  @EnableAutoConfiguration
  static class Live {
    final BlockingQueue<String> values = new LinkedBlockingQueue<>();

    @KafkaListener(id = "live", topics = "notes", autoStartup = "false", properties = "auto.offset.reset=latest")
    void receive(String value) {
      values.add(value);
    }
  }

  @SpringBootTest(classes = Live.class)
  @EmbeddedKafka(topics = "notes")
  @DirtiesContext
  static class Latest {
    @Test
    void backlogFails(@Autowired Live live, @Autowired EmbeddedKafkaBroker broker, @Autowired KafkaListenerEndpointRegistry registry) throws Exception {
      send(broker, "notes", "backlog");
      registry.getListenerContainer("live").start();
      ContainerTestUtils.waitForAssignment(registry.getListenerContainer("live"), 2);
      assertThat(live.values.poll(2, TimeUnit.SECONDS)).isEqualTo("backlog");
    }
  }

  @Configuration
  @EnableAutoConfiguration
  @EnableKafkaStreams
  static class Totals {
    @Bean
    KStream<String, String> totals(StreamsBuilder builder) {
      var sales = builder.stream("sales", Consumed.with(Serdes.String(), Serdes.String()));
      sales.groupByKey().count().toStream().mapValues(count -> count.toString()).to("totals", Produced.with(Serdes.String(), Serdes.String()));
      return sales;
    }
  }

  @SpringBootTest(
      classes = Totals.class,
      properties = {
        "spring.kafka.streams.application-id=totals",
        "spring.kafka.streams.state-store-cache-max-size=0",
        "spring.kafka.streams.cleanup.on-startup=true",
        "spring.kafka.streams.state-dir=target/state"
      })
  @EmbeddedKafka(topics = {"sales", "totals"}, partitions = 1)
  @DirtiesContext(classMode = ClassMode.AFTER_EACH_TEST_METHOD)
  static class Counting {
    @Test
    void first(@Autowired EmbeddedKafkaBroker broker) throws Exception {
      try (var consumer = consumer(broker)) {
        broker.consumeFromAnEmbeddedTopic(consumer, "totals");
        send(broker, "sales", "tea");
        assertThat(KafkaTestUtils.getSingleRecord(consumer, "totals").value()).isEqualTo("1");
      }
    }

    @Test
    void second(@Autowired EmbeddedKafkaBroker broker) throws Exception {
      first(broker);
    }
  }

  /** A plug-in of the brokers that needs a library of the test. */
  public static class Policy implements CreateTopicPolicy {
    @Override
    public void validate(RequestMetadata topic) {
      if (org.springframework.util.StringUtils.startsWithIgnoreCase(topic.topic(), "forbidden")) {
        throw new PolicyViolationException("forbidden");
      }
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
  }

  @EmbeddedKafka(value = 2, topics = "marks", adminTimeout = 60, brokerProperties = "create.topic.policy.class.name=consumer.Cases$Policy")
  static class Attributes {
    @Test
    void forbiddenTopicFails(EmbeddedKafkaBroker broker) {
      broker.addTopics(new NewTopic("forbidden", 1, (short) 1));
    }

    @Test
    void hasReplicaOnEachBroker(EmbeddedKafkaBroker broker) {
      try (var consumer = consumer(broker)) {
        await().pollInSameThread().until(() -> consumer.partitionsFor("marks").size() == 2);
        assertThat(consumer.partitionsFor("marks")).allMatch(one -> one.replicas().length == 2);
      }
    }
  }

  @DirtiesContext
  static class Destroyed extends Base {
    @Test
    void writeFails() throws Exception {
      Map<String, Object> settings = Map.of("bootstrap.servers", broker.getBrokersAsString(), "max.block.ms", 1_000);
      broker.destroy();
      try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
        producer.send(new ProducerRecord<>("marks", "lost")).get();
      }
    }
  }
}
