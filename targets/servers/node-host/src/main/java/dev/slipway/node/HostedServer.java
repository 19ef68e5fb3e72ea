package dev.slipway.node;

import dev.slipway.node.internal.warm.Contacts;
import java.io.IOException;
import java.util.Optional;

/** A ZooKeeper server or Kafka node that runs once. A restart needs a new instance. */
interface HostedServer {

  /**
   * Runs the server on the calling thread until it ends. An interrupt before it has started ends it
   * as well.
   *
   * @param started called once, when the server has started
   */
  void run(Runnable started) throws Exception;

  /** Returns the cluster metadata of the server, once it has started; empty if it is no broker. */
  default Optional<MetadataWait.BrokerMetadata> clusterMetadata() {
    return Optional.empty();
  }

  /**
   * Brings the data into the state that a graceful stop leaves, once the server has started. The
   * process is killed next. By default the server is stopped.
   */
  default void flushData() throws Exception {
    stop();
  }

  /** Returns the contacts of the server, once it has started; empty if it doesn't serve. */
  Optional<Contacts> contacts();

  /** Prepares a broker that has started for its first producer. */
  default void prefetchProducerIds() {}

  /**
   * Stops the server as soon as possible, together with all others of its cluster. Its data is
   * deleted next. Returns when it has released its ports.
   */
  default void discard() throws Exception {
    stop();
  }

  /** Stops the server gracefully, once it has started. Returns when it has released its ports. */
  void stop() throws Exception;

  /**
   * Frees the data folder of files that the stopped server has left open, so that Windows can
   * delete or move it.
   */
  default void releaseFiles() throws IOException {}
}
