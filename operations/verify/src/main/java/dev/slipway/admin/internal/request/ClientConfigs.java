package dev.slipway.admin.internal.request;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.probe.Access.Door;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * The configurations of Kafka clients for one listener, with timeouts that fit into a time limit.
 * They have only settings that 3.9 and 4.x have in common.
 */
public final class ClientConfigs {
  /**
   * The number of requests that fit into the time limit, so that an unresponsive broker leaves time
   * for the others.
   */
  private static final int REQUESTS = 8;

  private static final int MIN_REQUEST_MILLIS = 500;

  // The default of Kafka. A longer timeout would only hide that a broker does not respond.
  private static final int MAX_REQUEST_MILLIS = 30_000;
  private static final int CONNECTION = 2_000;

  private final Door door;
  private final int millis;
  private final int shortestMillis;
  private final int requestMillis;
  private final int connectionMillis;

  /**
   * Creates the configurations of clients whose work ends at a deadline. Each request gets more
   * time on an overloaded machine, since one that times out starts again from the beginning.
   */
  public ClientConfigs(Door door, Deadline deadline) {
    int share = Deadline.toMillis(deadline.limit()) / REQUESTS;
    int usual = Math.min(MAX_REQUEST_MILLIS, Math.max(MIN_REQUEST_MILLIS, share));
    this.door = door;
    this.millis = Math.max(2 * MIN_REQUEST_MILLIS, Deadline.toMillis(deadline.maxLeft()));
    this.shortestMillis = atPresentLoad(deadline, MIN_REQUEST_MILLIS);
    this.requestMillis =
        Math.min(Math.max(usual, millis / REQUESTS), atPresentLoad(deadline, usual));
    this.connectionMillis = atPresentLoad(deadline, CONNECTION);
  }

  private static int atPresentLoad(Deadline deadline, int millis) {
    return Deadline.toMillis(deadline.atPresentLoad(Duration.ofMillis(millis)));
  }

  /** Returns the configuration of an admin client. */
  public Map<String, Object> admin() {
    Map<String, Object> config = common("admin");
    // Admin requests are small and repeated. Half of the timeout leaves time to try twice as many
    // brokers.
    config.put("request.timeout.ms", requestMillis / 2);
    config.put("default.api.timeout.ms", millis);
    return config;
  }

  /** Returns the time limit of an operation, including its retries. */
  public int limitMillis() {
    return millis;
  }

  /** Returns the shortest useful timeout of a request. */
  public int shortestMillis() {
    return shortestMillis;
  }

  /** Returns the settings of all kinds of clients. The role is a part of the client id. */
  public Map<String, Object> common(String role) {
    Map<String, Object> config = new HashMap<>(door.clientSettings());
    // The client id must be unique, because Kafka registers an MBean for it.
    config.put("client.id", "slipway-verify-" + role + "-" + UUID.randomUUID());
    config.put("request.timeout.ms", requestMillis);
    // An address that drops packets must not use up the time for the others.
    config.put("socket.connection.setup.timeout.ms", connectionMillis);
    config.put("socket.connection.setup.timeout.max.ms", 2 * connectionMillis);
    // Until a client reconnects to a failed broker, it uses the others.
    config.put("reconnect.backoff.ms", MIN_REQUEST_MILLIS);
    config.put("reconnect.backoff.max.ms", 2 * MIN_REQUEST_MILLIS);
    config.put("retry.backoff.ms", 50);
    return config;
  }
}
