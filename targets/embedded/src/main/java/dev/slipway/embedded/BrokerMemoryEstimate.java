package dev.slipway.embedded;

import dev.slipway.core.internal.settings.Setting;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeConfig;

/**
 * An estimate of the most memory that the buffers of one broker can take. All brokers of a cluster
 * have the same settings.
 *
 * <p>A request is read into the heap. The JDK copies the data of a channel through direct memory,
 * and each thread keeps a buffer as large as the largest it has needed so far ({@code
 * sun.nio.ch.Util}). Network threads need it for whole requests, request handlers and replica
 * fetchers for the records they append, and log cleaners for the records they read.
 */
final class BrokerMemoryEstimate {
  // The number of largest requests that are processed at the same time. Users with more have to set
  // a heap size.
  private static final int MAX_CONCURRENT_REQUESTS = 4;
  // The log cleaner has one buffer for reading and one for writing.
  private static final int BUFFERS_OF_A_CLEANER = 2;
  // No real configuration has more threads of one type, and the limit prevents overflows.
  private static final int MAX_THREADS = 1_024;

  private final NodeConfig config;
  private final int listeners;
  private final long fetchers;
  private final long record;

  BrokerMemoryEstimate(ClusterPlan plan) {
    this.config = plan.brokers().get(0).config();
    this.listeners = plan.listeners().size();
    this.fetchers = threads("num.replica.fetchers") * (plan.brokers().size() - 1);
    this.record =
        Math.max(
            Math.max(number("message.max.bytes"), number("replica.fetch.max.bytes")),
            plan.spec().kafka().topics().stream()
                .mapToLong(BrokerMemoryEstimate::record)
                .max()
                .orElse(0));
  }

  private static long record(TopicSpec topic) {
    String maxBytes = topic.settings().get("max.message.bytes");
    return maxBytes == null ? 0 : parsed(maxBytes, 0);
  }

  /** Returns the estimated bytes in the heap. */
  long heap() {
    return MAX_CONCURRENT_REQUESTS * record
        + fetchers * fetched()
        + BUFFERS_OF_A_CLEANER * threads("log.cleaner.threads") * record
        + number("log.cleaner.dedupe.buffer.size");
  }

  /** Returns the estimated bytes outside the heap. */
  long direct() {
    return threads("num.network.threads") * listeners * number("socket.request.max.bytes")
        + threads("num.io.threads") * record
        + fetchers * fetched()
        + threads("log.cleaner.threads") * record;
  }

  /**
   * Returns the size of the largest fetch response. It has at least one record, even if that is
   * larger than the limit of a response.
   */
  private long fetched() {
    return Math.max(record, number("replica.fetch.response.max.bytes"));
  }

  private long threads(String key) {
    return Math.min(MAX_THREADS, number(key));
  }

  private long number(String key) {
    long byDefault =
        SettingsCatalog.kafkaBroker()
            .find(key)
            .flatMap(Setting::defaultValue)
            .map(Long::parseLong)
            .orElseThrow(() ->
                new IllegalStateException(
                    "Slipway's catalog of broker settings has no default for "
                        + key
                        + ". This is a bug in Slipway."));
    return config.value(key).map(value -> parsed(value, byDefault)).orElse(byDefault);
  }

  /**
   * Parses a number. A reference to a configuration provider can't be resolved here, so it results
   * in the default.
   */
  private static long parsed(String value, long otherwise) {
    try {
      return Math.max(0, Long.parseLong(value.strip()));
    } catch (NumberFormatException e) {
      return otherwise;
    }
  }
}
