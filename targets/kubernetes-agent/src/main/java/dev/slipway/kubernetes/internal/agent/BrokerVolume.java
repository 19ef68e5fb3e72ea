package dev.slipway.kubernetes.internal.agent;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/** The volume of a broker that doesn't run yet. */
public interface BrokerVolume {

  /** Returns the state that its files show. */
  VolumeState state() throws IOException;

  /** Returns the names of the partitions that have a log, such as {@code orders-0}. */
  Set<String> partitions() throws IOException;

  /**
   * Returns the end of a partition; offset 0 if its log is missing, or is that of an earlier topic.
   *
   * @param topicId the present id of the topic; empty if it has none
   */
  LogPosition end(String partition, Optional<String> topicId) throws IOException;

  /** Stores the state {@link VolumeState#OUTDATED} for later containers. */
  void markOutdated() throws IOException;
}
