package dev.slipway.bench;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A number of records of equal size, spread evenly over the partitions of a topic. */
record Records(String topic, int partitions, int size, int count) {
  void write(Map<String, Object> settings) {
    byte[] value = new byte[size];
    new Random(1).nextBytes(value);
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int i = 0; i < count; i++) {
        Future<?> unused = producer.send(new ProducerRecord<>(topic, i % partitions, null, value));
      }
    }
  }

  void read(Map<String, Object> settings) {
    List<TopicPartition> all =
        IntStream.range(0, partitions).mapToObj(id -> new TopicPartition(topic, id)).toList();
    try (KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.assign(all);
      consumer.seekToBeginning(all);
      for (int left = count; left > 0; ) {
        left -= consumer.poll(Duration.ofSeconds(10)).count();
      }
    }
  }
}
