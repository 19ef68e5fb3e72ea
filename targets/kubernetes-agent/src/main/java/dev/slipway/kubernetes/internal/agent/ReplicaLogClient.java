package dev.slipway.kubernetes.internal.agent;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/**
 * Reads how far the logs of one broker's replicas reach, whether it leads them or not. No public
 * client of Kafka can do that. Partitions have names such as {@code orders-0}.
 *
 * <p>It fetches no records. A fetch beyond the end of a log returns where a leader epoch ends
 * (KIP-595), for many partitions at once. The quotas of consumers still apply, so the client waits
 * as long as a response says, and then asks for fewer partitions.
 *
 * <p>Each method adds a result as soon as it has it. So the caller keeps all results up to a
 * failure.
 *
 * @see <a href="https://kafka.apache.org/39/protocol.html#The_Messages_Fetch">Kafka: Fetch</a>
 */
public final class ReplicaLogClient {

  private static final int FETCH = 1;

  /** The first version with the last fetched epoch, and the last one with names of topics. */
  private static final int FETCH_VERSION = 12;

  private static final int LIST_OFFSETS = 2;
  private static final int LIST_OFFSETS_VERSION = 6;

  /** The replica id for which any replica returns its end offset. */
  private static final int DEBUGGING_REPLICA = -2;

  /** The replica id for which any replica responds to a fetch. */
  private static final int FUTURE_REPLICA = -3;

  private static final int MAX_PARTITIONS = 5_000;

  /** The longest time for which a quota may prevent all progress. */
  private static final long MAX_THROTTLE_MILLIS = 120_000;

  private final BrokerConnection connection;
  private final Map<String, String> errors = new TreeMap<>();
  private int partitionsInRequest = MAX_PARTITIONS;

  /** The time that the last response has asked to wait before the next request. */
  private int throttleMillis;

  private long throttledWithoutProgress;

  public ReplicaLogClient(BrokerConnection connection) {
    this.connection = connection;
  }

  /**
   * Reads the ends of logs.
   *
   * @throws IOException if a partition has no result
   */
  public void readEnds(Collection<String> partitions, BiConsumer<String, LogPosition> results)
      throws IOException {
    read(partitions, partition -> 0, false, results);
  }

  /**
   * Reads the high watermarks.
   *
   * @param likelyEpochs the likely epoch of the last committed record, by partition
   * @throws IOException if a partition has no result
   */
  public void readHighWatermarks(
      Map<String, Integer> likelyEpochs, BiConsumer<String, LogPosition> results)
      throws IOException {
    read(
        likelyEpochs.keySet(), partition -> likelyEpochs.getOrDefault(partition, 0), true, results);
  }

  private void read(
      Collection<String> partitions,
      ToIntFunction<String> likelyEpoch,
      boolean isCommitted,
      BiConsumer<String, LogPosition> results)
      throws IOException {
    List<String> all = new ArrayList<>(partitions);
    errors.clear();
    try {
      for (int first = 0; first < all.size(); first += MAX_PARTITIONS) {
        Map<String, Long> ends =
            endOffsets(all.subList(first, Math.min(all.size(), first + MAX_PARTITIONS)));
        Map<String, EpochSearch> searches = new HashMap<>();
        fetch(
            ends.keySet(),
            partition -> ends.getOrDefault(partition, 0L),
            partition -> LogPosition.NO_EPOCH,
            (partition, state) -> {
              long offset = isCommitted ? state.highWatermark : ends.getOrDefault(partition, 0L);
              if (state.error != 0) {
                fail(partition, state.error);
              } else if (offset <= state.startOffset) {
                results.accept(partition, new LogPosition(LogPosition.NO_EPOCH, offset));
              } else {
                searches.put(partition, new EpochSearch(offset, likelyEpoch.applyAsInt(partition)));
              }
            });
        findEpochs(searches, results);
      }
    } catch (BufferUnderflowException e) {
      throw new IOException("the response of the broker is incomplete", e);
    }
    if (!errors.isEmpty()) {
      throw new IOException(
          errors.values().iterator().next()
              + (errors.size() > 1 ? ", and " + (errors.size() - 1) + " more" : ""));
    }
  }

  private void findEpochs(Map<String, EpochSearch> open, BiConsumer<String, LogPosition> results)
      throws IOException {
    while (!open.isEmpty()) {
      fetch(
          open.keySet(),
          partition -> Long.MAX_VALUE,
          partition -> Objects.requireNonNull(open.get(partition)).next(),
          (partition, state) -> {
            EpochSearch search = Objects.requireNonNull(open.remove(partition));
            if (!state.answersEpoch()) {
              fail(partition, state.error);
              return;
            }
            search.accept(state.epochEnd);
            if (search.isDone()) {
              search
                  .position()
                  .ifPresentOrElse(
                      position -> results.accept(partition, position),
                      () -> errors.put(partition, partition + " was truncated meanwhile"));
            } else {
              open.put(partition, search);
            }
          });
    }
  }

  private void fail(String partition, int error) {
    errors.put(partition, "Kafka's error code for " + partition + " is " + error);
  }

  private Map<String, Long> endOffsets(List<String> partitions) throws IOException {
    RequestWriter request = new RequestWriter();
    request.writeInt(DEBUGGING_REPLICA);
    request.writeByte(0); // read uncommitted
    request.writeLength(partitions.size());
    for (String partition : partitions) {
      begin(request, partition);
      request.writeLong(-1); // the latest offset
      end(request);
    }
    request.writeNoTags();
    ResponseReader response = send(LIST_OFFSETS, LIST_OFFSETS_VERSION, request);
    Map<String, Long> ends = new HashMap<>();
    int count =
        readPartitions(
            response,
            partition -> {
              int error = response.readShort();
              response.readLong(); // timestamp
              long end = response.readLong();
              response.readInt(); // the epoch of the present leader
              response.readTags();
              if (error == 0) {
                ends.put(partition, end);
              } else {
                fail(partition, error);
              }
            });
    requireAll(count, partitions);
    return ends;
  }

  /** Fetches each partition once. Kafka responds to a throttled fetch without any partition. */
  private void fetch(
      Collection<String> partitions,
      ToLongFunction<String> offset,
      ToIntFunction<String> epoch,
      BiConsumer<String, FetchedPartition> action)
      throws IOException {
    List<String> left = new ArrayList<>(partitions);
    while (!left.isEmpty()) {
      List<String> batch = left.subList(0, Math.min(left.size(), partitionsInRequest));
      ResponseReader response = send(FETCH, FETCH_VERSION, fetchRequest(batch, offset, epoch));
      int error = response.readShort();
      if (error != 0) {
        throw new IOException("Kafka's error code for a fetch is " + error);
      }
      response.readInt(); // session
      int count =
          readPartitions(response, one -> action.accept(one, new FetchedPartition(response)));
      if (count == 0 && throttleMillis > 0) {
        // A response that exceeds the quota of a whole period would never pass.
        partitionsInRequest = Math.max(1, batch.size() / 2);
      } else {
        requireAll(count, batch);
        throttledWithoutProgress = 0;
        batch.clear();
      }
    }
  }

  private static RequestWriter fetchRequest(
      List<String> partitions, ToLongFunction<String> offset, ToIntFunction<String> epoch)
      throws IOException {
    RequestWriter request = new RequestWriter();
    request.writeInt(FUTURE_REPLICA);
    request.writeInt(0); // the longest wait
    request.writeInt(0); // the fewest bytes
    request.writeInt(0); // the most bytes
    request.writeByte(0); // read uncommitted
    request.writeInt(0); // no session
    request.writeInt(-1);
    request.writeLength(partitions.size());
    for (String partition : partitions) {
      begin(request, partition);
      request.writeLong(offset.applyAsLong(partition));
      request.writeInt(epoch.applyAsInt(partition));
      request.writeLong(-1); // the start offset of a follower
      request.writeInt(0); // the most bytes of the partition
      end(request);
    }
    request.writeLength(0); // forgotten topics
    request.writeLength(0); // rack
    request.writeNoTags();
    return request;
  }

  /** Begins a topic with one partition. */
  private static void begin(RequestWriter request, String partition) throws IOException {
    int dash = partition.lastIndexOf('-');
    request.writeName(partition.substring(0, dash));
    request.writeLength(1);
    request.writeInt(Integer.parseInt(partition.substring(dash + 1)));
    request.writeInt(-1); // any epoch of the leader
  }

  private static void end(RequestWriter request) throws IOException {
    request.writeNoTags();
    request.writeNoTags();
  }

  /** Lets an action read the fields of each partition, and returns the number of partitions. */
  private static int readPartitions(ResponseReader response, Consumer<String> fields) {
    int count = 0;
    for (int topics = response.readLength(); topics > 0; topics--) {
      String topic = response.readText();
      for (int left = response.readLength(); left > 0; left--) {
        fields.accept(topic + "-" + response.readInt());
        count++;
      }
      response.readTags();
    }
    return count;
  }

  private static void requireAll(int count, List<String> requested) throws IOException {
    if (count != requested.size()) {
      throw new IOException(
          "partitions in the response: " + count + " (expected: " + requested.size() + ")");
    }
  }

  /**
   * Sends a request when the broker accepts one, and returns the response after its throttle time.
   */
  private ResponseReader send(int key, int version, RequestWriter request) throws IOException {
    throttledWithoutProgress += throttleMillis;
    if (throttledWithoutProgress > MAX_THROTTLE_MILLIS) {
      throw new IOException(
          "a quota delays the requests for more than " + MAX_THROTTLE_MILLIS / 1_000 + " s");
    }
    try {
      Thread.sleep(throttleMillis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
    ResponseReader response = new ResponseReader(connection.request(key, version, request.bytes()));
    response.readTags();
    throttleMillis = Math.max(0, response.readInt());
    return response;
  }
}
