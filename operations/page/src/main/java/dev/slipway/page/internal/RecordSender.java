package dev.slipway.page.internal;

import dev.slipway.admin.internal.request.Response;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.time.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.NotEnoughReplicasAfterAppendException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Sends the record of a form. Each failure says whether the record may have been written. */
record RecordSender(PageClients clients) {
  private static final int MAX_RECORD_BYTES = 1 << 20;

  /** A form has up to three characters for each byte of the record, and the name of the topic. */
  private static final int MAX_FORM_BYTES = 3 * MAX_RECORD_BYTES + 1_024;

  private static final String TOO_LARGE = "This page sends at most 1 MiB.";

  /** Returns the partition and the offset once the record is acknowledged. An empty key is none. */
  Map<String, Object> send(InputStream body) throws IOException {
    byte[] bytes = body.readNBytes(MAX_FORM_BYTES);
    // A browser shows no response before it has sent the whole request.
    if (body.transferTo(OutputStream.nullOutputStream()) > 0) {
      throw notSent(TOO_LARGE);
    }
    Map<String, String> form = TopicRequests.fields(new String(bytes, StandardCharsets.UTF_8));
    String topic = TopicRequests.topic(form);
    String key = form.getOrDefault("key", "");
    String value = form.getOrDefault("value", "");
    if ((key + value).getBytes(StandardCharsets.UTF_8).length > MAX_RECORD_BYTES) {
      throw notSent(TOO_LARGE);
    }
    if (TopicsView.isInternal(topic)) {
      throw notSent("Only Kafka writes to its internal topics.");
    }
    requireTopic(topic);
    try (Producer<String, String> producer = clients.newProducer()) {
      Response<RecordMetadata> response =
          Response.await(
              producer.send(new ProducerRecord<>(topic, key.isEmpty() ? null : key, value)),
              Deadline.never());
      RecordMetadata sent = response.value().orElseThrow(() -> failure(response));
      return Map.of("partition", sent.partition(), "offset", sent.offset());
    }
  }

  /** Refuses a topic that doesn't exist, since a producer would create it. */
  private void requireTopic(String topic) {
    Response<TopicDescription> found =
        clients.kafka().response(new TopicReader(clients.kafka()).request(topic));
    if (found.error().isPresent()) {
      throw notSent(
          found.is(UnknownTopicOrPartitionException.class)
              ? "The topic " + topic + " doesn't exist."
              : PageClients.reason(found.error().get()));
    }
  }

  private static IllegalStateException failure(Response<RecordMetadata> response) {
    String reason = PageClients.reason(response.error().orElseThrow());
    return Stream.<Class<? extends Throwable>>of(
                TimeoutException.class,
                NetworkException.class,
                NotEnoughReplicasAfterAppendException.class,
                UnknownServerException.class)
            .anyMatch(response::is)
        ? new IllegalStateException(
            "The record wasn't acknowledged, but may have been written. " + reason)
        : notSent(reason);
  }

  private static IllegalStateException notSent(String reason) {
    return new IllegalStateException("The record wasn't sent. " + reason);
  }
}
