package dev.slipway.node;

import com.yammer.metrics.core.Gauge;
import com.yammer.metrics.core.MetricsRegistry;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;

/**
 * The gauges in Kafka's static registry of metrics. A broker that stops leaves many there, such as
 * those of its partitions, and each of them keeps the whole broker in the heap.
 */
final class Gauges {

  private Gauges() {}

  /**
   * Removes all gauges. The brokers of a JVM share the names, so a gauge belongs to no single one;
   * Kafka's own shutdown also removes gauges of the others.
   */
  static void removeAll() {
    MetricsRegistry registry = KafkaYammerMetrics.defaultRegistry();
    registry
        .allMetrics()
        .forEach((name, metric) -> {
          if (metric instanceof Gauge) {
            registry.removeMetric(name);
          }
        });
  }
}
