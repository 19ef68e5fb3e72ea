package dev.slipway.node.internal.fetch;

import java.io.IOException;
import kafka.server.KafkaBroker;
import org.slf4j.LoggerFactory;

/**
 * Lets a broker respond to a consumer's idle fetch request as soon as another request waits behind
 * it. A broker handles the requests of a connection one at a time, so that request would wait for
 * up to {@code fetch.max.wait.ms}. The protocol defines this time as an upper limit.
 *
 * <p>If Kafka's internals differ from those of the bundled versions, the broker logs a warning, and
 * fetch requests wait as usual. This class refers to none of them, so that it loads with each
 * version.
 */
public final class EarlyFetchResponse {
  private EarlyFetchResponse() {}

  /** Changes a broker that has started, if the options of this JVM ask for early responses. */
  public static void install(KafkaBroker broker) {
    if (Boolean.getBoolean("slipway.early-fetch-response")) {
      try {
        PurgatoryTimer.install(broker);
      } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
        warn(e);
      }
    }
  }

  static void warn(Throwable cause) {
    LoggerFactory.getLogger(EarlyFetchResponse.class)
        .warn("This broker can't respond early to idle fetch requests: {}", cause.toString());
  }
}
