package dev.slipway.it.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A topic in the model of Kafka. */
final class TopicModel {
  final List<Partition> partitions = new ArrayList<>();
  final Map<String, String> settings = new TreeMap<>();

  /** A partition. During a reassignment, it has the former replicas and those of the target. */
  static final class Partition {
    final List<Integer> replicas = new ArrayList<>();
    final Set<Integer> inSync = new TreeSet<>();
    final List<Integer> target = new ArrayList<>();
    final List<Integer> adding = new ArrayList<>();
    int leader = -1;

    /** A marker that KRaft has skipped the election of a replica on a new volume. */
    boolean awaitsElection;

    /** A marker that replicas have discarded records, since their leader lacked them. */
    boolean isTruncated;

    /** The brokers in the order in which they have left the replicas in sync. */
    private final List<Integer> left = new ArrayList<>();

    /** The records on the volume of each broker. */
    final Map<Integer, List<StoredRecord>> logs = new TreeMap<>();

    /** The end offset of the log of each broker, which the retention doesn't change. */
    final Map<Integer, Long> ends = new TreeMap<>();

    /** The offset of the next record. */
    long nextOffset;

    /** Writes a record to the replicas in sync. The partition must have a leader. */
    StoredRecord append(long timestamp, String key, String value) {
      StoredRecord record = new StoredRecord(nextOffset++, timestamp, key, value);
      inSync.forEach(broker -> log(broker).add(record));
      inSync.forEach(broker -> ends.put(broker, nextOffset));
      return record;
    }

    /** Removes the records of a broker from an offset on. */
    void truncate(int broker, long offset) {
      ends.computeIfPresent(broker, (same, end) -> offset > 0 ? offset : null);
      if (offset > 0) {
        log(broker).removeIf(record -> record.offset() >= offset);
      } else {
        logs.remove(broker);
        left.removeIf(id -> id == broker);
      }
    }

    List<StoredRecord> log(int broker) {
      return logs.computeIfAbsent(broker, first -> new ArrayList<>());
    }

    /** Returns the records that a consumer gets. */
    List<StoredRecord> records() {
      return List.copyOf(logs.getOrDefault(leader, List.of()));
    }

    /** Checks whether a broker is the last replica in sync, and there are other replicas. */
    boolean dependsOn(int broker) {
      return replicas.size() > 1 && inSync.equals(Set.of(broker));
    }

    /** Returns the end offset of a replica that is out of sync. */
    long endOffset(int broker) {
      return left.lastIndexOf(broker) + 1L;
    }

    /** Elects the first replica among these brokers, although it is out of sync. */
    void electUnclean(List<Integer> brokers) {
      List<Integer> running = replicas.stream().filter(brokers::contains).toList();
      leader = running.get(0);
      awaitsElection = false;
      isTruncated |= running.stream().anyMatch(other -> endOffset(other) > endOffset(leader));
      inSync.clear();
      inSync.add(leader);
    }

    void reassign(List<Integer> brokers) {
      replicas.removeAll(adding);
      adding.clear();
      brokers.stream().filter(broker -> !replicas.contains(broker)).forEach(adding::add);
      target.clear();
      target.addAll(brokers);
      replicas.removeAll(brokers);
      replicas.addAll(0, brokers);
      inSync.retainAll(replicas);
      logs.keySet().retainAll(replicas);
      ends.keySet().retainAll(replicas);
    }

    void cancelReassignment() {
      reassign(replicas.stream().filter(broker -> !adding.contains(broker)).toList());
      target.clear();
      leader = inSync.contains(leader) ? leader : -1;
      elect(inSync);
    }

    /** Checks whether a broker has yet to copy a replica that a reassignment adds. */
    boolean lacksRecords(int broker) {
      return adding.contains(broker) && !inSync.contains(broker);
    }

    List<Integer> removing() {
      return replicas.stream().filter(broker -> !target.contains(broker)).toList();
    }

    /** Removes a broker that stops from the replicas in sync, unless it is the last one. */
    void lose(int broker) {
      if (leader == broker) {
        leader = -1;
      }
      if (inSync.size() > 1) {
        inSync.remove(broker);
        left.add(broker);
        elect(inSync);
      }
    }

    /** Lets replicas on these brokers catch up, and returns whether anything has changed. */
    boolean catchUp(Set<Integer> brokers) {
      boolean changes = elect(brokers);
      if (leader >= 0) {
        for (int follower : replicas) {
          if (brokers.contains(follower) && inSync.add(follower)) {
            logs.put(follower, new ArrayList<>(records()));
            ends.put(follower, ends.getOrDefault(leader, 0L));
            changes = true;
          }
        }
      }
      if (!target.isEmpty() && inSync.containsAll(target)) {
        replicas.retainAll(target);
        inSync.retainAll(target);
        logs.keySet().retainAll(target);
        ends.keySet().retainAll(target);
        target.clear();
        adding.clear();
        leader = inSync.contains(leader) ? leader : replicas.get(0);
        return true;
      }
      return changes;
    }

    private boolean elect(Set<Integer> among) {
      if (leader >= 0 || awaitsElection) {
        return false;
      }
      leader =
          replicas.stream().filter(inSync::contains).filter(among::contains).findFirst().orElse(-1);
      return leader >= 0;
    }
  }
}
