package dev.slipway.kubernetes.internal.agent;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The other nodes of a cluster, as a broker that doesn't run yet reaches them in one check. */
public interface Peers {

  /** Returns the metadata of any other broker; empty if none has returned registered brokers. */
  Optional<ClusterView> cluster();

  /** Returns these partitions with their rules of election. */
  List<PartitionState> withElections(List<PartitionState> partitions) throws IOException;

  /**
   * Returns the high watermarks that another broker has returned, by partition.
   *
   * @param likelyEpochs the partitions, each with the epoch of its last record on this volume
   */
  Map<String, LogPosition> highWatermarks(int broker, Map<String, Integer> likelyEpochs);

  /**
   * Returns the brokers that have shown in this check that they run, each with its last failure, if
   * any. They have sent something, or have kept a connection open.
   */
  Map<Integer, String> running();

  /**
   * Checks whether this pod's own network works: a ZooKeeper server or a controller responds. Until
   * then, a broker that can't be reached may well run.
   */
  boolean hasNetwork();
}
