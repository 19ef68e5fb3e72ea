package dev.slipway.core.internal.migration;

import dev.slipway.core.internal.protocol.FlexibleInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The replicas and the leader of a partition, as they result from the metadata records. */
final class KraftPartition {
  private static final int IN_SYNC_TAG = 0;
  private static final int LEADER_TAG = 1;
  private static final int REPLICAS_TAG = 2;
  private static final int REMOVING_TAG = 3;
  private static final int ADDING_TAG = 4;

  private List<Integer> replicas;
  private List<Integer> inSync;
  private List<Integer> removing;
  private List<Integer> adding;
  private int leader;
  private int leaderEpoch;

  /** Reads the fields of a {@code PartitionRecord} that follow the topic. */
  KraftPartition(FlexibleInput fields) throws IOException {
    replicas = brokers(fields);
    inSync = brokers(fields);
    removing = brokers(fields);
    adding = brokers(fields);
    leader = fields.readInt();
    leaderEpoch = fields.readInt();
  }

  /** Reads the fields of a {@code PartitionChangeRecord} that follow the topic. */
  void change(FlexibleInput fields) throws IOException {
    for (Map.Entry<Integer, FlexibleInput> tag : fields.readTags().entrySet()) {
      switch (tag.getKey()) {
        case IN_SYNC_TAG -> inSync = brokers(tag.getValue());
        case REPLICAS_TAG -> replicas = brokers(tag.getValue());
        case REMOVING_TAG -> removing = brokers(tag.getValue());
        case ADDING_TAG -> adding = brokers(tag.getValue());
        case LEADER_TAG -> {
          leader = tag.getValue().readInt();
          leaderEpoch++;
        }
        default -> {}
      }
    }
  }

  private static List<Integer> brokers(FlexibleInput fields) throws IOException {
    List<Integer> brokers = new ArrayList<>();
    for (int left = fields.readLength(); left > 0; left--) {
      brokers.add(fields.readInt());
    }
    return brokers;
  }

  boolean isUnderReplicated() {
    return replicas.stream()
        .anyMatch(broker -> !inSync.contains(broker) && !adding.contains(broker));
  }

  String replicas() {
    return MetadataEntry.replicas(replicas, adding, removing);
  }

  String state() {
    return MetadataEntry.state(leader, leaderEpoch, inSync);
  }
}
