package dev.slipway.core.plan;

/**
 * A connection that the cluster needs, with its direction and port. Connections that aren't in the
 * plan can be blocked.
 *
 * @param from the side that opens the connection
 * @param to the side that accepts the connection
 * @param port the port on which the connection is accepted
 * @param reason the purpose of the connection
 */
public record TrafficEdge(Party from, Party to, int port, Reason reason) {
  @Override
  public String toString() {
    return from + " -> " + to + ":" + port + " (" + reason.words() + ")";
  }

  /** The purpose of a connection. */
  public enum Reason {
    /** The replication from a ZooKeeper leader to its followers. */
    PEER("peer"),
    /** The leader election of ZooKeeper. */
    ELECTION("election"),
    /**
     * The requests of a client: of a broker to ZooKeeper or for signing keys, or of an application
     * to a broker.
     */
    CLIENT("client"),
    /** The replication of KRaft metadata from controllers to other controllers and to brokers. */
    METADATA("metadata"),
    /** The traffic between brokers, such as replication. */
    INTER_BROKER("inter-broker"),
    /** The readiness checks of the kubelet and Slipway. */
    PROBE("probe"),
    /** The requests of clients outside the cluster. */
    EXTERNAL("external"),
    /** The collection of metrics. */
    METRICS("metrics");

    private final String words;

    Reason(String words) {
      this.words = words;
    }

    /** Returns a description of the purpose for messages. */
    String words() {
      return words;
    }
  }
}
