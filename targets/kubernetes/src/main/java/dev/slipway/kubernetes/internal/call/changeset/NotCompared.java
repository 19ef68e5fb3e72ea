package dev.slipway.kubernetes.internal.call.changeset;

import java.util.List;
import java.util.stream.Stream;

/**
 * A part of the running cluster that couldn't be read.
 *
 * @param arguments the names or the message in the obstacle's text
 */
public record NotCompared(Kind kind, Obstacle obstacle, List<String> arguments) {
  /** The parts of a cluster that are read separately. */
  public enum Kind {
    SPECIFICATION("the former specification"),
    /** Everything that is read from the brokers. */
    KAFKA("topics, settings and users"),
    TOPICS("topics"),
    INTERRUPTED_TOPICS("topics that restarts interrupt"),
    SETTINGS("settings"),
    VERSIONS("versions"),
    USERS("users"),
    PASSWORDS("passwords"),
    CERTIFICATES("certificates"),
    ADDRESSES("advertised addresses"),
    QUORUM("the members of the quorum"),
    STORES("the metadata in ZooKeeper and in the controllers"),
    STORED_SETTINGS("the stored settings with the new version of Kafka"),
    NODE_ADDRESSES("whether a Kubernetes node has an external address"),
    REFUSALS("whether a deployment would be refused"),
    SINGLE_BROKERS("advertised addresses, certificates and the settings of single brokers");

    private final String text;

    Kind(String text) {
      this.text = text;
    }

    /** Checks whether settings or ACLs belong to this part. */
    public boolean hasValues() {
      return this == KAFKA || this == TOPICS || this == SETTINGS || this == USERS;
    }

    /** Checks whether the state of topics belongs to this part. */
    public boolean hasTopics() {
      return this == KAFKA || this == TOPICS || this == INTERRUPTED_TOPICS;
    }
  }

  /** The reasons why a part can't be read. */
  public enum Obstacle {
    NO_STATE(", since ConfigMap %s is missing"),
    NO_READY_BROKER(", since no broker is ready"),
    UNREADY_BROKERS(", since brokers aren't ready: %s"),
    UNREADY_NODES(", since nodes aren't ready: %s"),
    DURING_MIGRATION(", which only a deployment compares"),
    FORBIDDEN(", since this account may not check: %s"),
    NO_RESPONSE(", since the brokers don't respond, or this account may not forward their ports"),
    FAILED_REQUEST(": %s"),
    OTHER_LISTENERS(", since the listeners change"),
    UNFINISHED_SECURITY(", since a change between plaintext and TLS is unfinished");

    private final String format;

    Obstacle(String format) {
      this.format = format;
    }
  }

  public static NotCompared of(Kind kind, Obstacle obstacle, Object... arguments) {
    return new NotCompared(kind, obstacle, Stream.of(arguments).map(String::valueOf).toList());
  }

  /** Checks whether another attempt may be able to read the part. */
  public boolean isFailure() {
    return obstacle == Obstacle.NO_READY_BROKER
        || obstacle == Obstacle.NO_RESPONSE
        || obstacle == Obstacle.FAILED_REQUEST;
  }

  @Override
  public String toString() {
    return kind.text + obstacle.format.formatted(arguments.toArray());
  }
}
