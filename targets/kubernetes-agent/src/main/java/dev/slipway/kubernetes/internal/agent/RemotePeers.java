package dev.slipway.kubernetes.internal.agent;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** Sends the requests of one check to the other nodes. */
final class RemotePeers implements Peers, AutoCloseable {

  private final CatchUpAgent agent;
  private final PeerAddresses files;
  private final AdminReader admin;
  private final boolean othersHaveData;
  private final ExecutorService threads = Executors.newCachedThreadPool();

  /** The addresses of the brokers. Those in the metadata replace those in the files. */
  private final Map<Integer, String> addresses;

  private final Map<String, CompletableFuture<Boolean>> open = new HashMap<>();
  private final Map<Integer, String> running = new TreeMap<>();
  private @Nullable BrokerConnections connections;

  /** The address of the broker that has returned the metadata. */
  private String source = "";

  /**
   * Begins a check.
   *
   * @param othersHaveData false if no other broker has ever had data
   */
  RemotePeers(CatchUpAgent agent, PeerAddresses files, AdminReader admin, boolean othersHaveData) {
    this.agent = agent;
    this.files = files;
    this.admin = admin;
    this.othersHaveData = othersHaveData;
    this.addresses = new HashMap<>(files.brokers);
  }

  /** {@inheritDoc} The brokers are asked in the order in which they accept a connection. */
  @Override
  public Optional<ClusterView> cluster() {
    Map<Integer, CompletableFuture<Boolean>> left = new HashMap<>();
    addresses.forEach((broker, address) -> left.put(broker, isOpen(address)));
    while (!left.isEmpty()) {
      CompletableFuture.anyOf(left.values().toArray(new CompletableFuture<?>[0])).join();
      for (int broker : List.copyOf(left.keySet())) {
        CompletableFuture<Boolean> isOpen = Objects.requireNonNull(left.get(broker));
        if (isOpen.isDone()) {
          left.remove(broker);
          Optional<ClusterView> cluster = isOpen.join() ? cluster(broker) : Optional.empty();
          if (cluster.isPresent()) {
            return cluster;
          }
        }
      }
    }
    return Optional.empty();
  }

  private Optional<ClusterView> cluster(int broker) {
    source = address(broker);
    try {
      ClusterView cluster;
      try {
        cluster = ClusterView.read(connect(broker));
      } catch (ReflectiveOperationException | LinkageError ofOtherKafka) {
        cluster = admin.cluster(source);
      }
      if (cluster.brokers.isEmpty()) {
        running.put(broker, "it knows no registered broker yet");
        return Optional.empty();
      }
      addresses.putAll(cluster.brokers);
      return Optional.of(cluster);
    } catch (IOException | RuntimeException e) {
      noteFailure(broker, e);
      return Optional.empty();
    }
  }

  @Override
  public List<PartitionState> withElections(List<PartitionState> partitions) throws IOException {
    return admin.withElections(partitions, agent.id(), source);
  }

  @Override
  public Map<String, LogPosition> highWatermarks(int broker, Map<String, Integer> likelyEpochs) {
    Map<String, LogPosition> watermarks = new HashMap<>();
    try {
      if (addresses.containsKey(broker) && isOpen(address(broker)).join()) {
        new ReplicaLogClient(connect(broker)).readHighWatermarks(likelyEpochs, watermarks::put);
      }
    } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
      noteFailure(broker, e);
    }
    return watermarks;
  }

  /** Records the failure of a broker whose port is open, unless a sidecar has found it down. */
  private void noteFailure(int broker, Throwable failure) {
    if (!(failure instanceof IOException)
        || connections == null
        || connections.hasSeenRunning(broker)) {
      running.put(
          broker,
          failure instanceof IOException
              ? String.valueOf(failure.getMessage())
              : failure.toString());
    }
  }

  private BrokerConnection connect(int broker) throws IOException, ReflectiveOperationException {
    BrokerConnections all = connections;
    if (all == null) {
      all = new BrokerConnections(agent.clientSettings(address(broker)));
      connections = all;
    }
    return all.to(broker, PeerAddresses.resolve(address(broker)));
  }

  private String address(int broker) {
    return Objects.requireNonNull(addresses.get(broker));
  }

  private CompletableFuture<Boolean> isOpen(String address) {
    return open.computeIfAbsent(
        address,
        first -> CompletableFuture.supplyAsync(() -> PeerAddresses.isOpen(address), threads));
  }

  @Override
  public Map<Integer, String> running() {
    return running;
  }

  @Override
  public boolean hasNetwork() {
    if (!othersHaveData) {
      return true;
    }
    int ownPort = agent.controllerPort().orElse(-1);
    List<CompletableFuture<Boolean>> probes = new ArrayList<>();
    for (String address : files.servers) {
      probes.add(
          CompletableFuture.supplyAsync(() -> QuorumProbe.responds(address, true, -1), threads));
    }
    for (String address : files.controllers) {
      probes.add(
          CompletableFuture.supplyAsync(
              () -> QuorumProbe.responds(address, false, ownPort), threads));
    }
    return probes.stream().anyMatch(CompletableFuture::join);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    if (connections != null) {
      connections.close();
    }
  }
}
