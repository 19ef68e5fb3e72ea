package dev.slipway.node;

import dev.slipway.node.internal.warm.Contacts;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;

/** Counts the connections of a Kafka node or client, by its metrics. */
final class KafkaContacts {
  /** The result if the connections can't be counted, which can't pass for an unused cluster. */
  static final Contacts UNKNOWN = new Contacts(Integer.MAX_VALUE, 0);

  private KafkaContacts() {}

  /** Returns the accepted connections, less the opened ones. */
  static long balance(Map<MetricName, ? extends Metric> metrics) {
    long accepted = 0;
    // Metrics with equal tags share a sensor, so the oldest of them has the connections of all.
    Map<Map<String, String>, Long> opened = new HashMap<>();
    for (Metric metric : metrics.values()) {
      MetricName name = metric.metricName();
      if (name.name().equals("connection-creation-total")) {
        long count = ((Number) metric.metricValue()).longValue();
        if (name.group().equals("socket-server-metrics")) {
          accepted += count;
        } else {
          opened.merge(name.tags(), count, Math::max);
        }
      }
    }
    return accepted - opened.values().stream().mapToLong(Long::longValue).sum();
  }
}
