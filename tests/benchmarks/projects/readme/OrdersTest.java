import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.kafka.test.utils.KafkaTestUtils;

/** The README's test with spring-kafka-test. Like a TestTopic, it reads without a group. */
@EmbeddedKafka(topics = "orders")
class OrdersTest {
  @Test
  void deliversAnOrder(EmbeddedKafkaBroker broker) throws Exception {
    var settings = KafkaTestUtils.consumerProps("unused", "false", broker);
    settings.remove("group.id");
    try (var producer = new KafkaProducer<Integer, String>(KafkaTestUtils.producerProps(broker));
        var consumer = new KafkaConsumer<Integer, String>(settings)) {
      producer.send(new ProducerRecord<>("orders", 0, null, "tea")).get();
      consumer.assign(List.of(new TopicPartition("orders", 0)));
      assertEquals("tea", KafkaTestUtils.getSingleRecord(consumer, "orders").value());
    }
  }
}
