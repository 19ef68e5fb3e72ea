package dev.slipway.junit5;

import static dev.slipway.dsl.Slipway.cluster;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClient;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.RegisterExtension;

class InjectionTest {
  private static final List<Producer<?, ?>> PRODUCERS = new CopyOnWriteArrayList<>();
  private static final List<Consumer<?, ?>> CONSUMERS = new CopyOnWriteArrayList<>();

  @BeforeEach
  void reset() {
    RecordingTarget.reset();
    PRODUCERS.clear();
    CONSUMERS.clear();
  }

  @Test
  void injectsAndClosesClients() throws Exception {
    JupiterRunner.assertPassed(4, JupiterRunner.run(Everything.class));

    assertThat(RecordingTarget.EVENTS)
        .containsExactly("open watched", "launch kafka", "close watched");
    assertThat(PRODUCERS).hasSize(3);
    assertThat(PRODUCERS)
        .allSatisfy(
            producer ->
                assertThatThrownBy(() -> producer.partitionsFor("any"))
                    .hasMessageContaining("after close"));
    assertThat(CONSUMERS)
        .hasSize(2)
        .allSatisfy(
            consumer ->
                assertThatThrownBy(consumer::subscription)
                    .isInstanceOf(IllegalStateException.class));
    Until.met(
        () ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("kafka-")));
  }

  /** Tests everything that can be injected, in all places. */
  @SlipwayCluster(topics = "known")
  @WithSerde(of = Purchase.class, by = PurchaseSerde.class)
  static class Everything {
    private static final Set<String> TOPICS = new HashSet<>();

    @FromCluster private static @Nullable Deployment ofClass;
    private static @Nullable Topic early;

    private final Deployment constructed;
    private final Topic topic;

    @FromCluster private @Nullable Deployment injected;
    @FromCluster private @Nullable Topic sameTopic;
    @Bootstrap private @Nullable String bootstrap;

    Everything(Deployment constructed, @TopicShape(partitions = 2) Topic topic) {
      this.constructed = constructed;
      this.topic = topic;
    }

    @BeforeAll
    static void all(Deployment deployment, Topic topic, Producer<String, String> producer)
        throws Exception {
      assertThat(deployment).isSameAs(ofClass);
      producer.send(new ProducerRecord<>(topic.name(), "early")).get();
      PRODUCERS.add(producer);
      early = topic;
      TOPICS.add(topic.name());
    }

    @BeforeEach
    void each(Deployment deployment, Topic topic) {
      assertThat(deployment).isSameAs(ofClass).isSameAs(injected).isSameAs(constructed);
      assertThat(topic).isEqualTo(this.topic).isEqualTo(sameTopic);
    }

    @Test
    void topics(
        Admin admin,
        AdminClient same,
        @TopicShape(
                label = "other",
                partitions = 3,
                replicas = 1,
                settings = {"retention.ms=60000", "cleanup.policy=delete"})
            Topic other)
        throws Exception {
      assertThat(TOPICS.add(topic.name())).isTrue();
      assertThat(other.name()).startsWith("other-Everything-topics-");
      assertThat(admin.listTopics().names().get())
          .contains("known", topic.name(), other.name(), requireNonNull(early).name());
      TopicDescription described =
          requireNonNull(
              same.describeTopics(List.of(other.name())).allTopicNames().get().get(other.name()));
      assertThat(described.partitions()).hasSize(3).hasSize(other.partitions());
    }

    @Test
    void clients(
        Producer<String, Purchase> producer, Consumer<String, Purchase> consumer, Topic topic)
        throws Exception {
      PRODUCERS.add(producer);
      CONSUMERS.add(consumer);
      assertThat(TOPICS.add(topic.name())).isTrue();
      producer.send(new ProducerRecord<>(topic.name(), "k", new Purchase("tea"))).get();

      assertThat(Until.read(consumer, topic, 1)).containsExactly(new Purchase("tea"));
    }

    @Test
    void kafkaClasses(
        KafkaProducer<Long, byte[]> producer,
        @ClientSettings({"group.id=mine", "max.poll.records=1"})
            KafkaConsumer<Long, byte[]> consumer)
        throws Exception {
      PRODUCERS.add(producer);
      CONSUMERS.add(consumer);
      producer.send(new ProducerRecord<>(topic.name(), 1L, "hello".getBytes(UTF_8))).get();

      assertThat(Until.read(consumer, topic, 1))
          .singleElement()
          .satisfies(value -> assertThat(value).asString(UTF_8).isEqualTo("hello"));
      assertThat(consumer.groupMetadata().groupId()).isEqualTo("mine");
    }

    @Test
    void texts(
        @Bootstrap String all,
        @Bootstrap("internal") String one,
        @ZooKeeperConnect String zookeeper) {
      assertThat(all).isEqualTo(constructed.bootstrapServers()).isEqualTo(bootstrap);
      assertThat(one).isEqualTo(constructed.bootstrapServers("internal"));
      assertThat(zookeeper).isEqualTo(constructed.zookeeperConnect());
    }

    @AfterEach
    void after(Topic topic) {
      assertThat(topic).isEqualTo(this.topic);
    }

    @AfterAll
    static void afterAll(Consumer<String, String> consumer, Topic topic) {
      assertThat(topic).isEqualTo(early);
      assertThat(Until.read(consumer, topic, 1)).containsExactly("early");
    }
  }

  record Purchase(String what) {}

  static final class PurchaseSerde extends Serdes.WrapperSerde<Purchase> {
    PurchaseSerde() {
      super(
          (topic, purchase) -> purchase.what().getBytes(UTF_8),
          (topic, bytes) -> new Purchase(new String(bytes, UTF_8)));
    }
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Kafka deletes no topic there: KAFKA-1194")
  void flushesProducerBeforeDeletingTopic() throws Exception {
    JupiterRunner.assertPassed(2, JupiterRunner.run(SendsWithoutWaiting.class));
  }

  /**
   * A test that doesn't wait for its record. Its topic is injected after the producer, but must
   * still exist when the record is sent.
   */
  @SlipwayCluster
  @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
  static class SendsWithoutWaiting {
    private static @Nullable Future<?> sent;
    private static @Nullable Topic deleted;

    @Test
    @Order(1)
    void sends(Producer<String, String> producer, Topic topic) {
      deleted = topic;
      sent = producer.send(new ProducerRecord<>(topic.name(), "late"));
    }

    @Test
    @Order(2)
    void wasSent(Admin admin) throws Exception {
      assertThat(requireNonNull(sent).get()).isNotNull();
      Until.met(() -> !admin.listTopics().names().get().contains(requireNonNull(deleted).name()));
    }
  }

  /**
   * Tests a consumer that a thread still uses after the test's timeout. JUnit leaves the thread
   * running, and it may ignore its interruption.
   */
  @Test
  void closesConsumerStillPolledByTestThread() throws Exception {
    assertThat(JupiterRunner.failures(JupiterRunner.run(TimesOut.class)))
        .singleElement()
        .satisfies(
            failure -> assertThat(failure).hasMessageContaining("execution timed out after"));

    Until.met(() -> POLLING.stream().noneMatch(Thread::isAlive));
  }

  private static final List<Thread> POLLING = new CopyOnWriteArrayList<>();

  @SlipwayCluster
  static class TimesOut {
    @Test
    void polls(Consumer<String, String> consumer, Topic topic) {
      consumer.subscribe(List.of(topic.name()));
      assertTimeoutPreemptively(Duration.ofMillis(200), () -> pollForEver(consumer));
    }

    private static void pollForEver(Consumer<String, String> consumer) {
      POLLING.add(Thread.currentThread());
      while (true) {
        try {
          consumer.poll(Duration.ofMinutes(1));
        } catch (InterruptException ignored) {
          assertThat(Thread.interrupted()).isTrue();
        }
      }
    }
  }

  @Tag("thorough")
  @Test
  void reportsUnsupportedParameters() {
    assertThat(JupiterRunner.failures(JupiterRunner.run(UnsupportedParameters.class)))
        .hasSize(4)
        .extracting(Throwable::getMessage)
        .anySatisfy(
            message ->
                assertThat(message)
                    .contains("no serde for java.util.List<java.lang.String>")
                    .contains("@WithSerde"))
        .anySatisfy(
            message ->
                assertThat(message).contains("Producer without types (expected: Producer<K, V>)"))
        .anySatisfy(
            message ->
                assertThat(message)
                    .contains("topic ''")
                    .contains("(expected: the same, or another label)"))
        .anySatisfy(message -> assertThat(message).contains("setting: acks (expected: key=value)"));
  }

  @SlipwayCluster
  static class UnsupportedParameters {
    @Test
    void unknownType(Producer<String, List<String>> producer) {}

    @Test
    @SuppressWarnings("rawtypes")
    void raw(Producer producer) {}

    @Test
    void twoShapes(Topic one, @TopicShape(partitions = 2) Topic two) {}

    @Test
    void noSetting(@ClientSettings("acks") Producer<String, String> producer) {}
  }

  @Test
  void injectsPerTestIntoSharedInstance() {
    JupiterRunner.assertPassed(2, JupiterRunner.run(OneInstance.class));
  }

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  static class OneInstance {
    @FromCluster private @Nullable Producer<String, String> producer;

    @Test
    @SlipwayCluster
    void one(Topic topic) throws Exception {
      requireNonNull(producer).send(new ProducerRecord<>(topic.name(), "one")).get();
    }

    @Test
    @SlipwayCluster
    void another(Topic topic) throws Exception {
      requireNonNull(producer).send(new ProducerRecord<>(topic.name(), "another")).get();
    }
  }

  @Test
  void refusesConcurrentInjectionOfStaticField() {
    Runnable end = new StaticFieldOwners().take(Base.class.getDeclaredFields()[0], "one");
    end.run();
    StaticFieldOwners fields = new StaticFieldOwners();
    Runnable one = fields.take(Base.class.getDeclaredFields()[0], "one");

    assertThatThrownBy(() -> fields.take(Base.class.getDeclaredFields()[0], "another"))
        .isInstanceOf(ExtensionConfigurationException.class)
        .hasMessageContaining(
            "Base.topic: static, and injected for two classes that run at the same time");

    fields.take(Base.class.getDeclaredFields()[0], "one").run();
    one.run();
    fields.take(Base.class.getDeclaredFields()[0], "another").run();
    JupiterRunner.assertPassed(2, JupiterRunner.run(First.class, Second.class));
  }

  @SlipwayCluster
  abstract static class Base {
    @FromCluster static @Nullable Topic topic;

    @Test
    void has(Admin admin) throws Exception {
      assertThat(admin.listTopics().names().get()).contains(requireNonNull(topic).name());
    }
  }

  static class First extends Base {}

  static class Second extends Base {}

  @Test
  void injectsDeploymentTypeOfTarget() {
    JupiterRunner.assertPassed(3, JupiterRunner.run(Typed.class));
    assertThat(RecordingTarget.EVENTS).isEmpty();
  }

  /** Tests a typed extension and a nested class. */
  static class Typed {
    @RegisterExtension
    static final TypedClusterExtension<EmbeddedDeployment> KAFKA =
        ClusterExtension.of(cluster("typed").zookeeper(1).kafka(1)).on(EmbeddedTarget.create());

    @Test
    void byAccessor(EmbeddedDeployment injected) {
      EmbeddedDeployment deployment = KAFKA.deployment();
      assertThat(deployment).isSameAs(injected);
      assertThat(KAFKA.bootstrapServers()).isEqualTo(injected.bootstrapServers());
      assertThat(deployment.broker(0).log()).isNotEmptyFile();
    }

    @Nested
    class Inside {
      private final Producer<String, Long> producer;

      Inside(Producer<String, Long> producer) {
        this.producer = producer;
      }

      @Test
      void injectsTypedConstructorParameter(Topic topic, Consumer<String, Long> consumer)
          throws Exception {
        producer.send(new ProducerRecord<>(topic.name(), 7L)).get();
        assertThat(Until.read(consumer, topic, 1)).containsExactly(7L);
      }

      @Test
      void usesClusterOfOuterClass(Deployment deployment) {
        assertThat(deployment).isSameAs(KAFKA.deployment());
      }
    }
  }

  @Tag("thorough")
  @Test
  void injectsFromTwoClustersByName() {
    JupiterRunner.assertPassed(1, JupiterRunner.run(TwoClusters.class));
    assertThat(RecordingTarget.EVENTS)
        .containsExactly("open watched", "launch left", "launch right", "close watched");
  }

  /**
   * Tests a class with two clusters, as for a program that copies records from one to the other.
   */
  static class TwoClusters {
    @RegisterExtension
    static final ClusterExtension LEFT = ClusterExtension.of(cluster("left").zookeeper(1).kafka(1));

    @RegisterExtension
    static final ClusterExtension RIGHT =
        ClusterExtension.of(cluster("right").zookeeper(1).kafka(1));

    @Test
    void injectsByName(
        @FromCluster("left") Deployment left, @FromCluster("right") @Bootstrap String right) {
      assertThat(left).isSameAs(LEFT.deployment());
      assertThat(right).isEqualTo(RIGHT.bootstrapServers()).isNotEqualTo(LEFT.bootstrapServers());
    }
  }

  @Test
  void refusesDeploymentOutsideOfTests() {
    ClusterExtension idle = ClusterExtension.of(cluster().zookeeper(1).kafka(1));

    assertThatThrownBy(idle::deployment)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageStartingWith("deployment() of kafka: 0 clusters are running (expected: one");
  }

  @Test
  void offersNoTargetAfterOneProcessPerNode() {
    assertThat(TypedClusterExtension.class.getMethods())
        .extracting(Method::getName)
        .contains("sharedBy", "keepOnFailure", "deployment")
        .doesNotContain("on");
    assertThat(ClusterExtension.of(cluster().zookeeper(1).kafka(1)).oneProcessPerNode())
        .isInstanceOf(TypedClusterExtension.class);
  }

  @Test
  void refusesUserForAnythingButClients() {
    assertThat(JupiterRunner.failures(JupiterRunner.run(UserOfDeployment.class, UserOfField.class)))
        .hasSize(3)
        .allSatisfy(
            failure ->
                assertThat(failure).hasMessageContaining("(expected: on a client or a topic)"));
  }

  @SlipwayCluster
  static class UserOfDeployment {
    @Test
    void deployment(@As("nobody") Deployment deployment) {
      assertThat(deployment).isNull();
    }

    @Test
    void address(@As("nobody") @Bootstrap String address) {
      assertThat(address).isNull();
    }
  }

  @SlipwayCluster
  static class UserOfField {
    @As("nobody")
    @Nullable Properties settings;

    @Test
    void field() {
      assertThat(settings).isNull();
    }
  }
}
