package dev.slipway.node;

import dev.slipway.node.internal.line.EventWriter;
import dev.slipway.node.internal.line.FailureBroadcaster;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The clusters in this JVM. Each has its own channel to the parent, so their nodes can have equal
 * names.
 */
final class HostedClusters {
  private final Map<String, Cluster> byChannel = new HashMap<>();
  private final HostReset reset = new HostReset();

  /**
   * The nodes of one cluster by their names, and the receivers of their failures.
   *
   * @param connections the {@linkplain KafkaContacts#balance balance} of the clients of its start
   */
  record Cluster(
      String channel,
      Map<String, ServerRun> nodes,
      FailureBroadcaster broadcaster,
      AtomicLong connections) {}

  /** Returns the cluster of a channel. The first request in a channel adds it. */
  synchronized Cluster getOrAdd(EventWriter parent) {
    Cluster cluster = add(parent.channel());
    cluster.broadcaster().join(parent);
    return cluster;
  }

  /** Returns the cluster with a name, which is added if it doesn't exist. */
  synchronized Cluster add(String channel) {
    return byChannel.computeIfAbsent(
        channel,
        first ->
            new Cluster(
                channel, new ConcurrentHashMap<>(), new FailureBroadcaster(), new AtomicLong()));
  }

  synchronized List<ServerRun> nodes() {
    return byChannel.values().stream()
        .flatMap(cluster -> cluster.nodes().values().stream())
        .toList();
  }

  /**
   * Ends the nodes of a cluster. After the last cluster, it also removes the static state.
   *
   * @throws IllegalStateException if this JVM should host no further cluster: a node has failed and
   *     may have left anything, or the heap stays full
   */
  void remove(Cluster cluster) throws InterruptedException, ExecutionException {
    end(cluster.nodes().values());
    cluster.nodes().clear();
    synchronized (this) {
      byChannel.remove(cluster.channel());
      reset.limitGarbage();
      if (byChannel.isEmpty()) {
        reset.run();
      }
    }
  }

  private static void end(Collection<ServerRun> nodes)
      throws InterruptedException, ExecutionException {
    List<String> failed = nodes.stream().filter(ServerRun::hasFailed).map(ServerRun::id).toList();
    for (Future<?> ended : nodes.stream().map(ServerRun::discard).toList()) {
      ended.get();
    }
    if (!failed.isEmpty()) {
      throw new IllegalStateException(
          "The child JVM can't host another cluster, because these nodes have failed: "
              + String.join(", ", failed));
    }
  }
}
