package dev.slipway.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.target.Deployment;
import dev.slipway.testkit.TestClient;
import dev.slipway.testkit.TestTopic;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the helpers that send and await records, and what is injected for them. */
@SlipwayCluster(zookeeper = 0, sharing = Sharing.CLASS, networkFaults = true)
class TestKitTest {
  private static final Duration SHORT = Duration.ofMillis(300);

  @Test
  void awaitsEachRecordOnce(TestTopic<String, Integer> topic) {
    topic.sendAll(List.of(1, 2, 3, 4));

    assertThat(topic.awaitValues(2)).containsExactly(1, 2);
    assertThat(topic.await(record -> record.value() > 3).offset()).isEqualTo(3);
    topic.assertNone(Duration.ZERO);

    topic.send("key", 5);
    assertThatThrownBy(() -> topic.assertNone(Duration.ZERO))
        .isInstanceOf(AssertionError.class)
        .hasMessageEndingWith("partition 0, offset 4: key = 5");
    topic.send(6);
    topic.skipExisting();
    topic.send(7);
    assertThat(topic.awaitValues(1)).containsExactly(7);
  }

  @Test
  void showsWhatHasArrived(TestClient client, Topic topic) {
    client.topic(topic.name()).send("tea");

    assertThatThrownBy(() -> client.within(Duration.ofSeconds(3)).topic(topic.name()).await(2))
        .isInstanceOf(AssertionError.class)
        .hasMessage(
            "topic "
                + topic
                + ": 1 record within 3000 ms (expected: 2)\n  partition 0, offset 0: tea");
    assertThatThrownBy(() -> client.within(SHORT).topic("missing").await(record -> true))
        .hasMessageEndingWith("the topic was not found");
    assertThatThrownBy(() -> client.topic(topic.name(), Serdes.String(), Serdes.Long()).await(1))
        .hasMessageContaining("offset 0 of partition 0 can't be deserialized");
    assertThatThrownBy(() -> client.createTopic(topic.name(), 1))
        .hasMessageContaining("already exists");
  }

  @Test
  void awaitsGroupDespiteMarkersOfTransactions(
      TestClient client,
      @ClientSettings("transactional.id=kit") Producer<String, String> producer,
      @ClientSettings({"group.id=kit", "enable.auto.commit=false"})
          Consumer<String, String> consumer)
      throws Exception {
    client.createTopic("kit", 2);
    producer.initTransactions();
    producer.beginTransaction();
    producer.send(new ProducerRecord<>("kit", 1, "key", "tea")).get();
    producer.commitTransaction();
    client.topic("kit").await(1);
    TestClient hasty = client.within(Duration.ofSeconds(3));
    assertThatThrownBy(() -> hasty.awaitNoLag("kit", "kit"))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("kit-1 has no committed offset, and ends at 2");
    assertThatThrownBy(() -> client.within(SHORT).awaitAssignment("kit", "kit"))
        .hasMessageEndingWith("(expected: all partitions are assigned)");

    consumer.subscribe(List.of("kit"));
    Until.met(() -> !consumer.poll(SHORT).isEmpty());
    client.awaitAssignment("kit", "kit");
    consumer.commitSync(Map.of(new TopicPartition("kit", 1), new OffsetAndMetadata(1)));
    client.awaitNoLag("kit", "kit");
  }

  @Test
  void findsLagWhereverItsLimitEnds(TestClient client, Topic topic) {
    client.topic(topic.name()).send("tea");
    client.topic(topic.name()).await(1);

    for (int millis = 1; millis <= 100; millis++) {
      TestClient hasty = client.within(Duration.ofMillis(millis));
      assertThatThrownBy(() -> hasty.awaitNoLag("idle", topic.name()), "within %d ms", millis)
          .isInstanceOf(AssertionError.class);
    }
  }

  @Test
  void missesNoRecordWhenItsLimitHasPassed(TestTopic<String, String> topic) {
    topic.assertNone(Duration.ZERO);
    topic.send("tea");

    assertThatThrownBy(() -> topic.within(Duration.ofNanos(1)).assertNone(Duration.ZERO))
        .isInstanceOfAny(AssertionError.class, KafkaException.class);
  }

  @Test
  void usesAllClientSettings(
      @ClientSettings("value.serializer=dev.slipway.junit5.TestKitTest$Capitals")
          Producer<String, String> capitals,
      @ClientSettings("value.serializer.encoding=UTF-16BE") Producer<String, String> wide,
      TestTopic<String, String> topic)
      throws Exception {
    capitals.send(new ProducerRecord<>(topic.name(), "tea")).get();

    assertThat(wide.send(new ProducerRecord<>(topic.name(), "tea")).get().serializedValueSize())
        .isEqualTo(6);
    assertThat(topic.awaitValues(1)).containsExactly("TEA");
  }

  /** A serializer that a setting names. */
  public static final class Capitals extends StringSerializer {
    @Override
    public byte[] serialize(String topic, String text) {
      return super.serialize(topic, text.toUpperCase(Locale.ROOT));
    }
  }

  @Test
  @WithSerde(of = CharSequence.class, by = TextSerde.class)
  void acceptsGenericSerde(TestTopic<String, CharSequence> topic) {
    topic.send(CharBuffer.wrap("tea"));

    assertThat(topic.awaitValues(1)).containsExactly("tea");
  }

  static final class TextSerde<T extends CharSequence> extends Serdes.WrapperSerde<CharSequence> {
    TextSerde() {
      super(
          (topic, text) -> text == null ? null : text.toString().getBytes(StandardCharsets.UTF_8),
          (topic, bytes) -> new String(bytes, StandardCharsets.UTF_8));
    }

    boolean isEmpty(T text) {
      return text.isEmpty();
    }
  }

  @Test
  @ExtendWith(Fakes.class)
  void leavesParametersOfOtherExtensionsAlone(
      @Fake Producer<String, String> fake, Producer<String, String> real) {
    assertThat(fake).isNull();
    assertThat(real).isInstanceOf(KafkaProducer.class);
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface Fake {}

  static final class Fakes implements ParameterResolver {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.isAnnotated(Fake.class);
    }

    @Override
    public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
      return null;
    }
  }

  @Test
  void injectsParameterWhoseAnnotationHasNoExtension(@Fake Admin admin) {
    assertThat(admin).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @BreaksCluster
  void duplicatesRecordAfterLostAcknowledgementUnlessIdempotent(
      boolean isIdempotent, Deployment kafka, TestTopic<String, String> topic) throws Exception {
    Map<String, Object> settings = kafka.clientSettings();
    settings.put("enable.idempotence", isIdempotent);

    try (Producer<String, String> producer =
            new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        TestClient observer = TestClient.of(kafka.clientSettings("internal"))) {
      producer.send(new ProducerRecord<>(topic.name(), "first")).get();
      kafka.network(0).dropResponses();
      Future<?> sent = producer.send(new ProducerRecord<>(topic.name(), "second"));
      observer.topic(topic.name()).await(2);
      assertThat(sent).isNotDone();
      kafka.network(0).restore();
      sent.get();
    }
    topic.send("last");

    assertThat(topic.await(record -> record.value().equals("last")).offset())
        .isEqualTo(isIdempotent ? 2 : 3);
  }

  @Test
  @BreaksCluster
  void cutsAndDelaysConnections(Deployment kafka, Admin admin) throws Exception {
    admin.listTopics().names().get();
    DescribeClusterOptions quick = new DescribeClusterOptions().timeoutMs(500);

    kafka.network(0).delay(ChronoUnit.FOREVER.getDuration());
    Future<?> delayed = admin.describeCluster().clusterId();
    assertThatThrownBy(() -> delayed.get(500, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    kafka.network(0).restore();
    assertThat(delayed.get()).isNotNull();

    // The extension ends this fault.
    kafka.network(0).cut();
    assertThatThrownBy(() -> admin.describeCluster(quick).clusterId().get())
        .hasMessageContaining("Timed out");
  }
}
