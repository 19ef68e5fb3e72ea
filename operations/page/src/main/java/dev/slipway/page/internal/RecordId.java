package dev.slipway.page.internal;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Identifies a record. A topic that is created again repeats offsets, so the timestamp counts. */
record RecordId(TopicPartition partition, long offset, String timestamp) {
  boolean matches(ConsumerRecord<?, ?> record) {
    return record.topic().equals(partition.topic())
        && record.partition() == partition.partition()
        && record.offset() == offset
        && Long.toString(record.timestamp()).equals(timestamp);
  }
}
