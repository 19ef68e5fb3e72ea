package dev.slipway.it.embedded;

import dev.slipway.testing.Until;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** A connection to a broker that sends requests without waiting for the former responses. */
final class PipelinedConnection implements AutoCloseable {
  /** The last version of a fetch request that has the names of topics. */
  private static final short FETCH_VERSION = 12;

  private final Socket socket;
  private final Queue<RequestHeader> inFlight = new ArrayDeque<>();
  private int correlationId;

  PipelinedConnection(Node broker) throws IOException {
    socket = new Socket(broker.host(), broker.port());
    socket.setTcpNoDelay(true);
    socket.setSoTimeout((int) Until.LIMIT.toMillis());
  }

  /** Sends a fetch request for the beginning of a topic's first partition. */
  void sendFetch(String topic, int replicaId, int minBytes, Duration maxWait) throws IOException {
    FetchRequestData.FetchTopic partitions =
        new FetchRequestData.FetchTopic()
            .setTopic(topic)
            .setPartitions(
                List.of(new FetchRequestData.FetchPartition().setPartitionMaxBytes(1024)));
    send(
        new FetchRequest(
            new FetchRequestData()
                .setReplicaId(replicaId)
                .setMinBytes(minBytes)
                .setMaxWaitMs((int) maxWait.toMillis())
                .setTopics(List.of(partitions)),
            FETCH_VERSION));
  }

  void sendApiVersions() throws IOException {
    send(new ApiVersionsRequest.Builder().build((short) 0));
  }

  private void send(AbstractRequest request) throws IOException {
    RequestHeader header =
        new RequestHeader(request.apiKey(), request.version(), "pipelined", correlationId++);
    ByteBuffer body = request.serializeWithHeader(header);
    socket
        .getOutputStream()
        .write(
            ByteBuffer.allocate(Integer.BYTES + body.remaining())
                .putInt(body.remaining())
                .put(body)
                .array());
    inFlight.add(header);
  }

  /** Reads the next response. */
  AbstractResponse receive() throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    return AbstractResponse.parseResponse(
        ByteBuffer.wrap(in.readNBytes(in.readInt())), inFlight.remove());
  }

  /** Reads the next response, which is that of a fetch request, and checks for records in it. */
  boolean receivesRecords() throws IOException {
    FetchResponse response = (FetchResponse) receive();
    var partition = response.data().responses().get(0).partitions().get(0);
    if (partition.errorCode() != 0) {
      throw new AssertionError("The fetch request has failed: " + response);
    }
    return FetchResponse.recordsSize(partition) > 0;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
